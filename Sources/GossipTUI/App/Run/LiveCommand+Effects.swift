import Engine

extension LiveCommand {
    var change: LiveChange? { if case .change(let change) = self { change } else { nil } }

    var overlay: Overlay? { change?.overlay }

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
    func applying(_ commands: [LiveCommand]) -> Scenario {
        var scenario = self
        for case .change(let change) in commands { change.apply(to: &scenario) }
        return scenario
    }
}
