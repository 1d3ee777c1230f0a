import ArgumentParser
package import Engine
import Text

/// The checks for settings that are valid one by one, but contradict each other, exceed a limit, or
/// have no use. A `ValidationError` names the option and says what to change.
extension GivenSettings {
    // MARK: Contradictions

    /// Rejects two options that set the same thing.
    func checkExclusiveOptions() throws {
        for name in ["latency", "link-latency"] where contains(name) && contains("latency-map") {
            throw ValidationError(
                "'--\(name)' and '--latency-map' both set the latency of messages: leave one out.")
        }
        if contains("rest") && contains("value-interval") {
            throw ValidationError(
                "'--rest' and '--value-interval' both set the times of values: leave one out.")
        }
    }

    func checkConsistency(of scenario: Scenario, skipsInactive: Bool) throws {
        try checkNodeCount(of: scenario, skipsInactive: skipsInactive)
        try checkProtocol(of: scenario)
        try checkWarmUp(of: scenario)
        try checkLatencyMap(of: scenario)
        try scenario.checkLinkLatencies(given: settingsByName[Setting.linkLatency.name])
        try checkVectors(of: scenario, skipsInactive: skipsInactive)
    }

    /// Rejects a `--node-count` that contradicts a topology of a fixed size.
    private func checkNodeCount(of scenario: Scenario, skipsInactive: Bool) throws {
        guard let required = scenario.topology.requiredNodeCount else { return }

        // Applying the topology has overwritten the given count, so it is applied once more. With
        // `skipsInactive`, that count is ignored instead, as a setting for which there is no use.
        var wanted = scenario
        if !skipsInactive { settingsByName["node-count"]?.apply(&wanted) }

        guard wanted.nodeCount != required else { return }
        throw ValidationError(
            "'--topology \(scenario.topology.name)' has \(required) nodes, not \(wanted.nodeCount): "
                + "leave '--node-count' out, or choose another topology.")
    }

    private func checkProtocol(of scenario: Scenario) throws {
        let rule = scenario.broadcastProtocol.rule
        if let problem = rule.traits.wording.contradiction?(rule) { throw ValidationError(problem) }
    }

    /// Rejects a warm-up that lasts until the time limit. Clients send no requests during it.
    private func checkWarmUp(of scenario: Scenario) throws {
        let warmUp = scenario.workload.warmUp
        guard let limit = scenario.workload.timeLimit, warmUp > .zero, warmUp >= limit else {
            return
        }
        throw ValidationError(
            "'--warm-up \(warmUp)' leaves no time for requests: it must be shorter than "
                + "'--time-limit \(limit.inSeconds.compactText)'.")
    }

    private func checkLatencyMap(of scenario: Scenario) throws {
        guard let map = scenario.network.latencyMap, map.nodeCount != scenario.nodeCount else {
            return
        }
        throw ValidationError(
            "'--latency-map \(map.name)' has n0 to n\(map.nodeCount - 1) in its groups, the "
                + "cluster n0 to n\(scenario.nodeCount - 1): give "
                + "'--node-count \(map.nodeCount)', or change the groups.")
    }

    /// Rejects gossip of version vectors if the protocol's messages do not name the origins.
    private func checkVectors(of scenario: Scenario, skipsInactive: Bool) throws {
        guard scenario.lacksOriginsForVectors, !skipsInactive else { return }
        throw ValidationError(
            "'--gossip-mode vectors' needs messages that name the origin of each value: choose "
                + "'--protocol direct' or '--protocol hub', or take 'push-pull-digest'.")
    }

    // MARK: Size limits

    private static var maxNodesWithVectors: Int { 4_000 }

    func checkSizeLimits(of scenario: Scenario, knowsNodeCount: Bool) throws {
        try checkTopologySize(of: scenario)
        if knowsNodeCount { try checkVectorSize(of: scenario) }
        try checkValueSize(of: scenario)
    }

    private func checkTopologySize(of scenario: Scenario) throws {
        let topology = scenario.topology
        let nodeCount = scenario.nodeCount
        let allowed = topology.nodeCounts
        guard nodeCount >= allowed.lowerBound else {
            throw ValidationError(
                "'--topology \(topology.name)' needs '--node-count' \(allowed.lowerBound) "
                    + "or more, not \(nodeCount).")
        }

        if topology.isImplicitCompleteGraph(nodeCount: nodeCount) {
            try scenario.checkLargeCompleteGraph()
        } else if nodeCount > allowed.upperBound {
            throw ValidationError(
                "'--topology \(topology.name)' has too many links: '--node-count' is at "
                    + "most \(allowed.upperBound), not \(nodeCount).")
        }
    }

