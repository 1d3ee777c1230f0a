import Engine
import Formats

/// The cluster at the moment shown, as the model last reported it, and the facts that follow.
///
/// This is a part of `RunState`, and has only snapshots: `DashboardModel` owns the running
/// clusters. Usually there is one simulated cluster. A race or a lesson may add `rivals`, and with
/// `realNodes`, the snapshot shows the user's own programs.
struct ClusterState: Hashable {
    /// The memory limit for a run's measurements, in bytes.
    private static let maxBytes = 600_000_000

    @Indirect var snapshot: ClusterSnapshot
    /// The other clusters of a race or a chapter.
    var rivals: [ClusterSnapshot] = []
    /// The facts about real nodes; nil for simulated clusters.
    @Indirect var realNodes: RealNodes?
    /// The measurements that panes need beyond the snapshot, such as the path of a value.
    @Indirect var details = RunDetails()
    /// The state of the user's protocol file, such as an error in its code.
    @Indirect var fileStatus = ProtocolFileStatus()
    /// The comparison that shows the effect of the user's latest change; nil if nothing has
    /// changed, or if the comparison has ended or the user has closed it.
    @Indirect var comparison: Comparison?
    /// The value that the map follows after a change; nil if there is none.
    @Indirect var demonstration: Demonstration?
    /// The run as a whole, not just the moment on the screen.
    var timeline = Timeline()
    /// True if there is a previous run to return to.
    var hasPreviousRun = false

    /// Returns the state for a new run. The old snapshot stands in for the new cluster and its
    /// `rivals`, until the model has started them.
    func next(rivals: [Scenario]) -> ClusterState {
        let placeholders: [ClusterSnapshot] = rivals.map { scenario in
            var placeholder = snapshot
            placeholder.scenario = scenario
            return placeholder
        }
        return ClusterState(
            snapshot: snapshot, rivals: placeholders, realNodes: realNodes, details: details,
            fileStatus: fileStatus, timeline: timeline)
    }

    /// The latest snapshots of all clusters.
    var snapshots: [ClusterSnapshot] { [snapshot] + rivals }

    // MARK: Progress

    /// The cluster's time; in a race, of the cluster that is ahead.
    var now: Instant { rivals.reduce(snapshot.now) { max($0, $1.now) } }

    /// The phase of the run; in a race, of the cluster that is behind.
    var phase: RunPhase {
        guard snapshot.phase == .finished else { return snapshot.phase }
        return rivals.first { $0.phase != .finished }?.phase ?? .finished
    }

    /// True if the screen shows an earlier moment than the latest one.
    var isPast: Bool { !timeline.isLive }

    /// The number of values at which the run stops: 1.9 million with 25 nodes.
    ///
    /// An endless run cannot discard old values instead, because a restarted node that had lost
    /// them would look complete.
    var maxValues: Int {
        Self.maxBytes / WatchedRun.bytesPerValue(nodeCount: snapshot.neighbors.count)
    }

    /// True if the run has as many values as memory allows.
    var isFull: Bool { snapshot.valueCount >= maxValues }

    /// True if the run cannot continue.
    var isOver: Bool { phase == .finished || isFull || fileStatus.failure != nil }

    /// The value that the user has asked for while its node has not accepted it yet; nil otherwise.
    var awaitedValue: ValueSpread? {
        guard let demonstration, demonstration.value == nil, let origin = demonstration.origin,
            snapshot.now < demonstration.start + Demonstration.timeout
        else { return nil }

        // The value does not exist yet. It will get the next number, and no node has it.
        return ValueSpread(
            value: ValueID(snapshot.valueCount), origin: origin, acceptedAt: snapshot.now,
            holders: NodeSet())
    }

    // MARK: The kind of cluster

    /// True if the screen has one cluster, whose nodes are simulated.
    var isSingleSimulation: Bool { realNodes == nil && rivals.isEmpty }

    /// True if clients read values back, from which stable latencies are measured.
    var hasReads: Bool { realNodes != nil || snapshot.scenario.workload.isConcurrent }

    /// True if the nodes keep member lists and detect failures.
    var hasMembership: Bool { realNodes == nil && snapshot.scenario.keepsMemberLists }

    /// True if the messages of simulated nodes wait for a bandwidth limit.
    var hasUplinks: Bool { realNodes == nil && snapshot.scenario.network.hasBandwidthLimit }

    /// True if the screen splits the hops of a path into their parts.
    var showsHopTimes: Bool {
        let scenario = snapshot.scenario
        return scenario.hasSlowSenders && realNodes == nil
            && scenario.broadcastProtocol.traits.goal == nil
    }

    /// True if the statistics count per delivery and per value, as studies of large values do, and
    /// not per client operation, as Maelstrom does.
    var measuresDeliveries: Bool {
        let scenario = snapshot.scenario
        // A Maelstrom challenge limits the messages per client operation.
        guard realNodes == nil, !ChallengeLimits.areMeant(for: scenario) else { return false }

        return showsHopTimes || scenario.workload.hasSeparateValues
            || scenario.broadcastProtocol.partialRepair?.scope == .recentValues
    }

    /// The words that may follow `:set`, each with its present value: `fanout=3`.
    var fileAssignments: [String] {
        let settings = snapshots.compactMap(\.scenario.protocolFile).flatMap { file in
            file.settings + (file.declarations?.settings ?? [])
        }

        // The first setting of each name counts, so a chosen value hides the declared default.
        var names = Set<String>()
        return settings.filter { names.insert($0.name).inserted }.map { "\($0.name)=\($0.value)" }
    }
}
