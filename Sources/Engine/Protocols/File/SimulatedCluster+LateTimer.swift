extension SimulatedCluster {
    /// The late timer that is due first; nil if there is none, or if the run has not finished.
    ///
    /// A timer of a protocol file is late if it is still pending at the end, and its delay exceeds
    /// the recovery period: the time that a run leaves for repairs before its final reads. Reports
    /// name such a timer when values have not reached all nodes.
    var timerDueAfterEnd: LateTimer? {
        let runsFile = simulation.currentScenario.broadcastProtocol.traits.file != nil
        guard phase == .finished, runsFile else { return nil }

        // The limit is at least 1 s. Otherwise, in a run without a recovery period, even the
        // shortest delay would count as late.
        let limit = max(simulation.initialScenario.recovery, .seconds(1))
        let liveNodes = zip(nodes.all, simulation.outages.states).compactMap { node, state in
            state == .down ? nil : node.strategy(as: FileNode.self)
        }
        let lateTimers = liveNodes.flatMap { $0.timers(longerThan: limit) }
        return lateTimers.min { ($0.dueAt, $0.name) < ($1.dueAt, $1.name) }
    }
}
