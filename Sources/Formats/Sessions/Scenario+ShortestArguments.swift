package import Engine

/// Finds the shortest options that describe a scenario, for the command lines that people pass on,
/// such as `--preset memberlist-lan --node-count 12`.
///
/// A line may start from a preset, or from the defaults of the program that reads it. Each start
/// gives one candidate, which adds the settings that differ. The shortest candidate that gives back
/// the scenario wins.
extension Scenario {
    /// The options with which a command line may begin, and the scenarios that they may give.
    private struct LineStart {
        var options: [String]
        var scenarios: [Scenario]
    }

    /// The defaults of the laboratory and of the dashboard, for a line with an `end`. They differ
    /// in their load and their anti-entropy, so a line that fits both spells those out.
    private static var programDefaults: [Scenario] {
        var laboratory = Scenario()
        laboratory.workload.timeLimit = nil
        return [laboratory, .interactiveDefault]
    }

    /// Returns the shortest options that describe the scenario to any of our programs. Nil if there
    /// are none, as with a latency map, which needs a file.
    ///
    /// With a `preset`, only that start is tried. With a `challenge`, the options include
    /// `--challenge` and its name.
    package func shortestArguments(
        preset: String? = nil, challenge: BroadcastChallenge? = nil
    ) -> [String]? {
        guard network.latencyMap == nil, let topology = topologyArgument else { return nil }

        var candidates: [[String]] = []
        for start in Self.lineStarts(preset: preset, challenge: challenge) {
            // No option lifts a time limit.
            let hasTimeLimit = start.scenarios.contains { $0.workload.timeLimit != nil }
            if workload.timeLimit == nil, hasTimeLimit { continue }
            candidates.append(start.options + arguments(over: start.scenarios, topology: topology))
        }

        let bases = Self.programDefaults.map(addingProtocolFile)
        let correct = candidates.filter { options in
            guard let parsed = try? ScenarioOptions.parse(reading: options) else { return false }
            return bases.allSatisfy { (try? parsed.scenario(base: $0)) == self }
        }
        return correct.min { $0.joined(separator: " ").count < $1.joined(separator: " ").count }
    }

    /// The options for an endless run that is best described by a preset and has a failure
    /// detector, such as `memberlist-lan`; nil for any other scenario.
    ///
    /// No option lifts a preset's time limit. So these options describe the scenario with the usual
    /// limit, and the caller adds the word `endless` to the option `--do`.
    var endlessPresetArguments: [String]? {
        guard detectsFailures, workload.timeLimit == nil else { return nil }

        var limited = self
        limited.workload.timeLimit = Workload().timeLimit
        guard let options = limited.shortestArguments() else { return nil }
        return options.first == "--preset" ? options : nil
    }

    /// The value of `--topology`; nil if it would be too long.
    ///
    /// A graph from a file is written inline, as in `graph:path:3:0-1/1-2`, so that the line works
    /// without the file. Only a long graph, or one whose links have latencies, refers to its file.
    private var topologyArgument: String? {
        let withoutFile = topology.text
        let needsFile = withoutFile.isLongGraph || network.linkLatencies != nil
        let argument = needsFile ? fileArgument(of: Setting.topology.name) : withoutFile
        return argument?.isLongGraph == true ? nil : argument
    }

    /// Returns `defaults` with this scenario's protocol file, if it has one. With the file already
    /// in the base, parsing the options need not run the file's code.
    private func addingProtocolFile(to defaults: Scenario) -> Scenario {
        var base = defaults
        if var file = protocolFile {
            // The options themselves must supply the file's `--set` values.
            file.settings = []
            base.broadcastProtocol.switchRule(DisseminationRule(file))
        }
        return base
    }

