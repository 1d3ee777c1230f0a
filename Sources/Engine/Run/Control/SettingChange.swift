/// A change of the topology, the protocol or the network, which a control run leaves out.
package struct SettingChange: Hashable, Sendable {
    /// The scenario before the change.
    @Indirect package private(set) var previous: Scenario
    package let start: Instant
    /// The indices of its commands in the history; empty if the change has started a new run.
    package let commands: Range<Int>

    package init(from previous: Scenario, at start: Instant = .zero, commands: Range<Int> = 0..<0) {
        self.previous = previous
        self.start = start
        self.commands = commands
    }

    /// Returns what the `present` scenario would be without the change.
    package func undone(in present: Scenario) -> Scenario {
        var control = present
        control.nodeCount = previous.nodeCount
        control.overlay = previous.overlay
        control.network = previous.network
        control.broadcastProtocol = previous.broadcastProtocol

        // Anti-entropy that was only added as a repair is not the subject, so both sides get it.
        let old = previous.broadcastProtocol
        if old.antiEntropy == nil, old.rule == present.broadcastProtocol.rule {
            control.broadcastProtocol.antiEntropy = present.broadcastProtocol.antiEntropy
        }
        return control
    }
}
