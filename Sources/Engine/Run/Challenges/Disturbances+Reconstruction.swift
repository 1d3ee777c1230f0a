extension Disturbances {
    /// Finds out which changes and faults occurred in a stored run whose file does not record them,
    /// by simulating its scenario again with idle nodes.
    package init(reconstructing scenario: Scenario) {
        self.init()
        guard scenario.hasFaults || scenario.script != nil else { return }

        // Faults depend neither on requests nor on the protocol, so idle nodes show them.
        var idle = scenario
        idle.workload.rate = 0
        idle.broadcastProtocol = BroadcastProtocol(.antiEntropyOnly)

        // A scripted change of settings must still be recorded, but could make the nodes busy
        // again. So each is replaced by a harmless change, which sets the rate to 0.
        idle.script = scenario.script(transformedBy: { command in
            if case .change = command { .change(.rate(0)) } else { command }
        })
        self = Experiment(idle).run().disturbances

        // Dropping or duplicating a single message counts as a fault too. The idle run may never
        // send that message, so take any scripted command for a single message as a fault.
        for (_, command) in scenario.scriptedCommands {
            if case .message = command { hasFaults = true }
        }
    }
}