    /// Returns the starts to try: a single one if a preset or a challenge is given, and otherwise
    /// the programs' defaults and each preset.
    private static func lineStarts(preset: String?, challenge: BroadcastChallenge?) -> [LineStart] {
        let presetStarts = NamedScenario.all.map {
            LineStart(options: ["--preset", $0.name], scenarios: [$0.scenario])
        }
        var givenStart: LineStart?
        if let preset { givenStart = presetStarts.first { $0.options == ["--preset", preset] } }

        if let challenge {
            // Without a preset, a challenge applies to the plain defaults, not to the dashboard's.
            var start = givenStart ?? LineStart(options: [], scenarios: [Scenario()])
            start.options += ["--challenge", challenge.name]
            challenge.apply(to: &start.scenarios[0])
            return [start]
        }
        if let givenStart { return [givenStart] }

        let isPresetUnknown = preset != nil
        if isPresetUnknown { return [] }
        return [LineStart(options: [], scenarios: programDefaults)] + presetStarts
    }

    /// Returns the options that turn each of `bases` into this scenario, without those that earlier
    /// options imply. For example, `--dissemination plumtree` implies `--graft-after 1s`.
    ///
    /// `topology` is the value to write for `--topology`.
    private func arguments(over bases: [Scenario], topology: String) -> [String] {
        var arguments: [String] = []
        // The values that the remaining settings get if no option names them.
        var implied = bases
        // An inline graph has no columns, so it changes no default.
        let namesFile = network.linkLatencies != nil || topology != self.topology.text
        let requiredNames = namesFile ? namesOfDefaultsFromFiles : []

        // The first setting is the preset, which belongs to the start of the line.
        for setting in Setting.all.dropFirst() {
            let name = setting.name
            if isSettingNeedless(name, withTopology: topology) { continue }

            // A protocol such as memberlist needs extra time to repair its misses. So a line
            // without `--recovery` implies the protocol's `defaultRecovery`, not the time of
            // the base.
            if name == "recovery", broadcastProtocol.traits.sending.mayMissNodesWithoutFaults {
                for index in implied.indices { implied[index].recovery = defaultRecovery }
            }

            let value = setting.value(self)
            let isImplied = implied.allSatisfy { setting.value($0) == value }
            if isImplied && !requiredNames.contains(name) { continue }

            if name == Setting.topology.name {
                arguments += ["--\(name)", topology]
            } else if let file = fileArgument(of: name) {
                // `--link-latency` and `--latency-map` may need a file's contents, not its name.
                arguments += ["--\(name)", file]
            } else {
                arguments += value.arguments(of: name)
                for index in implied.indices {
                    implied[index].adoptImplications(of: setting, value)
                }
            }
        }
        return arguments
    }

    /// Applies the option that gives `value` to `setting`, which may change other settings too.
    ///
    /// For `--protocol mine.py`, this function does not load the file. It only turns off
    /// anti-entropy. It skips the repeatable options, `--fault` and `--set`.
    private mutating func adoptImplications(of setting: Setting, _ value: SettingValue) {
        if setting.name == Setting.protocolFile.name {
            broadcastProtocol.antiEntropy = nil
        } else if !setting.isRepeatable, let assignment = setting.givenSetting(value) {
            assignment.apply(&self)
        }
    }

    /// Returns true if the argument `topology` already decides the setting called `name`.
    private func isSettingNeedless(_ name: String, withTopology topology: String) -> Bool {
        switch name {
        // A topology such as a graph from a file has a fixed number of nodes.
        case "node-count": self.topology.requiredNodeCount != nil
        // An inline graph is no file, and so has no file format.
        case Setting.topologyFormat.name: topology.hasPrefix(InlineGraph.prefix)
        default: false
        }
    }
}

extension String {
    /// True if the text is an inline graph, such as `graph:path:3:0-1/1-2`, that is too long for a
    /// line that people pass on.
    var isLongGraph: Bool {
        let maxByteCount = 2_500
        return hasPrefix(InlineGraph.prefix) && utf8.count > maxByteCount
    }
}
