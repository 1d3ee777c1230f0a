package import Engine

/// The warnings about options that are accepted, but probably not as they were meant.
///
/// An option is *ineffective* if it lacks its effect, and *ambiguous* if its value can be read in
/// two ways:
///
///     '--rest' has no effect here: with '--rate 0', there are no clients
///     '--recovery 5000' means 5000 seconds, where 10 s is usual: write 5000ms or 5000s
///
/// The same settings may give several scenarios, as in a sweep.
extension GivenSettings {
    /// A number without a unit gets a warning if it is off the usual value by more than this ratio.
    private static let suspiciousRatio: Int64 = 15

    /// Returns all warnings about these settings, from which the `scenarios` were made.
    /// `hasCommands` is true if they come with a script, such as that of `--do`.
    package func warnings(in scenarios: [Scenario], hasCommands: Bool = false) -> [String] {
        let ineffective =
            hasCommands ? idlePaceWarnings(in: scenarios) : ineffectiveOptionWarnings(in: scenarios)
        return ineffective + ambiguityWarnings(in: scenarios)
    }

    // MARK: Ineffective options

    /// Returns the warnings about options that lack their effect in all of the `scenarios`. The
    /// first scenario supplies the reason.
    package func ineffectiveOptionWarnings(in scenarios: [Scenario]) -> [String] {
        guard let first = scenarios.first else { return [] }

        var warnings: [String] = []
        for setting in Setting.all {
            guard let given = settingsByName[setting.name],
                let warning = effectWarning(about: given, of: setting, in: first)
            else { continue }

            let holdsInAll = scenarios.allSatisfy { scenario in
                effectWarning(about: given, of: setting, in: scenario) != nil
            }
            if holdsInAll { warnings.append(warning) }
        }
        return warnings
    }

    /// Returns the warnings about options that have no effect in spite of the scenarios' scripts.
    /// A command may give most options an effect, but only a rate starts clients that are off.
    package func idlePaceWarnings(in scenarios: [Scenario]) -> [String] {
        let startsClients = scenarios.flatMap { $0.script?.steps ?? [] }.contains { step in
            if case .fixed(.change(.rate(let rate))) = step.command { rate > 0 } else { false }
        }
        if startsClients { return [] }

        let pace = GivenSettings(Setting.paceNames.compactMap { settingsByName[$0] })
        return pace.ineffectiveOptionWarnings(in: scenarios)
    }

    /// Returns a warning if `given` has no effect in `scenario`, or not the effect that its name
    /// suggests.
    private func effectWarning(
        about given: GivenSetting, of setting: Setting, in scenario: Scenario
    ) -> String? {
        if let reason = scenario.reasonToIgnore(setting.name) {
            return "'\(given.option)' has no effect here: \(reason)"
        }
        if !given.isFromStoredRun, let reason = setting.inactiveReason(in: scenario) {
            return "'\(given.option)' has no effect here: \(reason)"
        }

        return gossipIntervalWarning(about: given, in: scenario)
    }

    /// Returns a warning if `given` is `--gossip-interval` and the protocol is memberlist, whose
    /// users know our `--batch-interval` by that name. Nil if `--batch-interval` is given too.
    private func gossipIntervalWarning(about given: GivenSetting, in scenario: Scenario) -> String?
    {
        guard given.option == "--gossip-interval" else { return nil }
        guard scenario.usesMemberlist, !contains("batch-interval") else { return nil }
        return "'--gossip-interval' sets memberlist's push/pull interval here, like "
            + "'--push-pull-interval'; the gossip interval of Consul and of 'advise' is "
            + "'--batch-interval'"
    }

    // MARK: Ambiguous values

