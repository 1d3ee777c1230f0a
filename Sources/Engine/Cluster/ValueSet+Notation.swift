/// The notation for a set of values: ascending ranges in braces, such as `{0-4 7}`.
extension [ClosedRange<Int>] {
    /// The width of an ellipsis and the space after it.
    private static var columnsOfEllipsis: Int { 2 }

    /// Returns these ascending ranges as a set. If it needs more than `columns`, an ellipsis
    /// replaces its middle: `{0-4 … 31}`. The last range always stays, even if it does not fit.
    package func setNotation(within columns: Int = .max) -> String {
        guard let last else { return "{}" }
        let ending = last.setNotation + "}"

        var text = "{"
        for index in indices.dropLast() {
            let next = self[index].setNotation + " "
            // If further ranges come before the ending, they may have to be replaced by "… ".
            let isLastBeforeEnding = index == count - 2
            let ellipsisColumns = isLastBeforeEnding ? 0 : Self.columnsOfEllipsis
            let needed = text.utf8.count + next.utf8.count + ellipsisColumns + ending.utf8.count
            guard needed <= columns else { return "\(text)… \(ending)" }
            text += next
        }
        return text + ending
    }

    /// Adds numbers that are no lower than all others, extending the last range if possible.
    fileprivate mutating func extend(by numbers: ClosedRange<Int>) {
        if let last, numbers.lowerBound <= last.upperBound + 1 {
            self[count - 1] = last.lowerBound...numbers.upperBound
        } else {
            append(numbers)
        }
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
        for (wordIndex, word) in words.enumerated() {
            let firstValue = UInt64.bitWidth * wordIndex
            var rest = word
            while rest != 0 {
                // Find the lowest run of ones, bits `start..<end`. In 0b1001_1100, that is 2..<5.
                // Shifted down and inverted, the run becomes trailing zeros, which can be counted.
                let start = rest.trailingZeroBitCount
                let runLength = (~(rest >> start)).trailingZeroBitCount
                let end = start + runLength
                ranges.extend(by: (firstValue + start)...(firstValue + end - 1))

                rest &= UInt64.max << end
            }
        }
        return ranges
    }
}
