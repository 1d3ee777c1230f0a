/// A command to a running cluster: a broadcast, a change of settings, or the start or end of a
/// fault.
///
/// This is the form for programs that use the library, as in `Simulator.apply`. Inside the package,
/// it is converted to a `LiveCommand`, which has more cases.
public enum ClusterCommand: Hashable, Sendable {
    /// Makes a client broadcast a new value at the node.
    case broadcast(at: NodeID)
    /// Changes a part of the scenario.
    case change(ScenarioChange)
    /// Partitions the network in this way, between randomly chosen nodes. Replaces any cut or
    /// partition made by a command or by the nemesis.
    case partition(PartitionKind)
    /// Injects the fault, in addition to the active faults.
    case strike(Fault)
    /// Ends all link faults that a command started, and the partitions of the nemesis.
    case heal
    /// Ends the faults that a command started on exactly these links.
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
    /// The latency and loss of messages sent from now on. The model's `delivery` must stay the
    /// same.
    case network(NetworkModel)
    /// The number of requests that clients send per second, at random times; 0 or more.
    case rate(Double)
    /// The faults that occur at random. The faults of the previous nemesis end.
    case nemesis(Nemesis)

    /// Applies the change to `scenario`.
    public func apply(to scenario: inout Scenario) { LiveChange(self).apply(to: &scenario) }
}

extension Scenario {
    /// Returns the changes that lead from `previous` to this scenario without a restart; nil if a
    /// restart is needed, or if the new topology is not a case of the public `Topology`.
    public func changes(from previous: Scenario) -> [ScenarioChange]? {
        let canExpressTopology = overlay == previous.overlay || Topology(overlay) != nil
        guard canExpressTopology else { return nil }

        return liveChanges(from: previous)?.map(ScenarioChange.init)
    }
}
