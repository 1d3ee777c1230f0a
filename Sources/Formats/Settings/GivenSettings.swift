import ArgumentParser
package import Engine

/// The settings given on a command line or in a file, such as `--topology heap --rate 50`.
///
/// Each value has been parsed by itself, but not yet checked against the others.
/// `scenario(base:knowsNodeCount:skipsInactive:)` combines them into a `Scenario`, in the order of
/// the table `Setting.all`, whatever their order on the command line.
///
/// The longer steps are in `+ProtocolFile`, `+Faults` and `+Checks`. `+Ambiguities` and `+Effects`
/// refuse typed options that may not do what was meant.
package struct GivenSettings: Sendable {
    /// The settings by their names, except for those that may be repeated.
    private(set) var settingsByName: [String: GivenSetting] = [:]
    /// The values of `--fault`. They are kept as text, since they may name groups of nodes that
    /// `--latency-map` defines.
    private(set) var faultTexts: [String] = []
    /// The values of `--set`, such as `fanout=4`, which change settings of a protocol file.
    private(set) var assignments: [String] = []

    /// If a setting is repeated, the last value wins, but all faults, assignments and kinds of
    /// random faults are kept.
    package init(_ settings: [GivenSetting] = []) {
        for setting in settings {
            if setting.name == Setting.fault.name {
                faultTexts.append(setting.text)
            } else if setting.name == Setting.assignments.name {
                assignments.append(setting.text)
            } else if let earlier = settingsByName[setting.name],
                let definition = Setting.named(setting.name), definition.isNemesis
            {
                // Both lists have been parsed, so their union is valid too.
                let kinds = Self.mergedNemesisList([earlier.text, setting.text])
                settingsByName[setting.name] = (try? definition.parse(kinds)) ?? setting
            } else {
                settingsByName[setting.name] = setting
            }
        }
    }

    /// Returns the values of several `--nemesis` options as one list. They add up, from the last
    /// `none` on: `kill`, `none`, `pause` and `loss,pause` give `pause,loss`.
    private static func mergedNemesisList(_ lists: [String]) -> String {
        var kinds: [Substring] = []
        for kind in lists.joined(separator: ",").split(separator: ",") {
            if kind == "none" {
                kinds.removeAll()
            } else if !kinds.contains(kind) {
                kinds.append(kind)
            }
        }
        return kinds.isEmpty ? "none" : kinds.joined(separator: ",")
    }

    package var isEmpty: Bool {
        faultTexts.isEmpty && settingsByName.isEmpty && assignments.isEmpty
    }

    /// Returns a copy that counts as typed by the user or, if `isTyped` is false, as read from a
    /// file. This matters only for a protocol file, whose code may run only if it was typed.
    package func markedAsTyped(_ isTyped: Bool) -> GivenSettings {
        var settings = self
        settings.settingsByName[Setting.protocolFile.name]?.isTypedByUser = isTyped
        return settings
    }

    package var protocolOnly: GivenSettings {
        guard let file = settingsByName[Setting.protocolFile.name] else { return GivenSettings() }
        return GivenSettings([file])
    }

    /// Returns true if the setting called `name` was given; false for `fault` and `set`.
    ///
    /// A challenge also counts as a given `preset`, because both replace the program's defaults.
    package func contains(_ name: String) -> Bool {
        settingsByName[name] != nil || (name == "preset" && challenge != nil)
    }

    package var challenge: BroadcastChallenge? {
        settingsByName[Setting.challenge.name].flatMap { BroadcastChallenge.named($0.text) }
    }

    /// Returns the value of the setting called `name`, as it was typed; nil if it was not given.
    package func text(of name: String) -> String? { settingsByName[name]?.text }

    package var presetName: String? { settingsByName["preset"]?.text }

    /// Returns these settings together with `others`, which override them. The faults and
    /// assignments of both are kept.
    package func adding(_ others: GivenSettings) -> GivenSettings {
        var sum = self
        sum.settingsByName.merge(others.settingsByName) { _, other in other }
        sum.faultTexts += others.faultTexts
        sum.assignments += others.assignments
        return sum
    }

    package func removing(_ names: [String]) -> GivenSettings {
        var rest = self
        for name in names { rest.settingsByName[name] = nil }
        return rest
    }

    // MARK: Building the scenario

    /// Returns the scenario that the settings describe: the preset, or else `base`, with the other
    /// settings applied to it.
    ///
    /// If `skipsInactive` is true, as in a sweep over several protocols, settings that are inactive
    /// in the scenario are left out; otherwise they are errors. `knowsNodeCount` is false if the
    /// settings do not determine the size of the cluster, as for a node under Maelstrom. Fan-outs
    /// and the nodes of faults are then not checked. Throws a `ValidationError` if settings
    /// contradict each other or exceed a limit, such as those of `RunEstimate`.
    package func scenario(
        base: Scenario = Scenario(), knowsNodeCount: Bool = true, skipsInactive: Bool = false
    ) throws -> Scenario {
        let scenario = try scenarioOfAnyCost(
            base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        try RunEstimate(scenario).check()
        return scenario
    }

    /// Returns the scenario without checking its `RunEstimate`. This is for a stored run that may
    /// only be read, and for a run whose commands and end are yet to be added.
    func scenarioOfAnyCost(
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
        try checkLatencyFiles(of: scenario, namedBy: settings)
        try checkConsistency(of: scenario, skipsInactive: skipsInactive)

        // Faults and fan-outs depend on the number of nodes, which is known only now.
        try applyFaults(to: &scenario, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        if knowsNodeCount { try clampFanouts(of: &scenario) }

        try checkSizeLimits(of: scenario, knowsNodeCount: knowsNodeCount)
        return scenario
    }

    /// Returns the scenario with the protocol's own setting in place of `--fanout`, such as `--d`
    /// for GossipSub.
    ///
    /// Only the scenario tells which setting that is, so it is first built without `fanout`.
    private func scenarioSpellingOut(
        _ fanout: GivenSetting, base: Scenario, knowsNodeCount: Bool, skipsInactive: Bool
    ) throws -> Scenario {
        let others = removing([fanout.name])
        let withoutFanout = try others.scenarioOfAnyCost(
            base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)

        guard let ownSetting = try withoutFanout.fanoutSetting(fanout.text) else {
            if skipsInactive { return withoutFanout }
            throw ValidationError(
                "'--fanout' has no use, because \(withoutFanout.broadcastProtocol.rule.name) has "
                    + "no fan-out: \(withoutFanout.adviceInPlaceOfFanout(fanout.text)).")
        }

        let spelledOut = others.adding(GivenSettings([ownSetting]))
        return try spelledOut.scenarioOfAnyCost(
            base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
    }

    /// Returns the settings by their names, with the graph read and the protocol file loaded.
    ///
    /// Neither can be finished while its option is parsed: the graph depends on
    /// `--topology-format` too, and the protocol file on the `assignments` of `--set`.
    private func readingFiles(
        over base: Scenario, isForNode: Bool, skipsInactive: Bool
    ) throws -> [String: GivenSetting] {
        var settings = settingsByName

        // A format without a topology applies to the topology of the base.
        let format = settingsByName[Setting.topologyFormat.name]
        var topology = settingsByName["topology"]
        if topology == nil && format != nil { topology = GivenSetting(base.topology) }
        settings["topology"] = try topology?.rereadingTopology(as: format)
        if !isForNode,
            let latencies = try defaultLinkLatencies(of: settings["topology"], over: base)
        {
            settings[latencies.name] = latencies
        }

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
            // A protocol file with a setting of the same name advises `--set` instead.
            if let usualAdvice = setting.refusalAdvice(of: given, in: scenario) {
                if skipsInactive { continue }
                let advice = scenario.protocolFile?.advice(insteadOf: given) ?? usualAdvice
                throw ValidationError("'\(given.option)' \(advice)")
            }
            given.apply(&scenario)
        }
        return scenario
    }

    /// Gives a protocol that may miss nodes even without faults, such as memberlist, the longer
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
