/// Flooding: a node that learns a value sends it to all its neighbours, except the one that sent
/// it.
///
/// A node forwards each value once, so the flood ends by itself. It takes as many hops as the
/// longest shortest path from the origin: up to 8 in a grid of 25 nodes, and up to 5 in the heap,
/// where node i sends to (2i+1) mod n and (2i+2) mod n. A lost message is never sent again.
extension HostedNode {
    /// Stores a value. If it is new and `relays` is true, passes it on.
    @inline(__always)
    mutating func learn(
        _ value: ValueID, from source: NodeID?, relays: Bool, on host: inout some NodeHost
    ) {
        let isNew = host.learn(value, from: source)
        if isNew && relays { forward(value, from: source, on: &host) }
    }

    /// Sends a new value, or keeps it for the next batch. `source` is nil for a client's value.
    @inline(__always)
    mutating func flood(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        // With `direct`, the origin has sent it to everyone.
        guard source == nil || protocolInUse.rule.receivers != .all else { return }
        if case .every = protocolInUse.batching {
            keepForBatch(value, from: source)
        } else if protocolInUse.rule.floods {
            host.relay(value, excluding: source)
        } else {
            // The variants send to random nodes or to all, in place of the neighbours.
            for receiver in nextReceivers(among: host.neighbors) {
                host.send(.disseminating(value), to: receiver)
            }
        }
    }
}

extension DisseminationRule {
    package static let flood = DisseminationRule(
        receivers: .neighbors,
        shared: [ProtocolTraits(name: "flood", summary: "to all neighbours", routing: .given)])
}
