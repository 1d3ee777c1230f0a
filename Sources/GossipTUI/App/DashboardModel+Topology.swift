import Drawing
import Engine

/// Changing the topology without losing values.
///
/// A flood whose links change midway misses nodes. So the cluster is drained first: the clients
/// wait, by a recorded command, until the values in flight have arrived. If that is not possible,
/// or if the run is judged at its end, the new topology gets a new run.
extension DashboardModel {
    /// Returns the new run that must replace the commands of `effect`, or else `effect`.
    mutating func protectingValues(from effect: Effect) -> Effect {
        guard case .commands(let commands) = effect, commands.changeTopology,
            state.mode.traits.demonstratesCommands, state.isSingleSimulation
        else { return effect }
        var (scenario, trial) = (clusters.first.scenario, clusters)
        let isJudged = state.hasOutcome && scenario.workload.timeLimit != nil
        // A new run would end the faults that the user has caused.
        let hasOwnFaults =
            !state.snapshot.faults.isEmpty
            && clusters.first.history.entries.contains(where: \.isFault)
        let needsVerdict = isJudged && !hasOwnFaults
        guard needsVerdict || state.isOver || trial.drain() == nil else { return effect }
        for case .change(let change) in commands { change.apply(to: &scenario) }
        let playback = state.playback
        state.resetKeepingChoices(nodeCount: scenario.nodeCount)
        if playback == .paused && !clusters.isOver { state.playback = .paused }
        let reason = needsVerdict ? ", for its own verdict" : ""
        state.notice =
            "topology \(scenario.overlay.title): a new run\(reason); "
            + "\(state.keys.label(for: .run(.back))) goes back"
        return .restart(scenario)
    }
}

extension DashboardState {
    /// True if the screen has one cluster, whose nodes are simulated.
    var isSingleSimulation: Bool { realNodes == nil && rivals.isEmpty }
}

extension Clusters {
    /// The most steps for draining a cluster, and the largest cluster that is drained. More would
    /// take too long for a key press.
    private static let drainLimit = (stepCount: 400, nodeCount: 2_000)

    /// Runs until no value depends on the present links any more.
    ///
    /// Returns the commands that let the clients continue, and whether stopping them has replaced
    /// the rest of the run. Returns nil if the cluster cannot be drained.
    mutating func drain() -> (resumption: [LiveCommand], isFork: Bool)? {
        settle()
        var snapshot = first.snapshot(columns: 0)
        let (workload, spreading) = (
            snapshot.scenario.workload, snapshot.scenario.broadcastProtocol
        )
        guard !spreading.repairsLosses, spreading.traits.goal == nil, !snapshot.ignoresLinks,
            snapshot.hasIncompleteValue
        else { return ([], false) }
        guard snapshot.scenario.nodeCount <= Self.drainLimit.nodeCount else {
            return snapshot.isUseful() || spreading.batching != .eager ? nil : ([], false)
        }
        // Clients that send one value at a time wait anyway.
        let stopsClients = workload.rest == nil && workload.rate > 0
        let isFork = stopsClients && apply(.change(.rate(0)))
        let step = max(.milliseconds(1), min(.milliseconds(50), workload.rest ?? .seconds(1)))
        var lastUse = now
        for _ in 0..<Self.drainLimit.stepCount where !isOver {
            advance(to: now + step)
            snapshot = first.snapshot(columns: 0)
            if snapshot.isUseful() { lastUse = now }
            // A value that no message carries may be waiting for a batch.
            let isStuck = now - lastUse > spreading.batching.interval ?? .zero
            guard !snapshot.hasIncompleteValue && lastUse < now || isStuck else { continue }
            if isOver || snapshot.waitsForPausedNode { break }
            return (stopsClients ? [.change(.rate(workload.rate))] : [], isFork)
        }
        return nil
    }
}

extension ClusterSnapshot {
    fileprivate var hasIncompleteValue: Bool {
        recentValues.contains { $0.holderCount < liveCount }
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

extension [LiveCommand] {
    /// True if one of the commands sets or edits the topology.
    var changeTopology: Bool { contains { $0.overlay != nil } }
}

extension RunHistory.Entry {
    fileprivate var isFault: Bool {
        switch liveCommand {
        case .partition, .strike: true
        case .broadcast, .change, .heal, .healLinks, .restart, .resume, .message: false
        }
    }
}
