package import Engine

/// Scenarios as the dashboard runs them.
extension Scenario {
    /// The dashboard's base scenario: slow enough to follow, and without a time limit.
    package static var dashboardBase: Scenario {
        var scenario = Scenario()
        scenario.workload.rate = 2
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
        return scenario
    }

    /// The interactive default: like `opening`, but each value is sent after the previous value has
    /// reached all nodes.
    ///
    /// The options of stored commands still apply to `opening`, so that they repeat the same run.
    package static var interactiveDefault: Scenario {
        var scenario = dashboardBase
        scenario.workload.pauseAfterSpread = .milliseconds(250)
        return scenario
    }

    package var withoutAntiEntropy: Scenario {
        var scenario = self
        scenario.broadcastProtocol.antiEntropy = nil
        return scenario
    }

    /// The scenario with the anti-entropy of `opening`, unless it repairs losses.
    package var withAntiEntropy: Scenario {
        guard !broadcastProtocol.hasFullLossRepair else { return self }
        var scenario = self
        scenario.broadcastProtocol.antiEntropy = Self.dashboardBase.broadcastProtocol.antiEntropy
        let fanout = scenario.broadcastProtocol.antiEntropy?.fanout ?? 1
        scenario.broadcastProtocol.antiEntropy?.fanout = max(1, min(fanout, nodeCount - 1))
        return scenario
    }

    /// True if the settings alone keep values from some nodes unless anti-entropy delivers them.
    package var needsAntiEntropy: Bool {
        network.loss > 0 || !nemesis.families.isEmpty || !faults.isEmpty
            || broadcastProtocol.rule.sendsNothing
    }

    /// The broadcast that starts an endless run, so that there is something to see at once. Nil for
    /// a run with a warm-up, or with a time limit, whose statistics must match `gossip-lab`'s.
    package var firstBroadcast: LiveCommand? {
        broadcastAtMiddleNode == nil ? nil : .broadcast(at: defaultOrigin)
    }

    /// The broadcast that starts a new run on the dashboard. If values follow the links of a grid,
    /// one at a time, the first starts in a corner, because the middle is the grid's best case.
    ///
    /// A `--do` line keeps the `firstBroadcast` unless it names another origin.
    package var firstBroadcastOnDashboard: LiveCommand? {
        let followsLinks =
            broadcastProtocol.routing == .scenarioTopology && !broadcastProtocol.fileIgnoresTopology
        let isPlainGrid = overlay == .grid && followsLinks && faults.isEmpty
        guard firstBroadcast != nil, isPlainGrid, workload.pauseAfterSpread != nil else {
            return firstBroadcast
        }
        return .broadcast(at: NodeID(0))
    }

    /// The `firstBroadcast` at the middle node, whatever the faults. Without clients, a
    /// protocol file that ignores values gets none, except as in version 0.8.0.
    var broadcastAtMiddleNode: LiveCommand? {
        let isIgnored =
            !hasClients && broadcastProtocol.antiEntropy == nil
            && protocolFile?.declarations?.spreadsValues == false && !hasLegacyCopying
        return workload.timeLimit == nil && workload.warmUp == .zero && !isIgnored && script == nil
            ? .broadcast(at: NodeID(nodeCount / 2)) : nil
    }
}
