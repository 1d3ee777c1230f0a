import Drawing
import Engine

/// A copy of the clusters in which no value is spreading any more.
///
/// A flood whose links change midway misses nodes. Under any protocol, a value that meets two
/// topologies or two batch intervals is typical of neither. So the cluster is drained first: the
/// clients wait until the values in flight have arrived. Clients that would not wait by themselves
/// get an ordinary recorded command, `rate 0`, so neither the engine nor `--do` needs a special
/// case.
struct DrainedClusters {
    @Indirect private(set) var clusters: Clusters
    /// True if the clients were stopped, and need commands to continue.
    private let hasStoppedClients: Bool
    /// True if stopping the clients has replaced the rest of the run.
    let isFork: Bool

    /// Nil if `original` cannot be drained.
    init?(_ original: Clusters) {
        var copy = original
        guard let result = copy.drain() else { return nil }
        clusters = copy
        hasStoppedClients = result.hasStoppedClients
        isFork = result.isFork
    }

    /// Returns `commands`, followed by those that let the clients continue with `workload`.
    func resuming(_ workload: Workload, after commands: [LiveCommand]) -> [LiveCommand] {
        guard hasStoppedClients else { return commands }
        let others = commands.filter { !$0.changesLoad }
        // Stopping the clients has also ended their pace.
        let changes: [LiveChange?] = [workload.pace.map(LiveChange.pace), .rate(workload.rate)]
        return others + changes.compactMap { $0.map(LiveCommand.change) }
    }
}

extension Clusters {
    /// The things that draining has done, apart from advancing the time.
    struct DrainResult {
        /// True if the clients were stopped with `rate 0`.
        var hasStoppedClients = false
        /// True if that command has replaced the rest of the run.
        var isFork = false
    }

    /// The most steps for draining a cluster, and the largest cluster that is drained. More would
    /// take too long for a key press.
    private static let drainLimit = (stepCount: 400, nodeCount: 2_000)
    /// The most steps to wait for a gap in a light load, before the clients are stopped.
    private static let maxStepsUntilGap = 40

    /// Runs until no value is spreading under the present settings.
    ///
    /// Returns nil if the cluster cannot be drained: if values are spreading in a cluster above the
    /// `drainLimit`, if they have not arrived within its steps, or if they wait for a paused node.
    mutating func drain() -> DrainResult? {
        settle()
        let snapshot = first.snapshot(columns: 0)
        let workload = snapshot.scenario.workload
        let withoutCommands = DrainResult()

        // A protocol with a goal of its own is not drained, and an idle cluster needs no draining.
        guard snapshot.scenario.broadcastProtocol.traits.goal == nil,
            !snapshot.valueStates.incomplete.isEmpty || awaitsRequest(in: snapshot)
        else { return withoutCommands }

        guard snapshot.scenario.nodeCount <= Self.drainLimit.nodeCount else {
            return snapshot.isSpreading ? nil : withoutCommands
        }

        // Clients that are silent, or that send one value at a time, need not be stopped.
        let needsStopping = workload.rest == nil && workload.rate > 0
        guard needsStopping else {
            return waitForValues(stepLimit: Self.drainLimit.stepCount) ? withoutCommands : nil
        }

        // A light load soon has a gap by itself, which saves two commands in a shared line. Wait
        // for the gap in a copy, so that nothing changes if there is none.
        var copy = self
        let isLightLoad = workload.valueRate <= 1
        if isLightLoad, first.history.isLive, copy.waitForValues(stepLimit: Self.maxStepsUntilGap) {
            self = copy
            return withoutCommands
        }

        let isFork = apply(.change(.rate(0)))
        guard waitForValues(stepLimit: Self.drainLimit.stepCount) else { return nil }
        return DrainResult(hasStoppedClients: true, isFork: isFork)
    }

    /// Runs in steps of up to 50 ms until no value is spreading. Returns false if that fails.
    private mutating func waitForValues(stepLimit: Int) -> Bool {
        // A step must not be longer than the clients' rest, or it could miss the gap.
        let step = max(
            .milliseconds(1), min(.milliseconds(50), first.scenario.workload.rest ?? .seconds(1)))

        for _ in 0..<stepLimit {
            if isOver { break }
            advance(to: now + step)
            let snapshot = first.snapshot(columns: 0)
            if snapshot.isSpreading || awaitsRequest(in: snapshot) { continue }
            return !isOver && !snapshot.waitsForPausedNode
        }
        return false
    }

    /// Returns true if a request is about to reach its node. A stopped node may never take it.
    private func awaitsRequest(in snapshot: ClusterSnapshot) -> Bool {
        first.history.run.hasOpenRequests && snapshot.nodeStates.allSatisfy { $0 == .running }
    }
}

extension RunHistory {
    /// The commands that would end the drain in which the moment shown lies; empty outside a drain.
    /// A branch from there must repeat them, or the clients would stay silent.
    ///
    /// A drain begins with `rate 0`, and ends with a setting and a load at the same instant.
    var pendingResumption: [LiveCommand] {
        let later = entries.dropFirst(appliedEntries.count)
        let hasStoppedClients = appliedEntries.last?.liveCommand == .change(.rate(0))
        guard hasStoppedClients, let end = later.first?.moment else { return [] }

        // It is a drain only if the commands at its end begin with something other than a load.
        let commands = later.prefix { $0.moment.instant == end.instant }.map(\.liveCommand)
        guard let firstCommand = commands.first, !firstCommand.changesLoad else { return [] }
        return commands.filter(\.changesLoad)
    }
}

extension LiveCommand {
    fileprivate var changesLoad: Bool { change?.changesLoad ?? false }
}

extension ClusterSnapshot {
    /// True if some value is on its way without needing a repair.
    var isSpreading: Bool {
        valueStates.incomplete.contains { $0.state.isUnderWay && !$0.state.isStranded }
    }

    /// True if a running node lacks a value that a paused node may still pass on.
    fileprivate var waitsForPausedNode: Bool {
        nodeStates.contains(.paused)
            && nodeStates.indices.contains { index in
                nodeStates[index] == .running
                    && recentValues.contains { !$0.holders.contains(NodeID(index)) }
            }
    }
}
