import Drawing
import Engine
import Formats

/// The cluster at the moment shown, as the model last reported it, and facts derived from that.
///
/// It has only snapshots: `DashboardModel` owns the running clusters.
struct ClusterState: Hashable {
    /// The memory limit for a run's measurements, in bytes.
    private static let maxBytes = 600_000_000

    @Indirect var snapshot: ClusterSnapshot
    /// The other clusters of a race or a chapter.
    var rivals: [ClusterSnapshot] = []
    /// The facts about real nodes; nil for simulated clusters.
    @Indirect var realNodes: RealNodes?
    @Indirect var details = RunDetails()
    @Indirect var fileStatus = ProtocolFileStatus()
    /// Nil if nothing has changed, or if the comparison has ended or the user has closed it.
    @Indirect var comparison: Comparison?
    /// The broadcast that shows the effect of the user's latest command on the map; nil for none.
    @Indirect var demonstration: Demonstration?
    /// The run as a whole, not just the moment on the screen.
    var timeline = Timeline()
    var hasPreviousRun = false

    /// Returns the state for a new run. The old snapshot stands in for the new cluster and its
    /// `rivals`, until the model has started them.
    func forNewRun(rivals: [Scenario]) -> ClusterState {
        let placeholders: [ClusterSnapshot] = rivals.map { scenario in
            var placeholder = snapshot
            placeholder.scenario = scenario
            return placeholder
        }
        return ClusterState(
            snapshot: snapshot, rivals: placeholders, realNodes: realNodes, details: details,
            fileStatus: fileStatus, timeline: timeline)
    }

    var snapshots: [ClusterSnapshot] { [snapshot] + rivals }

    // MARK: Progress

    /// The cluster's time; in a race, of the cluster that is ahead.
    var now: Instant { rivals.reduce(snapshot.now) { max($0, $1.now) } }

    /// The phase of the run; in a race, of the cluster that is behind.
    var phase: RunPhase {
        guard snapshot.phase == .finished else { return snapshot.phase }
        return rivals.first { $0.phase != .finished }?.phase ?? .finished
    }

    var isRewound: Bool { !timeline.isLive }

    /// The number of values at which the run stops: 1.9 million with 25 nodes.
    ///
    /// The run cannot save memory by discarding old values: a node that had lost them in a crash
    /// would then seem to lack no value.
    var maxValues: Int {
        Self.maxBytes / WatchedRun.bytesPerValue(nodeCount: snapshot.neighbors.count)
    }

    var hasReachedValueLimit: Bool { snapshot.valueCount >= maxValues }

    var isOver: Bool { phase == .finished || hasReachedValueLimit || fileStatus.failure != nil }

    /// A stand-in for the value of the `demonstration`, from the request until its origin accepts
    /// it or the request times out; nil at other times.
    var awaitedValue: ValueSpread? {
        guard let demonstration, let origin = demonstration.origin else { return nil }

        let isAccepted = demonstration.value != nil
        guard !isAccepted, snapshot.now < demonstration.start + Demonstration.timeout else {
            return nil
        }

        // The value does not exist yet. It has the next number for now, and no node has it.
        return ValueSpread(
            value: ValueID(snapshot.valueCount), origin: origin, acceptedAt: snapshot.now,
            holders: NodeSet())
    }

    /// Returns false for the `awaitedValue` if a client's value may yet take its number.
    func isNumberKnown(of spread: ValueSpread) -> Bool {
        !snapshot.hasOverlappingValues || spread != awaitedValue
    }

    /// Gives the statistics the messages per value of the control run, while that compares batch
    /// intervals. It has counted more values than the run itself, and all views show one figure.
    mutating func adoptCostOfComparison() {
        guard let comparison, comparison.change.kind == .batching, comparison.measuredSides != nil,
            let result = comparison.controlRunResult
        else { return }

        let statistics = snapshot.statistics
        snapshot.statistics.valueCost = result.costs.map {
            ValueCost(
                messageCount: $0.changed.messagesPerValue, sharedAs: statistics.traffic,
                like: statistics.valueCost)
        }
    }

    // MARK: The kind of cluster

    private var isSimulated: Bool { realNodes == nil }

    var isSingleSimulation: Bool { isSimulated && rivals.isEmpty }

    /// True if clients read values back. Those of real nodes always do, and simulated clients do if
    /// they send their requests at random times.
    var hasReads: Bool { !isSimulated || snapshot.scenario.workload.sendsAtRandomTimes }

    var hasMembership: Bool { isSimulated && snapshot.scenario.usesMemberlist }

    /// True if the messages of simulated nodes queue in uplinks, because of a bandwidth limit.
    var hasUplinks: Bool { isSimulated && snapshot.scenario.network.hasBandwidthLimit }

    /// True if the screen splits each hop of a value's path into parts, such as queue and flight.
    /// It does so if simulated senders need time to upload or to validate a value.
    var showsHopTimes: Bool {
        let scenario = snapshot.scenario
        guard isSimulated, scenario.hasSlowSenders else { return false }

        // A protocol with a goal, such as computing an average, spreads no values.
        let spreadsValues = scenario.broadcastProtocol.traits.goal == nil
        return spreadsValues
    }

    /// True if the statistics count per value and per delivery to a node, as studies of large
    /// values and of GossipSub do. Otherwise they count per client operation, as Maelstrom does.
    var measuresDeliveries: Bool {
        // A Maelstrom challenge limits the messages per client operation, so it needs that count.
        guard isSimulated, !hasChallengeSetup else { return false }

        let hasTimeToWatchEachValue = snapshot.scenario.workload.hasSlowFixedInterval
        return showsHopTimes || hasTimeToWatchEachValue || repairsLikeGossipSub
    }

    private var hasChallengeSetup: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the protocol fetches recent values that a node has missed, as GossipSub does.
    private var repairsLikeGossipSub: Bool {
        snapshot.scenario.broadcastProtocol.partialRepair?.scope == .recentValues
    }

    /// The settings of the clusters' protocol files with their present values, such as `fanout=3`.
    /// The command line offers them after `:set`.
    var fileAssignments: [String] {
        let settings = snapshots.compactMap(\.scenario.protocolFile).flatMap { file in
            let chosen = file.settings
            let declaredDefaults = file.declarations?.settings ?? []
            return chosen + declaredDefaults
        }

        // The first setting of each name counts, so a chosen value hides the declared default.
        var seenNames = Set<String>()
        let firstOfEachName = settings.filter { seenNames.insert($0.name).inserted }
        return firstOfEachName.map { "\($0.name)=\($0.value)" }
    }
}
