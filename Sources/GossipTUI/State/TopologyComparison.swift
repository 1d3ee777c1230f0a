import Engine

/// Two topologies, ranked by the time that a flood needs from the worst origin to the last node.
struct TopologyComparison: Hashable {
    typealias Flood = FloodProfile.Flood

    /// One of the two topologies, with a flood from the comparison's origin.
    struct Side: Hashable {
        let overlay: Overlay
        let profile: FloodProfile
        /// Nil unless both topologies are connected.
        fileprivate(set) var flood: FloodProfile.Flood?
        /// The number of nodes that each hop of `flood` reaches for the first time.
        fileprivate(set) var newNodesPerHop: [Int] = []

        /// The slowest flood; nil if the topology is not connected.
        var worstFlood: Flood? { profile.floods.max { $0.length < $1.length } }

        /// A lower rank is better: the worst flood decides, then the mean, and then the cost.
        fileprivate var rank: (Int64, Double, Int) {
            let total = profile.floods.reduce(0) { $0 + $1.length }
            let mean = Double(total) / Double(max(1, profile.floods.count))
            return (worstFlood?.length ?? .max, mean, profile.messageCount ?? 0)
        }
    }

    private(set) var winner: Side
    private(set) var loser: Side

    /// Compares two rows under the settings of `scenario`. The floods start at the loser's worst
    /// origin among those that are `usable`. O(n + links).
    init(
        _ one: TopologyTable.Row, _ other: TopologyTable.Row, in scenario: Scenario,
        usable: (NodeID) -> Bool
    ) {
        let sides = [one, other].map { Side(overlay: $0.overlay, profile: $0.profile) }
        (winner, loser) =
            sides[0].rank <= sides[1].rank ? (sides[0], sides[1]) : (sides[1], sides[0])
        guard one.nodeCount == other.nodeCount, let origin = worstOrigins(where: usable).first,
            origin.index < one.nodeCount, !loser.profile.floods.isEmpty
        else { return }
        let front = { (overlay: Overlay) -> (FloodProfile.Flood?, [Int]) in
            var variant = scenario
            (variant.overlay, variant.nodeCount) = (overlay, one.nodeCount)
            return FloodProfile.front(from: origin, in: variant)
        }
        (winner.flood, winner.newNodesPerHop) = front(winner.overlay)
        (loser.flood, loser.newNodesPerHop) = front(loser.overlay)
    }

    /// The winner and the loser.
    var sides: [Side] { [winner, loser] }

    /// The node at which the floods of both sides start; nil if there are none.
    var origin: NodeID? { loser.flood?.origin }

    /// True if no origin is worse for the loser than `origin`.
    var isFromWorstOrigin: Bool { loser.flood?.length == loser.rank.0 }

    /// The words for such an origin: `grid's worst origin`.
    var worstOriginPhrase: String {
        let name = loser.overlay.title
        return name.hasSuffix("s") || name.contains(" ")
            ? "the worst origin for \(name)" : "\(name)'s worst origin"
    }

    /// True if the topologies are equally fast at worst.
    var isTie: Bool { winner.rank.0 == loser.rank.0 }

    /// Returns the origins from which the loser is slowest, of those that are `usable`; ascending.
    private func worstOrigins(where usable: (NodeID) -> Bool) -> [NodeID] {
        let floods = loser.profile.floods.filter { usable($0.origin) }
        let longest = floods.map(\.length).max()
        return floods.filter { $0.length == longest }.map(\.origin)
    }

    /// Returns the floods in which the loser is faster than the winner is from the same origin.
    /// With `isReversed`, returns those in which the winner is faster.
    func exceptions(isReversed: Bool = false) -> [(own: Flood, other: Flood)] {
        let (own, other) = isReversed ? (winner, loser) : (loser, winner)
        let others = Dictionary(other.profile.floods.map { ($0.origin, $0) }) { first, _ in first }
        return own.profile.floods.compactMap { flood in
            others[flood.origin].flatMap { flood.length < $0.length ? (flood, $0) : nil }
        }
    }
}

extension FloodProfile.Flood {
    /// The measure by which floods are compared: microseconds, or hops if links take no time.
    var length: Int64 { time > .zero ? time.microseconds : Int64(hopCount) }
}
