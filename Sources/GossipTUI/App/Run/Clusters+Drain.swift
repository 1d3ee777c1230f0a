import Drawing
import Engine

/// *Draining*: running on until no value is spreading. `DrainedClusters` has the reason.
///
/// Such a moment comes only if the clients leave a gap between their values:
///
///     the clients                               the drain
///     are silent                                waits
///     pause whenever a value has spread         waits
///     send at most one value a second           waits briefly for a gap, or else stops them
///     send more                                 stops them with the command `rate 0`, and waits
///
/// The caller restarts stopped clients after the change.
extension Clusters {
    /// The things that draining has done, apart from advancing the time.
    struct DrainResult {
        /// True if the clients were stopped with `rate 0`.
        var hasStoppedClients = false
        /// True if the user had rewound, so that `rate 0` has discarded the rest of the run.
        var hasDiscardedFuture = false

        static let withoutCommands = DrainResult()
    }

    /// The most steps to wait for spreading values. It limits the delay after a key press.
    private static let maxDrainSteps = 400
    /// The largest cluster that is drained, for the same reason.
    fileprivate static let maxDrainedNodeCount = 2_000
    /// The most steps to wait for a gap in a light load, before the clients are stopped.
    private static let maxStepsUntilGap = 40
    private static let maxLightValueRate = 1.0
    /// The limits for the simulated time of one step.
    private static let shortestDrainStep = TimeSpan.milliseconds(1)
    private static let longestDrainStep = TimeSpan.milliseconds(50)

    /// The state of the first cluster, which decides when a drain is over. The other clusters of a
    /// race just run along with it.
    private var snapshotOfFirst: ClusterSnapshot { first.snapshot(recentValueCount: 0) }

    /// Runs until no value is spreading under the present settings.
    ///
    /// Returns nil if the cluster cannot be drained: if values are spreading in too large a
    /// cluster, if they have not arrived within `maxDrainSteps`, or if they wait for a paused node.
    mutating func drain() -> DrainResult? {
        // Process the events that are due at this very instant, which may start one more value.
        processDueEvents()

        let snapshot = snapshotOfFirst
        let workload = snapshot.scenario.workload
        if hasNothingToDrain(snapshot) { return .withoutCommands }

        // A large cluster is not run on. It counts as drained if no value is spreading now.
        guard snapshot.scenario.nodeCount <= Self.maxDrainedNodeCount else {
            return snapshot.hasSpreadingValue ? nil : .withoutCommands
        }

        let pausesAfterEachValue = workload.pauseAfterSpread != nil
        let clientsKeepSending = workload.rate > 0 && !pausesAfterEachValue
        guard clientsKeepSending else {
            return waitForValues(stepLimit: Self.maxDrainSteps) ? .withoutCommands : nil
        }
        if advanceToGap(in: workload) { return .withoutCommands }
        return stopClientsAndWait()
    }

    /// Stops the clients, and runs until no value is spreading. Returns nil if that fails.
    private mutating func stopClientsAndWait() -> DrainResult? {
        let hasDiscardedFuture = stopClients()
        guard waitForValues(stepLimit: Self.maxDrainSteps) else { return nil }
        return DrainResult(hasStoppedClients: true, hasDiscardedFuture: hasDiscardedFuture)
    }

    /// Gives the command `rate 0`. Returns true if the user had rewound, so that the command has
    /// discarded the rest of the run.
    private mutating func stopClients() -> Bool { apply(.change(.rate(0))) }

    /// Returns true if the cluster is idle, or if its protocol works towards another goal than
    /// spreading values.
    private func hasNothingToDrain(_ snapshot: ClusterSnapshot) -> Bool {
        if snapshot.scenario.broadcastProtocol.traits.goal != nil { return true }
        return snapshot.valueStates.incomplete.isEmpty && !awaitsRequest(in: snapshot)
    }

    /// Runs to the next gap between the values of a light load. Returns false and changes nothing
    /// if the load is not light, if a past moment is shown, or if no gap comes soon.
    ///
    /// A gap needs no commands to the clients, which keeps the shell command for the run short.
    private mutating func advanceToGap(in workload: Workload) -> Bool {
        let isLightLoad = workload.valueRate <= Self.maxLightValueRate
        guard isLightLoad, first.history.isLive else { return false }

        var copy = self
        guard copy.waitForValues(stepLimit: Self.maxStepsUntilGap) else { return false }
        self = copy
        return true
    }

    /// Runs in short steps until no value is spreading. Returns false if that takes more than
    /// `stepLimit` steps, if the run ends, or if a value waits for a paused node.
    private mutating func waitForValues(stepLimit: Int) -> Bool {
        // A step that is longer than the clients' pause between two values could miss that gap.
        var step = Self.longestDrainStep
        if let pause = first.scenario.workload.pauseAfterSpread {
            step = max(Self.shortestDrainStep, min(step, pause))
        }

        for _ in 0..<stepLimit {
            if isOver { break }
            advance(to: now + step)
            let snapshot = snapshotOfFirst
            if snapshot.hasSpreadingValue || awaitsRequest(in: snapshot) { continue }
            return !isOver && !snapshot.waitsForPausedNode
        }
        return false
    }

    /// Returns true if a client's request is open, and so may be about to start a value. Requests
    /// are not awaited while any node is paused or down, since that node may never take them.
    private func awaitsRequest(in snapshot: ClusterSnapshot) -> Bool {
        first.history.run.hasOpenRequests && snapshot.nodeStates.allSatisfy { $0 == .running }
    }
}

extension ClusterSnapshot {
    /// True if values are spreading in a cluster that is too large to wait for them. A protocol
    /// with a goal of its own, such as an average, needs no drain.
    var isTooLargeToDrain: Bool {
        scenario.nodeCount > Clusters.maxDrainedNodeCount && hasSpreadingValue
            && scenario.broadcastProtocol.traits.goal == nil
    }

    /// True if some value is in a message or waits to be sent. A stranded value, which has missed a
    /// node and waits for a repair, does not count.
    var hasSpreadingValue: Bool {
        valueStates.incomplete.contains { $0.state.isUnderWay && !$0.state.isStranded }
    }

    /// True if a node is paused while a running node lacks a recent value. The paused node might
    /// pass that value on when it resumes, so the value cannot count as finished.
    fileprivate var waitsForPausedNode: Bool {
        guard nodeStates.contains(.paused) else { return false }

        return nodeStates.indices.contains { index in
            nodeStates[index] == .running
                && recentValues.contains { !$0.holders.contains(NodeID(index)) }
        }
    }
}
