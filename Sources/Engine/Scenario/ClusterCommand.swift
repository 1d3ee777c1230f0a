/// A command to a running cluster.
public enum ClusterCommand: Hashable, Sendable {
    /// Lets a client broadcast a new value at the node.
    case broadcast(at: NodeID)
    /// Changes a part of the scenario.
    case change(ScenarioChange)
    /// Cuts the network in this way at random places. Replaces any cut made by a command or by the
    /// nemesis.
    case partition(PartitionKind)
    /// Starts the fault, in addition to those in force.
    case strike(Fault)
    /// Ends all faults of links that were started by a command, and partitions of the nemesis.
    case heal
    /// Ends the faults of exactly these links that were started by a command.
    case healLinks(LinkGroup)
    /// Restarts the node if it is down, even if a fault keeps it down.
    case restart(NodeID)
    /// Resumes the node if it is paused, even if a fault keeps it paused.
    case resume(NodeID)
}

/// A new value for a part of the scenario that can change while the cluster runs.
public enum ScenarioChange: Hashable, Sendable {
    /// The topology from which all nodes take their neighbours.
    case topology(Topology)
    /// The protocol by which all nodes spread values.
    case broadcastProtocol(BroadcastProtocol)
    /// The latency and loss of messages sent from now on; the delivery rules do not change.
    case network(NetworkModel)
    /// The number of requests that clients send per second, at random times; 0 or more.
    case rate(Double)
    /// The faults that occur at random. Those of the previous nemesis end.
    case nemesis(Nemesis)

    /// Makes the change in `scenario`.
    public func apply(to scenario: inout Scenario) {
        switch self {
        case .topology(let topology): scenario.shape = topology.shape
        case .broadcastProtocol(let spreading):
            if let shape { scenario.shape = shape } else { scenario.broadcastProtocol = spreading }
        case .network(let network): scenario.network = network
        case .rate(let rate):
            // Clients that have been silent since the start begin with one value at a time.
            if scenario.workload.rate > 0 { scenario.workload.rest = nil }
            scenario.workload.rate = rate
        case .nemesis(let nemesis): scenario.nemesis = nemesis
        }
    }
}

extension ScenarioChange {
    /// Returns the change to the links of `shape`.
    ///
    /// Programs may switch over the cases, so there is none for a shape that is no `Topology`. It
    /// travels in a stand-in for a protocol: ask for `shape` before looking at the case.
    package static func shape(_ shape: Shape) -> ScenarioChange {
        var standIn = BroadcastProtocol(.flood)
        standIn.newShape = shape
        return Topology(shape).map(ScenarioChange.topology) ?? .broadcastProtocol(standIn)
    }

    /// The shape that the change sets; nil if it sets none.
    package var shape: Shape? {
        switch self {
        case .topology(let topology): topology.shape
        case .broadcastProtocol(let spreading): spreading.newShape
        case .network, .rate, .nemesis: nil
        }
    }
}

extension Scenario {
    /// Returns the changes that lead from `former` to this scenario without a restart; nil if a
    /// restart is needed.
    public func changes(from former: Scenario) -> [ScenarioChange]? {
        var changes: [ScenarioChange] = []
        if shape != former.shape { changes.append(.shape(shape)) }
        if broadcastProtocol != former.broadcastProtocol {
            changes.append(.broadcastProtocol(broadcastProtocol))
        }
        if network != former.network, network.delivery == former.network.delivery,
            network.latencyMap == former.network.latencyMap
        {
            changes.append(.network(network))
        }
        if workload.rate != former.workload.rate { changes.append(.rate(workload.rate)) }
        if nemesis != former.nemesis { changes.append(.nemesis(nemesis)) }
        var changed = former
        for change in changes { change.apply(to: &changed) }
        return changed == self ? changes : nil
    }
}
