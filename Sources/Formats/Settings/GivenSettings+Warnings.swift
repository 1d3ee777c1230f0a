package import Engine

/// The warnings about options that are accepted, but probably not as they were meant.
extension GivenSettings {
    /// Returns the warnings that hold in all of the `scenarios`, which have these settings.
    package func warnings(in scenarios: [Scenario]) -> [String] {
        guard let first = scenarios.first else { return [] }
        return Setting.all.compactMap { setting in
            guard let given = values[setting.name],
                let text = warning(about: given, of: setting, in: first),
                scenarios.allSatisfy({ warning(about: given, of: setting, in: $0) != nil })
            else { return nil }
            return text
        }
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
        // Most intervals without a unit are in milliseconds.
        guard setting.name.hasSuffix("-interval"),
            case .duration(let span) = setting.value(scenario),
            Double(given.text) == span.inSeconds, span >= .seconds(100)
        else { return nil }
        return
            "'\(given.option) \(given.text)' means \(given.text) seconds: write \(given.text)ms or \(given.text)s"
    }
}

extension Scenario {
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
        case "latency-dist" where network.hasEqualLinks && network.latency.meanMilliseconds == 0:
            "the latency is 0"
        default: nil
        }
    }
}
