import ArgumentParser
package import Engine

/// The refusal of typed values that can be read in two ways:
///
///     '--recovery 5000' means 5000 seconds, where 10 s is usual: write 5000ms or 5000s.
///
/// Stored files, lessons and configuration are not checked, because they must keep opening.
extension GivenSettings {
    /// A number without a unit is refused if it is off the usual value by more than this ratio.
    private static let suspiciousRatio: Int64 = 15

    /// Throws a `ValidationError` about the first ambiguous value. The `scenarios` were made from
    /// these settings; there are several in a sweep or a race.
    package func checkValuesAreClear(in scenarios: [Scenario]) throws {
        for setting in Setting.all {
            guard let given = settingsByName[setting.name], Double(given.text) != nil,
                let scenario = scenarios.first(where: { setting.inactivity($0) == nil })
            else { continue }
            try checkUnit(of: given, for: setting, in: scenario)
        }
        try checkTopologyIsNoChallenge()
        try checkFanoutIsGivenOnce(in: scenarios)
    }

    /// Refuses a topology whose name is also that of a challenge, such as `3d`, unless a challenge
    /// was given too.
    private func checkTopologyIsNoChallenge() throws {
        guard let word = settingsByName["topology"]?.text, challenge == nil,
            Setting.challenge.choices.contains(word), let topology = ClusterTopology.named(word)
        else { return }
        throw ValidationError(
            "'\(word)' is a topology and a challenge: write '\(topology.name)' or "
                + "'--challenge \(word)'.")
    }

    /// Refuses `--fanout` beside the option for which it stands in all `scenarios`, such as `--d`.
    private func checkFanoutIsGivenOnce(in scenarios: [Scenario]) throws {
        let meanings = Set(scenarios.map { Setting.activeFanout(in: $0)?.name })
        guard contains(Setting.fanout.name), meanings.count == 1, let name = meanings.first ?? nil,
            let other = settingsByName[name]
        else { return }
        throw Setting.conflictError(between: "--fanout", and: other.option)
    }

    /// Refuses `--gossip-interval` for memberlist, whose users know our `--batch-interval` by that
    /// name. It is clear if `--batch-interval` is given too.
    package func checkGossipIntervalIsClear(in scenarios: [Scenario]) throws {
        guard let given = settingsByName["gossip-interval"], given.typedOptionName == nil,
            !contains("batch-interval"), scenarios.contains(where: \.usesMemberlist)
        else { return }
        throw ValidationError(
            "'--gossip-interval' has two meanings with memberlist: write '--batch-interval' for "
                + "its GossipInterval, or '--push-pull-interval' for the time between full "
                + "exchanges.")
    }

    /// Refuses a duration without a unit that is far from the usual one, in the direction that the
    /// other unit would correct: too long in seconds, or too short in milliseconds.
    ///
    /// Only a setting whose value is a `.duration` is checked. That leaves out `--time-limit`, for
    /// example, whose value is a plain number.
    private func checkUnit(of given: GivenSetting, for setting: Setting, in scenario: Scenario)
        throws
    {
        var changed = scenario
        given.apply(&changed)
        guard case .duration(let duration) = setting.value(changed), duration > .zero,
            let usual = usualDuration(of: setting, in: scenario)
        else { return }

        // The unit of a plain number depends on the setting. If `5` has become 5 s, it is seconds.
        let isInSeconds = Double(given.text) == duration.inSeconds
        let isSuspicious =
            if isInSeconds {
                duration > usual * Self.suspiciousRatio
            } else {
                duration * Self.suspiciousRatio < usual
            }
        guard isSuspicious else { return }

        let unit = isInSeconds ? "seconds" : "ms"
        throw ValidationError(
            "'\(given.option) \(given.text)' means \(given.text) \(unit), where "
                + "\(usual.spaced) is usual: write \(given.text)ms or \(given.text)s.")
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

extension Setting {
    /// Throws a `ValidationError` if the `arguments` have two names of one setting, such as
    /// `--nodes` and `--node-count`. An option that is merely repeated is not refused.
    package static func checkNamesDiffer(in arguments: [String]) throws {
        var optionsBySetting: [String: String] = [:]
        for argument in arguments {
            guard let setting = Setting(option: String(argument.prefix { $0 != "=" })) else {
                continue
            }
            // `--fanout` has several meanings, among which only a scenario decides.
            let names = canonicalNames(for: setting.name)
            guard names.count == 1 else { continue }

            let option = "--\(setting.name)"
            let earlier = optionsBySetting.updateValue(option, forKey: names[0]) ?? option
            guard earlier != option else { continue }
            throw names == ["dissemination"]
                ? GivenSettings.twoProtocolsError : conflictError(between: earlier, and: option)
        }
    }

    fileprivate static func conflictError(between option: String, and other: String)
        -> ValidationError
    {
        ValidationError("'\(option)' and '\(other)' are the same setting: leave one out.")
    }
}
