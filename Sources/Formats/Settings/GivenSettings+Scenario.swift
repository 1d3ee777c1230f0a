import ArgumentParser
package import Engine
import Text

/// The steps from the given settings to a scenario, which all commands share.
///
/// The settings are applied in the order of the table `Setting.all`, whatever their order on the
/// command line. A setting is *inactive* if the scenario has no use for it, as for
/// `--gossip-interval` without anti-entropy.
extension GivenSettings {
    /// Returns the scenario that the settings describe: the preset, or else `base`, with the other
    /// settings applied to it.
    ///
    /// If `skipsInactive` is true, settings that are inactive in the scenario are left out;
    /// otherwise they are errors. `knowsNodeCount` is false if the settings do not determine the
    /// size of the cluster, as for a node under Maelstrom. Fan-outs and the nodes of faults are
    /// then not checked. Throws a `ValidationError` if settings contradict each other or exceed a
    /// limit.
    package func scenario(
        base: Scenario = Scenario(), knowsNodeCount: Bool = true, skipsInactive: Bool = false
    ) throws -> Scenario {
        if let fanout = settingsByName[Setting.fanout.name] {
            return try scenarioSpellingOut(
                fanout, base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        }

        try checkExclusiveOptions()
        let settings = try readingFiles(
            over: base, isForNode: !knowsNodeCount, skipsInactive: skipsInactive)
        var scenario = try applying(settings, to: base, skipsInactive: skipsInactive)
        adjustRecovery(of: &scenario, from: base)
        try checkConsistency(of: scenario, skipsInactive: skipsInactive)

        // Faults and fan-outs depend on the number of nodes, which is known only now.
        try applyFaults(to: &scenario, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        if knowsNodeCount { try clampFanouts(of: &scenario) }

        try checkTopologySize(of: scenario)
        if knowsNodeCount { try checkVectorSize(of: scenario) }
        try checkValueSize(of: scenario)
        try checkWorkloadSize(of: scenario)
        return scenario
    }

    // MARK: Steps

    /// Returns the scenario with the protocol's own setting in place of `--fanout`, such as `--d`
    /// for GossipSub.
    ///
    /// Only the scenario tells which setting that is, so it is first built without `fanout`.
    private func scenarioSpellingOut(
        _ fanout: GivenSetting, base: Scenario, knowsNodeCount: Bool, skipsInactive: Bool
    ) throws -> Scenario {
        let others = removing([fanout.name])
        let withoutFanout = try others.scenario(
            base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)

        guard let ownSetting = try withoutFanout.fanoutSetting(fanout.text) else {
            if skipsInactive { return withoutFanout }
            throw ValidationError(
                "'--fanout' has no use, because \(withoutFanout.broadcastProtocol.rule.name) has "
                    + "no fan-out: \(withoutFanout.adviceInPlaceOfFanout(fanout.text)).")
        }

        let spelledOut = others.adding(GivenSettings([ownSetting]))
        return try spelledOut.scenario(
            base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
    }

    /// Returns the settings by their names, with the graph read and the protocol file loaded.
    ///
    /// Each of the two depends on a second option: `--topology-format` and `--set`.
    private func readingFiles(
        over base: Scenario, isForNode: Bool, skipsInactive: Bool
    ) throws -> [String: GivenSetting] {
        var settings = settingsByName

        // A format without a topology applies to the topology of the base.
        let format = settingsByName[Setting.topologyFormat.name]
        var topology = settingsByName["topology"]
        if topology == nil && format != nil { topology = GivenSetting(base.overlay) }
        settings["topology"] = try topology?.rereadingTopology(as: format)

        let file = try protocolFile(
            settingsByName[Setting.protocolFile.name], assignments: assignments,
            over: baseForLoadingProtocol(base, isForNode: isForNode), skipsInactive: skipsInactive)
        settings[Setting.protocolFile.name] = file.map(GivenSetting.init)
        return settings
    }

    /// Returns `base` with `settings` applied in the order of the table, so that a setting may
    /// depend on earlier settings.
    private func applying(
        _ settings: [String: GivenSetting], to base: Scenario, skipsInactive: Bool
    ) throws -> Scenario {
        var scenario = base
        var settings = settings

        // A challenge, an exercise such as `--challenge 3d`, overrides the preset. All other
        // settings override the challenge.
        if let challenge {
            scenario = Scenario()
            settings.removeValue(forKey: "preset")?.apply(&scenario)
            challenge.apply(to: &scenario)
        }

        for setting in Setting.all {
            guard let given = settings[setting.name] else { continue }
            if let usualAdvice = setting.refusalAdvice(of: given, in: scenario) {
                if skipsInactive { continue }
                let advice = scenario.protocolFile?.advice(insteadOf: given) ?? usualAdvice
                throw ValidationError("'\(given.option)' \(advice)")
            }
            given.apply(&scenario)
        }
        return scenario
    }

    /// Gives a protocol that may miss nodes enough time to repair that before the final reads,
    /// unless the user or a challenge has set the recovery period.
    private func adjustRecovery(of scenario: inout Scenario, from base: Scenario) {
        guard !contains("recovery"), challenge == nil,
            scenario.broadcastProtocol.traits.sending.mayMissNodesWithoutFaults
        else { return }

        // The period depends on the interval of anti-entropy exchanges. The base keeps its own
        // period unless a preset has replaced the base, or the exchanges have changed.
        let hasSameExchanges =
            !contains("preset") && base.broadcastProtocol.traits.sending.mayMissNodesWithoutFaults
            && base.defaultRecovery == scenario.defaultRecovery
        if !hasSameExchanges { scenario.recovery = scenario.defaultRecovery }
    }

    /// Clamps fan-outs to the number of other nodes. Throws if the user gave a larger fan-out
    /// explicitly.
    private func clampFanouts(of scenario: inout Scenario) throws {
        let highest = scenario.highestFanout
        for setting in Setting.all where setting.isFanout {
            guard case .integer(let fanout) = setting.value(scenario), fanout > highest else {
                continue
            }
            if let given = settingsByName[setting.name] {
                throw ValidationError(
                    "'\(given.option) \(fanout)' is more than there are other nodes: "
                        + "with '--node-count \(scenario.nodeCount)' it is at most \(highest).")
            }
            try setting.parse("\(highest)").apply(&scenario)
        }
    }

    // MARK: Contradictions

    /// Rejects two options that set the same thing.
    private func checkExclusiveOptions() throws {
        for name in ["latency", "link-latency"] where contains(name) && contains("latency-map") {
            throw ValidationError(
                "'--\(name)' and '--latency-map' both set the latency of messages: leave one out.")
        }
        if contains("rest") && contains("value-interval") {
            throw ValidationError(
                "'--rest' and '--value-interval' both set the times of values: leave one out.")
        }
    }

    /// Rejects settings that are valid one by one, but contradict each other in `scenario`.
    private func checkConsistency(of scenario: Scenario, skipsInactive: Bool) throws {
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

        // Applying the topology has overwritten the given count, so it is applied once more.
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

    private func checkVectors(of scenario: Scenario, skipsInactive: Bool) throws {
        guard scenario.lacksOriginsForVectors, !skipsInactive else { return }
        throw ValidationError(
            "'--gossip-mode vectors' needs messages that name the origin of each value: choose "
                + "'--protocol direct' or '--protocol hub', or take 'push-pull-digest'.")
    }

    // MARK: Limits

    private static var maxNodesWithVectors: Int { 4_000 }
    private static var maxOperations: Int { 1_000_000_000 }
    /// The limit on the number of values times the number of nodes, each of which holds them all.
    private static var maxHeldValues: Int { 1_000_000_000 }

    /// Rejects a cluster that is too small or too large for its topology.
    private func checkTopologySize(of scenario: Scenario) throws {
        let overlay = scenario.overlay
        let nodeCount = scenario.nodeCount
        let allowed = overlay.nodeCounts
        guard nodeCount >= allowed.lowerBound else {
            throw ValidationError(
                "'--topology \(overlay.name)' needs '--node-count' \(allowed.lowerBound) "
                    + "or more, not \(nodeCount).")
        }

        if overlay.isImplicitCompleteGraph(nodeCount: nodeCount) {
            try scenario.checkLargeCompleteGraph()
        } else if nodeCount > allowed.upperBound {
            throw ValidationError(
                "'--topology \(overlay.name)' has too many links: '--node-count' is at "
                    + "most \(allowed.upperBound), not \(nodeCount).")
        }
    }

    /// Limits the cluster size with version vectors: each node keeps an entry per origin, so memory
    /// is quadratic.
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

    /// Rejects a workload with too many operations, or with more values than fit into memory.
    private func checkWorkloadSize(of scenario: Scenario) throws {
        // Such a run spreads a single value, whatever its rate.
        if scenario.endsAtConvergence { return }

        // Half of the operations broadcast a value, and the other half are reads.
        let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
        let operations = 2 * scenario.workload.valueRate * seconds
        guard operations <= Double(Self.maxOperations) else {
            throw ValidationError(
                "'--rate' times '--time-limit' is at most \(Self.maxOperations) operations, "
                    + "not \(Int(operations)).")
        }

        let values = operations / 2
        let heldValues = values * Double(scenario.nodeCount)
        guard heldValues <= Double(Self.maxHeldValues) else {
            // The message doubles both numbers, because `--rate` also counts the reads.
            throw ValidationError(
                "\(Int(values)) values at \(scenario.nodeCount) nodes do not fit into memory: lower "
                    + "'--node-count', '--rate' or '--time-limit' until their product is at most "
                    + "\(2 * Self.maxHeldValues), not \(Int(2 * heldValues)).")
        }
    }
}
