package import Engine

/// The shortest command lines for scenarios.
extension Scenario {
    /// The options of a preset with a failure detector that the dashboard runs without its time
    /// limit; nil for any other scenario.
    var endlessPresetArguments: [String]? {
        guard detectsFailures, workload.timeLimit == nil else { return nil }
        var limited = self
        limited.workload.timeLimit = Workload().timeLimit
        return limited.shortestArguments().flatMap { $0.first == "--preset" ? $0 : nil }
    }

    /// The shortest options that describe the scenario, relative to `opening` or to a preset. Nil
    /// if there are none, as with a latency map, which needs a file.
    ///
    /// With a `preset`, only that is tried. With a `challenge`, the options name it.
    package func shortestArguments(
        preset: String? = nil, challenge: BroadcastChallenge? = nil
    ) -> [String]? {
        guard network.latencyMap == nil else { return nil }
        let inline = overlay.text
        let needsFile = inline.isLongGraph || network.linkLatencies != nil
        let topology = needsFile ? overlay.argument : inline
        guard !topology.isLongGraph else { return nil }
        let candidates = Self.starts(preset: preset, challenge: challenge)
            // No option lifts a time limit.
            .filter { workload.timeLimit != nil || $0.base.workload.timeLimit == nil }
            .map { $0.options + arguments(over: $0.base, topology: topology) }
        // With the protocol file in the base, checking the options starts no code.
        var base = Scenario.dashboardBase
        if var file = protocolFile {
            file.settings = []
            file.hasLegacyCopying = false
            base.broadcastProtocol.switchRule(DisseminationRule(file))
        }
        return candidates.filter {
            (try? ScenarioOptions.parse(reading: $0).scenario(base: base)) == self
        }.min { $0.joined(separator: " ").count < $1.joined(separator: " ").count }
    }

    /// Returns the options with which a command line may begin, each with the scenario they give.
    private static func starts(
        preset: String?, challenge: BroadcastChallenge?
    ) -> [(options: [String], base: Scenario)] {
        let presets = NamedScenario.all.map { (options: ["--preset", $0.name], base: $0.scenario) }
        let chosen = presets.filter { $0.options.last == preset }
        guard let challenge else {
            return preset == nil ? [([], .dashboardBase)] + presets : chosen
        }

        var start = chosen.first ?? ([], Scenario())
        start.options += ["--challenge", challenge.name]
        challenge.apply(to: &start.base)
        return [start]
    }

    /// Returns the options that turn `base` into this scenario, without those that earlier options
    /// imply, such as the defaults of a protocol.
    private func arguments(over base: Scenario, topology: String) -> [String] {
        var implied = base
        var arguments: [String] = []
        for setting in Setting.all.dropFirst() {
            let value = setting.value(self)
            switch setting.name {
            case "node-count" where overlay.requiredNodeCount != nil: continue
            case Setting.topologyFormat.name where topology.hasPrefix(InlineGraph.prefix): continue
            case "recovery" where broadcastProtocol.traits.sending.mayMissNodesWithoutFaults:
                implied.recovery = recoveryForExchanges
            default: break
            }
            guard value != setting.value(implied) else { continue }
            if let text = setting.name == Setting.topology.name
                ? topology : fileArgument(of: setting.name)
            {
                arguments += ["--\(setting.name)", text]
                continue
            }
            arguments += value.arguments(of: setting.name)
            if setting.name == Setting.protocolFile.name {
                implied.broadcastProtocol.antiEntropy = nil
            } else if !setting.isRepeatable {
                setting.givenSetting(value)?.apply(&implied)
            }
        }
        return arguments
    }
}

extension String {
    /// True if the text has an inline graph that is too long for a line that people pass on.
    var isLongGraph: Bool { hasPrefix(InlineGraph.prefix) && utf8.count > 2_500 }
}
