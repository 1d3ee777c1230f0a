import Engine

/// The texts below the names of the nodes on the map, which say what values each node holds. A tile
/// is the box of a node.
///
/// All texts of one picture have the same form: a set, such as `{0-4 7}`, if those of every node
/// fit, and otherwise how many values the node lacks, such as `-8`, or `all` if it lacks none.
struct TileValues {
    /// Entry i is the text of node i.
    let texts: [String]
    /// True if the texts count the values that are lacking.
    let areCounts: Bool
    /// True if no node lacks a value, and no more values will come.
    private let isComplete: Bool

    /// The highest rate of requests, per second, at which values seldom overtake each other.
    private static let maxOrderlyRate = 5.0

    /// Creates texts of at most `columns`. Without `heldRanges`, only the snapshot's values are
    /// known.
    init(
        _ snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int, allowsSets: Bool = true
    ) {
        let workload = snapshot.scenario.workload
        let isUnderLoad =
            workload.isStream || (!workload.isPaced && workload.rate > Self.maxOrderlyRate)
        // If values overtake each other, gaps in the sets come and go. Without room for a gap, the
        // form would change from frame to frame.
        let expectsGaps = isUnderLoad || (workload.rate > 0 && snapshot.sendsBatches)
        let digitCount = "\(snapshot.valueCount)".utf8.count
        // As in `{0-12 15}`.
        let hasRoomForGap = columns >= 3 * digitCount + 4
        let triesSets = allowsSets && (!expectsGaps || hasRoomForGap)
        let sets =
            triesSets ? Self.sets(in: snapshot, heldRanges: heldRanges, columns: columns) : nil

        areCounts = sets == nil
        isComplete = snapshot.phase != .operating && snapshot.valueStates.incomplete.isEmpty
        texts = sets ?? Self.lackingCounts(in: snapshot, columns: columns)
    }

    /// Returns the set of each node; nil if some are unknown, or do not fit.
    private static func sets(in snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int)
        -> [String]?
    {
        let known = heldRanges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        let knownCount = known.reduce(0) { $0 + $1.values.count }
        guard knownCount >= snapshot.valueStates.acceptedCount else { return nil }

        var texts: [String] = []
        for index in snapshot.nodeStates.indices {
            let held = known.values(of: NodeID(index), separatesPresumed: false)
            let text = held.map(\.values).setNotation()
            guard text.utf8.count <= columns else { return nil }
            texts.append(text)
        }
        return texts
    }

    /// Returns how many values each node lacks: `all` for none, `-8`, or if that is too wide,
    /// `-12k` or `-…`.
    private static func lackingCounts(in snapshot: ClusterSnapshot, columns: Int) -> [String] {
        let incomplete = snapshot.valueStates.incomplete
        return snapshot.nodeStates.indices.map { index in
            let count = incomplete.count { !$0.holders.contains(NodeID(index)) }
            guard count > 0 else { return "all" }

            let text = "-\(count)"
            if text.utf8.count <= columns { return text }
            let thousands = "-\(count / 1_000)k"
            return count >= 1_000 && thousands.utf8.count <= columns ? thousands : "-…"
        }
    }

    /// The explanations of the form in use, longest first.
    var legends: [StyledText] {
        guard areCounts else {
            return [" has values 0 to 2", " node's values"].map { .label("{0-2}") + .faint($0) }
        }
        return isComplete
            ? [" has every value", " values"].map { .label("all") + .faint($0) }
            : [" lacks 8 values", " lacks 8"].map { .label("-8") + .faint($0) }
    }
}

extension ClusterPane {
    /// The ways in which nodes show their values, from the poorest to the richest.
    package enum ValueForm: Comparable {
        case hidden
        case counts
        case sets
    }

    /// Returns the sets in the tiles of `layout`; nil if they show none.
    func tileValues(in layout: ClusterLayout) -> TileValues? {
        guard layout.hasRoomForValueSets, snapshot.answers == nil, valueForm != .hidden else {
            return nil
        }
        return TileValues(
            snapshot, heldRanges: heldRanges,
            columns: layout.size.columns - (layout.hasTileMargins ? 2 : 0),
            allowsSets: valueForm == .sets)
    }

    /// Returns `panes` with the richest form of values that all their pictures have room for, so
    /// that clusters side by side differ only in what they do.
    package static func drawnAlike(_ panes: [ClusterPane], in pictures: [Rect]) -> [ClusterPane] {
        let forms = zip(panes, pictures).map { pane, area -> ValueForm in
            guard let values = pane.tileValues(in: pane.restingLayout(in: area)) else {
                return .hidden
            }
            return values.areCounts ? .counts : .sets
        }
        guard let poorest = forms.min() else { return panes }

        var panes = panes
        for index in forms.indices where forms[index] > poorest { panes[index].valueForm = poorest }
        return panes
    }
}
