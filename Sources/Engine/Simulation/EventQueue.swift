import HeapModule

/// A priority queue of pending events, ordered by time and then by insertion.
///
/// It is a timing wheel (Varghese and Lauck, "Hashed and hierarchical timing wheels", 1987). Time
/// is divided into numbered buckets of about a millisecond. An event in the next second or so is
/// simply appended to its bucket, which is sorted only when it becomes the current bucket. The
/// other events go through heaps.
///
/// With c for `currentBucket`, the events are kept as follows:
///
///     bucket number   up to c                       c + 1 … c + 1023   from c + 1024
///     events are in   currentEntries, lateEntries   buckets            distantEntries
struct EventQueue: Sendable {
    private struct Entry: Sendable {
        /// The time in microseconds.
        let time: Int64
        let event: PendingEvent
    }

    /// A bucket is 2^10 microseconds wide.
    private static let widthBits: Int64 = 10
    private static let bucketCount = 1_024
    /// The sizes of a bucket up to which `sortCurrent` uses an insertion sort, and the standard
    /// library's sort. They affect only the speed.
    private static let insertionSortLimit = 32
    private static let librarySortLimit = 128

    /// The buckets from `currentBucket + 1` on, each at its number modulo their count, unsorted.
    private var buckets = [[Entry]](repeating: [], count: bucketCount)
    /// Empty arrays, whose storage later buckets reuse.
    private var spareStorage: [[Entry]] = []
    /// The positions in `buckets` that have events.
    private var occupancy = Occupancy()
    /// The number of the bucket that is being emptied.
    private var currentBucket: Int64 = 0
    /// The events of the current bucket, sorted. Those before `cursor` have been popped.
    private var currentEntries: [Entry] = []
    private var cursor = 0
    /// The events that were inserted too late for their bucket, which was already current or past.
    private var lateEntries = Heap<Ranked<Entry>>()
    /// The earliest time in `lateEntries`; `.max` if it is empty. It is cached because every pop
    /// needs it.
    private var earliestLateTime = Int64.max
    /// The events that lie too far ahead for `buckets`.
    private var distantEntries = Heap<Ranked<Entry>>()
    private(set) var insertionCount = 0

    var estimatedBytes: Int {
        (buckets + spareStorage).reduce(currentEntries.bufferBytes) { $0 + $1.bufferBytes }
            + 2 * (lateEntries.count + distantEntries.count) * MemoryLayout<Ranked<Entry>>.stride
    }

    /// Adds an event. O(1) in most cases, O(log n) for the others.
    @inline(__always)
    mutating func insert(_ event: PendingEvent, at instant: Instant) {
        let entry = Entry(time: instant.microseconds, event: event)
        insertionCount += 1
        let bucket = entry.time >> Self.widthBits
        if bucket <= currentBucket {
            lateEntries.insert(ranked(entry))
            earliestLateTime = min(earliestLateTime, entry.time)
        } else if bucket - currentBucket < Self.bucketCount {
            append(entry, to: bucket)
        } else {
            distantEntries.insert(ranked(entry))
        }
    }

    /// Returns `entry` for a heap, ranked so that entries with equal times keep the order of
    /// insertion.
    private func ranked(_ entry: Entry) -> Ranked<Entry> {
        Ranked(entry: entry, time: entry.time, rank: insertionCount)
    }

    /// The time of the next event; nil if there is none. O(events in its bucket).
    var nextInstant: Instant? {
        let hasReadyEvent = earliestReadyTime < .max
        if hasReadyEvent { return Instant(microseconds: earliestReadyTime) }

        // If the wheel is empty, `nextBucket` is that of the first distant event.
        guard let bucket = nextBucket else { return nil }
        let earliestInBucket = buckets[Self.index(bucket)].lazy.map(\.time).min() ?? .max
        return Instant(microseconds: min(earliestInBucket, distantEntries.min?.entry.time ?? .max))
    }

    /// Removes and returns the next event if it is due at `limit` or before.
    @inline(__always)
    mutating func popNext(until limit: Instant) -> (instant: Instant, event: PendingEvent)? {
        while true {
            // 1. The current bucket. At equal times, its events come before the late events,
            //    because they were inserted earlier.
            if cursor < currentEntries.count, currentEntries[cursor].time <= earliestLateTime {
                let entry = currentEntries[cursor]
                guard entry.time <= limit.microseconds else { return nil }
                cursor += 1
                return (Instant(microseconds: entry.time), entry.event)
            }

            // 2. The late events.
            if earliestLateTime < .max {
                guard earliestLateTime <= limit.microseconds else { return nil }
                return popLate()
            }

            // 3. Both are empty, so go on to the next bucket, unless it begins after `limit`.
            guard let bucket = nextBucket,
                bucket << Self.widthBits <= limit.microseconds
            else { return nil }
            advance(to: bucket)
        }
    }

    /// All events with their times, in no particular order. O(n).
    var events: [(instant: Instant, event: PendingEvent)] {
        var entries = Array(currentEntries[cursor...])
        occupancy.forEachMember { entries += buckets[$0] }
        entries += (lateEntries.unordered + distantEntries.unordered).map(\.entry)
        return entries.map { (Instant(microseconds: $0.time), $0.event) }
    }

    // MARK: The current bucket

    /// The earliest time in the current bucket and in `lateEntries`; `.max` if both are empty.
    private var earliestReadyTime: Int64 {
        cursor < currentEntries.count
            ? min(currentEntries[cursor].time, earliestLateTime) : earliestLateTime
    }

    private mutating func popLate() -> (instant: Instant, event: PendingEvent) {
        let entry = lateEntries.removeMin().entry
        earliestLateTime = lateEntries.min?.entry.time ?? .max
        return (Instant(microseconds: entry.time), entry.event)
    }

