/// A version vector: the sequence numbers that a node has seen from each origin, stored as ranges.
///
/// It stays small, because a node has usually seen every number up to the latest. Parker et al.,
/// "Detection of mutual inconsistency in distributed systems", 1983, use a single counter per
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

    /// The runs, sorted by origin and number, with gaps between them. Every exchange copies a
    /// vector, so an array for each origin would cost an allocation per node and message.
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
        if following?.contains(number) == true { return false }

        // The number may close a gap, so it joins the run after it and the run before it.
        var end = number + 1
        if let following, following.lowerBound == end {
            end = following.upperBound
            runs.remove(at: index)
        }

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
    /// order. O(runs of both).
    func subtracting(_ other: VersionVector) -> [(origin: NodeID, numbers: Range<Int>)] {
        var difference: [(origin: NodeID, numbers: Range<Int>)] = []

        // Both vectors are sorted, so `index` passes through the runs of `other` only once.
        var index = 0
        for run in runs {
            var start = run.numbers.lowerBound
            while start < run.numbers.upperBound {
                while index < other.runs.count, other.runs[index].precedes(start, of: run.origin) {
                    index += 1
                }

                // The numbers are missing up to the next run of `other`.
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
        let mixed = numbers.reduce(0x6A09_E667_F3BC_C908 as UInt64) { word, number in
            let product = (word ^ UInt64(truncatingIfNeeded: number)) &* 0x9E37_79B9_7F4A_7C15
            return product ^ product >> 29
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
        numbers.reserveCapacity(4 * runs.count)

        var origin: NodeID?
        // The place of the present origin's number of runs, which grows with each run.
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
        runs.reserveCapacity(numbers.count / 4)
        var rest = numbers.makeIterator()
        while let index = rest.next() {
            // The origins must ascend, and each must have a run.
            let previous = runs.last?.origin.index ?? -1
            guard index > previous, index < nodeCount, let count = rest.next(), count > 0 else {
                return nil
            }

            // Its runs must ascend too, with gaps between them, and their ends must not overflow.
            var end = -1
            for _ in 0..<count {
                guard let start = rest.next(), let length = rest.next(), start > end,
                    length > 0, length <= Int.max - start
                else { return nil }
                end = start + length
                runs.append(Run(origin: NodeID(index), numbers: start..<end))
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
