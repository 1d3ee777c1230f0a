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
    /// `segments[i]` has the values of node i, in the order of their numbers.
    private var segments: [[Segment]] = []
    /// The number of this node's next broadcast; nil before the first.
    private var nextNumber: Int?

    /// The values of consecutive broadcasts. A dictionary would take ten times the memory.
    private struct Segment: Sendable {
        /// The sequence number of `values[0]`.
        let start: Int
        var values: [ValueID]

        /// The sequence number that would continue the segment.
        var end: Int { start + values.count }
    }

    /// The approximate size in memory. O(segments).
    var estimatedBytes: Int {
        segments.reduce(vector.estimatedBytes + segments.bufferBytes) { bytes, own in
            own.reduce(bytes + own.bufferBytes) { $0 + $1.values.bufferBytes }
        }
    }

    /// Adds a value that node `id` got from a client, and returns its entry.
    ///
    /// The first sequence number is the host's clock in microseconds. A restarted node therefore
    /// never reuses a number, unless it accepted over a million values per second.
    ///
    /// A value from before a restart has a `storedNumber` instead. With a new number after each
    /// restart, all nodes would keep one more entry for it each time.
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

        let preceding = index(of: entry.number, of: entry.origin)
        if let preceding, segments[origin][preceding].end == entry.number {
            segments[origin][preceding].values.append(entry.value)
        } else {
            let segment = Segment(start: entry.number, values: [entry.value])
            segments[origin].insert(segment, at: preceding.map { $0 + 1 } ?? 0)
        }
        return true
    }

    /// Returns the index of the last segment of `origin` that starts at or before `number`.
    private func index(of number: Int, of origin: NodeID) -> Int? {
        segments[origin.index].lastIndex { $0.start <= number }
    }

    /// Returns the entries that are missing from `other`, by origin and in ascending order. If an
    /// earlier `vector` is given, only its entries are considered.
    func entries(
        of vector: VersionVector? = nil, missingFrom other: VersionVector
    ) -> [SequencedValue] {
        let missing = (vector ?? self.vector).subtracting(other)
        return missing.flatMap { origin, numbers in
            numbers.compactMap { entry(numbered: $0, of: origin) }
        }
    }

    /// Returns the entry of a broadcast that the log knows.
    private func entry(numbered number: Int, of origin: NodeID) -> SequencedValue? {
        guard let index = index(of: number, of: origin) else { return nil }
        let segment = segments[origin.index][index]
        return SequencedValue(
            origin: origin, number: number, value: segment.values[number - segment.start])
    }

    /// Returns the vector with which to request values; nil unless `other` has some that this log
    /// lacks.
    func request(for other: VersionVector) -> VersionVector? {
        other.subtracting(vector).isEmpty ? nil : vector
    }
}

/// The run-length encoding of entries in a message, which carries their values in order. The
/// numbers are the count of runs, and then the origin, start and length of each run.
///
/// For example, the broadcasts 5, 6 and 7 of n0 and 9 of n2 become `[2, 0, 5, 3, 2, 9, 1]`.
extension [SequencedValue] {
    var numbers: [Int] {
        var runs: [Int] = []
        for entry in self {
            // The last three numbers are the origin, start and length of the latest run.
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

    /// Decodes the entries of `values` from the front of `numbers`; nil if the two do not match.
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

            for number in start..<(start + length) {
                append(SequencedValue(origin: NodeID(origin), number: number, value: values[count]))
            }
        }

        if count != values.count { return nil }
    }
}
