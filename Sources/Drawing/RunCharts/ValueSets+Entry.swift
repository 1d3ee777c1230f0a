import Engine
import Text

extension ValueSets {
    /// A row or column of a `ValueSetChart`. It stands for one range of values that the same nodes
    /// hold, or for several ranges: neighbours that were merged for lack of room, or the values
    /// that one side of a partition holds.
    struct Entry {
        let ranges: ArraySlice<HeldRange>
        /// The numbers from the first to the last value, including any gaps.
        let values: ClosedRange<Int>
        /// The labels that replace the numbers if the values are not consecutive, longest first:
        /// `left only`, `left`. Empty for consecutive values.
        private(set) var names: [String] = []

        /// The nodes that hold the values in a partition, such as `left only`; nil for an entry
        /// that was not gathered by its holders.
        private(set) var place: String?

        /// Creates an entry of at least one range.
        init(_ ranges: ArraySlice<HeldRange>) {
            self.ranges = ranges
            let first = ranges[ranges.startIndex].values.lowerBound
            values = first...ranges[ranges.endIndex - 1].values.upperBound
        }

        /// Creates one entry for ascending ranges that need not be consecutive; nil if there are
        /// none. `names` say who holds them, longest first.
        init?(gathering ranges: [HeldRange], as names: [String]) {
            guard !ranges.isEmpty else { return nil }
            self.init(ranges[...])
            place = names.first
            let hasGaps = ranges.reduce(0) { $0 + $1.values.count } < values.count
            if hasGaps { self.names = names }
        }

        /// The nodes that hold all of the values.
        var holders: NodeSet {
            let first = ranges[ranges.startIndex].holders
            return ranges.dropFirst().reduce(first) { $0.intersection($1.holders) }
        }

        /// True if some node holds only a part of the values.
        var isMixed: Bool { ranges.contains { $0.holders != ranges[ranges.startIndex].holders } }

        /// The label for the head of a column if there is little room: the second longest of the
        /// `names`, or the numbers.
        var heading: String { names.dropFirst().first ?? label() }

        /// The heading in two lines: `left` above `only`, or `value` above `0-30`.
        var tallHeading: [String] {
            guard let words = place?.split(separator: " ") else { return ["value", label()] }
            return [words.dropLast(), words.suffix(1)].map { $0.joined(separator: " ") }
        }

        /// Returns the name or the numbers of the values, or only the last number if `columns` are
        /// too few. The shortest form may need one more column.
        func label(within columns: Int = .max) -> String {
            if let shortest = names.last {
                return names.first { $0.columns <= columns } ?? shortest
            }

            let whole = values.setNotation
            return whole.columns <= columns || values.count == 1 ? whole : "…\(values.upperBound)"
        }
    }
}