    /// Limits the cluster size with version vectors: each node keeps an entry for each other node,
    /// so memory is quadratic.
    private func checkVectorSize(of scenario: Scenario) throws {
        let broadcastProtocol = scenario.broadcastProtocol
        guard broadcastProtocol.keepsVersionVectors, scenario.nodeCount > Self.maxNodesWithVectors
        else { return }

        let isForAntiEntropy = broadcastProtocol.antiEntropy?.usesVectors ?? false
        let option =
            isForAntiEntropy ? "--gossip-mode vectors" : "--protocol \(broadcastProtocol.rule.name)"
        throw ValidationError(
            "with '\(option)', '--node-count' is at most \(Self.maxNodesWithVectors), not "
                + "\(scenario.nodeCount): each version vector has an entry per node.")
    }

    /// Rejects values that do not fit into a packet, because the nodes would never send them.
    private func checkValueSize(of scenario: Scenario) throws {
        let traits = scenario.broadcastProtocol.traits
        guard let limit = traits.messages.valueSizeLimit else { return }

        // With `--tcp`, each message has a connection of its own; otherwise it is a datagram.
        let isStreamed = scenario.network.opensConnections
        let largest = isStreamed ? limit.inStream : limit.inDatagram
        guard scenario.workload.valueSize > largest else { return }

        let packetSize =
            isStreamed ? "10 MiB" : "1400 bytes, or of 10 MiB with '--tcp', as in Mimir and Loki"
        throw ValidationError(
            "with '--protocol \(traits.name)', '--value-size' is at most \(largest), not "
                + "\(scenario.workload.valueSize): a value must fit into a packet of \(packetSize)."
        )
    }

    // MARK: Settings without a use

    /// Returns the settings that are refused because they have no use in `scenario`, such as
    /// `--gossip-interval` without anti-entropy.
    package func refusedSettings(in scenario: Scenario) -> [GivenSetting] {
        var refused: [GivenSetting] = []
        for setting in Setting.all {
            guard let given = settingsByName[setting.name] else { continue }
            let isRefused = setting.refusalAdvice(of: given, in: scenario) != nil
            if isRefused { refused.append(given) }
        }

        // `--fanout` is not in the table `Setting.all`. It is refused if the protocol has no
        // setting for which it stands.
        if let fanout = settingsByName[Setting.fanout.name] {
            let ownSetting = try? scenario.fanoutSetting(fanout.text)
            if ownSetting == nil { refused.append(fanout) }
        }
        if let mode = settingsByName["gossip-mode"], scenario.lacksOriginsForVectors {
            refused.append(mode)
        }
        return refused
    }
}

extension Scenario {
    /// Throws a `ValidationError` with advice unless the scenario can run on its complete graph, as
    /// in `--topology total --node-count 10000`. Its links are *implicit*: there are too many to
    /// store them. Nodes can still pick a few random neighbours, but cannot send over all links.
    fileprivate func checkLargeCompleteGraph() throws {
        let problem = "'--topology \(topology.name)' has too many links: '--node-count' is at most"

        let usesAllLinks = broadcastProtocol.traits.routing == .scenarioTopology
        if usesAllLinks {
            throw ValidationError(
                "\(problem) \(topology.nodeCounts.upperBound), not \(nodeCount). Gossip with random "
                    + "neighbours uses few of them, and runs with up to "
                    + "\(ClusterTopology.maxImplicitNodeCount) nodes: take '--preset epidemic', alone or "
                    + "with '--protocol rumor' or 'push-sum'.")
        }

        guard nodeCount <= ClusterTopology.maxImplicitNodeCount else {
            throw ValidationError(
                "\(problem) \(ClusterTopology.maxImplicitNodeCount), not \(nodeCount). For the same gossip "
                    + "at any size, leave '--topology' out, and draw peers from all nodes with "
                    + "'--gossip-peers all'.")
        }
    }

    /// True if anti-entropy is to compare version vectors, but the messages do not name the origin
    /// of each value.
    fileprivate var lacksOriginsForVectors: Bool {
        let usesVectors = broadcastProtocol.antiEntropyMode?.usesVectors ?? false
        return usesVectors && !broadcastProtocol.traits.recovery.carriesOrigins
    }
}
