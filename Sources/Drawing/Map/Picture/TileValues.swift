import Engine

/// The texts below the names of the nodes on the map, which say what values each node holds.
///
/// All texts of one picture have the same form. They are either *sets*, such as `{0-4 7}`, or
/// *counts* of the values that the node lacks, such as `-8`, or `all` if it lacks none. Counts are
/// the fallback, for example if the set of some node does not fit. While values overlap, every node
/// lacks some, so the counts then cover only missing values, and a node without any has no text.
struct TileValues {
    let texts: [String]
    let areCounts: Bool
    /// True if no live node lacks a value, and the clients have stopped sending values.
    private let isComplete: Bool
    private let countsOnlyMissing: Bool

    /// The highest rate of requests, per second, at which values seldom overtake each other.
    private static let maxOrderlyRate = 5.0

    /// Creates texts of at most `columns`. `heldRanges` says which nodes hold which values. If it
    /// is nil, the sets are built from the snapshot, which has the holders of recent values only.
    init(
        _ snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int, allowsSets: Bool = true
    ) {
        // If values overtake each other, gaps in the sets come and go. In a tile that is too narrow
        // for a set with a gap, the form would then switch between sets and counts from frame to
        // frame. Such tiles keep to counts.
        let hasRoomForGap = columns >= Self.columnsOfSetWithGap(valueCount: snapshot.valueCount)
        let wouldFlicker = Self.expectsGaps(in: snapshot) && !hasRoomForGap
        let triesSets = allowsSets && !wouldFlicker
        let sets =
            triesSets ? Self.sets(in: snapshot, heldRanges: heldRanges, columns: columns) : nil

        areCounts = sets == nil
        let countsOnlyMissing = snapshot.hasOverlappingValues && snapshot.phase != .finished
        self.countsOnlyMissing = countsOnlyMissing
        texts =
            sets
            ?? Self.lackingCounts(
                in: snapshot, countsOnlyMissing: countsOnlyMissing, columns: columns)

        let haveClientsStopped = snapshot.phase != .operating
        isComplete = haveClientsStopped && snapshot.valueStates.incomplete.isEmpty
    }

    /// Returns true if a node is likely to get a newer value before an older one: if values follow
    /// each other closely, or if clients keep sending values and the nodes batch them.
    private static func expectsGaps(in snapshot: ClusterSnapshot) -> Bool {
        // The clients of a paced workload send by a schedule, and not at the `rate`.
        let workload = snapshot.scenario.workload
        let hasHighRate = !workload.isPaced && workload.rate > maxOrderlyRate
        if workload.isRapidlyPaced || hasHighRate { return true }
        return workload.rate > 0 && snapshot.sendsBatches
    }

    /// Returns the width of a set with one gap, such as `{10-12 15}`: three numbers, two braces, a
    /// hyphen and a space.
    private static func columnsOfSetWithGap(valueCount: Int) -> Int {
        let digitCount = "\(valueCount)".utf8.count
        return 3 * digitCount + 4
    }

    /// Returns the set of each node; nil if the holders of some value are unknown, or if some set
    /// does not fit.
    private static func sets(in snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int)
        -> [String]?
    {
        let known = heldRanges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        let knownCount = known.reduce(0) { $0 + $1.values.count }
        let knowsEveryValue = knownCount >= snapshot.valueStates.acceptedCount
        guard knowsEveryValue else { return nil }

        var texts: [String] = []
        for index in snapshot.nodeStates.indices {
            // A value that a real node is only presumed to hold counts like any other.
            let held = known.values(of: NodeID(index), separatesPresumed: false)
            let text = held.map(\.values).setNotation()
            guard text.utf8.count <= columns else { return nil }
            texts.append(text)
        }
        return texts
    }

    /// Returns the count of each node, such as `-8`, or `all` if it lacks no value. A count that is
    /// too wide becomes `-12k`, or else `-…`. Values that every live node holds are not counted.
    private static func lackingCounts(
        in snapshot: ClusterSnapshot, countsOnlyMissing: Bool, columns: Int
    ) -> [String] {
        let incomplete = snapshot.valueStates.incomplete
        let missingCounts = countsOnlyMissing ? snapshot.missingCountsByNode : nil

        return snapshot.nodeStates.indices.map { index in
            let count =
                missingCounts?[index] ?? incomplete.count { !$0.holders.contains(NodeID(index)) }
            guard count > 0 else { return countsOnlyMissing ? "" : "all" }

            let text = "-\(count)"
            if text.utf8.count <= columns { return text }
            let thousands = "-\(count / 1_000)k"
            return count >= 1_000 && thousands.utf8.count <= columns ? thousands : "-…"
        }
    }

    /// The legend's entry for the form in use, in a long and a short version.
    var legends: [StyledText] {
        func versions(_ example: String, long: String, short: String) -> [StyledText] {
            [long, short].map { .label(example) + .faint($0) }
        }

        if !areCounts {
            return versions("{0-2}", long: " has values 0 to 2", short: " node's values")
        }
        if texts.allSatisfy(\.isEmpty) { return [] }
        if isComplete { return versions("all", long: " has every value", short: " values") }
        if countsOnlyMissing {
            return versions(
                "-N", long: " in a node: N values are missing there", short: " missing values")
        }
        return versions("-8", long: " lacks 8 values", short: " lacks 8")
    }
}

extension ClusterPane {
    /// The ways in which nodes show their values, from the least detailed to the most.
    package enum ValueForm: Comparable {
        case hidden
        case counts
        case sets
    }

    /// Returns the texts for the tiles of `layout`; nil if the tiles show no values.
    func tileValues(in layout: ClusterLayout) -> TileValues? {
        // A workload that spreads no values, such as a counter, leaves nothing to list.
        guard layout.hasRoomForValueSets, snapshot.hasSpreadingWorkload, valueForm != .hidden else {
            return nil
        }

        let marginColumns = layout.hasMarginsAroundGroupedNodes ? 2 : 0
        return TileValues(
            snapshot, heldRanges: heldRanges, columns: layout.nodeSize.columns - marginColumns,
            allowsSets: valueForm == .sets)
    }

    /// Returns `panes`, limited to the most detailed form of values that all of them can show, so
    /// that clusters side by side look alike. `pictures` has the area of each pane's picture.
    package static func withCommonValueForm(_ panes: [ClusterPane], in pictures: [Rect])
        -> [ClusterPane]
    {
        let forms = zip(panes, pictures).map { pane, area -> ValueForm in
            guard let values = pane.tileValues(in: pane.layoutWithoutAnimation(in: area)) else {
                return .hidden
            }
            return values.areCounts ? .counts : .sets
        }
        guard let sharedForm = forms.min() else { return panes }

        var panes = panes
        for index in forms.indices where forms[index] > sharedForm {
            panes[index].valueForm = sharedForm
        }
        return panes
    }
}
