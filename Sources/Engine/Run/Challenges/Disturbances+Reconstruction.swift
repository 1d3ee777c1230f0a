extension Disturbances {
    /// Reconstructs the disturbances of a stored run, whose file has only its scenario and figures.
    package init(reconstructing scenario: Scenario) {
        self.init()
        guard scenario.hasFaults || scenario.script != nil else { return }

        // Faults depend neither on requests nor on the protocol, so idle nodes show them.
        var idle = scenario
        idle.workload.rate = 0
        idle.broadcastProtocol = BroadcastProtocol(.gossipOnly)
        idle.script = scenario.script(transformedBy: { command in
            if case .change = command { .change(.rate(0)) } else { command }
        })
        self = Experiment(idle).run().disturbances

        for case (_, .message) in scenario.scriptedCommands { hasFaults = true }
    }
}
