/// The values that a node knows, indexed by origin and sequence number, so that two nodes can find
/// their difference by exchanging version vectors.
///
/// A value's origin is the node that got it from a client. Each origin numbers its broadcasts in
/// sequence. An entry is a value with its origin and number.
///
/// `vector` says which broadcasts are known, and `segments` holds the value of each of them.
struct OriginLog: Sendable {
    /// All broadcasts known.
    private(set) var vector = VersionVector()
    /// `segments[i]` holds the values whose origin is node i, in the order of their sequence
    /// numbers. For example, the broadcasts 5, 6, 7 and 9 can be two segments, which start at 5 and
    /// 9.
    private var segments: [[Segment]] = []
    /// The number of this node's next broadcast; nil before the first.
    private var nextNumber: Int?

    /// The values of broadcasts with consecutive sequence numbers. A dictionary from numbers to
    /// values would take ten times the memory.
    private struct Segment: Sendable {
        /// The sequence number of `values[0]`.
        let start: Int
        var values: [ValueID]

        /// The sequence number that would continue the segment.
        var end: Int { start + values.count }
    }

    /// The approximate size in memory. O(segments).
    var estimatedBytes: Int {
        segments.reduce(vector.estimatedBytes + segments.bufferBytes) { bytes, ofOrigin in
            ofOrigin.reduce(bytes + ofOrigin.bufferBytes) { $0 + $1.values.bufferBytes }
        }
    }

    /// Adds a value that this node, `id`, got from a client, and returns its entry.
    ///
    /// A new value gets the node's next sequence number. A value that the node reads from its disk
    /// after a restart gets `storedNumber`, which the host supplies. That number is the same after
    /// later restarts, so that they do not add further entries for the value.
    mutating func addOwnValue(
        _ value: ValueID, at id: NodeID, now: Instant, storedNumber: Int? = nil
    ) -> SequencedValue {
        // A stored value uses up a number too. The simulator numbers it at the first restart after
        // it was stored, and counts from the clock, as `takeNextNumber` does. So after a restart at
        // 5000 µs, two stored values may have 5000 and 5001, and a new value must get 5002.
        let newNumber = takeNextNumber(now: now)

        let entry = SequencedValue(origin: id, number: storedNumber ?? newNumber, value: value)
        _ = insert(entry)
        return entry
    }

    /// Returns this node's next sequence number, and advances the counter.
    ///
    /// A crash erases the counter, so it starts at the clock in microseconds. A restarted node then
    /// reuses no number, unless it accepted over a million values per second.
    private mutating func takeNextNumber(now: Instant) -> Int {
        let number = nextNumber ?? Int(now.microseconds)
        nextNumber = number + 1
        return number
    }

    /// Adds an entry. Returns false if it was already known.
    mutating func insert(_ entry: SequencedValue) -> Bool {
        guard vector.insert(entry.number, of: entry.origin) else { return false }

        let origin = entry.origin.index
        while segments.count <= origin { segments.append([]) }

        // Extend the preceding segment if the number continues it, or else start a new segment.
        let preceding = segmentIndex(for: entry.number, of: entry.origin)
        if let preceding, segments[origin][preceding].end == entry.number {
            segments[origin][preceding].values.append(entry.value)
        } else {
            let segment = Segment(start: entry.number, values: [entry.value])
            let place = if let preceding { preceding + 1 } else { 0 }
            segments[origin].insert(segment, at: place)
        }
        return true
    }

    /// Returns the index of the last segment of `origin` that starts at or before `number`.
    private func segmentIndex(for number: Int, of origin: NodeID) -> Int? {
        segments[origin.index].lastIndex { $0.start <= number }
    }

    /// Returns the entries that are missing from `other`, by origin and in ascending order. Given
    /// an `earlierVector` of this log, it leaves out the entries that were added since then.
    func entries(
        of earlierVector: VersionVector? = nil, missingFrom other: VersionVector
    ) -> [SequencedValue] {
        let missing = (earlierVector ?? vector).subtracting(other)
        return missing.flatMap { origin, numbers in
            numbers.compactMap { entry(numbered: $0, of: origin) }
        }
    }

    /// Returns the entry of a broadcast by a known origin; nil if no segment contains `number`.
    private func entry(numbered number: Int, of origin: NodeID) -> SequencedValue? {
        guard let index = segmentIndex(for: number, of: origin) else { return nil }
        let segment = segments[origin.index][index]
        guard number < segment.end else { return nil }
        return SequencedValue(
            origin: origin, number: number, value: segment.values[number - segment.start])
    }

    /// Returns the log's own vector if a peer with the vector `other` has entries that this log
    /// lacks, and nil otherwise. Sent to that peer, the vector is a request for those entries.
    func vectorIfLackingEntries(for other: VersionVector) -> VersionVector? {
        other.subtracting(vector).isEmpty ? nil : vector
    }
}
