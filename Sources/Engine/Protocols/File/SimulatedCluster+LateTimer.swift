extension SimulatedCluster {
    /// The late timer that is due first; nil if there is none.
    var lateTimer: LateTimer? {
        guard phase == .finished, simulation.current.broadcastProtocol.traits.file != nil else {
            return nil
        }
        // Without a recovery period, every timer would be late.
        let limit = max(simulation.scenario.recovery, .seconds(1))
        return zip(nodes.all, simulation.outages.states)
            .compactMap { node, state in state == .down ? nil : node.strategy(as: FileNode.self) }
            .flatMap { $0.timers(longerThan: limit) }
            .min { ($0.dueAt, $0.name) < ($1.dueAt, $1.name) }
    }
}
