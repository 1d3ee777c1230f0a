import Drawing
import Engine
import Formats
import Text

/// The sentences that a `ChangeSummary` shows after a change of topology. The summary has two bars,
/// with the measured times on the previous topology (`baseline`) and on the present one
/// (`changed`). These sentences explain the bars:
///
/// ```
/// From n0, the grid needs 8 hops and the heap 4.       first sentence: the distances
/// The heap's reach can double with each hop.           second sentence: a consequence
/// ```
///
/// Each sentence is a list of wordings, longest first, which is empty if the sentence does not
/// apply. Those about gossip and faults are in extensions.
///
/// An *origin* is the node at which a value starts. In a *flood*, each node forwards the value to
/// its neighbours.
struct TopologyExplanation {
    /// The theory: the two graphs, ranked by floods that are computed and not simulated. Its
    /// `winner` has the shorter paths, whatever the bars show.
    private let ranking: TopologyComparison
    /// The measurement behind the bars: the user's change, and the times on both topologies.
    let comparison: Comparison
    @Indirect var snapshot: ClusterSnapshot

    init(_ ranking: TopologyComparison, of comparison: Comparison, in snapshot: ClusterSnapshot) {
        self.ranking = ranking
        self.comparison = comparison
        self.snapshot = snapshot
    }

    var scenario: Scenario { snapshot.scenario }
    var graphs: Pair<TopologyTable.Row> { ranking.graphs }
    /// The `ranking` in words, from which some sentences are borrowed.
    var graphVerdict: TopologyVerdict { TopologyVerdict(ranking: ranking, snapshot: snapshot) }
    /// True if all links have the same latency, so that fewer hops mean less time.
    var hasEqualLinks: Bool { graphVerdict.hasEqualLinks }
    /// True if the nodes really flood, as the ranking assumes.
    private var protocolFloods: Bool { graphVerdict.protocolFloods }

    /// The names within a sentence: `the grid`.
    var names: Pair<String> { graphs.map(\.overlay.nameInSentence) }
    /// The bare names, for short wordings: `grid`.
    private var titles: Pair<String> { graphs.map(\.overlay.title) }

    /// True if the sides differ in more than their links.
    private var hasOtherSettings: Bool {
        let labels = comparison.change.difference.sideLabels
        return labels.changed.differsInSeveralSettings
    }

    /// True if both sides flood and differ only in their links, so that the graphs predict
    /// which side is faster.
    var areFloodsComparable: Bool { protocolFloods && !hasOtherSettings }

    // MARK: The first sentence

