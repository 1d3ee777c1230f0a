package import Engine

/// Tells which settings of a scenario's protocol have their default values.
///
/// `Setting.all` is the table of all settings. Its first row is the *preset*, which chooses a
/// complete scenario. A default may follow from the protocol's name, and from earlier rows.
/// For example, `gossip-mode push` implies an interval of 5 s, and `d 8` implies `d-low 6`.
extension Scenario {
    /// The settings of the protocol that have their defaults, in the order of the table.
    package var protocolSettingsAtDefault: [Setting] {
        // `implied` starts with the default protocol, and receives each value that is no default.
        // At each row, it thus has the default that follows from the rows above.
        var implied = self
        implied.broadcastProtocol = Scenario().broadcastProtocol
        // Textbook gossip (`push`, `pull` or `push-pull`) has defaults of its own.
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
            } else if let settingWithValue = setting.givenSetting(value) {
                // `givenSetting` is nil for an absent value, which leaves nothing to apply.
                settingWithValue.apply(&implied)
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
