import Drawing
import Engine

/// The node and the value that the user looks at, and the link that is being drawn. It is a part
/// of `RunState`.
///
/// The map shows one broadcast value at a time, `value`. Two sources compete for it:
///
/// * The dashboard chooses the `focus`, which moves on as new values spread.
/// * The user may ask for a `followedValue`, which takes priority. It moves on with the focus,
///   unless the user has picked a particular value, which is then *pinned*.
struct Selection: Hashable {
    /// A drag with the mouse. All members are nil while the button is up.
    struct Drag: Hashable {
        /// The node on which the button was pressed.
        var node: NodeID?
        /// The press, if it was in the cluster's picture.
        var start: Mouse?
        /// The pointer's cell in the picture while it is dragged from a node.
        var pointer: Point?
        /// The node under that pointer.
        var target: NodeID?
    }

    /// The node at which keys broadcast, and which they kill or pause.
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

    /// Returns the selection for a new run of `nodeCount` nodes. It keeps only the node and its
    /// mark.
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

        // An action on a node is finished here. Any other chooses the value to follow.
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
            if followedValue != nil {
                followedValue = nil
                return .notice("no longer following a value")
            }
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

        let key = context.keys.label(for: .selection(.toggleValue))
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

    /// The preview of the link that is being drawn, with the mouse or with keys; nil if none is.
    var linkDraft: LinkDraft? {
        if let source = drag.node, let pointer = drag.pointer {
            return LinkDraft(from: source, to: drag.target, pointer: pointer)
        }
        return linkStart.map { LinkDraft(from: $0, to: node) }
    }

    // MARK: Values

    /// The value that the map and the panes show; nil for none.
    var value: ValueID? { followedValue ?? focus }

    /// Returns the value `step` places after the shown value, limited to the values so far. If no
    /// value is shown, returns the `newest`.
    private func value(after step: Int, upTo newest: ValueID) -> ValueID {
        guard let value else { return newest }
        return min(ValueID(max(0, value.index + step)), newest)
    }

    /// Lets go of the value on the map, even if the user has pinned it.
    mutating func releaseValue() {
        focus = nil
        if isPinned { followedValue = nil }
        isPinned = false
    }

    /// Moves the focus, by the first rule that applies:
    ///
    /// 1. No value is in focus while playback is too fast to follow one, or while the value that
    ///    the user has asked for has not started yet.
    /// 2. The value of a `Demonstration`, which shows the effect of the user's latest command,
    ///    stays in focus while the cluster repairs a partition.
    /// 3. Otherwise the focus jumps to a new demonstration, and `Focus` moves it on from there.
    ///
    /// `previous` is the demonstration at the previous update.
    mutating func moveFocus(
        in context: ActionContext, at speed: Speed, after previous: Demonstration?
    ) {
        let cluster = context.cluster
        let snapshot = cluster.snapshot

        // The final picture of a run has a value in focus at any speed, as has a lesson.
        let needsValue = context.mode.traits.isNarrated || snapshot.phase == .finished
        guard speed.isWatchable || needsValue, cluster.awaitedValue == nil else {
            focus = nil
            return
        }

        if let demonstration = cluster.demonstration,
            let spread = snapshot.spread(of: demonstration.value)
        {
            if demonstration.isBeingRepaired {
                focus = spread.value
                return
            }
            let isNew = demonstration != previous || focus == nil
            let age = snapshot.now - max(demonstration.start, spread.acceptedAt)
            if isNew && age < Demonstration.timeout { focus = spread.value }
        }

        // The demonstration and the arrivals count only if they are about the value in focus.
        let demonstration = cluster.demonstration?.value == focus ? cluster.demonstration : nil
        let path = cluster.details.arrivals?.value == focus ? cluster.details.arrivals : nil
        let readingTime = demonstration?.readingTime ?? .seconds(1)
        let rule = Focus(
            snapshot: snapshot, lastArrival: path?.arrivals.last?.at,
            rest: speed.clusterTime(of: readingTime), asked: demonstration?.start)
        focus = rule.following(focus)
    }
}
