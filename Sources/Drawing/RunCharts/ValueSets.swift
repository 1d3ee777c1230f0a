package import Engine
import Text

/// The values of all nodes, divided into *entries*: the rows or columns of a `ValueSetChart`.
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
/// During a partition, values may instead be gathered by side.
package struct ValueSets {
    /// All values, ascending.
    let ranges: [HeldRange]
    /// The number of live nodes.
    let liveCount: Int
    /// One more than the newest value to show, if the user has scrolled back; otherwise nil.
    package var scrollEnd: Int?
    /// The value that the user has asked to follow; nil for none.
    package var selected: ValueID?
    /// The value that the dashboard has chosen to follow, which counts only while no value is
    /// `selected`; nil for none.
    package var automaticValue: ValueID?
    /// The partition by whose sides values may be gathered; nil if there is none.
    private var partition: Partition?

    /// The number of newest values whose holders are known, and to which the user can scroll back.
    package static let maxDepth = 5_000
    /// The largest number of newest values that are split off to fill spare room.
    private static let maxSplitOff = 12

    package init(_ ranges: [HeldRange], liveCount: Int) {
        self.ranges = ranges
        self.liveCount = liveCount
    }

    package var isEmpty: Bool { ranges.isEmpty }

    /// The number of the *highlighted* value: the followed one, drawn in colour. Nil for none.
    var highlightedValueNumber: Int? { (selected ?? automaticValue)?.index }

    /// Returns the ranges before `scrollEnd`, with the highlighted value and the newest value split
    /// off into ranges of their own. While there are fewer than `maxEntries` ranges, the next
    /// newest values are split off too.
    private func shownRanges(filling maxEntries: Int) -> [HeldRange] {
        var newest = ranges.last?.values.upperBound ?? 0
        if let scrollEnd { newest = min(scrollEnd - 1, newest) }

        var shown = ranges
        if let highlightedValueNumber { shown = shown.separating(highlightedValueNumber) }
        shown = shown.separating(newest)
        shown.removeAll { $0.values.lowerBound > newest }

        // The newest value, which is split off already, has age 0.
        for age in 1..<Self.maxSplitOff {
            guard shown.count < maxEntries else { break }
            shown = shown.separating(newest - age)
        }
        return shown
    }

    /// Returns at most `maxEntries` entries that cover all values before `scrollEnd`.
    func entries(atMost maxEntries: Int) -> [Entry] {
        let shown = shownRanges(filling: maxEntries)
        if shown.count <= maxEntries { return shown.indices.map { Entry(shown[$0...$0]) } }

        if let entries = entriesBySide(of: shown, atMost: maxEntries) { return entries }
        if maxEntries < 1 { return [] }
        if maxEntries == 1 { return [Entry(shown[...])] }
        return entriesByAge(of: shown, atMost: maxEntries)
    }

    /// Merges adjacent ranges until they fit into `maxEntries`, which must be at least 2.
    ///
    /// Normally the newest ranges stay *separate*, each in an entry of its own, and the older ones
    /// are merged. The first range stays separate too if it is complete: the *complete prefix*.
    /// Ten ranges a to j, of which a is complete, give these five entries:
    ///
    ///     a   b-g   h   i   j
    private func entriesByAge(of shown: [HeldRange], atMost maxEntries: Int) -> [Entry] {
        let prefixCount = isComplete(shown[0]) ? 1 : 0
        // The prefix and the merged ranges take their entries first.
        let newestCount = maxEntries - prefixCount - 1
        let newest = (shown.count - newestCount)..<shown.count
        let older = prefixCount..<newest.lowerBound

        // The highlighted value should not vanish among the older ranges. Showing it takes three
        // entries: its own, and one on each side.
        let highlighted = shown.firstIndex { $0.values.lowerBound == highlightedValueNumber }
        let hasRoomToShowHighlighted = maxEntries >= 3
        if let highlighted, older.contains(highlighted), hasRoomToShowHighlighted {
            return entries(
                of: shown, around: highlighted, prefixCount: prefixCount, atMost: maxEntries)
        }
        return entries(of: shown, prefixCount: prefixCount, separate: newest)
    }

    /// Keeps the range at index `highlighted` separate, and as many of the next ranges as fit. The
    /// ranges before and after them are merged. If d is highlighted among a to j:
    ///
    ///     5 entries    a   b-c   d   e   f-j
    ///     3 entries    a-c       d   e-j
    private func entries(
        of shown: [HeldRange], around highlighted: Int, prefixCount: Int, atMost maxEntries: Int
    ) -> [Entry] {
        let mergedEntryCount = 2
        let separateCount = maxEntries - prefixCount - mergedEntryCount
        if separateCount > 0 {
            let separate = highlighted..<(highlighted + separateCount)
            return entries(of: shown, prefixCount: prefixCount, separate: separate)
        }

        // No entry is left for the highlighted range, so the complete prefix gives up its own.
        return entries(of: shown, prefixCount: 0, separate: highlighted..<(highlighted + 1))
    }

    /// Returns an entry for the first `prefixCount` ranges, one for the rest before `separate`,
    /// one for each range in `separate`, and one for all after it. Empty entries are left out.
    private func entries(of shown: [HeldRange], prefixCount: Int, separate: Range<Int>) -> [Entry] {
        var parts: [Range<Int>] = [0..<prefixCount, prefixCount..<separate.lowerBound]
        parts += separate.map { $0..<($0 + 1) }
        parts.append(separate.upperBound..<shown.count)
        return parts.filter { !$0.isEmpty }.map { Entry(shown[$0]) }
    }

    func isComplete(_ range: HeldRange) -> Bool { range.holders.count >= liveCount }

    // MARK: Styles

    /// Returns true if `entry` consists of the highlighted value alone.
    private func isHighlighted(_ entry: Entry) -> Bool {
        entry.values.count == 1 && entry.values.lowerBound == highlightedValueNumber
    }

    /// Returns the style of the nodes that hold an entry. Only the highlighted value is in colour,
    /// and other values fade once they are complete.
    func style(of entry: Entry) -> Style {
        if isHighlighted(entry) { return .focus }

        // If all nodes are down, even a value without holders is complete, but it does not fade.
        let fades = entry.ranges.allSatisfy { isComplete($0) && $0.holders.count > 0 }
        return fades ? .faint : .label
    }

    func labelStyle(of entry: Entry) -> Style {
        guard isHighlighted(entry) else { return .label }
        return selected == nil ? .focus : .selected
    }

    // MARK: Gathering by side

    // During a partition, new values appear on either side, and soon there are too many entries
    // with consecutive values. The chart then shows these instead:
    //
    //     all nodes     the complete values, which all live nodes hold
    //     both sides    the other values that have holders on both sides
    //     left only     the values that only nodes of the left side hold
    //     right only    the same for the right side
    //
    // If room is short, `both sides` includes the complete values.

    private struct Partition {
        /// The nodes of the first side. All other nodes are on the second side.
        let firstSide: NodeSet
        /// The names of the first and the second side.
        let names: [String]
        /// True if the names are places, such as `left`; false if they are lists of nodes.
        let areNamesPlaces: Bool
    }

    /// Stores a partition, by whose sides later calls of `entries(atMost:)` may gather the values
    /// if they run out of room. `names` are those of `side` and of the other side: places such as
    /// `left` if `arePlaces`, or else lists of nodes.
    package mutating func setPartition(by side: NodeSet, names: [String], arePlaces: Bool) {
        partition = Partition(firstSide: side, names: names, areNamesPlaces: arePlaces)
    }

    /// The entries that gathering may need: one for each side, and one for the shared values.
    private static let minEntriesBySide = 3

    /// True if the user has scrolled back to older values, or has selected a value.
    private var isUserBrowsing: Bool { scrollEnd != nil || selected != nil }

    /// Returns entries for the values on both sides, an entry for the values of each side and, if
    /// there is room, one that repeats the highlighted value. Returns nil if there is no partition,
    /// the user is browsing, there is too little room, or no side has values of its own.
    ///
    /// In `shown`, the caller has already split off the highlighted value as a range of its own.
    private func entriesBySide(of shown: [HeldRange], atMost maxEntryCount: Int) -> [Entry]? {
        guard let partition, !isUserBrowsing, maxEntryCount >= Self.minEntriesBySide else {
            return nil
        }

        var onlyOnFirstSide: [HeldRange] = []
        var onlyOnSecondSide: [HeldRange] = []
        var shared: [HeldRange] = []
        for range in shown {
            let holdersOnFirstSide = range.holders.intersection(partition.firstSide).count
            if holdersOnFirstSide == range.holders.count {
                onlyOnFirstSide.append(range)
            } else if holdersOnFirstSide == 0 {
                onlyOnSecondSide.append(range)
            } else {
                shared.append(range)
            }
        }

        // A side without values gets no entry, since gathering no ranges gives nil. The shared
        // values get up to two if there is room.
        let sides = zip([onlyOnFirstSide, onlyOnSecondSide], partition.names)
        let sideEntries = sides.compactMap { ranges, name in
            Entry(gathering: ranges, as: labels(ofSide: name, in: partition))
        }
        guard !sideEntries.isEmpty else { return nil }
        let hasRoomForTwoShared = sideEntries.count + 2 <= maxEntryCount
        let entries =
            sharedEntries(of: shared, separatesComplete: hasRoomForTwoShared) + sideEntries

        // Repeat the highlighted value, unless it already has an entry of its own.
        guard entries.count < maxEntryCount else { return entries }
        let highlightedRange = shown.first { $0.values.lowerBound == highlightedValueNumber }
        guard let highlightedRange,
            !entries.contains(where: { $0.values == highlightedRange.values })
        else { return entries }
        return entries + [Entry([highlightedRange])]
    }

    /// Returns the labels for the values that only the side called `name` holds.
    private func labels(ofSide name: String, in partition: Partition) -> HolderLabels {
        // A bare list of nodes would not read as a label for values, so it begins with "from".
        let longLabel = partition.areNamesPlaces ? "\(name) only" : "from \(name)"

        // The narrowest chart has just room for a name like "right". If either side has a longer
        // name, both get the word "side" as a last resort.
        let namesAlwaysFit = partition.names.allSatisfy {
            $0.displayWidth <= ValueSetChart.minLabelColumns
        }
        return HolderLabels(long: longLabel, short: name, fallback: namesAlwaysFit ? nil : "side")
    }

    /// Returns the entries for the values that nodes on both sides hold: one for all of them or,
    /// with `separatesComplete`, one for the complete values and one for the rest. An entry that
    /// would be empty is left out.
    private func sharedEntries(of ranges: [HeldRange], separatesComplete: Bool) -> [Entry] {
        let bothSidesLabels = HolderLabels(long: "both sides", short: "both")
        guard separatesComplete else {
            return [Entry(gathering: ranges, as: bothSidesLabels)].compactMap(\.self)
        }

        let complete = ranges.filter(isComplete)
        let partial = ranges.filter { !isComplete($0) }
        return [
            Entry(gathering: complete, as: HolderLabels(long: "all nodes", short: "all")),
            Entry(gathering: partial, as: bothSidesLabels),
        ].compactMap(\.self)
    }
}

// MARK: Entries

extension ValueSets {
    /// The description of the nodes that hold some values, in three lengths.
    fileprivate struct HolderLabels {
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
        fileprivate init?(gathering ranges: [HeldRange], as holderLabels: HolderLabels) {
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

extension [HeldRange] {
    /// Returns the same ranges, split so that `number` is a range of its own: separating 5 turns
    /// `0-9` into `0-4`, `5` and `6-9`.
    fileprivate func separating(_ number: Int) -> [HeldRange] {
        guard let index = lastIndex(where: { $0.values.contains(number) }),
            self[index].values.count > 1
        else { return self }

        let whole = self[index]
        let before = whole.values.lowerBound..<number
        let single = number..<(number + 1)
        let after = (number + 1)..<(whole.values.upperBound + 1)
        let pieces = [before, single, after].filter { !$0.isEmpty }.map {
            HeldRange(
                values: ClosedRange($0), holders: whole.holders,
                presumedHolders: whole.presumedHolders)
        }
        var ranges = self
        ranges.replaceSubrange(index...index, with: pieces)
        return ranges
    }
}
