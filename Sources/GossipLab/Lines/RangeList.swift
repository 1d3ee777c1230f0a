/// Seeds or other numbers, which are written as ranges: `1,5,42..61`.
struct RangeList: Hashable, CustomStringConvertible {
    /// The ranges, ascending and without overlaps. There is at least one.
    private var ranges: [ClosedRange<UInt64>] = []

    /// Creates the list of `numbers`, which must differ and cannot be empty.
    init(_ numbers: [UInt64]) {
        for number in numbers.sorted() {
            if let last = ranges.last, last.upperBound == number - 1 {
                ranges[ranges.count - 1] = last.lowerBound...number
            } else {
                ranges.append(number...number)
            }
        }
    }

    /// Parses a `description`; nil if `text` is none.
    init?(parsing text: String) {
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = part.split(separator: ".")
            guard let first = ends.first.flatMap({ UInt64($0) }),
                let last = ends.last.flatMap({ UInt64($0) }), first <= last,
                last - first < SweepOutline.maxRunCount,
                ranges.last.map({ $0.upperBound < first }) ?? true
            else { return nil }
            ranges.append(first...last)
        }
    }

    var count: Int { ranges.reduce(0) { $0 + $1.count } }

    func contains(_ number: UInt64) -> Bool { ranges.contains { $0.contains(number) } }

    var description: String {
        ranges.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)..\($0.upperBound)" }
            .joined(separator: ",")
    }
}
