/// A value with its origin and sequence number: an entry of an `OriginLog`.
struct SequencedValue: Hashable, Sendable {
    let origin: NodeID
    let number: Int
    let value: ValueID

    fileprivate func follows(_ other: SequencedValue) -> Bool {
        origin == other.origin && number == other.number + 1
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
        var runCount = 0
        var encodedRuns: [Int] = []
        var previous: SequencedValue?
        for entry in self {
            if let previous, entry.follows(previous) {
                // The last number so far is the length of the latest run.
                encodedRuns[encodedRuns.count - 1] += 1
            } else {
                runCount += 1
                encodedRuns += [entry.origin.index, entry.number, 1]
            }
            previous = entry
        }
        return [runCount] + encodedRuns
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
            let remainingCount = values.count - self.count
            guard let length = numbers.popFirst(), length > 0, length <= remainingCount,
                length <= .max - start
            else { return nil }

            for number in start..<(start + length) {
                let nextValue = values[self.count]
                append(SequencedValue(origin: NodeID(origin), number: number, value: nextValue))
            }
        }

        if self.count != values.count { return nil }
    }
}