    package func ambiguityWarnings(in scenarios: [Scenario]) -> [String] {
        var warnings: [String] = []
        for setting in Setting.all {
            guard let given = settingsByName[setting.name] else { continue }
            let isPlainNumber = Double(given.text) != nil
            guard isPlainNumber else { continue }

            func isActive(in scenario: Scenario) -> Bool { setting.inactivity(scenario) == nil }
            guard let activeScenario = scenarios.first(where: isActive),
                let warning = unitWarning(about: given, of: setting, in: activeScenario)
            else { continue }
            warnings.append(warning)
        }

        if let warning = topologyOrChallengeWarning { warnings.append(warning) }
        return warnings
    }

    /// The warning about a topology whose name is also that of a challenge, such as `3d`; nil if a
    /// challenge was given too.
    private var topologyOrChallengeWarning: String? {
        guard let word = settingsByName["topology"]?.text, challenge == nil,
            Setting.challenge.choices.contains(word), let topology = ClusterTopology.named(word)
        else { return nil }
        return "'\(word)' is the topology \(topology.name): for the challenge, write "
            + "'--challenge \(word)'"
    }

    /// Returns a warning if a duration without a unit is far from the usual one, in the direction
    /// that the other unit would correct: too long in seconds, or too short in milliseconds.
    ///
    /// Only a setting whose value is a `.duration` is checked. That leaves out `--time-limit`, for
    /// example, whose value is a plain number.
    private func unitWarning(about given: GivenSetting, of setting: Setting, in scenario: Scenario)
        -> String?
    {
        var changed = scenario
        given.apply(&changed)
        guard case .duration(let duration) = setting.value(changed), duration > .zero,
            let usual = usualDuration(of: setting, in: scenario)
        else { return nil }

        // The unit of a plain number depends on the setting. If `5` has become 5 s, it is seconds.
        let isInSeconds = Double(given.text) == duration.inSeconds
        let isSuspicious =
            if isInSeconds {
                duration > usual * Self.suspiciousRatio
            } else {
                duration * Self.suspiciousRatio < usual
            }
        guard isSuspicious else { return nil }

        let unit = isInSeconds ? "seconds" : "ms"
        return "'\(given.option) \(given.text)' means \(given.text) \(unit), where "
            + "\(usual.spaced) is usual: write \(given.text)ms or \(given.text)s"
    }

    /// Returns the default of a setting under the given preset and the protocol of `scenario`. If
    /// that default is zero or absent, returns the example in the setting's help.
    private func usualDuration(of setting: Setting, in scenario: Scenario) -> TimeSpan? {
        var defaults = presetName.flatMap(NamedScenario.named) ?? Scenario()
        if defaults.protocolName != scenario.protocolName {
            defaults = defaults.adoptingProtocol(called: scenario.protocolName)
        }
        if case .duration(let duration) = setting.value(defaults), duration > .zero {
            return duration
        }

        // An example may end in a remark: `50ms, 0ms for at once`.
        return OptionText.timeSpan(setting.example.prefix { $0 != "," })
    }
}

extension [GivenSettings] {
    /// Returns the ambiguity warnings of the first element that has any. The elements are the
    /// values in a list, such as an axis of a sweep.
    package func firstAmbiguityWarnings(in scenarios: [Scenario]) -> [String] {
        for settings in self {
            let warnings = settings.ambiguityWarnings(in: scenarios)
            if !warnings.isEmpty { return warnings }
        }
        return []
    }
}

extension Scenario {
    /// Returns the reason why other settings override the one called `name`; nil if they do not.
    fileprivate func reasonToIgnore(_ name: String) -> String? {
        let singleValueReason = "the run spreads a single value until it converges"
        switch name {
        case "rate":
            // `--rate 0`, which asks for no clients, gets no warning.
            if workload.rate == 0 { return nil }
            if endsAtConvergence { return singleValueReason }
            if workload.valueInterval != nil {
                return "'--value-interval' sets the times of values"
            }
        case "rest", "value-interval":
            if endsAtConvergence { return singleValueReason }
            if workload.rate == 0 { return "with '--rate 0', there are no clients" }
        case "latency-dist":
            if network.hasSingleMeanLatency && network.latency.meanMilliseconds == 0 {
                return "the latency is 0"
            }
        default: break
        }
        return nil
    }
}
