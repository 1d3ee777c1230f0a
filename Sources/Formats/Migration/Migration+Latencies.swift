import Engine
import JSON

/// The defaults that a file of latencies had up to version 0.15.0, when it implied nothing: the
/// network stayed Maelstrom's, round trips were not halved, a column of latencies was not used,
/// and groups beyond the last node were left out.
///
/// A stored scenario states all of that. Only stored options need these steps.
extension Migration {
    private static let lastWithoutDefaultsFromFiles = ReleaseNumber(0, 15)

    /// Returns the options that the `words` of a stored sweep or test need for the same run today.
    static func latencyOptions(missingFrom words: [String], storedIn file: JSONValue) -> [String] {
        guard ReleaseNumber(of: file) <= lastWithoutDefaultsFromFiles else { return [] }
        func has(_ member: String) -> Bool { file.value(at: "scenario", member) != nil }
        func states(_ option: String) -> Bool {
            words.contains { $0.prefix { $0 != "=" } == option }
        }

        guard has(Scenario.JSONKey.latencyMapText) || has(Scenario.JSONKey.linkLatencyText) else {
            let isInline = words.contains { $0.contains(InlineGraph.prefix) }
            let mayHaveColumn = has(Scenario.JSONKey.topologyGraph) && !isInline
            let namesLatencies = states("--latency") || states("--link-latency")
            return mayHaveColumn && !namesLatencies ? ["--link-latency", "none"] : []
        }

        var options: [String] = []
        if !states("--network"), file.value(at: "scenario", "network") == "maelstrom" {
            options += ["--network", "maelstrom"]
        }
        if !states("--round-trip"), !states("--no-round-trip") { options.append("--no-round-trip") }
        return options
    }

    /// Returns the settings beside `--do 'version=…'` with the meaning that they had in `release`.
    static func settings(_ given: GivenSettings, ofLineFrom release: ReleaseNumber) -> GivenSettings
    {
        guard release <= lastWithoutDefaultsFromFiles else { return given }

        let files = [Setting.latencyMap, Setting.linkLatency].compactMap {
            given.settingsByName[$0.name]
        }
        var changes = files.map(withoutImplications)
        if !given.namesLatencies {
            let name = Setting.linkLatency.name
            changes.append(GivenSetting(name: name, text: "none", isNeutral: true) { _ in })
        }
        return given.adding(GivenSettings(changes))
    }

    /// Returns `--latency-map` or `--link-latency` in a form that sets only the latencies.
    private static func withoutImplications(_ setting: GivenSetting) -> GivenSetting {
        GivenSetting(
            name: setting.name, text: setting.text, isNeutral: setting.isNeutral,
            isFromStoredRun: true
        ) { scenario in
            let before = scenario
            setting.apply(&scenario)

            scenario.network.delivery = before.network.delivery
            scenario.network.latencyMap?.isRoundTrip = false
            scenario.network.linkLatencies?.isRoundTrip = false
            guard scenario.nodeCount > before.nodeCount else { return }

            scenario.nodeCount = before.nodeCount
            var map = scenario.network.latencyMap?.divided(among: before.nodeCount)
            // The map is no longer that of its file.
            map?.roundTripEvidence = nil
            scenario.network.latencyMap = map
        }
    }
}
