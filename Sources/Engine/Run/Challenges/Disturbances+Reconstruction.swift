extension Disturbances {
    /// Finds out which changes and faults occurred in a stored run whose file does not record them,
    /// by simulating its scenario again with idle nodes. `ChallengeEvidence` needs them for the
    /// verdict.
    package init(reconstructing scenario: Scenario) {
        self.init()
        guard scenario.hasFaults || scenario.script != nil else { return }

        // Faults depend neither on requests nor on the protocol, so idle nodes show them.
        var idle = scenario
        idle.workload.rate = 0
        idle.broadcastProtocol = BroadcastProtocol(.gossipOnly)

        // Every scripted change is replaced by a change that keeps the nodes idle.
        idle.script = scenario.script(transformedBy: { command in
            if case .change = command { .change(.rate(0)) } else { command }
        })
        self = Experiment(idle).run().disturbances

        // A command for a single message counts as a fault too.
        for case (_, .message) in scenario.scriptedCommands { hasFaults = true }
    }
}
