package import Engine

/// The warnings about options that are accepted, but probably not as they were meant.
extension GivenSettings {
    /// The ratio to the usual value above which a number without a unit gets a warning.
    private static let suspiciousRatio: Int64 = 15

    /// Returns all warnings about these settings, which the `scenarios` have.
    package func warnings(in scenarios: [Scenario]) -> [String] {
        ineffectiveOptionWarnings(in: scenarios) + ambiguityWarnings(in: scenarios)
    }

    /// Returns the warnings about options that lack their effect in all of the `scenarios`.
    package func ineffectiveOptionWarnings(in scenarios: [Scenario]) -> [String] {
        guard let first = scenarios.first else { return [] }
        return Setting.all.compactMap { setting in
            guard let given = settingsByName[setting.name],
                let text = warning(about: given, of: setting, in: first),
                scenarios.allSatisfy({ warning(about: given, of: setting, in: $0) != nil })
            else { return nil }
            return text
        }
    }

    /// Returns the settings that are refused because they have no use in `scenario`.
    package func refusedSettings(in scenario: Scenario) -> [GivenSetting] {
        var refused = Setting.all.compactMap { setting -> GivenSetting? in
            guard let given = settingsByName[setting.name] else { return nil }
            return setting.refusalAdvice(of: given, in: scenario) == nil ? nil : given
        }
        if let fanout = settingsByName[Setting.fanout.name],
            (try? scenario.fanoutSetting(fanout.text)) == nil
        {
            refused.append(fanout)
        }
        if let mode = settingsByName["gossip-mode"], scenario.lacksOriginsForVectors {
            refused.append(mode)
        }
        return refused
    }

    private func warning(about given: GivenSetting, of setting: Setting, in scenario: Scenario)
        -> String?
    {
        let reason =
            scenario.reasonToIgnore(setting.name)
            ?? (given.isStored ? nil : setting.inactiveReason(in: scenario))
        if let reason { return "'\(given.option)' has no effect here: \(reason)" }
        if given.option == "--gossip-interval",
            scenario.usualSpelling(of: [given.option]) != [given.option],
            !contains("batch-interval")
        {
            return "'--gossip-interval' sets memberlist's push/pull interval here, like "
                + "'--push-pull-interval'; the gossip interval of Consul and of 'advise' is '--batch-interval'"
        }
        return nil
    }

    /// Returns the warnings about values that can be read in two ways.
    package func ambiguityWarnings(in scenarios: [Scenario]) -> [String] {
        var warnings = Setting.all.compactMap { setting -> String? in
            guard let given = settingsByName[setting.name], Double(given.text) != nil,
                let scenario = scenarios.first(where: { setting.inactivity($0) == nil })
            else { return nil }
            return unitWarning(about: given, of: setting, in: scenario)
        }
        if let word = settingsByName["topology"]?.text, challenge == nil,
            Setting.challenge.choices.contains(word), let overlay = Overlay.named(word)
        {
            warnings.append(
                "'\(word)' is the topology \(overlay.name): for the challenge, write "
                    + "'--challenge \(word)'")
        }
        return warnings
    }

    /// Returns a warning if a duration without a unit is far from the usual one, in the direction
    /// that the other unit would correct. Maelstrom's options are plain numbers, and get none.
    private func unitWarning(about given: GivenSetting, of setting: Setting, in scenario: Scenario)
        -> String?
    {
        var changed = scenario
        given.apply(&changed)
        guard case .duration(let span) = setting.value(changed), span > .zero,
            let usual = usualDuration(of: setting, in: scenario)
        else { return nil }

        let isInSeconds = Double(given.text) == span.inSeconds
        let isFar =
            isInSeconds ? span > usual * Self.suspiciousRatio : span * Self.suspiciousRatio < usual
        guard isFar else { return nil }
        return "'\(given.option) \(given.text)' means \(given.text) "
            + "\(isInSeconds ? "seconds" : "ms"), where \(usual.spaced) is usual: write "
            + "\(given.text)ms or \(given.text)s"
    }

    /// Returns the default of a setting under the preset and the protocol of `scenario` or, if that
    /// is zero or absent, the example in the table.
    private func usualDuration(of setting: Setting, in scenario: Scenario) -> TimeSpan? {
        var standard = presetName.flatMap(NamedScenario.named) ?? Scenario()
        if standard.protocolName != scenario.protocolName {
            standard = standard.adoptingProtocol(called: scenario.protocolName)
        }
        if case .duration(let span) = setting.value(standard), span > .zero { return span }
        return OptionText.timeSpan(setting.example.prefix { $0 != "," })
    }
}

extension [GivenSettings] {
    /// Returns the ambiguities of the first value in a list that has any.
    package func firstAmbiguityWarnings(in scenarios: [Scenario]) -> [String] {
        lazy.map { $0.ambiguityWarnings(in: scenarios) }.first { !$0.isEmpty } ?? []
    }
}

extension Scenario {
    /// True if anti-entropy is to compare version vectors, but the messages name no origins.
    var lacksOriginsForVectors: Bool {
        broadcastProtocol.antiEntropyMode?.usesVectors == true
            && !broadcastProtocol.traits.recovery.carriesOrigins
    }

    /// Returns the reason why other settings override the one called `name`; nil if they do not.
    fileprivate func reasonToIgnore(_ name: String) -> String? {
        switch name {
        case "rate" where workload.rate == 0: nil
        case "rate" where endsAtConvergence, "rest" where endsAtConvergence,
            "value-interval" where endsAtConvergence:
            "the run spreads a single value until it converges"
        case "rate" where workload.valueInterval != nil:
            "'--value-interval' sets the times of values"
        case "rest" where workload.rate == 0, "value-interval" where workload.rate == 0:
            "with '--rate 0', there are no clients"
        case "latency-dist"
        where network.hasSingleMeanLatency && network.latency.meanMilliseconds == 0:
            "the latency is 0"
        default: nil
        }
    }
}
