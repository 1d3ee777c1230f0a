import ArgumentParser
package import Engine

/// The options that a scenario accepts, but that have no effect in it:
///
///     '--rest' has no effect here: with '--rate 0', there are no clients
///
/// Where the run is fixed, they are refused, because its result would not be what was asked for.
/// Where a command or a key may yet give them an effect, they get a warning. An option that states
/// its default gets neither.
extension GivenSettings {
    /// Throws a `ValidationError` if an option lacks its effect in all of the `scenarios`, which
    /// were made from these settings and have no commands.
    package func checkEffects(in scenarios: [Scenario]) throws {
        if let warning = idleOptionWarnings(in: scenarios).first {
            throw ValidationError("\(warning). Leave it out.")
        }
        try checkTopologyHasEffect(in: scenarios)

        // A protocol may adjust a value, as GossipSub lowers `--d-out`.
        guard contains("d-out") else { return }
        if let adjustment = scenarios.lazy.compactMap(\.adjustedSettingWarning).first {
            throw ValidationError("\(adjustment).")
        }
    }

    /// Refuses a topology that the protocol ignores. A graph of a fixed size still supplies the
    /// nodes, and `--gossip-peers all` says that random gossip is meant to ignore the links.
    private func checkTopologyHasEffect(in scenarios: [Scenario]) throws {
        func isIgnored(in scenario: Scenario) -> Bool {
            scenario.couldFollowTopology ? !contains("gossip-peers") : scenario.hasIdleTopology
        }
        guard contains("topology"), scenarios.allSatisfy(isIgnored),
            let scenario = scenarios.first(where: { $0.topology != Scenario().topology }),
            let remark = scenario.unusedTopologyRemark
        else { return }

        let alternative = scenario.hasIdleTopology ? "leave it out" : "add '--gossip-peers all'"
        throw ValidationError("\(remark). Otherwise, \(alternative).")
    }

    /// Returns a warning for each option that lacks its effect in all of the `scenarios`.
    package func idleOptionWarnings(in scenarios: [Scenario]) -> [String] {
        let preset = presetName.flatMap(NamedScenario.named)
        let defaults = [Scenario(), preset].compactMap(\.self)

        return Setting.all.compactMap { setting in
            guard let given = settingsByName[setting.name], !given.isNeutral, !given.isFromStoredRun
            else { return nil }

            let reasons = scenarios.compactMap { $0.reasonForNoEffect(of: setting) }
            guard let reason = reasons.first, reasons.count == scenarios.count else { return nil }

            let isDefault = defaults.contains { scenario in
                var changed = scenario
                given.apply(&changed)
                return setting.value(scenario) != .absent
                    && setting.value(changed) == setting.value(scenario)
            }
            return isDefault ? nil : "'\(given.option)' has no effect here: \(reason)"
        }
    }

    /// Returns the warnings about options that have no effect in spite of the scenarios' scripts.
    /// A command may give most options an effect, but only a rate starts clients that are off.
    package func idlePaceWarnings(in scenarios: [Scenario]) -> [String] {
        let startsClients = scenarios.flatMap { $0.script?.steps ?? [] }.contains { step in
            if case .fixed(.change(.rate(let rate))) = step.command { rate > 0 } else { false }
        }
        if startsClients { return [] }

        let pace = GivenSettings(Setting.paceNames.compactMap { settingsByName[$0] })
        return pace.idleOptionWarnings(in: scenarios)
    }
}

extension Scenario {
    /// Returns the `arguments` of this scenario in a form that `checkEffects` accepts, and that
    /// gives the same results. A combination of a sweep may have options for other combinations.
    package func removingIdleOptions(from arguments: [String]) -> [String] {
        var idleNames = Setting.all.filter { reasonForNoEffect(of: $0) != nil }.map(\.name)
        if hasIdleTopology { idleNames.append("topology") }

        var kept = arguments
        for name in idleNames {
            // Each of these options has a value.
            if let index = kept.firstIndex(of: "--\(name)") {
                kept.removeSubrange(index...index + 1)
            }
        }

        let needsPeers = couldFollowTopology && !hasIdleTopology && !kept.contains("--gossip-peers")
        return needsPeers ? kept + ["--gossip-peers", "all"] : kept
    }

    /// True if the topology neither decides the number of nodes, nor is used by the protocol.
    fileprivate var hasIdleTopology: Bool {
        unusedTopologyRemark != nil && topology.requiredNodeCount == nil
    }

    /// True if random gossip could follow the links of the topology, but does not.
    fileprivate var couldFollowTopology: Bool {
        unusedTopologyRemark != nil && broadcastProtocol.routing == .random
            && broadcastProtocol.canGossipWithNeighbors
    }

    /// Returns the reason why `setting` is accepted, but has no effect; otherwise nil.
    fileprivate func reasonForNoEffect(of setting: Setting) -> String? {
        let singleValueReason = "the run spreads a single value until it converges"
        switch setting.name {
        case "rate":
            // `--rate 0` asks for no clients, and gets none.
            if workload.rate == 0 { return nil }
            if endsAtConvergence { return singleValueReason }
            if workload.valueInterval != nil {
                return "'--value-interval' sets the times of values"
            }
        case "rest", "value-interval":
            if endsAtConvergence { return singleValueReason }
            if workload.rate == 0 { return "with '--rate 0', there are no clients" }
        case "latency-dist":
            if network.hasSingleMeanLatency && network.latency.mean == .zero {
                return "the latency is 0"
            }
        default: break
        }

        // A setting whose inactivity has an advice is refused when the scenario is made.
        guard let inactivity = setting.inactivity(self), inactivity.advice == nil else {
            return nil
        }
        return inactivity.reason
    }
}
