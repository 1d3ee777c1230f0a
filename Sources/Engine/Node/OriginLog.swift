/// The values that a node knows, indexed by origin and sequence number, so that two nodes can find
/// their difference by exchanging version vectors.
///
/// Each origin numbers its broadcasts in sequence. An *entry* is a value with its origin and
/// number. `vector` says which broadcasts are known, and `segments` holds the value of each of
/// them.
struct OriginLog: Sendable {
    private(set) var vector = VersionVector()
    /// `segments[i]` holds the values whose origin is node i, in the order of their sequence
    /// numbers. For example, the broadcasts 5, 6, 7 and 9 can be two segments, which start at 5 and
    /// 9.
    private var segments: [[Segment]] = []
    /// The number of this node's next broadcast; nil before the first.
    private var nextNumber: Int?

    /// The values of broadcasts with consecutive sequence numbers. A dictionary from numbers to
    /// values would take several times the memory.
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

    /// Returns the sequence number for this node's next broadcast, and advances the counter.
    ///
    /// A crash erases the counter, so it starts at the clock in microseconds. A restarted node then
    /// reuses no number, unless it accepted over a million values per second.
    private mutating func takeNextNumber(now: Instant) -> Int {
        let number = nextNumber ?? Int(now.microseconds)
        nextNumber = number + 1
        return number
    }

    /// Adds a value that this node, `id`, got from a client, and returns its entry.
    ///
    /// - Parameter storedNumber: The fixed number of a value that the node reads from its disk
    ///   after a restart; nil for a new value. Without it, each restart would add another entry.
    mutating func addOwnValue(
        _ value: ValueID, at id: NodeID, now: Instant, storedNumber: Int? = nil
    ) -> SequencedValue {
        // Advance the counter even for a stored value, or a new value could get the same number.
        // The simulator, too, counts from the clock when it first numbers stored values:
        //
        //     restart at 5000 µs   stored value   stored value   new value
        //     storedNumber         5000           5001           nil
        //     counterNumber        5000           5001           5002
        let counterNumber = takeNextNumber(now: now)

        let entry = SequencedValue(origin: id, number: storedNumber ?? counterNumber, value: value)
        _ = insert(entry)
        return entry
    }

    /// Adds an entry. Returns false if it was already known.
    mutating func insert(_ entry: SequencedValue) -> Bool {
        guard vector.insert(entry.number, of: entry.origin) else { return false }

        let origin = entry.origin.index
        while segments.count <= origin { segments.append([]) }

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

    private func segmentIndex(for number: Int, of origin: NodeID) -> Int? {
        segments[origin.index].lastIndex { $0.start <= number }
    }

    /// Returns the entries that are missing from `other`, by origin and in ascending order.
    ///
    /// - Parameter earlierVector: A past `vector` of this log, to leave out the entries that were
    ///   added since then; nil to consider all entries.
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

    /// Returns the request to send to a peer whose vector is `other`: this log's `vector` if the
    /// peer has entries that this log lacks, and nil if there is nothing to request.
    func vectorIfLackingEntries(for other: VersionVector) -> VersionVector? {
        other.subtracting(vector).isEmpty ? nil : vector
    }
}
