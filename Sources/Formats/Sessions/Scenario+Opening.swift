package import Engine

/// The scenarios with which the dashboard opens, and the broadcast that begins their runs.
///
/// Such a run is *endless*: it has no time limit. By default, it also has *anti-entropy*, the
/// periodic exchanges between nodes that repair losses.
extension Scenario {
    /// The dashboard's base scenario: slow enough to follow, and without a time limit.
    package static var dashboardBase: Scenario {
        var scenario = Scenario()
        scenario.workload.rate = 2
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
        return scenario
    }

    /// The interactive default: like `dashboardBase`, but each value is sent after the previous
    /// value has reached all nodes.
    ///
    /// A command line with `--do` starts from `dashboardBase` instead, so that a stored line still
    /// repeats the same run.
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

        let usualFanout = scenario.broadcastProtocol.antiEntropy?.fanout ?? 1
        let peerCount = nodeCount - 1
        scenario.broadcastProtocol.antiEntropy?.fanout = max(1, min(usualFanout, peerCount))
        return scenario
    }

    /// True if the settings alone keep values from some nodes unless anti-entropy delivers them.
    package var needsAntiEntropy: Bool {
        network.loss > 0 || !nemesis.families.isEmpty || !faults.isEmpty
            || broadcastProtocol.rule.sendsNothing
    }

    // MARK: The first broadcast

    /// True if a run begins with a broadcast, so that there is something to see at once. A run with
    /// a warm-up or a script does not, nor does one with a time limit, whose statistics must match
    /// `gossip-lab`'s.
    private var beginsWithBroadcast: Bool {
        guard workload.timeLimit == nil, workload.warmUp == .zero, script == nil else {
            return false
        }

        // `--legacy-copying` runs a protocol file as version 0.8.0 did, which made the broadcast
        // even if nothing had a use for the value.
        if hasLegacyCopying { return true }

        // A protocol file may ignore values. It then gets one only with clients or anti-entropy.
        let spreadsValues = protocolFile?.declarations?.spreadsValues ?? true
        return spreadsValues || hasClients || broadcastProtocol.antiEntropy != nil
    }

    /// The broadcast that starts an endless run; nil if the run begins without one. It goes to the
    /// `defaultOrigin`: the middle node, or a later one if that crashes before its first round.
    package var firstBroadcast: LiveCommand? {
        beginsWithBroadcast ? .broadcast(at: defaultOrigin) : nil
    }

    /// The number of commands that a run gets before those of the user: 1 if it has a
    /// `firstBroadcast`, and otherwise 0.
    var firstBroadcastCount: Int { firstBroadcast == nil ? 0 : 1 }

    /// The broadcast that starts a new run on the dashboard. If values follow the links of a grid,
    /// one at a time, the first starts in a corner, because the middle is the grid's best case.
    ///
    /// A run that is repeated with `--do` begins with the `firstBroadcast` instead, unless its
    /// commands name another origin.
    package var firstBroadcastOnDashboard: LiveCommand? {
        guard let firstBroadcast else { return nil }

        let followsLinks =
            broadcastProtocol.routing == .scenarioTopology && !broadcastProtocol.fileIgnoresTopology
        let isPlainGrid = overlay == .grid && followsLinks && faults.isEmpty
        let sendsOneValueAtATime = workload.pauseAfterSpread != nil
        return isPlainGrid && sendsOneValueAtATime ? .broadcast(at: NodeID(0)) : firstBroadcast
    }

    /// The `firstBroadcast` of releases up to 0.7.0: at the middle node, even if that is about to
    /// crash.
    var broadcastAtMiddleNode: LiveCommand? {
        beginsWithBroadcast ? .broadcast(at: NodeID(nodeCount / 2)) : nil
    }
}