    /// The first sentence: the hops from the measured values' origin, or else the longest distance
    /// in each graph.
    var distanceWordings: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        return distances(from: origin, hops: hops)
    }

    /// Returns the sentence that gives the `hops` from `origin` to the last node in each graph.
    private func distances(from origin: String, hops: Pair<Int>) -> [String] {
        let start = "From \(origin), \(names.baseline) needs \(hops.baseline.grouped("hop"))"
        let end = "and \(names.changed) \(hops.changed.grouped)"
        let counts = Pair { "\(titles[$0]) \(hops[$0])" }

        // This origin must not be taken for the worst case, so say if others need more hops.
        let worstCases = Pair<String> { side in
            let profile = graphs[side].profile
            guard profile.isExact, let worst = profile.diameter, worst > hops[side] else {
                return ""
            }
            return " (up to \(worst.grouped) from other nodes)"
        }
        return [
            "\(start)\(worstCases.baseline) \(end)\(worstCases.changed).", "\(start) \(end).",
            "Hops from \(origin): \(counts.baseline), \(counts.changed).",
            "Hops: \(counts.baseline), \(counts.changed).",
        ]
    }

    /// The only origin of the measured values, and the hops from there in each graph; nil if there
    /// is no single origin, or if those hops do not explain the times.
    private var hopsFromOrigin: (name: String, hops: Pair<Int>)? {
        guard let onlyOrigin = comparison.measuredSides?.changed.origin else { return nil }

        // An undisturbed flood takes the fastest paths, and over equal links those have the fewest
        // hops.
        let takesFewestHops = hasEqualLinks && protocolFloods && !hasFault
        guard takesFewestHops else { return nil }

        guard let hops = graphs.mapBoth({ floodFromMeasuredOrigins(in: $0)?.hopCount }) else {
            return nil
        }
        return (snapshot.names[onlyOrigin], hops)
    }

    /// The sentence about the longest distance in each graph, which is usually counted in hops.
    private var longestDistances: [String] {
        // A disconnected graph has no diameter, and gets a sentence that says it is disconnected.
        guard let hops = graphs.mapBoth(\.profile.diameter) else {
            return graphVerdict.mainSentence
        }

        // If some links are slower than others, times say more than hops. But the times of both
        // graphs are computed with the present latencies, so they do not describe the baseline if
        // the user has changed the latencies too.
        let comparesTimes = !hasEqualLinks && !comparison.change.difference.changesLatencies
        return comparesTimes ? slowestPaths : farthestNodes(hops: hops)
    }

    /// The sentence that compares the times of the slowest paths; empty if they are equal.
    private var slowestPaths: [String] {
        guard !ranking.isTie else { return [] }
        let winner = ranking.winner.overlay
        let loser = ranking.loser.overlay
        return [
            "The slowest path is shorter on \(winner.nameInSentence) than on "
                + "\(loser.nameInSentence).", "\(winner.title) has shorter paths.",
        ]
    }

    /// Returns the sentence that compares the diameters of the graphs, which are `hops`.
    private func farthestNodes(hops: Pair<Int>) -> [String] {
        // In a large graph, only some origins have been searched.
        let bound = graphs.both.allSatisfy(\.profile.isExact) ? "" : "at least "
        let baselineHops = hops.baseline.grouped("hop")
        let start = "The farthest nodes are \(bound)\(baselineHops) apart"
        guard hops.baseline != hops.changed else {
            return ["\(start) on both topologies.", "At worst: \(baselineHops) on both."]
        }

        let changedHops = hops.changed.grouped
        let sentences = [
            "\(start) on \(names.baseline), and \(changedHops) on \(names.changed).",
            "At worst: \(titles.baseline) \(baselineHops), \(titles.changed) \(changedHops).",
        ]
        guard snapshot.isLargeTreeTopology else { return sentences }

        // A large tree has longer numbers. A third, shorter wording leaves room for the second
        // sentence on a screen of 80 columns.
        let counts = Pair { "\(titles[$0]) \(hops[$0].grouped)" }
        return sentences + ["Max hops: \(counts.baseline), \(counts.changed)."]
    }

    // MARK: The second sentence

    /// The second sentence: the first of these facts that applies.
    var consequenceWordings: [String] {
        let facts = [
            graphVerdict.hintAfterFruitlessLinkEdit,  // The user has edited links, and gained no speed.
            detourWarning,  // A node is down.
            otherSettingsWarning, luckyOriginWarning, extraMessages, heapDoubling,
        ]
        return facts.first { !$0.isEmpty } ?? []
    }

    /// A warning if the shorter paths may lose, because the sides differ in more than their links.
    private var otherSettingsWarning: [String] {
        guard hasOtherSettings else { return [] }
        return [
            "Other settings differ too, so the paths alone do not decide.",
            "Other settings differ too.",
        ]
    }

    /// A warning if the values started at a node from which the loser needs no more hops than the
    /// winner. The bars then do not show that the loser has longer paths from other nodes.
    private var luckyOriginWarning: [String] {
        guard !ranking.isTie, let hops = hopsFromOrigin?.hops else { return [] }
        let loser = ranking.winningSide.opposite
        guard hops[loser] <= hops[loser.opposite], let worst = graphs[loser].profile.diameter else {
            return []
        }

        let name = names[loser]
        return [
            "That origin is lucky: from others, \(name) needs up to \(worst.grouped) hops.",
            "From elsewhere, \(name) needs up to \(worst.grouped).",
        ]
    }

    /// The price of the shorter paths, if they take more messages. The counts are those of a flood
    /// that sends each value on its own, so they do not apply to batches.
    private var extraMessages: [String] {
        guard areFloodsComparable, !snapshot.sendsBatches, !ranking.isTie,
            let winnerCounts = ranking.winner.profile.hops?.floodMessageCounts,
            let loserCounts = ranking.loser.profile.hops?.floodMessageCounts,
            winnerCounts.lowerBound > loserCounts.upperBound
        else { return [] }

        let winner = ranking.winner.overlay.nameInSentence
        return [
            "However, \(winner) sends \(winnerCounts.grouped) messages per value instead "
                + "of \(loserCounts.grouped).", "But \(winner) sends more messages.",
        ]
    }

    /// True if the graphs have the same nodes, both are connected, and a value can start at a node
    /// whose flood was computed.
    private var areGraphsComparable: Bool { ranking.origin != nil }

    /// The reason for the heap's short paths.
    private var heapDoubling: [String] {
        let heapWins = ranking.winner.overlay == .heap && !ranking.isTie
        guard heapWins, areGraphsComparable, hasEqualLinks else { return [] }

        // The map of a large heap already shows how the reach doubles, so the sentence compares the
        // growth instead. With n nodes, the grid needs about 2√n hops, and the heap log₂ n from its
        // root.
        if snapshot.isLargeTreeTopology, ranking.loser.overlay == .grid {
            return [
                "With 4 times the nodes, the heap needs 2 more hops, and the grid about twice as "
                    + "many.",
                "4 times the nodes add 2 hops to the heap, but double those of the grid.",
                "4x the nodes add 2 hops here, but double the grid's.",
            ]
        }
        return [
            "In the heap, each hop reaches up to twice as many nodes as the hop before.",
            "The heap's reach can double with each hop.",
        ]
    }

    /// Returns the computed flood in `graph` from the measured values' origin, or the slowest flood
    /// if they have several origins. Nil if none is known: in a large graph, floods are computed
    /// from only some origins.
    func floodFromMeasuredOrigins(in graph: TopologyTable.Row) -> FloodProfile.Flood? {
        guard let origins = comparison.controlRunResult?.origins else { return nil }
        let floods = graph.profile.floods.filter { origins.contains($0.origin) }
        return floods.max { $0.timeOrHopCount < $1.timeOrHopCount }
    }
}
