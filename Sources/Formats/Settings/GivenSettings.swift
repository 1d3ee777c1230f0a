import ArgumentParser
package import Engine
import Text

/// The settings given on a command line or in a file.
package struct GivenSettings: Sendable {
    /// The settings by their names, except for those that may be repeated.
    private(set) var values: [String: GivenSetting] = [:]
    /// The texts of the faults, which may name groups of the latency map.
    private(set) var faults: [String] = []
    /// The values of `--set`.
    private(set) var assignments: [String] = []

    /// Creates the collection. If a setting is repeated, the last value wins, but all faults and
    /// assignments are kept.
    package init(_ settings: [GivenSetting] = []) {
        for setting in settings {
            if setting.name == Setting.fault.name {
                faults.append(setting.text)
            } else if setting.name == Setting.assignments.name {
                assignments.append(setting.text)
            } else {
                values[setting.name] = setting
            }
        }
    }

    /// True if nothing was given.
    package var isEmpty: Bool { faults.isEmpty && values.isEmpty && assignments.isEmpty }

    /// Returns the settings as typed by the user or, if `isTyped` is false, as read from a file.
    /// Only typed settings may start a protocol file.
    package func typed(_ isTyped: Bool) -> GivenSettings {
        var settings = self
        settings.values[Setting.protocolFile.name]?.isTyped = isTyped
        return settings
    }

    /// The protocol file alone, without any other setting.
    package var protocolOnly: GivenSettings {
        GivenSettings([values[Setting.protocolFile.name]].compactMap(\.self))
    }

    /// Returns true if the setting called `name` was given.
    /// A challenge implies a preset, because it replaces the program's own defaults.
    package func contains(_ name: String) -> Bool {
        values[name] != nil || name == "preset" && challenge != nil
    }

    /// The challenge that was given; nil if there is none.
    package var challenge: BroadcastChallenge? {
        values[Setting.challenge.name].flatMap { BroadcastChallenge.named($0.text) }
    }

    /// Returns the value of the setting called `name`, as it was typed; nil if it was not given.
    package func text(of name: String) -> String? { values[name]?.text }

    /// The name of the preset that was given; nil if there is none.
    package var presetName: String? { values["preset"]?.text }

    /// Returns these settings together with `others`, which override them. The faults of both are
    /// kept.
    package func adding(_ others: GivenSettings) -> GivenSettings {
        var sum = self
        sum.values.merge(others.values) { $1 }
        sum.faults += others.faults
        sum.assignments += others.assignments
        return sum
    }

    /// Returns these settings without those called `names`.
    package func removing(_ names: [String]) -> GivenSettings {
        var rest = self
        for name in names { rest.values[name] = nil }
        return rest
    }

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
        if let fanout = values[Setting.fanout.name] {
            let others = removing([fanout.name])
            let plain = try others.scenario(
                base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
            guard let setting = try plain.fanoutSetting(fanout.text) else {
                if skipsInactive { return plain }
                throw ValidationError(
                    "'--fanout' has no use, because \(plain.broadcastProtocol.rule.name) has no "
                        + "fan-out: \(plain.adviceInPlaceOfFanout(fanout.text)).")
            }
            return try others.adding(GivenSettings([setting])).scenario(
                base: base, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        }
        for name in ["latency", "link-latency"] where contains(name) && contains("latency-map") {
            throw ValidationError(
                "'--\(name)' and '--latency-map' both set the latency of messages: leave one out.")
        }
        if contains("rest") && contains("value-interval") {
            throw ValidationError(
                "'--rest' and '--value-interval' both set the times of values: leave one out.")
        }
        var (scenario, values) = (base, values)
        let format = values[Setting.topologyFormat.name]
        values["topology"] = try
            (values["topology"] ?? format.map { _ in GivenSetting(base.overlay) })?
            .topology(in: format)
        values[Setting.protocolFile.name] = try protocolFile(
            values[Setting.protocolFile.name], assignments: assignments,
            over: loadingBase(base, isForNode: !knowsNodeCount),
            skipsInactive: skipsInactive
        ).map(GivenSetting.init)
        if let challenge {
            scenario = Scenario()
            values.removeValue(forKey: "preset")?.apply(&scenario)
            challenge.apply(to: &scenario)
        }
        for setting in Setting.all {
            guard let value = values[setting.name] else { continue }
            if let advice = setting.refusal(of: value, in: scenario) {
                if skipsInactive { continue }
                let remedy = scenario.protocolFile?.advice(insteadOf: value) ?? advice
                throw ValidationError("'\(value.option)' \(remedy)")
            }
            value.apply(&scenario)
        }
        try checkNodeCount(of: scenario, skipsInactive: skipsInactive)
        // The base keeps its own recovery period unless the exchanges have changed.
        let hasSameExchanges =
            !contains("preset") && base.broadcastProtocol.traits.sending.missesNodes
            && base.recoveryForExchanges == scenario.recoveryForExchanges
        if !contains("recovery"), challenge == nil, !hasSameExchanges,
            scenario.broadcastProtocol.traits.sending.missesNodes
        {
            scenario.recovery = scenario.recoveryForExchanges
        }
        let rule = scenario.broadcastProtocol.rule
        if let problem = rule.traits.wording.contradiction?(rule) { throw ValidationError(problem) }
        try checkWarmUp(of: scenario)
        try checkLatencyMap(of: scenario)
        try scenario.checkLinkLatencies(given: values[Setting.linkLatency.name])
        try checkVectors(of: scenario, skipsInactive: skipsInactive)
        try applyFaults(to: &scenario, knowsNodeCount: knowsNodeCount, skipsInactive: skipsInactive)
        if knowsNodeCount { try clampFanouts(of: &scenario) }
        try checkSize(of: scenario, knowsNodeCount: knowsNodeCount)
        return scenario
    }

    // MARK: Checks

    /// Rejects a `--node-count` that contradicts a topology of a fixed size.
    private func checkNodeCount(of scenario: Scenario, skipsInactive: Bool) throws {
        guard let fixed = scenario.overlay.fixedNodeCount else { return }
        var wanted = scenario
        if !skipsInactive { values["node-count"]?.apply(&wanted) }
        guard wanted.nodeCount != fixed else { return }
        throw ValidationError(
            "'--topology \(scenario.overlay.name)' has \(fixed) nodes, not \(wanted.nodeCount): "
                + "leave '--node-count' out, or choose another topology.")
    }

    private func checkWarmUp(of scenario: Scenario) throws {
        let warmUp = scenario.workload.warmUp
        guard let limit = scenario.workload.timeLimit, warmUp > .zero, warmUp >= limit else {
            return
        }
        throw ValidationError(
            "'--warm-up \(warmUp)' leaves no time for requests: it must be shorter than "
                + "'--time-limit \(limit.inSeconds.plain)'.")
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

    /// Clamps fan-outs to the number of other nodes. Throws if the user gave a larger fan-out
    /// explicitly.
    private func clampFanouts(of scenario: inout Scenario) throws {
        let highest = max(1, scenario.nodeCount - 1)
        for setting in Setting.all where setting.isFanout {
            guard case .integer(let fanout) = setting.value(scenario), fanout > highest else {
                continue
            }
            if let given = values[setting.name] {
                throw ValidationError(
                    "'\(given.option) \(fanout)' is more than there are other nodes: "
                        + "with '--node-count \(scenario.nodeCount)' it is at most \(highest).")
            }
            try setting.read("\(highest)").apply(&scenario)
        }
    }

    /// Limits the cluster size with version vectors: each node keeps an entry per origin, so memory
    /// is quadratic.
    private func checkVectorSize(of scenario: Scenario) throws {
        let spreading = scenario.broadcastProtocol
        guard spreading.usesVectors, scenario.nodeCount > Self.maxNodesWithVectors else { return }
        let option =
            spreading.antiEntropy?.usesVectors == true
            ? "--gossip-mode vectors" : "--protocol \(spreading.rule.name)"
        throw ValidationError(
            "with '\(option)', "
                + "'--node-count' is at most \(Self.maxNodesWithVectors), not "
                + "\(scenario.nodeCount): each version vector has an entry per node.")
    }

    private static let maxNodesWithVectors = 4_000

    /// Rejects values that do not fit into a packet, because the nodes would never send them.
    private func checkValueSize(of scenario: Scenario) throws {
        let traits = scenario.broadcastProtocol.traits
        guard let limit = traits.messages.valueLimit else { return }
        let isStreamed = scenario.network.opensConnections
        let largest = isStreamed ? limit.inStream : limit.inDatagram
        guard scenario.workload.valueSize > largest else { return }
        throw ValidationError(
            "with '--protocol \(traits.name)', '--value-size' is at most \(largest), not "
                + "\(scenario.workload.valueSize): a value must fit into a packet of "
                + (isStreamed
                    ? "10 MiB."
                    : "1400 bytes, or of 10 MiB with '--tcp', as in Mimir and Loki."))
    }

    private func checkSize(of scenario: Scenario, knowsNodeCount: Bool) throws {
        let (overlay, nodeCount) = (scenario.overlay, scenario.nodeCount)
        guard nodeCount >= overlay.nodeCounts.lowerBound else {
            throw ValidationError(
                "'--topology \(overlay.name)' needs '--node-count' \(overlay.nodeCounts.lowerBound) "
                    + "or more, not \(nodeCount).")
        }
        if overlay.isImplicit(nodeCount: nodeCount) {
            try scenario.checkLargeCompleteGraph()
        } else if nodeCount > overlay.nodeCounts.upperBound {
            throw ValidationError(
                "'--topology \(overlay.name)' has too many links: '--node-count' is at "
                    + "most \(overlay.nodeCounts.upperBound), not \(nodeCount).")
        }
        if knowsNodeCount { try checkVectorSize(of: scenario) }
        try checkValueSize(of: scenario)
        if scenario.endsAtConvergence { return }
        let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
        let operations = 2 * scenario.workload.valueRate * seconds
        guard operations <= 1_000_000_000 else {
            throw ValidationError(
                "'--rate' times '--time-limit' is at most 1000000000 operations, "
                    + "not \(Int(operations)).")
        }
        // Half of the operations are broadcasts.
        let holdings = operations / 2 * Double(nodeCount)
        guard holdings <= 1_000_000_000 else {
            throw ValidationError(
                "\(Int(operations / 2)) values at \(nodeCount) nodes do not fit into memory: lower "
                    + "'--node-count', '--rate' or '--time-limit' until their product is at most "
                    + "2000000000, not \(Int(2 * holdings)).")
        }
    }
}

// MARK: A scenario as settings

extension Scenario {
    /// All settings except the preset, with their names and values. Together they describe the
    /// scenario, except for the contents of a latency map.
    package var options: [(name: String, value: SettingValue)] {
        Setting.all.dropFirst().map { ($0.name, $0.value(self)) }
    }

    /// Returns the value of the setting called `name`, which must be in the table, as text.
    package func text(of name: String) -> String { Setting.declared(name).value(self).text }

    /// The command-line arguments for all settings that differ from the defaults, and for the seed.
    package var arguments: [String] { arguments(in: nil) }

    /// Returns those arguments after the option for `challenge`, which changes the defaults.
    package func arguments(in challenge: BroadcastChallenge?) -> [String] {
        var standard = Scenario()
        challenge?.apply(to: &standard)
        var stated: Set = ["seed"]
        if broadcastProtocol.traits.tuning.hasOwnDefaults {
            let rule = DisseminationRule.all.first { $0.name == broadcastProtocol.rule.name }
            standard.broadcastProtocol.adopt(rule ?? broadcastProtocol.rule)
            if challenge == nil { standard.recovery = recoveryForExchanges }
            stated.formUnion(["dissemination", Setting.protocolFile.name, Setting.assignments.name])
            standard.hasLegacyCopying = false
        }
        for setting in Setting.all {
            guard let leader = setting.leader, text(of: leader) != standard.text(of: leader) else {
                continue
            }
            stated.insert(setting.name)
        }
        let start = challenge.map { ["--challenge", $0.name] } ?? []
        return start
            + zip(options, standard.options).flatMap { option, standard -> [String] in
                guard option.value != standard.value || stated.contains(option.name) else {
                    return []
                }
                if let text = fileArgument(of: option.name) { return ["--\(option.name)", text] }
                guard option.name == "fault" else { return option.value.arguments(of: option.name) }
                return faults.flatMap { ["--fault", text(of: $0)] }
            }
    }

    /// Returns the value of a setting that refers to a file: with the contents in place of a file
    /// that cannot be read again, such as a pipe. Nil for other settings.
    package func fileArgument(of name: String) -> String? {
        switch name {
        case Setting.topology.name: overlay.argument
        case Setting.linkLatency.name:
            network.linkLatencies.map {
                let isInFile =
                    $0.file == overlay.givenGraph?.name && overlay.argument == overlay.name
                return isInFile ? $0.name : InlineFile(name: $0.name, contents: $0.text).word
            }
        case Setting.latencyMap.name:
            network.latencyMap.map {
                InlineFile.isNeeded(for: $0.name)
                    ? InlineFile(name: $0.name, contents: "\($0)").word : $0.name
            }
        default: nil
        }
    }
}

extension SettingValue {
    /// Returns the command-line arguments that give this value to the setting called `name`.
    package func arguments(of name: String) -> [String] {
        switch self {
        case .absent: []
        case .flag(let isSet): [isSet ? "--\(name)" : "--no-\(name)"]
        case .texts(let texts): texts.flatMap { ["--\(name)", $0] }
        default: ["--\(name)", text]
        }
    }
}
