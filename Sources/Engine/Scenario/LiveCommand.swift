/// A command to a running cluster, as the dashboard and scripts give it.
///
/// It has the cases of the public `ClusterCommand`, which describes them in full. In addition, it
/// can change to any topology, set the clients' pace, and affect a single message. Programs may
/// switch over a public enum, so `ClusterCommand` cannot get new cases, and the package uses this
/// enum instead.
package enum LiveCommand: Hashable, Sendable {
    case broadcast(at: NodeID)
    case change(LiveChange)
    case partition(PartitionKind)
    case strike(Fault)
    case heal
    case healLinks(LinkGroup)
    case restart(NodeID)
    case resume(NodeID)
    case message(MessageCommand)
}

/// A new value for one setting of a running cluster. Unlike the public `ScenarioChange`, it can set
/// any topology, and the pace of the clients.
package enum LiveChange: Hashable, Sendable {
    /// The topology.
    case overlay(Overlay)
    case broadcastProtocol(BroadcastProtocol)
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
    case nemesis(Nemesis)

    /// True if the change concerns only the clients.
    package var changesLoad: Bool {
        switch self {
        case .rate, .pace: true
        case .overlay, .broadcastProtocol, .network, .nemesis: false
        }
    }

    /// The topology that the change sets; nil if it sets something else.
    package var overlay: Overlay? {
        if case .overlay(let overlay) = self { overlay } else { nil }
    }

    package func apply(to scenario: inout Scenario) {
        switch self {
        case .overlay(let overlay): scenario.overlay = overlay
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
    /// A new pace needs a restart too. This method also serves the public `changes(from:)`, whose
    /// `ScenarioChange` has no case for a pace.
    package func liveChanges(from previous: Scenario) -> [LiveChange]? {
        // The overlay is passed without its seed, because a scenario puts its own seed into any
        // overlay that it gets.
        var changes: [LiveChange] = []
        if overlay != previous.overlay { changes.append(.overlay(overlay.withDefaultSeed)) }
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
