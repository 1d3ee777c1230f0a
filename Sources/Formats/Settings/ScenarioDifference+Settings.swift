package import Engine

/// The settings in which the two sides of a comparison differ, such as `topology` and `tcp` after
/// the command `:topology heap tcp`.
extension ScenarioDifference {
    /// All settings in which the two sides differ, in the order of the table.
    package var differingSettings: [Setting] {
        let scenarios = scenarios
        return Setting.all.filter { setting in
            switch setting.name {
            // A preset and a file format only say where the values of other settings came from.
            case Setting.preset.name, Setting.topologyFormat.name: false
            // This setting's value is a name, which two graphs may share. So compare the graphs.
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
