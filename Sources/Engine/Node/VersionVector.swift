/// A version vector: the sequence numbers that a node has seen from each origin, stored as ranges.
///
/// It stays small, because a node has usually seen every number up to the latest. Parker et al.,
/// "Detection of mutual inconsistency in distributed systems", 1983, use a single counter per
/// origin. Ranges also allow for losses, and for a node that restarts at a higher number.
struct VersionVector: Hashable, Sendable {
    /// `runs[i]` are the numbers of node i: ascending, with gaps between the runs. Nodes after the
    /// last one known are left out.
    private var runs: [[Range<Int>]] = []

    /// The approximate size in memory. O(nodes).
    var estimatedBytes: Int { runs.reduce(runs.bufferBytes) { $0 + $1.bufferBytes } }

    /// Adds the broadcast of `origin` with this number, 0 or more. Returns false if it was known.
    ///
    /// O(1) for the next number of a node, otherwise O(its runs).
    mutating func insert(_ number: Int, of origin: NodeID) -> Bool {
        while runs.count <= origin.index { runs.append([]) }
        let index = runs[origin.index].lastIndex { $0.lowerBound <= number }
        let run = index.map { runs[origin.index][$0] } ?? 0..<0
        if run.contains(number) { return false }
        let next = index.map { $0 + 1 } ?? 0
        let following = next < runs[origin.index].count ? runs[origin.index][next] : 0..<0
        switch (index != nil && run.upperBound == number, following.lowerBound == number + 1) {
        case (true, true):
            runs[origin.index].replaceSubrange(
                (next - 1)...next, with: [run.lowerBound..<following.upperBound])
        case (true, false): runs[origin.index][next - 1] = run.lowerBound..<(number + 1)
        case (false, true): runs[origin.index][next] = number..<following.upperBound
        case (false, false): runs[origin.index].insert(number..<(number + 1), at: next)
        }
        return true
    }

    /// Returns true if the broadcast of `entry` is known. O(runs of its origin).
    func contains(_ entry: SequencedValue) -> Bool {
        let index = entry.origin.index
        return index < runs.count && runs[index].contains { $0.contains(entry.number) }
    }

    /// Returns the broadcasts that are in this vector but not in `other`, by node and in ascending
    /// order. O(runs of both).
    func subtracting(_ other: VersionVector) -> [(origin: NodeID, numbers: Range<Int>)] {
        var difference: [(origin: NodeID, numbers: Range<Int>)] = []
        for (index, own) in runs.enumerated() {
            var rest = (index < other.runs.count ? other.runs[index] : [])[...]
            for run in own {
                var start = run.lowerBound
                while let known = rest.first, known.lowerBound < run.upperBound {
                    if known.lowerBound > start {
                        difference.append((NodeID(index), start..<known.lowerBound))
                    }
                    start = max(start, known.upperBound)
                    if known.upperBound > run.upperBound { break }
                    rest.removeFirst()
                }
                if start < run.upperBound {
                    difference.append((NodeID(index), start..<run.upperBound))
                }
            }
        }
        return difference
    }

    /// A hash that is equal for equal vectors, and almost certainly differs otherwise.
    var fingerprint: Int {
        let mixed = numbers.reduce(0x6A09_E667_F3BC_C908 as UInt64) { word, number in
            let product = (word ^ UInt64(truncatingIfNeeded: number)) &* 0x9E37_79B9_7F4A_7C15
            return product ^ product >> 29
        }
        return Int(mixed >> 33)
    }
}

/// The encoding of a vector in a message. For each origin with any broadcasts, it lists the origin,
/// the number of runs, and the start and length of each run.
extension VersionVector {
    var numbers: [Int] {
        runs.enumerated().flatMap { index, runs in
            runs.isEmpty ? [] : [index, runs.count] + runs.flatMap { [$0.lowerBound, $0.count] }
        }
    }

    /// Decodes a vector; nil if the numbers are malformed.
    init?(_ numbers: some Collection<Int>, nodeCount: Int) {
        var rest = numbers[...]
        while let index = rest.popFirst() {
            guard (runs.count..<nodeCount).contains(index), let count = rest.popFirst(), count > 0
            else { return nil }
            runs += repeatElement([], count: index + 1 - runs.count)
            var end = -1
            for _ in 0..<count {
                guard let start = rest.popFirst(), let length = rest.popFirst(), start > end,
                    length > 0, length <= Int.max - start
                else { return nil }
                end = start + length
                runs[index].append(start..<end)
            }
        }
    }
}

/// The encoding of a request for missing values: 1 followed by the sender's vector, or 0 for no
/// request.
extension VersionVector {
    static func numbers(ofRequest vector: VersionVector?) -> [Int] {
        vector.map { [1] + $0.numbers } ?? [0]
    }

    /// Decodes the vector of a request; nil if the sender requests nothing.
    init?(request numbers: ArraySlice<Int>, nodeCount: Int) {
        guard numbers.first == 1 else { return nil }
        self.init(numbers.dropFirst(), nodeCount: nodeCount)
    }
}
