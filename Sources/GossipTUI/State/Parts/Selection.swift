import Drawing
import Engine

/// The node and the value that the user looks at, and the link that is being drawn.
///
/// The map shows one broadcast value at a time, `value`. It is the `followedValue` if the user has
/// asked to follow a value, and otherwise the `focus`, which the dashboard chooses by itself:
///
///     the user has               followedValue              isPinned
///     asked for nothing          nil
///     switched following on      moves on with the focus    false
///     picked a certain value     stays that value           true
struct Selection: Hashable {
    /// A drag with the mouse. All members are nil while the button is up.
    struct Drag: Hashable {
        /// The node on which the button was pressed.
        var node: NodeID?
        /// The event that pressed the button; nil if the press was outside the cluster's picture.
        var pressInPicture: Mouse?
        /// The pointer's cell in the picture while it is dragged from a node.
        var pointer: Point?
        /// The node under that pointer.
        var target: NodeID?
    }

    /// The selected node, on which the keys for broadcasting, killing and pausing act.
    var node: NodeID
    /// True if pictures highlight `node`, for example after the user has selected a node or acted
    /// on it.
    var isNodeHighlighted = false
    /// The value that the dashboard has chosen to show; nil for none.
    var focus: ValueID?
    /// The value whose path the user has asked for; nil for none.
    var followedValue: ValueID?
    /// False while the map leaves the `focus` to the other views, as it does under load.
    var isFocusOnMap = true
    /// True if `followedValue` stays, instead of moving on with the focus.
    private(set) var isPinned = false
    /// The first end of a link that the user is drawing with keys; nil for none.
    var linkStart: NodeID?
    @Indirect var drag = Drag()

    /// Returns the selection for a new run of `nodeCount` nodes. It keeps only the node and its
    /// highlight.
    func forNewRun(nodeCount: Int) -> Selection {
        Selection(
            node: NodeID(min(node.index, nodeCount - 1)), isNodeHighlighted: isNodeHighlighted)
    }

    /// Applies `action`, and makes `views` show the new selection. `neighbor` returns the node that
    /// is next to a node on the screen, in a direction.
    mutating func apply(
        _ action: SelectionAction, in context: ActionContext, _ views: inout ViewState,
        neighbor: (NodeID, Direction) -> NodeID
    ) -> ActionResult {
        let snapshot = context.cluster.snapshot
        let newest = snapshot.recentValues.last?.value

        switch action {
        case .move(let direction):
            select(neighbor(node, direction), &views)
            return .done
        case .node(let node):
            select(node, &views)
            return .notice("\(snapshot.names[node]) is selected")
        case .toggleFollowing:
            if followedValue != nil {
                followedValue = nil
                return .notice("no longer following a value")
            }
            return follow(focus ?? newest, pinned: false, in: context, &views)
        case .follow(let value): return follow(value, pinned: true, in: context, &views)
        case .slowestValue:
            guard let slowest = snapshot.statistics.slowestValue else {
                return .notice("no value has reached every node yet")
            }
            return follow(slowest, pinned: true, in: context, &views)
        case .olderValue:
            return follow(value(atOffset: -1, upTo: newest), pinned: true, in: context, &views)
        case .newerValue:
            return follow(value(atOffset: 1, upTo: newest), pinned: true, in: context, &views)
        }
    }

    // MARK: Nodes

    var highlightedNode: NodeID? { isNodeHighlighted ? node : nil }

    mutating func highlight(_ node: NodeID) {
        self.node = node
        isNodeHighlighted = true
    }

    private mutating func select(_ node: NodeID, _ views: inout ViewState) {
        highlight(node)
        views.spread.followsSelection = true
    }

    /// The preview of the link that is being drawn, with the mouse or with keys; nil if none is.
    var linkDraft: LinkDraft? {
        if let source = drag.node, let pointer = drag.pointer {
            return LinkDraft(from: source, to: drag.target, pointer: pointer)
        }
        return linkStart.map { LinkDraft(from: $0, to: node) }
    }

    // MARK: Values

    /// The value that the panes show; nil for none.
    var value: ValueID? { followedValue ?? focus }

    /// The same value if the map shows it too; otherwise nil.
    var valueOnMap: ValueID? { followedValue ?? (isFocusOnMap ? focus : nil) }

