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
/// During a partition, the entries may instead gather the values by the side that holds them.
package struct ValueSets {
    /// All values, ascending.
    let ranges: [HeldRange]
    /// The number of nodes that are not down. A value that so many nodes hold is *complete*.
    let liveCount: Int
    /// One more than the newest value to show, if the user has scrolled back; otherwise nil.
    package var end: Int?
    /// The value that the user has asked to follow; nil for none.
    package var selected: ValueID?
    /// The value that the dashboard has chosen to follow, which counts only while no value is
    /// `selected`; nil for none.
    package var focus: ValueID?
    /// The partition by whose sides values may be gathered; nil if there is none.
    private var partition: Partition?

    /// A division of the cluster into two sides.
    private struct Partition {
        /// The nodes of the first side. All other nodes are on the second side.
        let firstSide: NodeSet
        /// The names of the first and the second side.
        let names: [String]
        /// True if the names are places, such as `left`; false if they are lists of nodes.
        let areNamesPlaces: Bool
    }

    /// The largest number of newest values that are split off to fill spare room.
    private static let maxSplitOff = 12

    package init(_ ranges: [HeldRange], liveCount: Int) {
        self.ranges = ranges
        self.liveCount = liveCount
    }

    package var isEmpty: Bool { ranges.isEmpty }

    /// The number of the followed value, which is drawn in colour; nil for none.
    private var highlighted: Int? { (selected ?? focus)?.index }

    /// Returns the ranges before `end`. The highlighted value and the newest value are split off
    /// into ranges of their own, and so are the next newest values until there are `count` ranges.
    private func shownRanges(filling count: Int) -> [HeldRange] {
        var newest = ranges.last?.values.upperBound ?? 0
        if let end { newest = min(end - 1, newest) }

        var shown = ranges
        if let highlighted { shown = shown.separating(highlighted) }
        shown = shown.separating(newest)
        shown.removeAll { $0.values.lowerBound > newest }

        for age in 1..<Self.maxSplitOff {
            guard shown.count < count else { break }
            shown = shown.separating(newest - age)
        }
        return shown
    }

    /// Returns at most `count` entries that cover all values before `end`.
    func entries(atMost count: Int) -> [Entry] {
        // If there is room, each range gets an entry of its own.
        let shown = shownRanges(filling: count)
        if shown.count <= count { return shown.indices.map { Entry(shown[$0...$0]) } }

        // Otherwise ranges must share entries: by the side of a partition, or else by age.
        if let entries = entriesBySide(of: shown, atMost: count) { return entries }
        if count < 1 { return [] }
        if count == 1 { return [Entry(shown[...])] }
        return merging(shown, into: count)
    }

    /// Merges adjacent ranges so that at most `count` entries remain; `count` is at least 2. The
    /// ranges fall into four parts, any of which may be empty:
    ///
    ///     │ leading │ older     │ separate        │ newer     │
    ///     │ 1 entry │ 1 entry   │ 1 entry a range │ 1 entry   │
    ///
    /// The leading part is the first range, if that is complete. The separate part is normally the
    /// newest ranges, and no newer part follows. If the highlighted value would then be among the
    /// older ranges, and `count` is at least 3, the separate part starts at that value instead.
    ///
    /// For example, ten ranges a to j, of which a is complete, are merged into 5 entries:
    ///
    ///     nothing highlighted    a   b-g   h   i   j
    ///     d highlighted          a   b-c   d   e   f-j
    private func merging(_ shown: [HeldRange], into count: Int) -> [Entry] {
        var leadingCount = isComplete(shown[0]) ? 1 : 0
        // The older part takes one entry, and the separate part all that remain.
        let separateCount = count - leadingCount - 1
        var separate = (shown.count - separateCount)..<shown.count

        let highlightedIndex = shown.firstIndex { $0.values.lowerBound == highlighted }
        if count >= 3, let highlightedIndex,
            (leadingCount..<separate.lowerBound).contains(highlightedIndex)
        {
            // The newer part now needs an entry. The separate part gives up one or, if it has only
            // one, the leading part does: the highlighted value matters more.
            if separateCount == 1 { leadingCount = 0 }
            separate = highlightedIndex..<(highlightedIndex + max(1, separateCount - 1))
        }

        var parts: [Range<Int>] = [0..<leadingCount, leadingCount..<separate.lowerBound]
        parts += separate.map { $0..<($0 + 1) }
        parts.append(separate.upperBound..<shown.count)
        return parts.filter { !$0.isEmpty }.map { Entry(shown[$0]) }
    }

    private func isComplete(_ range: HeldRange) -> Bool { range.holders.count >= liveCount }

    // MARK: Styles

    /// Returns true if `entry` consists of the highlighted value alone.
    private func isHighlighted(_ entry: Entry) -> Bool {
        entry.values.count == 1 && entry.values.lowerBound == highlighted
    }

    /// Returns the style of the nodes that hold an entry. Only the highlighted value is in colour,
    /// and other values fade once they are complete.
    func style(of entry: Entry) -> Style {
        if isHighlighted(entry) { return .focus }

        // If all nodes are down, even a value without holders is complete, but it does not fade.
        let fades = entry.ranges.allSatisfy { isComplete($0) && $0.holders.count > 0 }
        return fades ? .faint : .label
    }

    /// Returns the style of an entry's label.
    func labelStyle(of entry: Entry) -> Style {
        guard isHighlighted(entry) else { return .label }
        return selected == nil ? .focus : .selected
    }
}

