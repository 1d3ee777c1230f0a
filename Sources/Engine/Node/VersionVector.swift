/// A version vector: the sequence numbers that a node has seen from each origin, stored as ranges.
/// The origin of a broadcast is the node that got the value from a client, and numbered it.
///
/// The vector stays small, because a node has usually seen every number up to the latest. Parker et
/// al., "Detection of mutual inconsistency in distributed systems", 1983, use a single counter per
/// origin. Ranges also allow for losses, and for a node that restarts at a higher number.
struct VersionVector: Hashable, Sendable {
    /// Consecutive sequence numbers of one origin.
    private struct Run: Hashable, Sendable {
        let origin: NodeID
        var numbers: Range<Int>

        /// Returns true if the whole run comes before this number of `origin`.
        func precedes(_ number: Int, of origin: NodeID) -> Bool {
            self.origin == origin ? numbers.upperBound <= number : self.origin < origin
        }
    }

    /// The runs, sorted by origin and number. Two runs of one origin never touch or overlap.
    ///
    /// All origins share this array. Every exchange copies a vector, and with an array for each
    /// origin, each copy would cost an allocation per node.
    private var runs: [Run] = []

    /// Creates the vector of `entries`.
    init(of entries: [SequencedValue] = []) {
        for entry in entries { _ = insert(entry.number, of: entry.origin) }
    }

    /// The approximate size in memory.
    var estimatedBytes: Int { runs.bufferBytes }

    /// Adds the broadcast of `origin` with this number, 0 or more. Returns false if it was known.
    ///
    /// O(log runs) for the next number of a node, otherwise O(runs).
    mutating func insert(_ number: Int, of origin: NodeID) -> Bool {
        let index = index(of: number, of: origin)
        let following = numbers(at: index, of: origin)
        let isKnown = following?.contains(number) ?? false
        if isKnown { return false }

        // The number forms the run `number..<end`, which merges with the runs that it touches: 8
        // joins 5..<8 and 9..<12 into 5..<12. First absorb the run after it.
        var end = number + 1
        if let following, following.lowerBound == end {
            end = following.upperBound
            runs.remove(at: index)
        }

        // Then extend the run before it, or else add a new run.
        if let preceding = numbers(at: index - 1, of: origin), preceding.upperBound == number {
            runs[index - 1].numbers = preceding.lowerBound..<end
        } else {
            runs.insert(Run(origin: origin, numbers: number..<end), at: index)
        }
        return true
    }

    /// Returns true if the broadcast of `entry` is known. O(log runs).
    func contains(_ entry: SequencedValue) -> Bool {
        let index = index(of: entry.number, of: entry.origin)
        return numbers(at: index, of: entry.origin)?.contains(entry.number) ?? false
    }

    /// Returns the index of the run that contains a number, or else of the run after it.
    private func index(of number: Int, of origin: NodeID) -> Int {
        runs.indices.partitioningIndex { !runs[$0].precedes(number, of: origin) }
    }

    /// Returns the numbers of the run at `index`; nil unless that is a run of `origin`.
    private func numbers(at index: Int, of origin: NodeID) -> Range<Int>? {
        runs.indices.contains(index) && runs[index].origin == origin ? runs[index].numbers : nil
    }

    /// Returns the broadcasts that are in this vector but not in `other`, by node and in ascending
    /// order. O(runs of both). For one origin, for example:
    ///
    ///     self         1 2 3 4 5 6 7 8
    ///     other            3 4     7 8 9
    ///     difference   1 2     5 6
    func subtracting(_ other: VersionVector) -> [(origin: NodeID, numbers: Range<Int>)] {
        var difference: [(origin: NodeID, numbers: Range<Int>)] = []

        // Both vectors are sorted, so `index` passes through the runs of `other` only once.
        var index = 0
        for run in runs {
            // `start` is the first number of the run that has not been looked at.
            var start = run.numbers.lowerBound
            while start < run.numbers.upperBound {
                // Skip the runs of `other` that end before `start`.
                while index < other.runs.count, other.runs[index].precedes(start, of: run.origin) {
                    index += 1
                }

                // `known` is the next run of `other` for this origin, if it has one. The numbers
                // from `start` up to that run are missing, and the search continues after it.
                let known = other.numbers(at: index, of: run.origin)
                let end = min(known?.lowerBound ?? .max, run.numbers.upperBound)
                if start < end { difference.append((run.origin, start..<end)) }
                start = known?.upperBound ?? end
            }
        }
        return difference
    }

    /// A hash that is equal for equal vectors, and almost certainly differs otherwise.
    var fingerprint: Int {
        // A multiply-and-shift hash of the encoded vector. Its constants are the first 64 bits of
        // the fractions of √2 and of the golden ratio.
        let seed: UInt64 = 0x6A09_E667_F3BC_C908
        let multiplier: UInt64 = 0x9E37_79B9_7F4A_7C15
        let mixed = numbers.reduce(seed) { hash, number in
            let product = (hash ^ UInt64(truncatingIfNeeded: number)) &* multiplier
            return product ^ (product >> 29)
        }

        // Keep the highest 31 bits.
        return Int(mixed >> 33)
    }
}

/// The encoding of a vector in a message. For each origin with any broadcasts, it lists the origin,
/// the number of runs, and the start and length of each run.
///
/// For example, the broadcasts 5, 6, 7 and 9 of n2 become `[2, 2, 5, 3, 9, 1]`.
extension VersionVector {
    var numbers: [Int] {
        var numbers: [Int] = []
        // A run takes two numbers, and two more if it is the first of its origin.
        numbers.reserveCapacity(4 * runs.count)

        var origin: NodeID?
        // The index in `numbers` at which the runs of `origin` are being counted.
        var indexOfCount = 0
        for run in runs {
            if run.origin != origin {
                origin = run.origin
                numbers.append(run.origin.index)
                indexOfCount = numbers.count
                numbers.append(0)
            }
            numbers[indexOfCount] += 1
            numbers.append(run.numbers.lowerBound)
            numbers.append(run.numbers.count)
        }
        return numbers
    }

    /// Decodes a vector; nil if the numbers are malformed.
    init?(_ numbers: some Collection<Int>, nodeCount: Int) {
        // Usually each origin has a single run, which makes four numbers.
        runs.reserveCapacity(numbers.count / 4)
        var rest = numbers.makeIterator()
        while let origin = rest.next() {
            // The origins must ascend from 0, and each must have a run.
            let previousOrigin = runs.last?.origin.index ?? -1
            guard origin > previousOrigin, origin < nodeCount, let runCount = rest.next(),
                runCount > 0
            else {
                return nil
            }

            // Its runs must ascend too, with gaps between them, and their ends must not overflow.
            var end = -1
            for _ in 0..<runCount {
                guard let start = rest.next(), let length = rest.next(), start > end,
                    length > 0, length <= Int.max - start
                else { return nil }
                end = start + length
                runs.append(Run(origin: NodeID(origin), numbers: start..<end))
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

    /// Decodes the vector of a request; nil if the sender requests nothing, or if the vector is
    /// malformed.
    init?(request numbers: ArraySlice<Int>, nodeCount: Int) {
        guard numbers.first == 1 else { return nil }
        self.init(numbers.dropFirst(), nodeCount: nodeCount)
    }
}