    /// Makes `wanted` the followed value, or refuses if there is no such value yet. An open view of
    /// the statistics turns to the value's own pane.
    private mutating func follow(
        _ wanted: ValueID?, pinned: Bool, in context: ActionContext, _ views: inout ViewState
    ) -> ActionResult {
        guard let wanted, let newest = context.cluster.snapshot.recentValues.last?.value else {
            return .notice("no value yet")
        }
        if wanted > newest { return .notice("no value \(wanted) yet: the newest is \(newest)") }

        followedValue = wanted
        isPinned = pinned
        if views.current == .statistics { views.mainPane = .value }

        let key = context.keys.label(for: .selection(.toggleFollowing))
        return isPinned
            ? .notice("following value \(wanted); \(key) stops following")
            : .notice("following the value in the picture; \(key) stops")
    }

    /// Returns the value `offset` places after the shown value, but none before the first or after
    /// the `newest`. If no value is shown, returns the `newest`.
    private func value(atOffset offset: Int, upTo newest: ValueID?) -> ValueID? {
        guard let value, let newest else { return newest }
        return min(ValueID(max(0, value.index + offset)), newest)
    }

    /// Clears the focus and any pinned value, so that the map can turn to a new value.
    mutating func releaseValue() {
        focus = nil
        if isPinned { followedValue = nil }
        isPinned = false
    }

    // MARK: Moving the focus

    // Usually the focus follows the `FocusRule`. A `Demonstration` interrupts this.

    /// The wall time for which the focus stays on a value that has reached every node, unless a
    /// demonstration has a time of its own.
    private static let usualReadingTime = TimeSpan.seconds(1)

    /// Chooses the `focus` for this update. `previous` is the demonstration of the previous update.
    mutating func moveFocus(
        in context: ActionContext, at speed: Speed, isWatchable: Bool,
        after previous: Demonstration?
    ) {
        let cluster = context.cluster

        // 1. There is no focus while playback is too fast for the eye, except in a lesson and in
        // the final picture of a run.
        let ignoresSpeed = context.mode.traits.isNarrated || cluster.snapshot.phase == .finished
        guard isWatchable || ignoresSpeed else {
            focus = nil
            return
        }

        // 2. A command has requested a value, which no node has accepted yet. Show none meanwhile,
        // because the existing values are not the value that the user is waiting to see.
        guard cluster.awaitedValue == nil else {
            focus = nil
            return
        }

        // 3. Turn to the value of the demonstration.
        if let demonstration = cluster.demonstration,
            let spread = cluster.snapshot.spread(of: demonstration.value)
        {
            // After a partition has healed, the map stays on this value while the nodes catch up.
            if demonstration.isBeingRepaired {
                focus = spread.value
                return
            }

            // Otherwise it replaces another value only when new, or it would keep undoing step 4.
            let mayReplaceFocus = focus == nil || demonstration != previous
            let isRecent = Self.isRecent(
                demonstration, acceptedAt: spread.acceptedAt, now: cluster.snapshot.now)
            if mayReplaceFocus && isRecent { focus = spread.value }
        }

        // 4. Whichever value is now in focus gives way to a newer one once it is complete or stuck.
        moveOnIfDue(in: cluster, at: speed)
    }

    /// Returns true if `demonstration` has only just begun. It begins with its command or with the
    /// acceptance of its value by a node, whichever is later.
    private static func isRecent(_ demonstration: Demonstration, acceptedAt: Instant, now: Instant)
        -> Bool
    {
        let age = now - max(demonstration.start, acceptedAt)
        return age < Demonstration.timeout
    }

    private mutating func moveOnIfDue(in cluster: ClusterState, at speed: Speed) {
        // The cluster's demonstration and arrivals count only if they are about the value in focus.
        let demonstration = cluster.demonstration?.value == focus ? cluster.demonstration : nil
        let shown = cluster.details.shownValueArrivals
        let lastArrival = shown?.value == focus ? shown?.arrivals.last?.at : nil

        let readingTime = demonstration?.readingTime ?? Self.usualReadingTime
        let rule = FocusRule(
            snapshot: cluster.snapshot, lastArrival: lastArrival,
            rest: speed.simulatedSpan(of: readingTime), demonstrationStart: demonstration?.start)
        focus = rule.valueToShow(focus)
    }
}
