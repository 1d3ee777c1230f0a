/// A value with its origin and sequence number.
struct SequencedValue: Hashable, Sendable {
    /// The node that got the value from a client.
    let origin: NodeID
    /// The sequence number of the broadcast at its origin.
    let number: Int
    let value: ValueID
}

/// The values that a node knows, indexed by origin and sequence number, so that two nodes can find
/// their difference by exchanging version vectors.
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

    /// The values of broadcasts with consecutive sequence numbers. They take far less memory this
    /// way than in a dictionary from numbers to values.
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

    /// Adds a value that node `id` got from a client, and returns its entry.
    ///
    /// The first sequence number is the host's clock in microseconds. A restarted node therefore
    /// never reuses a number, unless it accepted over a million values per second.
    ///
    /// A durable node writes its persisted values again after each restart, and passes the
    /// `storedNumber` of each, which is used in place of a new number. Otherwise the logs of all
    /// nodes would gain another entry for the same value with every restart.
    mutating func write(
        _ value: ValueID, at id: NodeID, now: Instant, storedNumber: Int? = nil
    ) -> SequencedValue {
        let number = nextNumber ?? Int(now.microseconds)
        nextNumber = number + 1
        let entry = SequencedValue(origin: id, number: storedNumber ?? number, value: value)
        _ = insert(entry)
        return entry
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
            segments[origin].insert(segment, at: preceding.map { $0 + 1 } ?? 0)
        }
        return true
    }

    /// Returns the index of the last segment of `origin` that starts at or before `number`.
    private func segmentIndex(for number: Int, of origin: NodeID) -> Int? {
        segments[origin.index].lastIndex { $0.start <= number }
    }

    /// Returns the entries that are missing from `other`, by origin and in ascending order. To
    /// leave out recent entries, pass an `earlierVector` of this log.
    func entries(
        of earlierVector: VersionVector? = nil, missingFrom other: VersionVector
    ) -> [SequencedValue] {
        let missing = (earlierVector ?? vector).subtracting(other)
        return missing.flatMap { origin, numbers in
            numbers.compactMap { entry(numbered: $0, of: origin) }
        }
    }

    /// Returns the entry of a broadcast that the log knows.
    private func entry(numbered number: Int, of origin: NodeID) -> SequencedValue? {
        guard let index = segmentIndex(for: number, of: origin) else { return nil }
        let segment = segments[origin.index][index]
        return SequencedValue(
            origin: origin, number: number, value: segment.values[number - segment.start])
    }

    /// Returns the log's own vector if a peer with the vector `other` has values that this log
    /// lacks, and nil otherwise. Sent to that peer, the vector is a request for those values.
    func request(for other: VersionVector) -> VersionVector? {
        other.subtracting(vector).isEmpty ? nil : vector
    }
}

/// The encoding of entries in a message. The message carries the values as an ordinary list, and
/// their origins and sequence numbers as `numbers`, in the same order.
///
/// A run is a series of entries with one origin and consecutive sequence numbers. The `numbers` are
/// the count of runs, and then three for each run: its origin, start and length.
///
/// For example, the broadcasts 5, 6 and 7 of n0 and 9 of n2 become `[2, 0, 5, 3, 2, 9, 1]`.
extension [SequencedValue] {
    var numbers: [Int] {
        var runs: [Int] = []
        for entry in self {
            // The latest run has its origin at `count - 3`, its start at `count - 2` and its length
            // at `count - 1`. The entry continues it if start + length is the entry's number.
            let continuesRun =
                !runs.isEmpty && runs[runs.count - 3] == entry.origin.index
                && runs[runs.count - 2] + runs[runs.count - 1] == entry.number
            if continuesRun {
                runs[runs.count - 1] += 1
            } else {
                runs += [entry.origin.index, entry.number, 1]
            }
        }
        return [runs.count / 3] + runs
    }

    /// Decodes the entries of `values`, and removes their encoding from the front of `numbers`.
    /// Returns nil if the numbers are malformed, or do not describe exactly that many values.
    init?(_ values: [ValueID], _ numbers: inout ArraySlice<Int>, nodeCount: Int) {
        self.init()
        guard let runCount = numbers.popFirst(), runCount >= 0, runCount <= values.count else {
            return nil
        }

        for _ in 0..<runCount {
            guard let origin = numbers.popFirst(), (0..<nodeCount).contains(origin) else {
                return nil
            }
            guard let start = numbers.popFirst(), start >= 0 else { return nil }

            // Each number of the run needs a value, and the end of the run must not overflow.
            let remainingCount = values.count - count
            guard let length = numbers.popFirst(), length > 0, length <= remainingCount,
                length <= .max - start
            else { return nil }

            // `count` entries have been decoded so far, so `values[count]` is the next value.
            for number in start..<(start + length) {
                append(SequencedValue(origin: NodeID(origin), number: number, value: values[count]))
            }
        }

        if count != values.count { return nil }
    }
}
