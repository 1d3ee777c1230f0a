import Engine
import Formats

/// The order in which the key `t` steps through the topologies, and the rival that follows from it
/// for a race. "The article" is "Efficient Gossip in Distributed Systems", which the `blog-`
/// presets follow.
extension Scenario {
    /// The topologies, with the most instructive first: the article's three, then the extremes,
    /// then the other built-in ones, and last the generators with their default arguments.
    static let topologyOrder: [Overlay] = {
        let first: [Overlay] = [.grid, .heap, .ring, .line, .star, .tree4, .chords, .total]
        return first + Overlay.all.filter { !first.contains($0) }
            + GraphGenerator.all.compactMap { Overlay.named($0.name) }
    }()

    /// The rival in a race for which none is named, as a word for `:race` and as a title.
    ///
    /// Grid and heap race each other, and any other topology races the next. A protocol that uses
    /// no topology races the article's preset with a heap and batches. In a cluster other than that
    /// of the challenges, it races only the protocol of that preset.
    var usualRival: (word: String, title: String) {
        guard broadcastProtocol.usesTopology else {
            let article = NamedScenario.blogHeapBatched
            let name =
                ChallengeLimits.areMeant(for: self) ? article.name : article.scenario.protocolName
            return (name, name)
        }
        let rival = overlay == .heap ? .grid : topology(offset: 1)
        return (rival.name, rival.title)
    }

    /// The name of this cluster in a race against its usual rival.
    var raceName: String {
        broadcastProtocol.usesTopology ? overlay.title : protocolName
    }

    /// The word for the protocol or, if gossip is all there is, for its mode.
    var protocolName: String {
        BareWord.name(of: self) ?? broadcastProtocol.rule.name
    }

    /// Returns the topology `offset` places from the current topology, skipping any that do not
    /// allow this many nodes. The user's `own` graph replaces the topology that it edits, or comes
    /// first.
    func topology(offset: Int, own: Overlay? = nil) -> Overlay {
        var order = Self.topologyOrder.filter { $0.nodeCounts.contains(nodeCount) }
        // An edited or seeded topology has the place of the topology on which it is based.
        let current = overlay.base.unseeded
        guard let own, own.nodeCounts.contains(nodeCount) else {
            return order.element(offset, after: current)
        }

        let ownBase = own.base.unseeded
        if !order.contains(ownBase) { order.insert(ownBase, at: 0) }
        let next = order.element(offset, after: current)
        return next == ownBase ? own : next
    }
}
