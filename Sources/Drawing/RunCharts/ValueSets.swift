package import Engine
import Text

/// The values of all nodes, as ranges of values that the same nodes hold.
package struct ValueSets {
    /// A row or column of the chart: one range, or several ranges for which there is no room.
    struct Entry {
        let ranges: ArraySlice<HeldRange>
        let values: ClosedRange<Int>
        /// The place of values that are not consecutive, such as `left only`, longest first; empty
        /// for a range.
        fileprivate(set) var names: [String] = []

        /// The nodes that hold the values in a partition, such as `left only`; nil for an entry
        /// that was not gathered by its holders.
        fileprivate(set) var place: String?

        /// Creates an entry of at least one range.
        init(_ ranges: ArraySlice<HeldRange>) {
            self.ranges = ranges
            let first = ranges[ranges.startIndex].values.lowerBound
            values = first...ranges[ranges.endIndex - 1].values.upperBound
        }

        /// The nodes that hold all of the values.
        var holders: NodeSet {
            let first = ranges[ranges.startIndex].holders
            return ranges.dropFirst().reduce(first) { $0.intersection($1.holders) }
        }

        /// True if some node holds only a part of the values.
        var isMixed: Bool { ranges.contains { $0.holders != ranges[ranges.startIndex].holders } }

        /// The label for the head of a column if there is little room.
        var heading: String { names.dropFirst().first ?? label() }

        /// The same label in two lines, in which it needs no abbreviation.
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

    /// All values, ascending.
    private let ranges: [HeldRange]
    let liveCount: Int
    /// One more than the newest value to show; nil for no limit.
    package var end: Int?
    /// A value that is marked, and never folded into a range; nil for none.
    package var selected: ValueID?
    /// The value that the map follows, which is not folded either; nil for none.
    package var focus: ValueID?
    /// One side of a partition in two; nil if there is no such partition.
    private var side: NodeSet?
    /// The names of that side and of the other side.
    private var sideNames: [String] = []
    private var areSidesPlaces = false

    /// The largest number of newest values that are unfolded to fill spare room.
    private static let maxUnfolded = 12

    package init(_ ranges: [HeldRange], liveCount: Int) {
        (self.ranges, self.liveCount) = (ranges, liveCount)
    }

    package var isEmpty: Bool { ranges.isEmpty }

    /// The number of the value that must have its own entry; nil for none.
    private var single: Int? { (selected ?? focus)?.index }

    /// Returns the ranges before `end`. The selected value stands alone, and so do the newest
    /// values, until there are `count` ranges.
    private func shownRanges(filling count: Int) -> [HeldRange] {
        let last = min(end.map { $0 - 1 } ?? .max, ranges.last?.values.upperBound ?? 0)
        var shown = ranges.separating([single ?? last, last])
        shown.removeAll { $0.values.lowerBound > last }
        for age in 1..<Self.maxUnfolded where shown.count < count {
            shown = shown.separating([last - age])
        }
        return shown
    }

    /// Returns at most `count` entries that cover all values. The oldest ranges are merged first,
    /// apart from a first range that all nodes hold; ranges after the selected value come next.
    func entries(atMost count: Int) -> [Entry] {
        let shown = shownRanges(filling: count)
        guard shown.count > count else { return shown.indices.map { Entry(shown[$0...$0]) } }
        if let entries = entriesBySide(of: shown, atMost: count) { return entries }
        guard count > 1 else { return count == 1 ? [Entry(shown[...])] : [] }

        var head = shown[0].holders.count >= liveCount ? 1 : 0
        var singles = shown.count - (count - head - 1)..<shown.count
        if let index = shown.firstIndex(where: { $0.values.lowerBound == single }),
            index >= head, index < singles.lowerBound, count >= 3
        {
            // With three entries, the followed value matters more than a complete first range.
            if singles.count == 1 { head = 0 }
            singles = index..<index + max(1, singles.count - 1)
        }
        let parts: [Range<Int>] =
            [0..<head, head..<singles.lowerBound] + singles.map { $0..<$0 + 1 }
            + [singles.upperBound..<shown.count]
        return parts.filter { !$0.isEmpty }.map { Entry(shown[$0]) }
    }

    /// Returns the style of the nodes that hold an entry. Only the followed value is in colour, and
    /// other values fade once they are complete.
    func style(of entry: Entry) -> Style {
        if entry.values.count == 1, entry.values.lowerBound == single { return .focus }
        let isComplete = entry.ranges.allSatisfy { $0.holders.count >= max(1, liveCount) }
        return isComplete ? .faint : .label
    }

    /// Returns the style of an entry's label.
    func labelStyle(of entry: Entry) -> Style {
        guard style(of: entry) == .focus else { return .label }
        return selected == nil ? .focus : .selected
    }

    /// Returns the set of `node` after `start`, such as `{0-30 32}`, in at most `rows` lines.
    /// Presumed values are faint and in parentheses. An ellipsis replaces the middle of a long set.
    package func lines(of node: NodeID, after start: StyledText, columns: Int, rows: Int)
        -> [StyledText]
    {
        let held = ranges.values(of: node, separatesPresumed: true)
        func word(_ index: Int) -> StyledText {
            let text = held[index].values.setNotation
            return held[index].isPresumed ? .faint("(\(text))") : .metric(text)
        }
        guard let last = held.indices.last else { return [start + .label("{}")] }
        let ending = word(last) + .label("}")
        var (lines, line, gap) = ([StyledText](), start + .label("{"), "")
        for index in held.indices {
            let next = index == last ? ending : word(index)
            if !gap.isEmpty, lines.count + 1 < rows, line.columns + 1 + next.columns > columns {
                lines.append(line)
                (line, gap) = (.label(" "), "")
            }
            // The last line keeps room for the newest range.
            let reserve = index == last ? 0 : ending.columns + (index == last - 1 ? 1 : 3)
            if lines.count + 1 >= rows, index < last,
                line.columns + gap.count + next.columns + reserve > columns
            {
                return lines + [line + .label("\(gap)… ") + ending]
            }
            line += .label(gap) + next
            gap = " "
        }
        return lines + [line]
    }
}

// MARK: Partitions

extension ValueSets {
    /// Gathers values by the side of a partition that holds them. `names` are those of `side` and
    /// of the other side: places such as `left` if `arePlaces`, or else lists of nodes.
    package mutating func gather(by side: NodeSet, names: [String], arePlaces: Bool) {
        areSidesPlaces = arePlaces
        self.side = side
        sideNames = names
    }

    /// Returns entries for the values on both sides, an entry for the values of each side and, if
    /// there is room, one that repeats the value on the map. Nil if no side has values of its own,
    /// or if the user is browsing the values.
    private func entriesBySide(of shown: [HeldRange], atMost count: Int) -> [Entry]? {
        guard let side, end == nil, selected == nil, count >= 3 else { return nil }
        var own: [[HeldRange]] = [[], []]
        var shared: [HeldRange] = []
        for range in shown {
            switch range.holders.intersection(side).count {
            case range.holders.count: own[0].append(range)
            case 0: own[1].append(range)
            default: shared.append(range)
            }
        }
        // A narrow chart has room for "left" and "right", but not for lists of nodes.
        let brief =
            sideNames.allSatisfy { $0.columns <= ValueSetChart.labelColumns } ? [] : ["side"]
        // Beside the names of nodes, a bare list of nodes would not read as values.
        func labels(_ name: String) -> [String] {
            areSidesPlaces ? ["\(name) only", name] : ["from \(name)", name]
        }
        let sides = zip(own, sideNames).compactMap {
            Entry(gathering: $0, as: labels($1) + brief)
        }
        guard !sides.isEmpty else { return nil }

        let complete = shared.filter { $0.holders.count >= liveCount }
        let partial = shared.filter { $0.holders.count < liveCount }
        let both = ["both sides", "both"]
        let groups =
            sides.count + 2 <= count
            ? [
                Entry(gathering: complete, as: ["all nodes", "all"]),
                Entry(gathering: partial, as: both),
            ]
            : [Entry(gathering: shared, as: both)]
        let entries = groups.compactMap(\.self) + sides

        guard entries.count < count,
            let followed = shown.first(where: { $0.values.lowerBound == single }),
            !entries.contains(where: { $0.values == followed.values })
        else { return entries }
        return entries + [Entry([followed])]
    }
}

extension ValueSets.Entry {
    /// Creates one entry for ascending ranges that need not be consecutive; nil if there are none.
    fileprivate init?(gathering ranges: [HeldRange], as names: [String]) {
        guard !ranges.isEmpty else { return nil }
        self.init(ranges[...])
        place = names.first
        let hasGaps = ranges.reduce(0) { $0 + $1.values.count } < values.count
        if hasGaps { self.names = names }
    }
}

extension [HeldRange] {
    /// Returns the same ranges, split so that each of the values with these numbers has its own.
    fileprivate func separating(_ numbers: [Int]) -> [HeldRange] {
        var ranges = self
        for number in numbers {
            guard let index = ranges.lastIndex(where: { $0.values.contains(number) }),
                ranges[index].values.count > 1
            else { continue }
            let whole = ranges[index]
            let parts = [
                whole.values.lowerBound..<number, number..<number + 1,
                number + 1..<whole.values.upperBound + 1,
            ]
            let pieces = parts.filter { !$0.isEmpty }.map {
                HeldRange(
                    values: ClosedRange($0), holders: whole.holders,
                    presumedHolders: whole.presumedHolders)
            }
            ranges.replaceSubrange(index...index, with: pieces)
        }
        return ranges
    }
}
