import ArgumentParser
package import Engine

/// The steps from the given settings to a scenario, which all commands share.
///
/// The settings are applied in the order of the table `Setting.all`, whatever their order on the
/// command line. `contains(name)` tells whether a setting was given.
///
/// - A *preset* is a complete scenario with a name, as in `--preset epidemic`.
/// - A *challenge* is a predefined exercise that brings its own settings, as in `--challenge 3d`.
/// - A setting is *inactive* if the scenario has no use for it. An example is `--gossip-interval`
///   without *anti-entropy*, the periodic exchanges in which nodes repair missed values.
extension GivenSettings {
    /// Returns the scenario that the settings describe: the preset, or else `base`, with the other
    /// settings applied to it.
    ///
    /// If `skipsInactive` is true, settings that are inactive in the scenario are left out;
    /// otherwise they are errors. `knowsNodeCount` is false if the settings do not determine the
    /// size of the cluster, as for a node under the test harness Maelstrom. Fan-outs and the nodes
    /// of faults are then not checked. Throws a `ValidationError` if settings contradict each other
    /// or exceed a limit.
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

        try checkSizeLimits(of: scenario, knowsNodeCount: knowsNodeCount)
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
    /// Neither can be finished while its option is parsed: the graph depends on
    /// `--topology-format` too, and the protocol file on the `assignments` of `--set`.
    ///
    /// A protocol file is loaded for one seed, which `baseForLoadingProtocol` chooses: the seed of
    /// the first run, or 0 if the settings are for a node under Maelstrom (`isForNode`).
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

        // A challenge discards `base`, and overrides the preset. All other settings override the
        // challenge.
        if let challenge {
            scenario = Scenario()
            settings.removeValue(forKey: "preset")?.apply(&scenario)
            challenge.apply(to: &scenario)
        }

        for setting in Setting.all {
            guard let given = settings[setting.name] else { continue }
            // An inactive setting is refused with advice such as "needs anti-entropy: add …". A
            // protocol file with a setting of the same name advises `--set` instead.
            if let usualAdvice = setting.refusalAdvice(of: given, in: scenario) {
                if skipsInactive { continue }
                let advice = scenario.protocolFile?.advice(insteadOf: given) ?? usualAdvice
                throw ValidationError("'\(given.option)' \(advice)")
            }
            given.apply(&scenario)
        }
        return scenario
    }

    /// Sets the *recovery period*, the time between the end of the workload and the final reads.
    ///
    /// Some protocols, such as memberlist, may miss nodes even without faults. They get the longer
    /// period `defaultRecovery`, which leaves time for an anti-entropy exchange. A period from the
    /// user or a challenge stays.
    private func adjustRecovery(of scenario: inout Scenario, from base: Scenario) {
        let isPeriodGiven = contains("recovery") || challenge != nil
        if isPeriodGiven { return }
        guard scenario.broadcastProtocol.traits.sending.mayMissNodesWithoutFaults else { return }

        // If `base` already has such a protocol, and the settings have not changed the default
        // period, keep the period of `base`. With `--preset`, there is no such period to keep,
        // because the preset has replaced `base`.
        let keepsPeriodOfBase =
            !contains("preset") && base.broadcastProtocol.traits.sending.mayMissNodesWithoutFaults
            && base.defaultRecovery == scenario.defaultRecovery
        if !keepsPeriodOfBase { scenario.recovery = scenario.defaultRecovery }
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
}
