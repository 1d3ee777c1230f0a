package import Engine

/// Finds the given options that a scenario *refuses*: it has no use for them, and they are errors.
///
/// An example is `--gossip-interval` in a scenario without anti-entropy, the periodic exchanges in
/// which nodes repair missed values.
extension GivenSettings {
    /// Returns the settings that are refused because they have no use in `scenario`.
    package func refusedSettings(in scenario: Scenario) -> [GivenSetting] {
        var refused: [GivenSetting] = []
        for setting in Setting.all {
            guard let given = settingsByName[setting.name] else { continue }
            let isRefused = setting.refusalAdvice(of: given, in: scenario) != nil
            if isRefused { refused.append(given) }
        }

        // `--fanout` is not in the table `Setting.all`. It stands for the protocol's own setting,
        // such as `--d` for GossipSub, and is refused if the protocol has none.
        if let fanout = settingsByName[Setting.fanout.name] {
            let ownSetting = try? scenario.fanoutSetting(fanout.text)
            if ownSetting == nil { refused.append(fanout) }
        }
        if let mode = settingsByName["gossip-mode"], scenario.lacksOriginsForVectors {
            refused.append(mode)
        }
        return refused
    }
}

extension Scenario {
    /// True if anti-entropy is to compare version vectors, but the messages do not name the
    /// *origin* of each value: the node at which it started, and under which a vector counts it.
    var lacksOriginsForVectors: Bool {
        let usesVectors = broadcastProtocol.antiEntropyMode?.usesVectors ?? false
        return usesVectors && !broadcastProtocol.traits.recovery.carriesOrigins
    }
}
