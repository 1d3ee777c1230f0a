import Engine
import Formats

/// The order in which the key `t` steps through the topologies, and the default rival in a race,
/// which is usually the next topology in that order.
///
/// "The article" is "Efficient Gossip in Distributed Systems", whose setups the `blog-` presets
/// reproduce.
extension Scenario {
    /// The topologies, with the most instructive first: the article's three, then the extremes,
    /// then the other built-in ones, and last the generators with their default arguments.
    static let topologyOrder: [Overlay] = {
        let first: [Overlay] = [.grid, .heap, .ring, .line, .star, .tree4, .chords, .total]
        return first + Overlay.all.filter { !first.contains($0) }
            + GraphGenerator.all.compactMap { Overlay.named($0.name) }
    }()

    /// The cluster to race against if the user names none: its `word` for the command `:race`, and
    /// its `title` for the screen.
    ///
    /// Grid and heap race each other, and any other topology races the next in `topologyOrder`. A
    /// protocol that uses no topology races the article's setup with a heap and batches.
    var usualRival: (word: String, title: String) {
        guard broadcastProtocol.usesTopology else {
            // The preset has the cluster and the load of the Gossip Glomers challenges. If this
            // scenario has others, the rival takes only the protocol of the preset.
            let preset = NamedScenario.blogHeapBatched
            let suitsPreset = ChallengeLimits.areMeant(for: self)
            let name = suitsPreset ? preset.name : preset.scenario.protocolName
            return (name, name)
        }
        let rival = overlay == .heap ? .grid : topology(offset: 1)
        return (rival.name, rival.title)
    }

    /// The name of this cluster in a race against its usual rival.
    var raceName: String {
        broadcastProtocol.usesTopology ? overlay.title : protocolName
    }

    /// The name of the protocol, such as `flood`. If values spread by gossip alone, it is the kind
    /// of gossip, such as `push-pull`.
    var protocolName: String {
        BareWord.name(of: self) ?? broadcastProtocol.rule.name
    }

    /// Returns the topology `offset` places from the current topology, skipping any that do not
    /// allow this many nodes.
    ///
    /// `own` is a graph that the user has loaded or edited. An edited grid takes the place of the
    /// grid in the order. A graph that is not based on any topology in the order comes first.
    func topology(offset: Int, own: Overlay? = nil) -> Overlay {
        var order = Self.topologyOrder.filter { $0.nodeCounts.contains(nodeCount) }

        // The order lists plain topologies, without edits and without a seed. So `own` is listed in
        // its plain form, and is substituted when the step lands there.
        let usableOwn = own?.nodeCounts.contains(nodeCount) == true ? own : nil
        let plainOwn = usableOwn?.base.unseeded
        if let plainOwn, !order.contains(plainOwn) { order.insert(plainOwn, at: 0) }

        let next = order.element(offset, after: overlay.base.unseeded)
        if let usableOwn, next == plainOwn { return usableOwn }
        return next
    }
}
