import Engine

/// Everything on the screen that belongs to one run. A new run replaces it, and undo restores it.
///
/// Each stored property but `mode` is a *part*, which builds itself afresh for a new run. A field
/// of a part is therefore reset, unless the part explicitly carries it over.
struct RunState: Hashable {
    var mode = Mode.playground(PlaygroundMode())
    var cluster: ClusterState
    var clock: PlaybackClock
    var selection: Selection
    var views = ViewState()
    var exploration = Exploration()

    /// Returns the state for a new run of `scenario`, in the playground mode.
    ///
    /// - Parameters:
    ///   - rivals: The other scenarios of a race, which run side by side with `scenario`.
    ///   - isVariation: True if the user is still varying the same cluster. The `exploration` is
    ///     then kept whole.
    func forNewRun(
        _ scenario: Scenario, rivals: [Scenario] = [], keepsExploration isVariation: Bool = false
    )
        -> RunState
    {
        RunState(
            cluster: cluster.forNewRun(rivals: rivals),
            clock: clock.forNewRun(for: cluster.realNodes),
            selection: selection.forNewRun(nodeCount: scenario.nodeCount),
            views: views.forNewRun(nodeCount: scenario.nodeCount),
            exploration: isVariation ? exploration : exploration.forNewExperiment())
    }

    // MARK: Facts that need several parts

    var shownValue: ShownValue { ShownValue(cluster: cluster, selection: selection) }
    var suspicionView: SuspicionView? { SuspicionView(cluster, selection, in: mode) }

    /// True if time passes by itself: playback is on, the run is not over, and the mode does not
    /// hold the clock, as a lesson does at a question.
    var isClockRunning: Bool {
        clock.playback != .paused && !cluster.isOver && !mode.behavior.holdsClock(at: cluster.now)
    }

    /// True if a simulation plays in slow motion and no value is moving. The main loop then draws
    /// fewer frames.
    var isIdle: Bool {
        let isSlowMotion = !clock.speed.isAtLeastRealTime && clock.pacing != .fastForward
        let isSimulated = cluster.realNodes == nil
        guard isSlowMotion, isSimulated else { return false }

        let isValueMoving = cluster.snapshots.contains { snapshot in
            snapshot.valueStates.incomplete.contains(where: \.state.isMoving)
        }
        return !isValueMoving
    }

    /// The speed at which real nodes are asked to run, in thousandths of real time. Nodes that can
    /// only run in real time ignore it.
    ///
    /// It is 0 while the screen shows the past or time stands still. It is nil while playback heads
    /// for the end of a step or a jump; the caller then sets no speed.
    var speedOfNodes: Int? {
        if cluster.isRewound { return 0 }
        if case .runningTo = clock.playback { return nil }
        return isClockRunning ? clock.speed.thousandths : 0
    }

    var hasUplinkBesideMap: Bool {
        let isAskedFor = views.mainPane == .uplink
        if isAskedFor { return true }

        // The pane also appears by itself once the user has selected a node that has an uplink,
        // but it gives way to the spread view and to a comparison of topologies.
        let comparesTopologies = cluster.comparison?.change.topologies != nil
        return cluster.hasUplinks && selection.isNodeHighlighted && !views.showsSpread
            && !comparesTopologies
    }

    // MARK: The sequence diagram of messages

    var messageFilter: MessageFilter {
        switch views.messages.scope {
        case .followedValue:
            guard let value = diagramValue else { return .all }
            return .value(value)
        case .all: return .all
        case .nodes(let nodes): return .nodes(nodes)
        case .inFlight: return .inFlight
        }
    }

    /// The value to whose messages the diagram is limited; nil to show all messages.
    private var diagramValue: ValueID? {
        if let delayed = views.messages.delayedValue { return delayed }

        // Usually the diagram shows the value on the map. But a protocol that works towards a goal
        // other than spreading values goes on after a value has reached all nodes. Its diagram is
        // limited to a value only if the user has asked to follow one.
        let hasOwnGoal = cluster.snapshot.scenario.broadcastProtocol.traits.goal != nil
        return hasOwnGoal ? selection.followedValue : selection.value
    }

    /// The selected message; nil if there is none, or if it has not been sent by the moment shown.
    var selectedMessage: MessageRecord? {
        let hasSelection = views.messages.selection != nil
        return hasSelection ? cluster.details.messageWindow.selected : nil
    }

    /// The number of the event that sent the message in the diagram's first row; nil to show the
    /// newest messages.
    ///
    /// While the run plays, the diagram scrolls with the newest messages. It stays in place if the
    /// selected message is delayed, so that the user sees the effect of the delay.
    var firstMessageRow: Int? {
        let isSelectedMessageDelayed = (selectedMessage?.commandedDelay ?? .zero) > .zero
        let showsNewest = isClockRunning && !isSelectedMessageDelayed
        return showsNewest ? nil : views.messages.firstRow
    }
}
