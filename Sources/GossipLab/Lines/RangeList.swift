/// Seeds or other numbers, which are written as ranges: `1,5,42..61`.
struct RangeList: Hashable, CustomStringConvertible {
    /// The ranges, ascending and without overlaps. There is at least one.
    private var ranges: [ClosedRange<UInt64>] = []

    /// The `numbers` must differ, and there must be at least one.
    init(_ numbers: [UInt64]) {
        for number in numbers.sorted() {
            if let last = ranges.last, last.upperBound == number - 1 {
                ranges[ranges.count - 1] = last.lowerBound...number
            } else {
                ranges.append(number...number)
            }
        }
    }

    /// Parses a `description` such as `1,5,42..61`; nil if an end is no number, if the ranges do
    /// not ascend, or if a range has more than a million numbers, the limit on a sweep's runs.
    init?(parsing text: String) {
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let range = Self.range(in: part) else { return nil }
            if let previous = ranges.last, previous.upperBound >= range.lowerBound { return nil }
            ranges.append(range)
        }
    }

    /// Parses `42..61`, or `5` for a range of one number.
    private static func range(in text: Substring) -> ClosedRange<UInt64>? {
        // Splitting drops the empty piece between the two dots. A single number is both ends.
        let ends = text.split(separator: ".")
        guard let firstText = ends.first, let first = UInt64(firstText),
            let lastText = ends.last, let last = UInt64(lastText)
        else { return nil }
        guard first <= last, last - first < SweepOutline.maxRunCount else { return nil }
        return first...last
    }

    var count: Int { ranges.reduce(0) { $0 + $1.count } }

    func contains(_ number: UInt64) -> Bool { ranges.contains { $0.contains(number) } }

    var description: String {
        ranges.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)..\($0.upperBound)" }
            .joined(separator: ",")
    }
}
