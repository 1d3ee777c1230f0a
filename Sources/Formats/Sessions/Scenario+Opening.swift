package import Engine

/// The scenarios with which the dashboard opens, and the broadcast that begins their runs.
///
/// Such a run is *endless*: it has no time limit. By default, it also has anti-entropy.
///
/// A new run begins with `firstBroadcastOnDashboard`, and a run with `--do` with `firstBroadcast`.
extension Scenario {
    /// The dashboard's cluster under requests at random times: slow enough to follow, and without a
    /// time limit.
    package static var dashboardBase: Scenario {
        var scenario = Scenario()
        scenario.workload.rate = 2
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
        return scenario
    }

    /// The default of a new run: like `dashboardBase`, but each value is sent after the previous
    /// value has reached all nodes.
    package static var interactiveDefault: Scenario {
        var scenario = dashboardBase
        scenario.workload.pauseAfterSpread = .milliseconds(250)
        return scenario
    }

    // MARK: Anti-entropy

    package var withoutAntiEntropy: Scenario {
        var scenario = self
        scenario.broadcastProtocol.antiEntropy = nil
        return scenario
    }

    /// The scenario with the anti-entropy of `dashboardBase`, unless it already repairs losses.
    package var withAntiEntropy: Scenario {
        guard !broadcastProtocol.hasFullLossRepair else { return self }

        var scenario = self
        scenario.broadcastProtocol.antiEntropy = Self.dashboardBase.broadcastProtocol.antiEntropy

        // A node cannot gossip with more peers than there are other nodes.
        let usualFanout = scenario.broadcastProtocol.antiEntropy?.fanout ?? 1
        let peerCount = nodeCount - 1
        scenario.broadcastProtocol.antiEntropy?.fanout = max(1, min(usualFanout, peerCount))
        return scenario
    }

    /// True if the settings may keep values from some nodes unless anti-entropy repairs that.
    package var needsAntiEntropy: Bool {
        let hasRandomFaults = !nemesis.families.isEmpty
        return network.loss > 0 || hasRandomFaults || !faults.isEmpty
            || broadcastProtocol.rule.sendsNothing
    }

    // MARK: The first broadcast

    /// True if a run begins with a broadcast, so that there is something to see at once.
    private var beginsWithBroadcast: Bool {
        // A run with a time limit must have the same statistics as in the batch tool, `gossip-lab`.
        guard workload.timeLimit == nil else { return false }

        // A warm-up delays the first value, and a script has its own list of timed commands.
        guard workload.warmUp == .zero, script == nil else { return false }

        // A protocol file may ignore values. It then gets the broadcast only if the run has clients
        // or anti-entropy.
        let spreadsValues = protocolFile?.declarations?.spreadsValues ?? true
        return spreadsValues || hasClients || broadcastProtocol.antiEntropy != nil
    }

    /// The broadcast that starts an endless run, unless `--do` names another node for it; nil if
    /// the run begins without one. It goes to the `defaultOrigin`: the middle node, or a later node
    /// if the middle node crashes before its first round of gossip.
    package var firstBroadcast: ClusterCommand? {
        beginsWithBroadcast ? .broadcast(at: defaultOrigin) : nil
    }

    /// The number of commands that a run gets before those of the user.
    var firstBroadcastCount: Int { firstBroadcast == nil ? 0 : 1 }

    /// The broadcast that starts a new run on the dashboard. It is the `firstBroadcast`, except if
    /// values follow the links of a grid without scheduled faults, one at a time. The first value
    /// then starts in a corner, `n0`, because the middle is the grid's best case.
    package var firstBroadcastOnDashboard: ClusterCommand? {
        guard let firstBroadcast else { return nil }

        let followsLinks =
            broadcastProtocol.routing == .scenarioTopology && !broadcastProtocol.fileIgnoresTopology
        let isPlainGrid = topology == .grid && followsLinks && faults.isEmpty
        let sendsOneValueAtATime = workload.pauseAfterSpread != nil
        return isPlainGrid && sendsOneValueAtATime ? .broadcast(at: NodeID(0)) : firstBroadcast
    }
}
