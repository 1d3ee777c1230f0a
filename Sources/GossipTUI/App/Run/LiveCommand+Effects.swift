import Engine

/// Questions about what a command does to a running cluster.
extension LiveCommand {
    /// The change of the scenario; nil if the command does something else.
    var change: LiveChange? { if case .change(let change) = self { change } else { nil } }

    /// The topology that the command sets; nil if it does something else.
    var overlay: Overlay? { change?.overlay }

    var isBroadcast: Bool { if case .broadcast = self { true } else { false } }

    /// True if the command blocks links between nodes.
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
    /// Returns the scenario after `commands`.
    func applying(_ commands: [LiveCommand]) -> Scenario {
        var scenario = self
        for case .change(let change) in commands { change.apply(to: &scenario) }
        return scenario
    }
}
