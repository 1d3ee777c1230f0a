import Engine
import Formats

/// The order in which the key `t` steps through the topologies, and the default rival in a race,
/// which is usually the next topology in that order.
extension Scenario {
    /// The topologies, with the most instructive first: the article's three, then the extremes,
    /// then the other built-in ones, and last the generators with their default arguments.
    static let topologyOrder: [ClusterTopology] = {
        let first: [ClusterTopology] = [.grid, .heap, .ring, .line, .star, .tree4, .chords, .total]
        return first + ClusterTopology.all.filter { !first.contains($0) }
            + GraphGenerator.all.compactMap { ClusterTopology.named($0.name) }
    }()

    /// The cluster to race against if the user names none: its `word` for the command `:race`, and
    /// its `title` for the screen.
    ///
    /// A topology races the next in `topologyOrder`, except that the heap races the grid.
    var usualRival: (word: String, title: String) {
        guard broadcastProtocol.usesTopology else {
            let name = rivalOfProtocolWithoutTopology
            return (name, name)
        }
        let rival = topology == .heap ? .grid : topology(offset: 1)
        return (rival.name, rival.title)
    }

    /// The rival of a protocol that ignores the topology, and so would tie with any other topology.
    ///
    /// It is the preset with the article's solution to the challenges.
    private var rivalOfProtocolWithoutTopology: String {
        let preset = NamedScenario.blogHeapBatched
        let hasClusterAndLoadOfPreset = ChallengeLimits.areMeant(for: self)
        if hasClusterAndLoadOfPreset { return preset.name }

        // The whole preset would bring a different setup into the race, so take only its protocol.
        return preset.scenario.protocolName
    }

    /// The name of this cluster in a race against its usual rival.
    var raceName: String {
        broadcastProtocol.usesTopology ? topology.title : protocolName
    }

    /// The name of the way in which values spread: a kind of gossip such as `push-pull`, or a rule
    /// for forwarding them such as `flood`.
    var protocolName: String { gossipOnlyModeName ?? broadcastProtocol.rule.name }

    /// The kind of gossip, if values spread by gossip alone; otherwise nil.
    private var gossipOnlyModeName: String? { BareWord.gossipOnlyModeName(of: self) }

    /// Returns the topology `offset` places from the current topology, wrapping around, and
    /// skipping any that do not allow this many nodes. If the current topology has no place in the
    /// order, returns the first.
    ///
    /// `own` is a graph that the user has loaded or edited. It takes the place of its unedited
    /// form in the order, or comes first if that form has no place:
    ///
    ///     no own graph     grid, heap, ring, …
    ///     an edited heap   grid, own, ring, …
    ///     a loaded graph   own, grid, heap, ring, …
    func topology(offset: Int, own: ClusterTopology? = nil) -> ClusterTopology {
        var order = Self.topologyOrder.filter { $0.nodeCounts.contains(nodeCount) }
        guard let own, own.nodeCounts.contains(nodeCount) else {
            return order.element(offset, after: topology.entryInOrder)
        }

        let ownEntry = own.entryInOrder
        if !order.contains(ownEntry) { order.insert(ownEntry, at: 0) }
        let nextEntry = order.element(offset, after: topology.entryInOrder)
        return nextEntry == ownEntry ? own : nextEntry
    }
}

extension ClusterTopology {
    /// The entry that stands for this topology in the order: the topology without the user's edits
    /// and without a seed of its own. For a grid with an added link, it is the plain grid.
    fileprivate var entryInOrder: ClusterTopology { base.withDefaultSeed }
}
