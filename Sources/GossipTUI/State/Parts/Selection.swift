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
    var isPinned = false
    /// The node that a key has marked as one end of a link; nil for none.
    var linkStart: NodeID?
    @Indirect var drag = Drag()

    /// Returns the part for a new run of `nodeCount` nodes, which keeps only the node.
    func next(nodeCount: Int) -> Selection {
        Selection(node: NodeID(min(node.index, nodeCount - 1)), isMarked: isMarked)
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

    /// Pins `value`. In the statistics, its path becomes the main pane.
    mutating func follow(
        _ value: ValueID, in context: ActionContext, showingIn views: inout ViewState
    ) -> ActionResult {
        let newest = context.cluster.snapshot.recentValues.last?.value
        guard value.index <= newest?.index ?? -1 else {
            return .notice(
                newest.map { "no value \(value) yet: the newest is \($0)" } ?? "no value yet")
        }

        followedValue = value
        isPinned = true
        if views.current == .statistics { views.mainPane = .value }
        return .notice(
            "following value \(value); \(context.keys.label(for: .selection(.toggleValue))) stops following"
        )
    }

    /// Follows whichever value is in focus, or stops following.
    mutating func toggleValue(in context: ActionContext, showingIn views: inout ViewState)
        -> ActionResult
    {
        guard followedValue == nil else {
            followedValue = nil
            return .notice("no longer following a value")
        }
        guard let value = focus ?? context.cluster.snapshot.recentValues.last?.value
        else {
            return .notice("no value yet")
        }

        _ = follow(value, in: context, showingIn: &views)
        isPinned = false
        return .notice(
            "following the value in the picture; \(context.keys.label(for: .selection(.toggleValue))) stops"
        )
    }

    mutating func followSlowestValue(in context: ActionContext, showingIn views: inout ViewState)
        -> ActionResult
    {
        guard let slowest = context.cluster.snapshot.statistics.slowestValue else {
            return .notice("no value has reached every node yet")
        }
        return follow(slowest, in: context, showingIn: &views)
    }

    /// Follows the value `step` places after the current value, or the newest value.
    mutating func moveValue(
        by step: Int, in context: ActionContext, showingIn views: inout ViewState
    ) -> ActionResult {
        guard let newest = context.cluster.snapshot.recentValues.last?.value else {
            return .notice("no value yet")
        }
        let wanted = (value?.index).map { $0 + step } ?? newest.index
        return follow(ValueID(min(max(0, wanted), newest.index)), in: context, showingIn: &views)
    }

    /// Lets go of the value on the map, even if the user has pinned it.
    mutating func releaseValue() {
        focus = nil
        if isPinned { followedValue = nil }
        isPinned = false
    }

    /// Moves the focus to the value of a new demonstration, and then from value to value.
    mutating func moveFocus(
        in context: ActionContext, at speed: Speed, after previous: LatestChange.Demonstration?
    ) {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        // The final picture of a run always has a value in focus, as has a lesson.
        guard
            speed.isWatchable || context.mode.traits.isNarrated
                || snapshot.phase == .finished,
            cluster.awaitedValue == nil
        else {
            focus = nil
            return
        }

        if let shown = cluster.latestChange.demonstration,
            let spread = snapshot.spread(of: shown.value)
        {
            let isNew = shown != previous || focus == nil
            let age = snapshot.now - max(shown.start, spread.acceptedAt)
            if shown.isBeingRepaired || (isNew && age < LatestChange.Demonstration.timeout) {
                focus = spread.value
            }
            if shown.isBeingRepaired { return }
        }

        let shown = cluster.latestChange.demonstration.flatMap {
            $0.value == focus ? $0 : nil
        }
        let path = cluster.details.arrivals.flatMap {
            $0.value == focus ? $0 : nil
        }
        let rest = shown?.readingTime ?? .seconds(1)
        let rule = Focus(
            snapshot: snapshot, lastArrival: path?.arrivals.last?.at,
            rest: speed.clusterTime(of: rest), asked: shown?.start)
        focus = rule.following(focus)
    }
}
