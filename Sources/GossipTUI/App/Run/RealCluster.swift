import Engine

/// The real nodes of a run, and what the dashboard has asked of them. `ClusterRun` sends them
/// commands and steps through this type, and copies their events into its history.
struct RealCluster: Sendable {
    /// The memory for the events in the history. Older events remain only in the log.
    private static let maxHistoryBytes = 24_000_000

    private(set) var nodes: any RealRun
    /// The commands that the nodes were given. They are kept here because the history of real nodes
    /// records only the events that the commands cause.
    private(set) var sentCommands: [RunHistory.Entry] = []
    /// The end of the latest step that the nodes were asked to take; nil once a speed is set.
    private var stepTarget: Waypoint?

    init(_ nodes: any RealRun) { self.nodes = nodes }

    /// A speed of 0 pauses the nodes.
    mutating func setSpeed(thousandthsOfRealTime speed: Int, stopAtMistake: Bool) {
        stepTarget = nil
        nodes.run(atThousandths: speed, stopAtMistake: stopAtMistake)
    }

    /// Makes the nodes run until the time limit of `waypoint`. If its milestone comes first, they
    /// stop `timeAfterMilestone` after that event.
    ///
    /// The first call begins the step, and later calls with the same waypoint poll it.
    mutating func run(to waypoint: Waypoint, timeAfterMilestone: TimeSpan) -> StepProgress {
        let hasBegun = waypoint == stepTarget
        if hasBegun { return stepProgress }

        stepTarget = waypoint
        let hasValues = nodes.recording.hasValues
        nodes.beginStep(until: waypoint.limit, rest: timeAfterMilestone) { event in
            waypoint.milestone?.isReached(by: event, hasValues: hasValues) ?? false
        }
        return .underWay
    }

    private var stepProgress: StepProgress {
        switch nodes.hasReachedStepEvent {
        case nil: .underWay
        case true?: .foundMilestone
        case false?: .reachedLimit
        }
    }

    /// Adds the new events of the nodes to `history`, and returns descriptions of their new
    /// mistakes. If `isFollowing` is true and the screen showed the latest moment, advances to the
    /// new latest moment.
    mutating func fetchEvents(_ history: inout RunHistory, isFollowing: Bool) -> [String] {
        guard let mistakes = nodes.takeUpdates() else { return [] }

        let recording = nodes.recording
        let wasLatest = history.isLive
        history.learn(of: recording)
        if wasLatest && isFollowing { history.advance(to: recording.end) }

        history.forgetOldest(keepingBytes: Self.maxHistoryBytes)
        nodes.forget(before: history.beginning.eventCount)
        return mistakes
    }

    mutating func apply(_ command: ClusterCommand, at moment: WatchedRun.Moment) {
        nodes.apply(command)
        sentCommands.append(RunHistory.Entry(moment: moment, command: command))
    }
}

extension ClusterRun {
    /// Nil for a simulated cluster.
    var nodes: (any RealRun)? { realCluster?.nodes }

    /// True if real nodes are running, and so may produce events while the screen is paused.
    var hasRunningPrograms: Bool { nodes?.isRunning ?? false }

    var hasPacedNodes: Bool {
        guard let nodes else { return false }
        return nodes.isRunning && nodes.isPaced
    }

    var isFollowingPacedNodes: Bool { hasPacedNodes && history.isLive }

    /// True if the latest fetch of events found that the nodes had just paused at a mistake.
    var hasJustStoppedAtMistake: Bool { nodes?.hasJustPausedAtMistake ?? false }

    /// True if the nodes are a program that the user can rebuild and restart.
    var canRebuildNodes: Bool { nodes?.canBeRebuilt ?? false }

    /// The folder of a run of real nodes; nil for a simulated cluster.
    var resultsFolder: String? { nodes?.store }

    /// True if this session has started real nodes, and does not just replay their log. Those
    /// are exactly the nodes that can be rebuilt.
    var hasStartedRealNodes: Bool { canRebuildNodes }

    var hasRealNodesOrResults: Bool { resultsFolder != nil || hasRunningPrograms }

    /// Starts the programs again if the verdict on their finished run cannot be trusted. Returns
    /// the new run and a notice that says why; nil if nothing was started.
    func restartNodesIfVerdictIsInDoubt() -> (run: any RealRun, notice: String)? {
        nodes?.startRerun()
    }

    /// Returns the facts about real nodes for the screen; nil for a simulated cluster.
    func realNodeFacts(for state: DashboardState) -> RealNodes? {
        guard let nodes else { return nil }

        // The node pane shows the selected node. When it is zoomed, it also has room for what that
        // node has written to standard error.
        let inspectedNode = ScreenLayout(state).isVisible(.node) ? state.run.selection.node : nil
        let errorRows = state.run.views.isZoomed ? state.rows : nil
        return nodes.facts(
            at: now, isLatest: history.isLive, node: inspectedNode, errorRows: errorRows)
    }
}
