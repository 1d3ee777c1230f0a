/// A command to a running cluster: a `ClusterCommand` that can change to any topology.
///
/// Programs may switch over the public enums, so those cannot get new cases. The package uses this
/// enum instead, as it uses `RunEvent` in place of `TraceEvent`.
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

/// A change to the scenario of a running cluster: a `ScenarioChange` that can name any topology.
package enum LiveChange: Hashable, Sendable {
    case overlay(Overlay)
    case broadcastProtocol(BroadcastProtocol)
    case network(NetworkModel)
    case rate(Double)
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

    /// Applies the change to `scenario`.
    package func apply(to scenario: inout Scenario) {
        switch self {
        case .overlay(let overlay): scenario.overlay = overlay
        case .broadcastProtocol(let newProtocol): scenario.broadcastProtocol = newProtocol
        case .network(let network): scenario.network = network
        case .rate(let rate):
            // Clients that have been silent since the start begin with one value at a time.
            if scenario.workload.rate > 0 { scenario.workload.pace = nil }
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
    /// Another number of nodes always needs a restart. Maelstrom's `init`, the measurements,
    /// version vectors and the clients' turns all assume a fixed size. A new node would also need a
    /// join protocol to get the earlier values, which a flood does not have.
    ///
    /// Another pace needs a restart too, because the public `ScenarioChange` cannot express it.
    package func liveChanges(from previous: Scenario) -> [LiveChange]? {
        var changes: [LiveChange] = []
        if overlay != previous.overlay { changes.append(.overlay(overlay.unseeded)) }
        if broadcastProtocol != previous.broadcastProtocol {
            changes.append(.broadcastProtocol(broadcastProtocol))
        }
        if network != previous.network, network.delivery == previous.network.delivery,
            network.latencyMap == previous.network.latencyMap,
            network.linkLatencies == previous.network.linkLatencies,
            network.opensConnections == previous.network.opensConnections
        {
            changes.append(.network(network))
        }
        if workload.rate != previous.workload.rate { changes.append(.rate(workload.rate)) }
        if nemesis != previous.nemesis { changes.append(.nemesis(nemesis)) }
        var changed = previous
        for change in changes { change.apply(to: &changed) }
        return changed == self ? changes : nil
    }
}
