/// A SWIM node's answers to the two questions of `AntiEntropyCapability`.
///
/// The *standard anti-entropy* runs beside a node's own protocol, and repairs lost values by
/// swapping values with random peers. Before each round, it asks whether the protocol takes care of
/// that itself, and which peers it may choose.
extension SWIMNode {
    /// Returns true if the standard anti-entropy should skip this round.
    ///
    /// Other protocols send their own messages to `peers` here. A SWIM node need not: it swaps
    /// member lists on a timer of its own (`beginExchange`), and with `pushPullCarriesValues` those
    /// messages carry all values too.
    func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        gossipSettings.pushPullCarriesValues
    }

    /// Returns true if the standard anti-entropy may choose `peer`.
    func mayExchange(with peer: NodeID) -> Bool {
        // The legacy model swapped values with any node, even a dead one. It is kept so that old
        // runs replay exactly.
        gossipSettings.isLegacy || memberList[peer].status == .alive
    }
}
