import ArgumentParser
import Engine
import Text

/// The checks for settings that are valid one by one, but contradict each other. Each throws a
/// `ValidationError` that says what to change.
///
/// `contains(name)` tells whether a setting was given. A scenario's `overlay` is its topology.
/// `skipsInactive` is true if a setting for which the scenario has no use is no error, as in a
/// sweep over several protocols or topologies.
extension GivenSettings {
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

    /// Rejects the contradictions that show in `scenario`, to which the settings have been applied.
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
        guard let required = scenario.overlay.requiredNodeCount else { return }

        // Applying the topology has overwritten the given count, so it is applied once more. With
        // `skipsInactive`, that count is ignored instead, as a setting for which there is no use.
        var wanted = scenario
        if !skipsInactive { settingsByName["node-count"]?.apply(&wanted) }

        guard wanted.nodeCount != required else { return }
        throw ValidationError(
            "'--topology \(scenario.overlay.name)' has \(required) nodes, not \(wanted.nodeCount): "
                + "leave '--node-count' out, or choose another topology.")
    }

    /// Rejects a contradiction that the protocol finds among its own settings.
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

    /// Rejects a latency map, which divides the nodes into groups, for another number of nodes.
    private func checkLatencyMap(of scenario: Scenario) throws {
        guard let map = scenario.network.latencyMap, map.nodeCount != scenario.nodeCount else {
            return
        }
        throw ValidationError(
            "'--latency-map \(map.name)' has n0 to n\(map.nodeCount - 1) in its groups, the "
                + "cluster n0 to n\(scenario.nodeCount - 1): give "
                + "'--node-count \(map.nodeCount)', or change the groups.")
    }

    /// Rejects gossip of version vectors, which have an entry for each node at which values start,
    /// if the protocol's messages do not name that node.
    private func checkVectors(of scenario: Scenario, skipsInactive: Bool) throws {
        guard scenario.lacksOriginsForVectors, !skipsInactive else { return }
        throw ValidationError(
            "'--gossip-mode vectors' needs messages that name the origin of each value: choose "
                + "'--protocol direct' or '--protocol hub', or take 'push-pull-digest'.")
    }
}
