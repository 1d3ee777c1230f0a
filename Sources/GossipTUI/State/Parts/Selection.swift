import Drawing
import Engine

/// The node and the value that the user looks at, and the link that is being drawn.
struct Selection: Hashable {
    /// A drag with the mouse. All members are nil while the button is up.
    struct Drag: Hashable {
        /// The node on which the button was pressed.
        var node: NodeID?
        /// The press, if it was in the cluster's picture.
        var start: Mouse?
        /// The pointer's cell in the picture while it is dragged from a node, and the node there.
        var pointer: Point?
        var target: NodeID?
    }

    /// The node that `b`, `x` and `z` act upon.
    var node: NodeID
    /// True once the user has selected a node or acted on it. Before that, no node is marked.
    var isMarked = false
    /// The value that the dashboard has chosen for the map; nil for none.
    var focus: ValueID?
    /// The value whose path the user has asked for; nil for none.
    var followedValue: ValueID?
    /// True if `followedValue` stays, instead of moving on with the focus.
    private(set) var isPinned = false
    /// The node that a key has marked as one end of a link; nil for none.
    var linkStart: NodeID?
    @Indirect var drag = Drag()

    /// Returns the part for a new run of `nodeCount` nodes. It keeps only the node and its mark.
    func next(nodeCount: Int) -> Selection {
        Selection(node: NodeID(min(node.index, nodeCount - 1)), isMarked: isMarked)
    }

    /// Applies `action`, and makes `views` show the new selection. `neighbor` finds the next node
    /// on the screen.
    mutating func apply(
        _ action: SelectionAction, in context: ActionContext, _ views: inout ViewState,
        neighbor: (NodeID, Direction) -> NodeID
    ) -> ActionResult {
        let snapshot = context.cluster.snapshot
        let newest = snapshot.recentValues.last?.value
        let key = context.keys.label(for: .selection(.toggleValue))

        let wanted: ValueID?
        switch action {
        case .move(let direction):
            mark(neighbor(node, direction))
            views.spread.followsSelection = true
            return .done
        case .node(let node):
            mark(node)
            views.spread.followsSelection = true
            return .notice("\(snapshot.names[node]) is selected")
        case .toggleValue:
            if followedValue.take() != nil { return .notice("no longer following a value") }
            wanted = focus ?? newest
        case .follow(let value): wanted = value
        case .slowestValue:
            wanted = snapshot.statistics.slowestValue
            if wanted == nil { return .notice("no value has reached every node yet") }
        case .olderValue: wanted = newest.map { value(after: -1, upTo: $0) }
        case .newerValue: wanted = newest.map { value(after: 1, upTo: $0) }
        }

        guard let wanted, let newest else { return .notice("no value yet") }
        if wanted > newest { return .notice("no value \(wanted) yet: the newest is \(newest)") }

        followedValue = wanted
        isPinned = action != .toggleValue
        if views.current == .statistics { views.mainPane = .value }
        return isPinned
            ? .notice("following value \(wanted); \(key) stops following")
            : .notice("following the value in the picture; \(key) stops")
    }

    // MARK: Nodes

    /// The node that pictures mark; nil for none.
    var markedNode: NodeID? { isMarked ? node : nil }

    mutating func mark(_ node: NodeID) {
        self.node = node
        isMarked = true
    }

    /// The rubber band of the link that is being drawn; nil if none is.
    var linkDraft: LinkDraft? {
        if let source = drag.node, let pointer = drag.pointer {
            return LinkDraft(from: source, to: drag.target, pointer: pointer)
        }
        return linkStart.map { LinkDraft(from: $0, to: node) }
    }

    // MARK: Values

    /// The value that the map and the panes show; nil for none.
    var value: ValueID? { followedValue ?? focus }

    /// Returns the value `step` places after the shown value, or else the `newest`.
    private func value(after step: Int, upTo newest: ValueID) -> ValueID {
        value.map { min(ValueID(max(0, $0.index + step)), newest) } ?? newest
    }

    /// Lets go of the value on the map, even if the user has pinned it.
    mutating func releaseValue() {
        focus = nil
        if isPinned { followedValue = nil }
        isPinned = false
    }

    /// Moves the focus to the value of a new demonstration, and then from value to value.
    mutating func moveFocus(
        in context: ActionContext, at speed: Speed, after previous: Demonstration?
    ) {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        // The final picture of a run always has a value in focus, as has a lesson.
        let needsValue = context.mode.traits.isNarrated || snapshot.phase == .finished
        guard speed.isWatchable || needsValue, cluster.awaitedValue == nil else {
            focus = nil
            return
        }

        if let shown = cluster.demonstration,
            let spread = snapshot.spread(of: shown.value)
        {
            let isNew = shown != previous || focus == nil
            let age = snapshot.now - max(shown.start, spread.acceptedAt)
            if shown.isBeingRepaired || (isNew && age < Demonstration.timeout) {
                focus = spread.value
            }
            if shown.isBeingRepaired { return }
        }

        let shown = cluster.demonstration.flatMap { $0.value == focus ? $0 : nil }
        let path = cluster.details.arrivals.flatMap { $0.value == focus ? $0 : nil }
        let rest = shown?.readingTime ?? .seconds(1)
        let rule = Focus(
            snapshot: snapshot, lastArrival: path?.arrivals.last?.at,
            rest: speed.clusterTime(of: rest), asked: shown?.start)
        focus = rule.following(focus)
    }
}
