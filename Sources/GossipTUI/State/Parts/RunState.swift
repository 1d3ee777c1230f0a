import Engine

/// Everything on the screen that belongs to one run. A new run replaces it, and undo restores it.
///
/// Each stored property but `mode` is a *part*, which has a `next` method for a new run. That
/// method builds the part afresh, so a field is reset unless `next` carries it over.
/// The exception is `exploration`, which a variation of the same cluster keeps whole.
struct RunState: Hashable {
    var mode = Mode.playground(PlaygroundMode())
    var cluster: ClusterState
    var clock: PlaybackClock
    var selection: Selection
    var views = ViewState()
    var exploration = Exploration()

    /// Returns the state for a new run of `scenario`, in the playground. A variation of the same
    /// cluster continues the exploration.
    func next(_ scenario: Scenario, rivals: [Scenario] = [], isVariation: Bool = false) -> RunState
    {
        RunState(
            cluster: cluster.next(rivals: rivals), clock: clock.next(for: cluster.realNodes),
            selection: selection.next(nodeCount: scenario.nodeCount),
            views: views.next(nodeCount: scenario.nodeCount),
            exploration: isVariation ? exploration : exploration.next())
    }

    // MARK: Facts that need several parts

    var shownValue: ShownValue { ShownValue(cluster: cluster, selection: selection) }
    var suspicionView: SuspicionView? { SuspicionView(cluster, selection, in: mode) }

    /// True if the clusters change without a key.
    var isMoving: Bool {
        clock.playback != .paused && !cluster.isOver && !mode.behavior.holdsClock(at: cluster.now)
    }

    /// True in slow motion while no useful message is in flight. Ten frames per second are enough
    /// then.
    var isIdle: Bool {
        guard !clock.speed.isReal, cluster.realNodes == nil, clock.pacing != .fastForward else {
            return false
        }
        let isValueMoving = cluster.snapshots.contains { snapshot in
            snapshot.valueStates.incomplete.contains(where: \.state.isMoving)
        }
        return !isValueMoving
    }

    /// The speed of real nodes, in thousandths of real time: 0 while playback is paused or in the
    /// past, and nil during a step.
    var speedOfNodes: Int? {
        if cluster.isPast { return 0 }
        if case .heading = clock.playback { return nil }
        return isMoving ? clock.speed.thousandths : 0
    }

    /// True if the map has the selected node's uplink, its queue of outgoing messages, beside it.
    var hasUplinkBesideMap: Bool {
        if views.mainPane == .uplink { return true }

        let comparesTopologies = cluster.comparison?.change.topologies != nil
        return cluster.hasUplinks && selection.isMarked && !views.showsSpread && !comparesTopologies
    }

    // MARK: The sequence diagram of messages

    /// The filter that chooses the messages of the diagram.
    var messageFilter: MessageFilter {
        switch views.messages.scope {
        case .followedValue:
            (views.messages.delayedValue ?? diagramValue).map(MessageFilter.value) ?? .all
        case .all: .all
        case .nodes(let nodes): .nodes(nodes)
        case .inFlight: .inFlight
        }
    }

    /// The value that the diagram follows. A protocol with a goal of its own goes on after a value
    /// has reached all nodes, so its diagram is limited to a value only if the user asks for that.
    private var diagramValue: ValueID? {
        let hasOwnGoal = cluster.snapshot.scenario.broadcastProtocol.traits.goal != nil
        return hasOwnGoal ? selection.followedValue : selection.value
    }

    /// The selected message; nil if there is none, or if it has not been sent by the moment shown.
    var selectedMessage: MessageRecord? {
        views.messages.selection == nil ? nil : cluster.details.messageWindow.selected
    }

    /// The event of the diagram's first row; nil for the newest messages. While the run plays, the
    /// diagram follows it, unless a delayed message is selected.
    var firstMessageRow: Int? {
        let isDelayed = (selectedMessage?.delay ?? .zero) > .zero
        return isMoving && !isDelayed ? nil : views.messages.firstRow
    }
}
