import Engine
import Text

extension ValueSets {
    /// The description of the nodes that hold some values, in three lengths.
    struct HolderLabels {
        /// The full description, such as `left only`.
        let long: String
        /// The description without its additions, such as `left`.
        let short: String
        /// The last resort if `short` is too wide, such as `side`, which does not tell the sides
        /// apart; nil for none.
        var fallback: String?

        /// Returns the first description that fits into `columns`, or else the last one.
        func label(within columns: Int) -> String {
            if long.displayWidth <= columns { return long }
            if short.displayWidth <= columns { return short }
            return fallback ?? short
        }
    }

    /// One or more values in a row or column of a `ValueSetChart`.
    ///
    /// An entry is one of:
    ///
    /// - a single range, labelled with its numbers: `0-30`;
    /// - adjacent ranges that were merged for lack of room, labelled in the same way;
    /// - the ranges that were *gathered* by who holds them during a partition. If there are gaps
    ///   between these ranges, numbers would mislead, so the label names the holders: `left only`.
    struct Entry {
        let ranges: ArraySlice<HeldRange>
        /// The numbers from the first to the last value, including any gaps.
        let values: ClosedRange<Int>
        /// The description of the holders of a gathered entry; nil for any other entry.
        private var holderLabels: HolderLabels?
        /// True if the entry was gathered, and lacks some of the numbers in `values`.
        private(set) var isNonConsecutive = false

        /// Creates an entry of at least one range.
        init(_ ranges: ArraySlice<HeldRange>) {
            self.ranges = ranges
            let first = ranges[ranges.startIndex].values.lowerBound
            values = first...ranges[ranges.endIndex - 1].values.upperBound
        }

        /// Creates one entry for ascending ranges that need not be consecutive; nil if there are
        /// none.
        init?(gathering ranges: [HeldRange], as holderLabels: HolderLabels) {
            guard !ranges.isEmpty else { return nil }
            self.init(ranges[...])
            self.holderLabels = holderLabels

            let gatheredCount = ranges.reduce(0) { $0 + $1.values.count }
            isNonConsecutive = gatheredCount < values.count
        }

        var newestValue: ValueID { ValueID(values.upperBound) }

        /// The nodes that hold all of the values.
        var holders: NodeSet {
            let first = ranges[ranges.startIndex].holders
            return ranges.dropFirst().reduce(first) { $0.intersection($1.holders) }
        }

        /// True if some node holds only a part of the values.
        var isMixed: Bool { ranges.contains { $0.holders != ranges[ranges.startIndex].holders } }

        /// The heading of a narrow column: `0-30` or, if the values are not consecutive, `left`.
        var shortHeading: String {
            if isNonConsecutive, let holderLabels { return holderLabels.short }
            return label()
        }

        /// The heading of a column in two lines: `value` above `0-30` or, for any gathered entry,
        /// consecutive or not, `left` above `only`.
        var twoLineHeading: [String] {
            guard let holderLabels else { return ["value", label()] }
            let words = holderLabels.long.split(separator: " ")
            let upperLine = words.dropLast().joined(separator: " ")
            let lowerLine = words.suffix(1).joined(separator: " ")
            return [upperLine, lowerLine]
        }

        /// Returns the longest label that fits into `columns`, or else the shortest label, which
        /// may be too wide. The short form of the numbers `100-130` is `…130`.
        func label(within columns: Int = .max) -> String {
            if isNonConsecutive, let holderLabels { return holderLabels.label(within: columns) }

            let numbers = values.setNotation
            let canShorten = values.count > 1
            return numbers.displayWidth > columns && canShorten ? "…\(values.upperBound)" : numbers
        }
    }
}
