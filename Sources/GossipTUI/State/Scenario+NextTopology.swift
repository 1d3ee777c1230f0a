import Engine

/// The order in which a key steps through the topologies.
extension Scenario {
    /// The topologies, with the most instructive first: the article's three, then the extremes,
    /// then the other built-in ones, and last the generators with their default arguments.
    static let topologyOrder: [Overlay] = {
        let first: [Overlay] = [.grid, .heap, .ring, .line, .star, .tree4, .chords, .total]
        return first + Overlay.all.filter { !first.contains($0) }
            + GraphGenerator.all.compactMap { Overlay.named($0.name) }
    }()

    /// The topology of the rival in a race for which none is named: grid and heap race each other,
    /// and any other topology races the next.
    var usualRival: Overlay { overlay == .heap ? .grid : topology(offset: 1) }

    /// Returns the topology `offset` places from the current topology, skipping any that do not
    /// allow this many nodes. The user's `own` graph replaces the topology that it edits, or comes
    /// first.
    func topology(offset: Int, own: Overlay? = nil) -> Overlay {
        var order = Self.topologyOrder.filter { $0.nodeCounts.contains(nodeCount) }
        guard let own, own.nodeCounts.contains(nodeCount) else {
            return order.element(offset, after: overlay.base.unseeded)
        }
        if !order.contains(own.base.unseeded) { order.insert(own.base.unseeded, at: 0) }
        let next = order.element(offset, after: overlay.base.unseeded)
        return next == own.base.unseeded ? own : next
    }
}
