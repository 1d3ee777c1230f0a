/// The notation for a set of values: ascending ranges in braces, such as `{0-4 7}`.
extension [ClosedRange<Int>] {
    /// Returns these ascending ranges as a set. If it needs more than `columns`, an ellipsis
    /// replaces its middle: `{0-4 … 31}`. The last range always stays.
    package func setNotation(within columns: Int = .max) -> String {
        guard let last else { return "{}" }
        let ending = last.setNotation + "}"

        var text = "{"
        for index in indices.dropLast() {
            let next = self[index].setNotation + " "
            // Unless this range completes the set, leave room for an ellipsis and its space.
            let completesSet = index == count - 2
            let ellipsisColumns = completesSet ? 0 : 2
            let needed = text.utf8.count + next.utf8.count + ellipsisColumns + ending.utf8.count
            guard needed <= columns else { return "\(text)… \(ending)" }
            text += next
        }
        return text + ending
    }

    /// Adds numbers that are no lower than all others, extending the last range if possible.
    fileprivate mutating func extend(by numbers: ClosedRange<Int>) {
        guard let last, numbers.lowerBound <= last.upperBound + 1 else { return append(numbers) }
        self[count - 1] = last.lowerBound...numbers.upperBound
    }
}

extension ClosedRange<Int> {
    /// The values as a part of a set: `0-4`, or `7`.
    package var setNotation: String { count == 1 ? "\(lowerBound)" : "\(lowerBound)-\(upperBound)" }
}

extension [ValueID] {
    /// Returns the values, which may be in any order, as a set that is shortened to `columns`.
    package func setNotation(within columns: Int = .max) -> String {
        var ranges: [ClosedRange<Int>] = []
        for value in sorted() { ranges.extend(by: value.index...value.index) }
        return ranges.setNotation(within: columns)
    }
}

extension ValueSet {
    /// The values in as few ranges as possible, ascending. O(ranges + highest value / 64).
    package var ranges: [ClosedRange<Int>] {
        var ranges: [ClosedRange<Int>] = []
        for (index, word) in words.enumerated() {
            var rest = word
            while rest != 0 {
                // Bits `start..<end` are the lowest run of ones. Add the run, and clear it.
                let start = rest.trailingZeroBitCount
                let runLength = (~(rest >> start)).trailingZeroBitCount
                let end = start + runLength
                ranges.extend(by: (64 * index + start)...(64 * index + end - 1))
                rest &= UInt64.max << end
            }
        }
        return ranges
    }
}
