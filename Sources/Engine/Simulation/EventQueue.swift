import HeapModule

/// A priority queue of pending events, ordered by time and then by insertion.
///
/// It is a timing wheel (Varghese and Lauck, "Hashed and hierarchical timing wheels", 1987). The
/// next second is divided into buckets of about a millisecond, to which events are appended. A
/// bucket is sorted when its turn comes, which costs nothing if latencies are equal. Only events
/// that lie further ahead, or fall into the current bucket, go through a heap. A binary heap for
/// all events is several times slower when many messages are in flight.
///
///     bucket number   … turn        | turn + 1 … turn + 1023 | turn + 1024 …
///     events are in   current, late | buckets                | distant
struct EventQueue: Sendable {
    private struct Entry: Sendable {
        let time: Int64
        let event: PendingEvent
    }

    /// A bucket is 2^10 microseconds wide.
    private static let widthBits: Int64 = 10
    private static let bucketCount = 1_024

    /// The buckets from `turn + 1` on, each at its number modulo their count, unsorted.
    private var buckets = [[Entry]](repeating: [], count: bucketCount)
    /// Empty arrays, whose storage later buckets reuse.
    private var spareStorage: [[Entry]] = []
    /// One bit per bucket, which is set if the bucket has events. The bucket at index i has bit
    /// `i & 63` of word `i >> 6`.
    private var occupancy = [UInt64](repeating: 0, count: bucketCount / 64)
    /// The number of the bucket that is being emptied.
    private var turn: Int64 = 0
    /// The rest of that bucket, sorted, from `cursor` on.
    private var current: [Entry] = []
    private var cursor = 0
    /// Events for the time of that bucket or before, added after its turn had come.
    private var late = Heap<Ranked<Entry>>()
    /// The earliest time in `late`; `.max` if it is empty. It is cached because every pop needs it.
    private var lateTime = Int64.max
    /// Events beyond the buckets.
    private var distant = Heap<Ranked<Entry>>()
    /// The number of events added so far.
    private(set) var insertionCount = 0

    /// The approximate size in memory.
    var estimatedBytes: Int {
        (buckets + spareStorage).reduce(current.bufferBytes) { $0 + $1.bufferBytes }
            + 2 * (late.count + distant.count) * MemoryLayout<Ranked<Entry>>.stride
    }

    /// Adds an event. O(1) in most cases, O(log n) for the others.
    @inline(__always)
    mutating func insert(_ event: PendingEvent, at instant: Instant) {
        let entry = Entry(time: instant.microseconds, event: event)
        insertionCount += 1
        let bucket = entry.time >> Self.widthBits
        if bucket <= turn {
            late.insert(rank(entry))
            lateTime = min(lateTime, entry.time)
        } else if bucket - turn < Self.bucketCount {
            append(entry, to: bucket)
        } else {
            distant.insert(rank(entry))
        }
    }

    /// The time of the next event; nil if there is none. O(events in its bucket).
    var nextInstant: Instant? {
        if readyTime < .max { return Instant(microseconds: readyTime) }
        guard let bucket = nextBucket else { return nil }
        let inBucket = buckets[Self.index(bucket)].lazy.map(\.time).min() ?? .max
        return Instant(microseconds: min(inBucket, distant.min?.entry.time ?? .max))
    }

    /// Removes and returns the next event if it is due at `limit` or before.
    @inline(__always)
    mutating func popNext(until limit: Instant) -> (instant: Instant, event: PendingEvent)? {
        while true {
            if cursor < current.count, current[cursor].time <= lateTime {
                // At equal times, the sorted events come first, because they were inserted earlier.
                let entry = current[cursor]
                guard entry.time <= limit.microseconds else { return nil }
                cursor += 1
                return (Instant(microseconds: entry.time), entry.event)
            }
            if lateTime < .max {
                guard lateTime <= limit.microseconds else { return nil }
                return popLate()
            }
            guard let bucket = nextBucket,
                bucket << Self.widthBits <= limit.microseconds
            else { return nil }
            turnTo(bucket)
        }
    }

    /// All events with their times, in no particular order. O(n).
    var events: [(instant: Instant, event: PendingEvent)] {
        var entries = Array(current[cursor...])
        for word in occupancy.indices {
            var bits = occupancy[word]
            while bits != 0 {
                entries += buckets[(word << 6) + bits.trailingZeroBitCount]
                bits &= bits - 1  // Clears the lowest set bit.
            }
        }
        entries += (late.unordered + distant.unordered).map(\.entry)
        return entries.map { (Instant(microseconds: $0.time), $0.event) }
    }

