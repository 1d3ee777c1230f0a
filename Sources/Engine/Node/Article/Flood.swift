/// Flooding: a node that learns a value sends it to all its neighbours, except the one that sent
/// it.
///
/// A node forwards a value only the first time that it learns it, so the flood ends by itself, and
/// needs no state beyond the node's set of values. It takes as many hops as the longest shortest
/// path from the origin: up to 8 in a grid of 25 nodes, and up to 5 in the heap, where node i sends
/// to (2i+1) mod n and (2i+2) mod n. A lost message is never sent again.
enum Flood {
    /// Sends a new value to the neighbours. `source` is nil for a client's value.
    static func forward(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        for neighbor in host.neighbors where neighbor != source {
            host.send(.disseminating(value), to: neighbor)
        }
    }
}

extension NodeHost {
    /// Floods a value. The node calls the flood through its host, because this is the simulator's
    /// innermost loop: `Simulation` has a faster version, which queues all the copies together.
    package mutating func relay(_ value: ValueID, excluding source: NodeID?) {
        Flood.forward(value, from: source, on: &self)
    }
}
