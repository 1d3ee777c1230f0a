import Engine

/// The effect of commands on a cluster. The model decides from it whether values in flight must
/// arrive first, whether a new run begins, and which value shows the effect.
struct CommandImpact {
    /// The scenario before the commands.
    let previous: Scenario
    /// The scenario after the commands.
    let scenario: Scenario
    /// True if a command sets or edits the topology.
    let changesTopology: Bool
    let cutsLinks: Bool
    /// True if a command makes nodes miss or forget values.
    let losesValues: Bool
    /// True if the last command broadcasts a value.
    let endsWithBroadcast: Bool

    init(of commands: [LiveCommand], on previous: Scenario) {
        var scenario = previous
        for case .change(let change) in commands { change.apply(to: &scenario) }
        self.previous = previous
        self.scenario = scenario

        changesTopology = commands.contains { $0.overlay != nil }
        cutsLinks = commands.contains(where: \.cutsLinks)
        losesValues = commands.contains(where: \.losesValues)
        endsWithBroadcast = if case .broadcast? = commands.last { true } else { false }
    }

    var changesBatches: Bool {
        scenario.broadcastProtocol.batching != previous.broadcastProtocol.batching
    }

    /// The pace that the clients take up; nil if they keep theirs, or get none.
    var newPace: Workload.Pace? {
        scenario.workload.pace == previous.workload.pace ? nil : scenario.workload.pace
    }

    /// True if the settings differ in a way that can affect latency.
    var changesSpreading: Bool {
        scenario.overlay != previous.overlay || scenario.network != previous.network
            || scenario.broadcastProtocol != previous.broadcastProtocol
    }

    /// True if the new topology has all links of the previous topology. O(links).
    var onlyAddsLinks: Bool {
        let lists = [previous, scenario].map { $0.overlay.neighbors(nodeCount: $0.nodeCount) }
        return zip(lists[0], lists[1]).allSatisfy { $0.allSatisfy($1.contains) }
    }
}

extension LiveCommand {
    /// True if the command makes nodes miss or forget values.
    var losesValues: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition), .strike(.loss), .strike(.kill): true
        default: false
        }
    }
}