    // MARK: The wheel

    /// Returns the position in `buckets` of the bucket with this number.
    private static func index(_ bucket: Int64) -> Int { Int(bucket) & (bucketCount - 1) }

    @inline(__always)
    private mutating func append(_ entry: Entry, to bucket: Int64) {
        let index = Self.index(bucket)
        if buckets[index].isEmpty { prepareBucket(at: index) }
        buckets[index].append(entry)
    }

    /// Prepares the bucket at `index` for its first event, reusing the storage of an emptied
    /// bucket.
    private mutating func prepareBucket(at index: Int) {
        occupancy.insert(index)
        if let storage = spareStorage.popLast() { buckets[index] = storage }
    }

    /// The number of the next bucket with events, distant ones included; nil if there are none.
    private var nextBucket: Int64? {
        let first = Self.index(currentBucket + 1)
        guard let index = occupancy.next(from: first) else {
            return distantEntries.min.map { $0.entry.time >> Self.widthBits }
        }

        // The distance from `first` to `index`, going forward around the wheel.
        let offset = (index - first + Self.bucketCount) & (Self.bucketCount - 1)
        return currentBucket + 1 + Int64(offset)
    }

    /// Makes `bucket` the current bucket. Events that are no longer distant move to their buckets
    /// before anything else can be added there, which preserves insertion order.
    private mutating func advance(to bucket: Int64) {
        currentBucket = bucket
        while let next = distantEntries.min?.entry,
            (next.time >> Self.widthBits) - currentBucket < Self.bucketCount
        {
            append(distantEntries.removeMin().entry, to: next.time >> Self.widthBits)
        }

        // Take the bucket's events out of the wheel, and keep the old storage for reuse.
        let index = Self.index(bucket)
        currentEntries.removeAll(keepingCapacity: true)
        spareStorage.append(currentEntries)
        currentEntries = buckets[index]
        buckets[index] = []
        cursor = 0
        occupancy.remove(index)
        sortCurrent()
    }

    // MARK: Sorting a bucket

    /// Sorts the current bucket by time. Events at the same time keep their order.
    private mutating func sortCurrent() {
        if currentEntries.count <= Self.insertionSortLimit { return insertionSort() }
        if isCurrentSorted() { return }

        if currentEntries.count <= Self.librarySortLimit {
            currentEntries.sort { $0.time < $1.time }
        } else {
            countingSort()
        }
    }

    @inline(__always)
    private func isCurrentSorted() -> Bool {
        for index in currentEntries.indices.dropFirst() {
            if currentEntries[index].time < currentEntries[index - 1].time { return false }
        }
        return true
    }

    @inline(__always)
    private mutating func insertionSort() {
        for index in currentEntries.indices.dropFirst() {
            guard currentEntries[index].time < currentEntries[index - 1].time else { continue }

            let entry = currentEntries[index]
            var hole = index
            while hole > 0, entry.time < currentEntries[hole - 1].time {
                currentEntries[hole] = currentEntries[hole - 1]
                hole -= 1
            }
            currentEntries[hole] = entry
        }
    }

    /// Sorts the current bucket in linear time, by the microseconds within it.
    ///
    /// Large buckets need this under a bandwidth limit, where every message has a different time.
    @inline(never)
    private mutating func countingSort() {
        let mask = (Int64(1) << Self.widthBits) - 1

        // Count the entries at microsecond t in `starts[t + 1]`, and then sum up the counts. After
        // that, `starts[t]` is the sorted position of the first entry at microsecond t.
        var starts = [Int32](repeating: 0, count: Int(mask) + 2)
        for entry in currentEntries { starts[Int(entry.time & mask) + 1] += 1 }
        for index in 1..<starts.count { starts[index] += starts[index - 1] }

        // The copy only gives `sorted` its length; the loop overwrites every entry. It moves
        // `starts[t]` on to the position for the next entry at microsecond t.
        var sorted = spareStorage.popLast() ?? []
        sorted.append(contentsOf: currentEntries)
        for entry in currentEntries {
            sorted[Int(starts[Int(entry.time & mask)])] = entry
            starts[Int(entry.time & mask)] += 1
        }
        currentEntries.removeAll(keepingCapacity: true)
        spareStorage.append(currentEntries)
        currentEntries = sorted
    }
}

extension EventQueue {
    /// A set of positions on the wheel, as a bitmap. Position i is bit `i & 63` of word `i >> 6`.
    private struct Occupancy: Sendable {
        private var words = [UInt64](repeating: 0, count: EventQueue.bucketCount / 64)

        @inline(__always)
        mutating func insert(_ index: Int) { words[index >> 6] |= 1 << UInt64(index & 63) }

        @inline(__always)
        mutating func remove(_ index: Int) { words[index >> 6] &= ~(1 << UInt64(index & 63)) }

        /// Returns the first member at or after `start`, wrapping around; nil if the set is empty.
        @inline(__always)
        func next(from start: Int) -> Int? {
            // The word that contains `start` is read twice: in the first step for its bits from
            // `start` on, and in the last step for the bits before `start`.
            for step in 0...words.count {
                let word = ((start >> 6) + step) % words.count
                var bits = words[word]
                if step == 0 { bits &= ~0 << UInt64(start & 63) }
                if bits != 0 { return (word << 6) + bits.trailingZeroBitCount }
            }
            return nil
        }

        /// Calls `body` with each member, in ascending order.
        @inline(__always)
        func forEachMember(_ body: (Int) -> Void) {
            for word in words.indices {
                var bits = words[word]
                while bits != 0 {
                    body((word << 6) + bits.trailingZeroBitCount)
                    bits &= bits - 1  // Clears the lowest set bit.
                }
            }
        }
    }
}
