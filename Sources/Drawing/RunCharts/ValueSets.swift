package import Engine
import Text

/// The values of all nodes, divided into the rows or columns of a `ValueSetChart`.
///
/// Values are numbered, oldest first. The input is a list of `HeldRange`s: consecutive values that
/// the same nodes hold. `entries(atMost:)` fits them to the chart's room, by splitting off the
/// newest values if there is room to spare, and by merging ranges if there is too little:
///
/// ```
/// ranges       0-30 at all nodes, 31-33 at n0 and n1
/// 5 entries    0-29  30  31  32  33
/// 2 entries    0-30  31-33
/// ```
///
/// During a partition, the entries may instead gather the values by the side that holds them.
package struct ValueSets {
    /// All values, ascending.
    private let ranges: [HeldRange]
    /// The number of nodes that are not down. A value that so many nodes hold is *complete*.
    let liveCount: Int
    /// One more than the newest value to show; nil for no limit.
    package var end: Int?
    /// The value that the user has marked; nil for none.
    package var selected: ValueID?
    /// The value that the map of the cluster follows; nil for none.
    package var focus: ValueID?
    /// One side of a partition in two; nil if there is no such partition.
    private var side: NodeSet?
    /// The names of that side and of the other side.
    private var sideNames: [String] = []
    /// True if those names are places, such as `left`; false if they are lists of nodes.
    private var areSidesPlaces = false

    /// The largest number of newest values that are split off to fill spare room.
    private static let maxSplitOff = 12

    package init(_ ranges: [HeldRange], liveCount: Int) {
        self.ranges = ranges
        self.liveCount = liveCount
    }

    package var isEmpty: Bool { ranges.isEmpty }

    /// The number of the value that gets an entry of its own, in colour; nil for none.
    private var highlighted: Int? { (selected ?? focus)?.index }

    /// Returns the ranges before `end`. The highlighted value and the newest value are split off
    /// into ranges of their own, and so are the next newest values until there are `count` ranges.
    private func shownRanges(filling count: Int) -> [HeldRange] {
        let last = min(end.map { $0 - 1 } ?? .max, ranges.last?.values.upperBound ?? 0)
        var shown = ranges.separating([highlighted ?? last, last])
        shown.removeAll { $0.values.lowerBound > last }

        for age in 1..<Self.maxSplitOff where shown.count < count {
            shown = shown.separating([last - age])
        }
        return shown
    }

    /// Returns at most `count` entries that cover all values before `end`.
    func entries(atMost count: Int) -> [Entry] {
        let shown = shownRanges(filling: count)
        guard shown.count > count else { return shown.indices.map { Entry(shown[$0...$0]) } }
        if let entries = entriesBySide(of: shown, atMost: count) { return entries }
        guard count > 1 else { return count == 1 ? [Entry(shown[...])] : [] }
        return merging(shown, into: count)
    }

    /// Merges ranges so that at most `count` entries remain. They are, in this order:
    ///
    /// 1. The first range, if it is complete.
    /// 2. The older ranges, merged.
    /// 3. Ranges that stay separate: the newest or, if the highlighted value would be merged, those
    ///    from that value on.
    /// 4. The ranges after those, merged.
    private func merging(_ shown: [HeldRange], into count: Int) -> [Entry] {
        var olderStart = shown[0].holders.count >= liveCount ? 1 : 0
        let separateCount = count - olderStart - 1
        var separate = shown.count - separateCount..<shown.count

        if count >= 3, let index = shown.firstIndex(where: { $0.values.lowerBound == highlighted }),
            index >= olderStart, index < separate.lowerBound
        {
            // Part 4 now needs an entry. It is taken from part 3 or, if that has only one, from
            // part 1: the highlighted value matters more than a complete first range.
            if separateCount == 1 { olderStart = 0 }
            separate = index..<index + max(1, separateCount - 1)
        }

        var parts: [Range<Int>] = [0..<olderStart, olderStart..<separate.lowerBound]
        parts += separate.map { $0..<$0 + 1 }
        parts.append(separate.upperBound..<shown.count)
        return parts.filter { !$0.isEmpty }.map { Entry(shown[$0]) }
    }

    /// Returns the style of the nodes that hold an entry. Only the highlighted value is in colour,
    /// and other values fade once they are complete.
    func style(of entry: Entry) -> Style {
        if entry.values.count == 1, entry.values.lowerBound == highlighted { return .focus }
        let isComplete = entry.ranges.allSatisfy { $0.holders.count >= max(1, liveCount) }
        return isComplete ? .faint : .label
    }

    /// Returns the style of an entry's label.
    func labelStyle(of entry: Entry) -> Style {
        guard style(of: entry) == .focus else { return .label }
        return selected == nil ? .focus : .selected
    }

    /// Returns the set of `node` after `start`, such as `{0-30 32}`, in at most `rows` lines.
    /// Presumed values, known only from messages, are faint and in parentheses. An ellipsis
    /// replaces the middle of a long set.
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

        var lines: [StyledText] = []
        var line = start + .label("{")
        // The blank before the next word; empty at the start of a line.
        var gap = ""
        var isInLastRow: Bool { lines.count + 1 >= rows }
        for index in held.indices {
            let next = index == last ? ending : word(index)
            if !gap.isEmpty, !isInLastRow, line.columns + 1 + next.columns > columns {
                lines.append(line)
                line = .label(" ")
                gap = ""
            }

            // The last row keeps room for the newest range, after a blank or after ` … `.
            if isInLastRow, index < last {
                let reserve = ending.columns + (index == last - 1 ? 1 : 3)
                if line.columns + gap.count + next.columns + reserve > columns {
                    return lines + [line + .label("\(gap)… ") + ending]
                }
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

        var onlyOnSide: [HeldRange] = []
        var onlyOnOtherSide: [HeldRange] = []
        var shared: [HeldRange] = []
        for range in shown {
            switch range.holders.intersection(side).count {
            case range.holders.count: onlyOnSide.append(range)
            case 0: onlyOnOtherSide.append(range)
            default: shared.append(range)
            }
        }

        let sideEntries = zip([onlyOnSide, onlyOnOtherSide], sideNames).compactMap { ranges, name in
            Entry(gathering: ranges, as: labels(ofSide: name))
        }
        guard !sideEntries.isEmpty else { return nil }
        let entries =
            sharedEntries(of: shared, separatesComplete: sideEntries.count + 2 <= count)
            + sideEntries

        guard entries.count < count,
            let highlightedRange = shown.first(where: { $0.values.lowerBound == highlighted }),
            !entries.contains(where: { $0.values == highlightedRange.values })
        else { return entries }
        return entries + [Entry([highlightedRange])]
    }

    /// Returns the labels for the values that only one side holds, longest first.
    private func labels(ofSide name: String) -> [String] {
        // Beside the names of nodes, a bare list of nodes would not read as values.
        let labels = areSidesPlaces ? ["\(name) only", name] : ["from \(name)", name]
        // A narrow chart has room for "left" and "right", but not for lists of nodes.
        let areNamesShort = sideNames.allSatisfy { $0.columns <= ValueSetChart.labelColumns }
        return areNamesShort ? labels : labels + ["side"]
    }

    /// Returns the entries for the values that nodes on both sides hold.
    private func sharedEntries(of ranges: [HeldRange], separatesComplete: Bool) -> [Entry] {
        let both = ["both sides", "both"]
        guard separatesComplete else {
            return [Entry(gathering: ranges, as: both)].compactMap(\.self)
        }

        let complete = ranges.filter { $0.holders.count >= liveCount }
        let partial = ranges.filter { $0.holders.count < liveCount }
        return [
            Entry(gathering: complete, as: ["all nodes", "all"]),
            Entry(gathering: partial, as: both),
        ].compactMap(\.self)
    }
}

extension [HeldRange] {
    /// Returns the same ranges, split so that each of `numbers` is a range of its own: separating 5
    /// turns `0-9` into `0-4`, `5` and `6-9`.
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
