/// A version vector: the sequence numbers that a node has seen from each origin, stored as ranges.
///
/// The vector stays small, because a node has usually seen every number up to the latest. Parker et
/// al., "Detection of mutual inconsistency in distributed systems", 1983, use a single counter per
/// origin. Ranges also allow for losses, and for a node that restarts at a higher number.
struct VersionVector: Hashable, Sendable {
    /// Consecutive sequence numbers of one origin.
    struct Run: Hashable, Sendable {
        let origin: NodeID
        var range: Range<Int>

        /// Returns true if the whole run comes before this number of `origin`.
        func precedes(_ number: Int, of origin: NodeID) -> Bool {
            self.origin == origin ? range.upperBound <= number : self.origin < origin
        }
    }

    /// The runs, sorted by origin and number. Two runs of one origin never touch or overlap.
    ///
    /// All origins share this array. Every exchange decodes a vector, and with an array for each
    /// origin, that would cost an allocation per origin.
    private(set) var runs: [Run] = []

    init(of entries: [SequencedValue] = []) {
        for entry in entries { _ = insert(entry.number, of: entry.origin) }
    }

    /// Creates a vector from runs that are already sorted, and that neither touch nor overlap.
    private init(sortedRuns: [Run]) { runs = sortedRuns }

    var estimatedBytes: Int { runs.bufferBytes }

    /// Adds the broadcast of `origin` with this number, 0 or more. Returns false if it was known.
    ///
    /// O(log runs) for the next number of a node, otherwise O(runs).
    mutating func insert(_ number: Int, of origin: NodeID) -> Bool {
        let index = index(of: number, of: origin)
        let following = range(at: index, of: origin)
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
        if let preceding = range(at: index - 1, of: origin), preceding.upperBound == number {
            runs[index - 1].range = preceding.lowerBound..<end
        } else {
            runs.insert(Run(origin: origin, range: number..<end), at: index)
        }
        return true
    }

    /// O(log runs).
    func contains(_ entry: SequencedValue) -> Bool {
        let index = index(of: entry.number, of: entry.origin)
        return range(at: index, of: entry.origin)?.contains(entry.number) ?? false
    }

    /// Returns the index of the run that contains a number, or else the index at which a run
    /// with that number would be inserted.
    private func index(of number: Int, of origin: NodeID) -> Int {
        runs.indices.partitioningIndex { !runs[$0].precedes(number, of: origin) }
    }

    /// Returns the numbers of the run at `index`; nil unless that is a run of `origin`.
    private func range(at index: Int, of origin: NodeID) -> Range<Int>? {
        runs.indices.contains(index) && runs[index].origin == origin ? runs[index].range : nil
    }

    /// Returns the broadcasts that are in this vector but not in `other`, by origin and in
    /// ascending order. O(runs of both). For one origin, for example:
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
            var start = run.range.lowerBound
            while start < run.range.upperBound {
                // Skip the runs of `other` that end before `start`.
                while index < other.runs.count, other.runs[index].precedes(start, of: run.origin) {
                    index += 1
                }

                // If `other` has no further run of this origin, it lacks the rest of the run.
                guard let known = other.range(at: index, of: run.origin) else {
                    difference.append((run.origin, start..<run.range.upperBound))
                    break
                }

                // Otherwise it lacks any numbers before `known`, and the search continues after it.
                let end = min(known.lowerBound, run.range.upperBound)
                if start < end { difference.append((run.origin, start..<end)) }
                start = known.upperBound
            }
        }
        return difference
    }
}

// MARK: Encoding

/// The encoding of a version vector as the `numbers` of a message.
///
/// For each origin with any runs, the encoding lists the origin, the count of its runs, and the
/// start and length of each run. For example, the broadcasts 5, 6, 7 and 9 of n2 become:
///
///     origin   run count   start, length   start, length
///     2        2           5, 3            9, 1
extension VersionVector {
    var numbers: [Int] {
        var encoded: [Int] = []
        // A run takes two numbers, and two more if it is the first of its origin.
        encoded.reserveCapacity(4 * runs.count)

        var currentOrigin: NodeID?
        var indexOfRunCount = 0
        for run in runs {
            // A new origin begins with a run count of 0, which each of its runs then increments.
            if run.origin != currentOrigin {
                currentOrigin = run.origin
                encoded.append(run.origin.index)
                indexOfRunCount = encoded.count
                encoded.append(0)
            }

            encoded[indexOfRunCount] += 1
            encoded.append(run.range.lowerBound)
            encoded.append(run.range.count)
        }
        return encoded
    }

    /// Decodes a vector; nil if the numbers are malformed.
    init?(_ numbers: some Collection<Int>, nodeCount: Int) {
        var runs: [Run] = []
        // Usually each origin has a single run, which makes four numbers.
        runs.reserveCapacity(numbers.count / 4)

        var rest = numbers.makeIterator()
        var minOrigin = 0
        while let origin = rest.next() {
            // The origins must ascend, and each must have a run.
            guard origin >= minOrigin, origin < nodeCount else { return nil }
            guard let runCount = rest.next(), runCount > 0 else { return nil }
            minOrigin = origin + 1

            // The runs must ascend too, with gaps between them. The first may start at 0.
            var previousEnd = -1
            for _ in 0..<runCount {
                guard let start = rest.next(), start > previousEnd else { return nil }
                let maxLength = Int.max - start
                guard let length = rest.next(), length > 0, length <= maxLength else { return nil }

                let end = start + length
                runs.append(Run(origin: NodeID(origin), range: start..<end))
                previousEnd = end
            }
        }
        self.init(sortedRuns: runs)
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

/// The encoding of an optional request. A node requests the values that it lacks by sending its own
/// vector, which follows a flag. Without a request, the flag stands alone.
extension VersionVector {
    private enum RequestFlag {
        static var absent: Int { 0 }
        static var present: Int { 1 }
    }

    static func numbers(ofRequest vector: VersionVector?) -> [Int] {
        guard let vector else { return [RequestFlag.absent] }
        return [RequestFlag.present] + vector.numbers
    }

    /// Decodes the vector of a request; nil if the sender requests nothing, or if the vector is
    /// malformed.
    init?(request numbers: ArraySlice<Int>, nodeCount: Int) {
        guard numbers.first == RequestFlag.present else { return nil }
        self.init(numbers.dropFirst(), nodeCount: nodeCount)
    }
}
