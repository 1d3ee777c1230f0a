package import Engine

/// A difference between two scenarios in the terms of the table of settings.
extension ScenarioDifference {
    /// All settings in which the two sides differ, in the order of the table.
    package var differingSettings: [Setting] {
        let scenarios = scenarios
        return Setting.all.filter { setting in
            switch setting.name {
            // These only say where the values of other settings have come from.
            case Setting.preset.name, Setting.topologyFormat.name: false
            // Two graphs may have the same name.
            case Setting.topology.name: changesTopology
            default: scenarios.differs(in: setting.value)
            }
        }
    }

    /// True if a link may have another mean latency on each side.
    package var changesLatencies: Bool {
        scenarios.differs { $0.network.latency.mean } || scenarios.differs { $0.network.latencyMap }
            || scenarios.differs { $0.network.linkLatencies }
    }
}

extension Scenario {
    /// The settings of the protocol that have their defaults, given its name and the settings
    /// before them in the table. For example, `gossip-mode push` implies an interval of 5 s, and
    /// `d 8` implies `d-low 6`.
    package var protocolSettingsAtDefault: [Setting] {
        var implied = self
        implied.broadcastProtocol = Scenario().broadcastProtocol
        if let name = textbookGossipName { implied = implied.adoptingProtocol(called: name) }

        var settings: [Setting] = []
        for setting in Setting.all.dropFirst() where setting.dependsOnProtocol {
            let value = setting.value(self)
            var usual = setting.value(implied)
            if setting.isFanout, case .integer(let fanout) = usual {
                usual = .integer(min(fanout, UInt64(highestFanout)))
            }

            if value == usual {
                settings.append(setting)
            } else {
                setting.givenSetting(value)?.apply(&implied)
            }
        }
        return settings
    }

    /// The largest fan-out that the cluster has nodes for.
    package var highestFanout: Int { max(1, nodeCount - 1) }
}

extension Setting {
    /// True if the protocol decides whether the setting has an effect, and what its default is.
    package var dependsOnProtocol: Bool { [.spreading, .repair, .run].contains(group) }
}
