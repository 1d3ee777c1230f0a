package import Engine
package import JSON

/// A change to a running cluster as JSON, for a trace. The JSON has the settings of the part of the
/// scenario that the change replaces: `{"rate":50}`, `{"topology":"ring"}`.
extension ScenarioChange {
    /// The settings as a trace lists them. Those of version 0.4.0 (`firstOptions`) are always
    /// there. Newer ones are omitted if they are inactive or unset, so that a run without them
    /// keeps the trace that it had before.
    package var json: JSONValue {
        // The `text` of a topology has the graph itself, where the setting would name a file.
        if let topology {
            return JSONValue(members: [(Setting.topology.name, .string(topology.text))])
        }

        let written = loggedSettings.filter { setting, value in
            let isFromVersion040 = Scenario.firstOptions.contains(setting.name)
            let isActive = value != .absent
            return isFromVersion040 || isActive
        }
        return JSONValue(members: written.map { ($0.setting.name, $0.value.json) })
    }

    /// Creates the change from its settings, as a trace lists them. Other settings stay as in
    /// `scenario`, and so does one with an invalid value. Returns nil if the settings describe no
    /// change that the running cluster can adopt.
    package init?(_ settings: JSONObject, in scenario: Scenario) {
        if case .string(let text)? = settings[Setting.topology.name] {
            guard let topology = try? ClusterTopology.parse(text) else { return nil }
            let fitsCluster = topology.nodeCounts.contains(scenario.nodeCount)
            guard fitsCluster else { return nil }
            self = .topology(topology)
            return
        }

        // A trace omits three settings when they have their defaults (`defaultsOmittedFromLogs`),
        // so start from those defaults, and not from the values in `scenario`.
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

        // All settings of a change belong to one part of the scenario, so the first tells which
        // part of `changed` becomes the change. For example, `latency` selects the whole network.
        guard let change = firstSetting?.change(to: changed) else { return nil }
        self = change
    }
}
