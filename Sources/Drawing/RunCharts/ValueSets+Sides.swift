package import Engine
import Text

/// Gathering values by the side of a partition that holds them.
///
/// A chart of the nodes' values has a row or a column for each *entry*, a group of values. An entry
/// normally has consecutive values. But during a partition, new values appear on either side,
/// and soon there are too many such entries. The chart then shows these instead:
///
///     all nodes     the *complete* values, which all live nodes hold
///     both sides    the other values that have holders on both sides
///     left only     the values that only nodes of the left side hold
///     right only    the same for the right side
///
/// If room is short, `both sides` includes the complete values.
///
/// A `HeldRange` is a run of consecutive values that the same nodes hold. The *highlighted* value
/// is the one that the dashboard follows.
extension ValueSets {
    /// A division of the cluster into two sides.
    struct Partition {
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
    func entriesBySide(of shown: [HeldRange], atMost maxEntryCount: Int) -> [Entry]? {
        guard let partition, !isUserBrowsing, maxEntryCount >= Self.minEntriesBySide else {
            return nil
        }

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

        // 2. Make the entries. A side without values gets none, since gathering no ranges gives
        // nil. The shared values get up to two if there is room.
        let sides = zip([onlyOnFirstSide, onlyOnSecondSide], partition.names)
        let sideEntries = sides.compactMap { ranges, name in
            Entry(gathering: ranges, as: labels(ofSide: name, in: partition))
        }
        guard !sideEntries.isEmpty else { return nil }
        let hasRoomForTwoShared = sideEntries.count + 2 <= maxEntryCount
        let entries =
            sharedEntries(of: shared, separatesComplete: hasRoomForTwoShared) + sideEntries

        // 3. Repeat the highlighted value, unless it already has an entry of its own.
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
