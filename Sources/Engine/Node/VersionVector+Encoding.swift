/// The encoding of a version vector as the `numbers` of a message.
///
/// A run is a range of consecutive sequence numbers of one origin, the node that numbered them. For
/// each origin with any runs, the encoding lists the origin, the count of its runs, and the start
/// and length of each run. For example, the broadcasts 5, 6, 7 and 9 of n2 become:
///
///     origin   run count   start, length   start, length
///     2        2           5, 3            9, 1
extension VersionVector {
    /// The encoded vector.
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

    /// Encodes the request with this vector or, for nil, the absence of a request.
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