// MARK: Partitions

extension ValueSets {
    /// Gathers values by the side of a partition that holds them. `names` are those of `side` and
    /// of the other side: places such as `left` if `arePlaces`, or else lists of nodes.
    package mutating func gather(by side: NodeSet, names: [String], arePlaces: Bool) {
        partition = Partition(firstSide: side, names: names, areNamesPlaces: arePlaces)
    }

    /// The entries that gathering may need: one for each side, and one for the shared values.
    private static let minEntriesBySide = 3

    /// Returns entries for the values on both sides, an entry for the values of each side and, if
    /// there is room, one that repeats the highlighted value. Returns nil if there is no partition,
    /// the user is browsing the values, `count` is too low, or no side has values of its own.
    private func entriesBySide(of shown: [HeldRange], atMost count: Int) -> [Entry]? {
        let isUserBrowsing = end != nil || selected != nil
        guard let partition, !isUserBrowsing, count >= Self.minEntriesBySide else { return nil }

        // 1. Sort the ranges by the side that holds them.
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

        // 2. Make the entries. The shared values get up to two if there is room.
        let sides = zip([onlyOnFirstSide, onlyOnSecondSide], partition.names)
        let sideEntries = sides.compactMap { ranges, name in
            Entry(gathering: ranges, as: labels(ofSide: name, in: partition))
        }
        guard !sideEntries.isEmpty else { return nil }
        let hasRoomForTwoShared = sideEntries.count + 2 <= count
        let entries =
            sharedEntries(of: shared, separatesComplete: hasRoomForTwoShared) + sideEntries

        // 3. Repeat the highlighted value, unless it already has an entry of its own.
        guard entries.count < count,
            let highlightedRange = shown.first(where: { $0.values.lowerBound == highlighted }),
            !entries.contains(where: { $0.values == highlightedRange.values })
        else { return entries }
        return entries + [Entry([highlightedRange])]
    }

    /// Returns the labels for the values that only the side called `name` holds, longest first.
    private func labels(ofSide name: String, in partition: Partition) -> [String] {
        // The chart also names nodes, so a bare list of nodes would not read as a label for values.
        // Its long label therefore begins with "from".
        let longLabel = partition.areNamesPlaces ? "\(name) only" : "from \(name)"

        // A narrow chart has room for "left" and "right". Longer names need a last resort.
        let areNamesShort = partition.names.allSatisfy {
            $0.columns <= ValueSetChart.minLabelColumns
        }
        return areNamesShort ? [longLabel, name] : [longLabel, name, "side"]
    }

    /// Returns the entries for the values that nodes on both sides hold: one for all of them or,
    /// with `separatesComplete`, one for the complete values and one for the rest.
    private func sharedEntries(of ranges: [HeldRange], separatesComplete: Bool) -> [Entry] {
        let bothSidesLabels = ["both sides", "both"]
        guard separatesComplete else {
            return [Entry(gathering: ranges, as: bothSidesLabels)].compactMap(\.self)
        }

        let complete = ranges.filter(isComplete)
        let partial = ranges.filter { !isComplete($0) }
        return [
            Entry(gathering: complete, as: ["all nodes", "all"]),
            Entry(gathering: partial, as: bothSidesLabels),
        ].compactMap(\.self)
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
