import Engine

/// The real nodes of a run, and what the dashboard has asked of them.
///
/// Real nodes are programs under test, which run outside the dashboard. `ClusterRun` sends them
/// commands and steps through this type, and calls `refresh` to copy their events into its history.
struct RealCluster: Sendable {
    /// The memory for the events in the history. Older events remain only in the log.
    private static let maxHistoryBytes = 24_000_000

    private(set) var nodes: any RealRun
    /// The commands that the nodes were given. Their history has only the effects.
    private(set) var sentCommands: [RunHistory.Entry] = []
    /// The target of their step in progress; nil if there is no step.
    private var goal: Waypoint?

    init(_ nodes: any RealRun) { self.nodes = nodes }

    /// Sets the speed of the nodes, in thousandths of real time. 0 pauses them.
    mutating func run(atThousandths speed: Int, stopAtMistake: Bool) {
        goal = nil
        nodes.run(atThousandths: speed, stopAtMistake: stopAtMistake)
    }

    /// Runs the nodes to `waypoint`, and for `rest` after its event. Returns nil until they get
    /// there; then true if the event occurred. The first call begins the step, and later calls with
    /// the same waypoint poll it.
    mutating func run(to waypoint: Waypoint, rest: TimeSpan) -> Bool? {
        if waypoint == goal { return nodes.hasReachedStep }

        goal = waypoint
        let hasValues = nodes.recording.hasValues
        nodes.beginStep(until: waypoint.limit, rest: rest) {
            waypoint.milestone?.isReached(by: $0, hasValues: hasValues) ?? false
        }
        return nil
    }

    /// Adds the new events of the nodes to `history`, and returns new mistakes. If `isFollowing` is
    /// true and the screen showed the latest moment, advances to the new latest moment.
    mutating func refresh(_ history: inout RunHistory, isFollowing: Bool) -> [String] {
        guard let mistakes = nodes.takeUpdates() else { return [] }

        let recording = nodes.recording
        let wasLatest = history.isLive
        history.learn(of: recording)
        if wasLatest && isFollowing { history.advance(to: recording.end) }

        history.forgetOldest(keepingBytes: Self.maxHistoryBytes)
        nodes.forget(before: history.beginning.eventCount)
        return mistakes
    }

    /// Sends `command` to the nodes, and notes that it was given at `moment`.
    mutating func apply(_ command: LiveCommand, at moment: WatchedRun.Moment) {
        nodes.apply(command)
        sentCommands.append(RunHistory.Entry(moment: moment, command: command))
    }
}

extension ClusterRun {
    /// The real nodes that are shown; nil for a simulated cluster.
    var nodes: (any RealRun)? { realCluster?.nodes }

    /// True if real nodes are running, and so may produce events while the screen is paused.
    var hasRunningNodes: Bool { nodes?.isRunning ?? false }

    /// True if real nodes run at the speed of the screen.
    var isPaced: Bool { nodes.map { $0.isRunning && $0.isPaced } ?? false }

    /// True if the screen shows the present of nodes that run at its speed.
    var isFollowingNodes: Bool { isPaced && history.isLive }

    /// True if the nodes are a program that the user can rebuild and restart.
    var canBeRebuilt: Bool { nodes?.canBeRebuilt ?? false }

    /// The folder of a run of real nodes; nil for a simulated cluster.
    var store: String? { nodes?.store }

    /// Returns the facts about real nodes; nil for a simulated cluster.
    func realNodes(for state: DashboardState) -> RealNodes? {
        nodes?.facts(
            at: now, isLatest: history.isLive,
            node: ScreenLayout(state).includes(.node) ? state.run.selection.node : nil,
            errorRows: state.run.views.isZoomed ? state.rows : nil)
    }
}
