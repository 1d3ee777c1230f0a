/// A command to a running cluster: a broadcast, a change of settings, or the start or end of a
/// fault.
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
    /// Drops, duplicates or delays a single message.
    case message(MessageCommand)
}

/// A new value for a part of the scenario that can change while the cluster runs.
public enum ScenarioChange: Hashable, Sendable {
    /// The topology from which all nodes take their neighbours.
    case topology(ClusterTopology)
    /// The protocol by which all nodes spread values.
    case broadcastProtocol(BroadcastProtocol)
    /// The latency and loss of messages sent from now on. The model's `delivery` must stay the
    /// same.
    case network(NetworkModel)
    /// The number of requests that clients send per second. The effect depends on their state:
    ///
    /// - Clients that are sending drop their `pace`, if they have one, even if the new rate is
    ///   zero. From then on they send at random times, at the new rate.
    /// - Silent clients (at a rate of zero) keep their `pace`. If they have one, any positive rate
    ///   just starts them on that schedule.
    case rate(Double)
    /// A schedule by which clients broadcast, such as one value every second, in place of requests
    /// at random times. Clients follow it while their rate is above zero.
    case pace(Workload.Pace)
    /// The faults that occur at random. The faults of the previous nemesis end.
    case nemesis(Nemesis)

    /// True if the change concerns only the clients.
    package var changesLoad: Bool {
        switch self {
        case .rate, .pace: true
        case .topology, .broadcastProtocol, .network, .nemesis: false
        }
    }

    /// The topology that the change sets; nil if it sets something else.
    package var topology: ClusterTopology? {
        if case .topology(let topology) = self { topology } else { nil }
    }

    /// Applies the change to `scenario`.
    public func apply(to scenario: inout Scenario) {
        switch self {
        case .topology(let topology): scenario.topology = topology
        case .broadcastProtocol(let newProtocol): scenario.broadcastProtocol = newProtocol
        case .network(let network): scenario.network = network
        case .rate(let rate):
            // Silent clients keep their pace, so that a scenario can set one in advance and have a
            // later command start the clients.
            let areClientsSending = scenario.workload.rate > 0
            if areClientsSending { scenario.workload.pace = nil }
            scenario.workload.rate = rate
        case .pace(let pace): scenario.workload.pace = pace
        case .nemesis(let nemesis): scenario.nemesis = nemesis
        }
    }
}

extension Scenario {
    /// Returns the changes that lead from `previous` to this scenario without a restart; nil if a
    /// restart is needed.
    ///
    /// A different number of nodes always needs a restart. Maelstrom's `init`, the measurements,
    /// version vectors and the clients' turns all assume a fixed size. A new node would also need a
    /// join protocol to get the earlier values, which a flood does not have.
    ///
    /// A new pace needs a restart too.
    public func changes(from previous: Scenario) -> [ScenarioChange]? {
        // The topology is passed without its seed, because a scenario puts its own seed into any
        // topology that it gets.
        var changes: [ScenarioChange] = []
        if topology != previous.topology { changes.append(.topology(topology.withDefaultSeed)) }
        if broadcastProtocol != previous.broadcastProtocol {
            changes.append(.broadcastProtocol(broadcastProtocol))
        }
        if network != previous.network, network.canReplaceWhileRunning(previous.network) {
            changes.append(.network(network))
        }
        if workload.rate != previous.workload.rate { changes.append(.rate(workload.rate)) }
        if nemesis != previous.nemesis { changes.append(.nemesis(nemesis)) }

        // Any difference that remains after these changes needs a restart.
        var changed = previous
        for change in changes { change.apply(to: &changed) }
        return changed == self ? changes : nil
    }
}

extension NetworkModel {
    /// Returns true if this model agrees with `previous` in the parts that are fixed for a run.
    fileprivate func canReplaceWhileRunning(_ previous: NetworkModel) -> Bool {
        delivery == previous.delivery && latencyMap == previous.latencyMap
            && linkLatencies == previous.linkLatencies
            && opensConnections == previous.opensConnections
    }
}