    // MARK: The current bucket

    /// The earliest time in the current bucket and in `late`; `.max` if both are empty.
    private var readyTime: Int64 {
        cursor < current.count ? min(current[cursor].time, lateTime) : lateTime
    }

    private mutating func popLate() -> (instant: Instant, event: PendingEvent) {
        let entry = late.removeMin().entry
        lateTime = late.min?.entry.time ?? .max
        return (Instant(microseconds: entry.time), entry.event)
    }

    // MARK: The wheel

    /// Returns the position in `buckets` of the bucket with this number.
    private static func index(_ bucket: Int64) -> Int { Int(bucket) & (bucketCount - 1) }

    @inline(__always)
    private mutating func append(_ entry: Entry, to bucket: Int64) {
        let index = Self.index(bucket)
        if buckets[index].isEmpty { open(index) }
        buckets[index].append(entry)
    }

    /// Prepares the bucket at `index` for its first event, reusing the storage of an emptied
    /// bucket.
    private mutating func open(_ index: Int) {
        occupancy[index >> 6] |= 1 << UInt64(index & 63)
        if let storage = spareStorage.popLast() { buckets[index] = storage }
    }

    /// The number of the next bucket with events, distant ones included; nil if there are none.
    private var nextBucket: Int64? {
        let first = Self.index(turn + 1)
        // Search the bits once around the wheel. The word of the first bucket is checked twice: its
        // upper part first, its lower part last.
        for step in 0...occupancy.count {
            let word = ((first >> 6) + step) % occupancy.count
            var bits = occupancy[word]
            if step == 0 { bits &= ~0 << UInt64(first & 63) }
            if bits != 0 {
                let index = (word << 6) + bits.trailingZeroBitCount
                let offset = (index - first + Self.bucketCount) & (Self.bucketCount - 1)
                return turn + 1 + Int64(offset)
            }
        }
        return distant.min.map { $0.entry.time >> Self.widthBits }
    }

    /// Makes `bucket` the current bucket. Events that are no longer distant move to their buckets
    /// before anything else can be added there, which preserves insertion order.
    private mutating func turnTo(_ bucket: Int64) {
        turn = bucket
        while let next = distant.min?.entry,
            (next.time >> Self.widthBits) - turn < Self.bucketCount
        {
            append(distant.removeMin().entry, to: next.time >> Self.widthBits)
        }
        let index = Self.index(bucket)
        current.removeAll(keepingCapacity: true)
        spareStorage.append(current)
        current = buckets[index]
        buckets[index] = []
        cursor = 0
        occupancy[index >> 6] &= ~(1 << UInt64(index & 63))
        sortCurrent()
    }

    /// Sorts the current bucket by time. Events at the same time keep their order.
    ///
    /// This is an insertion sort, because most buckets are short or already sorted. A long bucket
    /// is left to a faster sort as soon as one entry is out of order.
    private mutating func sortCurrent() {
        for index in current.indices.dropFirst() {
            guard current[index].time < current[index - 1].time else { continue }
            if current.count > 128 { return countingSort() }
            if current.count > 32 { return current.sort { $0.time < $1.time } }

            let entry = current[index]
            var hole = index
            while hole > 0, entry.time < current[hole - 1].time {
                current[hole] = current[hole - 1]
                hole -= 1
            }
            current[hole] = entry
        }
    }

    /// Sorts the current bucket in linear time, by the microseconds within it.
    ///
    /// Large buckets need this under a bandwidth limit, where every message has a different time.
    @inline(never)
    private mutating func countingSort() {
        let mask = (Int64(1) << Self.widthBits) - 1

        // `starts[t]` becomes the position of the first entry at microsecond t of the bucket.
        var starts = [Int32](repeating: 0, count: Int(mask) + 2)
        for entry in current { starts[Int(entry.time & mask) + 1] += 1 }
        for index in 1..<starts.count { starts[index] += starts[index - 1] }

        // The copy only gives `sorted` its length; the loop overwrites every entry.
        var sorted = spareStorage.popLast() ?? []
        sorted.append(contentsOf: current)
        for entry in current {
            sorted[Int(starts[Int(entry.time & mask)])] = entry
            starts[Int(entry.time & mask)] += 1
        }
        current.removeAll(keepingCapacity: true)
        spareStorage.append(current)
        current = sorted
    }

    /// Returns `entry` for a heap, ranked so that entries with equal times keep the order of
    /// insertion.
    private func rank(_ entry: Entry) -> Ranked<Entry> {
        Ranked(entry: entry, time: entry.time, rank: insertionCount)
    }
}
