import Engine
import Text

extension ValueSets {
    /// A row or column of a `ValueSetChart`, which stands for one or more values.
    ///
    /// A `HeldRange` is a run of consecutive values that the same nodes hold. An entry is one of:
    ///
    /// - a single range, labelled with its numbers: `0-30`;
    /// - adjacent ranges that were merged for lack of room, labelled in the same way;
    /// - the ranges that were *gathered* by who holds them during a partition. If there are gaps
    ///   between these ranges, numbers would mislead, so the label names the holders: `left only`.
    struct Entry {
        let ranges: ArraySlice<HeldRange>
        /// The numbers from the first to the last value, including any gaps.
        let values: ClosedRange<Int>
        /// The descriptions of the holders of a gathered entry, longest first: `left only`, `left`.
        /// Empty for any other entry.
        private var holderLabels: [String] = []
        /// True if the entry was gathered and has gaps, so that `holderLabels` replace its numbers.
        private(set) var isLabelledByHolders = false

        /// Creates an entry of at least one range.
        init(_ ranges: ArraySlice<HeldRange>) {
            self.ranges = ranges
            let first = ranges[ranges.startIndex].values.lowerBound
            values = first...ranges[ranges.endIndex - 1].values.upperBound
        }

        /// Creates one entry for ascending ranges that need not be consecutive; nil if there are
        /// none. `holderLabels` say who holds them, longest first; there must be at least one.
        init?(gathering ranges: [HeldRange], as holderLabels: [String]) {
            guard !ranges.isEmpty else { return nil }
            self.init(ranges[...])
            self.holderLabels = holderLabels

            let gatheredCount = ranges.reduce(0) { $0 + $1.values.count }
            let hasGaps = gatheredCount < values.count
            isLabelledByHolders = hasGaps
        }

        /// The newest of the values.
        var newestValue: ValueID { ValueID(values.upperBound) }

        /// The nodes that hold all of the values.
        var holders: NodeSet {
            let first = ranges[ranges.startIndex].holders
            return ranges.dropFirst().reduce(first) { $0.intersection($1.holders) }
        }

        /// True if some node holds only a part of the values.
        var isMixed: Bool { ranges.contains { $0.holders != ranges[ranges.startIndex].holders } }

        /// The heading of a narrow column: the numbers, or the second longest of the
        /// `holderLabels`, such as `left`.
        var shortHeading: String {
            guard isLabelledByHolders, holderLabels.count > 1 else { return label() }
            return holderLabels[1]
        }

        /// The heading of a column in two lines: `value` above `0-30`. Every gathered entry, even
        /// one without gaps, names its holders instead: `left` above `only`.
        var twoLineHeading: [String] {
            guard let holderLabel = holderLabels.first else { return ["value", label()] }
            let words = holderLabel.split(separator: " ")
            return [words.dropLast(), words.suffix(1)].map { $0.joined(separator: " ") }
        }

        /// Returns the longest label that fits into `columns`, or else the shortest label, which
        /// may be too wide. The short form of the numbers `100-130` is `…130`.
        func label(within columns: Int = .max) -> String {
            if isLabelledByHolders, let shortest = holderLabels.last {
                return holderLabels.first { $0.columns <= columns } ?? shortest
            }

            let numbers = values.setNotation
            let canShorten = values.count > 1
            return numbers.columns > columns && canShorten ? "…\(values.upperBound)" : numbers
        }
    }
}
