package import Engine
package import JSON

/// A change to a running cluster as a trace stores it: an object with the settings that the change
/// covers, such as `{"rate":50}` or `{"topology":"ring"}`.
extension LiveChange {
    /// The settings as a trace lists them. Settings newer than version 0.4.0 are omitted if they
    /// are inactive.
    package var json: JSONValue {
        if let overlay {
            return JSONValue(members: [(Setting.topology.name, .string(overlay.text))])
        }

        let written = loggedSettings.filter {
            Scenario.firstOptions.contains($0.setting.name) || $0.value != .absent
        }
        return JSONValue(members: written.map { ($0.setting.name, $0.value.json) })
    }

    /// Creates the change from its settings, as a trace lists them; nil if there are none. The
    /// other settings stay as in `scenario`.
    package init?(_ settings: JSONObject, in scenario: Scenario) {
        if case .string(let text)? = settings[Setting.topology.name] {
            guard let overlay = try? Overlay.parse(text),
                overlay.nodeCounts.contains(scenario.nodeCount)
            else { return nil }
            self = .overlay(overlay)
            return
        }

        // A trace omits these settings when they have their defaults, so their absence resets
        // them. See `Setting.defaultsOmittedFromLogs`.
        var changed = scenario
        changed.broadcastProtocol.gossipsWithNeighbors = false
        changed.broadcastProtocol.batchClock = .periodic
        changed.broadcastProtocol.antiEntropy?.hasStrictRounds = false

        var firstSetting: Setting?
        for member in settings.members {
            guard let setting = Setting.named(member.key), member.value != .null else { continue }
            if firstSetting == nil { firstSetting = setting }
            if let given = try? setting.read(json: member.value) { given.apply(&changed) }
        }

        // The first setting decides which part of the scenario the change replaces.
        guard let change = firstSetting?.change(to: changed) else { return nil }
        self = change
    }
}
