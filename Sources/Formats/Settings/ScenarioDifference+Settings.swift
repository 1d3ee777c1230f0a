package import Engine

/// The settings in which the two sides of a comparison differ, such as `topology` and `tcp` after
/// the command `:topology heap tcp`. The settings are the rows of the table `Setting.all`.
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
        scenarios.differs { $0.network.latency.mean }
            || scenarios.differs { $0.network.latencyMap }
            || scenarios.differs { $0.network.linkLatencies }
    }
}

extension Scenario {
    /// The settings of the protocol that have their defaults, given its name and the settings
    /// before them in the table. For example, `gossip-mode push` implies an interval of 5 s, and
    /// `d 8` implies `d-low 6`.
    package var protocolSettingsAtDefault: [Setting] {
        // `implied` starts with the default protocol, and receives each value that differs. It thus
        // has the defaults that follow from the settings so far.
        var implied = self
        implied.broadcastProtocol = Scenario().broadcastProtocol
        if let name = textbookGossipName { implied = implied.adoptingProtocol(called: name) }

        var settingsAtDefault: [Setting] = []
        let settingsAfterPreset = Setting.all.dropFirst()
        for setting in settingsAfterPreset where setting.dependsOnProtocol {
            let value = setting.value(self)
            var defaultValue = setting.value(implied)
            // A small cluster lowers a default fan-out to the number of other nodes.
            if setting.isFanout, case .integer(let fanout) = defaultValue {
                defaultValue = .integer(min(fanout, UInt64(highestFanout)))
            }

            if value == defaultValue {
                settingsAtDefault.append(setting)
            } else {
                setting.givenSetting(value)?.apply(&implied)
            }
        }
        return settingsAtDefault
    }

    /// The largest fan-out that the cluster has nodes for.
    package var highestFanout: Int { max(1, nodeCount - 1) }
}

extension Setting {
    /// True if the protocol decides whether the setting has an effect, and what its default is.
    package var dependsOnProtocol: Bool { [.spreading, .repair, .run].contains(group) }
}
