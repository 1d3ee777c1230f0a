import Engine

extension ClusterCommand {
    var change: ScenarioChange? { if case .change(let change) = self { change } else { nil } }

    var topology: ClusterTopology? { change?.topology }

    var isBroadcast: Bool { if case .broadcast = self { true } else { false } }

    var cutsLinks: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition): true
        default: false
        }
    }

    /// True if the command can make nodes miss or forget values.
    var losesValues: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition), .strike(.loss), .strike(.kill): true
        default: false
        }
    }
}

extension Scenario {
    func applying(_ commands: [ClusterCommand]) -> Scenario {
        var scenario = self
        for case .change(let change) in commands { change.apply(to: &scenario) }
        return scenario
    }
}
