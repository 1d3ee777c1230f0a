import Drawing
import Engine
import Formats
import Text

/// The sentences that explain the two bars of a `ChangeSummary` after a change of topology:
///
/// ```
/// From n0, the grid needs 8 hops and the heap 4.       first sentence: the distances
/// The heap's reach can double with each hop.           second sentence: a consequence
/// ```
///
/// A sentence has no wordings if it does not apply. Faults and gossip may call for other sentences.
struct TopologyExplanation {
    /// The theory: the two graphs, ranked by floods that are computed and not simulated. Its
    /// `winner` has the shorter paths, whatever the bars show.
    private let prediction: TopologyComparison
    /// The experiment behind the bars: the user's change, and the times on both topologies.
    let measurement: Comparison
    @Indirect var snapshot: ClusterSnapshot

    init(_ prediction: TopologyComparison, of measurement: Comparison, in snapshot: ClusterSnapshot)
    {
        self.prediction = prediction
        self.measurement = measurement
        self.snapshot = snapshot
    }

    var scenario: Scenario { snapshot.scenario }
    var graphs: Pair<TopologyTable.Row> { prediction.graphs }
    private var verdict: TopologyVerdict {
        TopologyVerdict(ranking: prediction, snapshot: snapshot)
    }
    /// True if all links have the same mean latency, so that fewer hops usually mean less time.
    var hasEqualLinks: Bool { scenario.network.hasSingleMeanLatency }
    /// True if the nodes really flood, as the prediction assumes.
    private var protocolFloods: Bool { scenario.broadcastProtocol.rule.floods }

    /// The names within a sentence: `the grid`.
    var names: Pair<String> { graphs.map(\.topology.nameInSentence) }
    /// The bare names, for short wordings: `grid`.
    private var titles: Pair<String> { graphs.map(\.topology.title) }

    private var hasOtherSettings: Bool { measurement.change.difference.changesSeveralSettings }

    /// True if both sides flood and differ only in their links. The graphs then usually predict
    /// which side is faster.
    var areFloodsComparable: Bool { protocolFloods && !hasOtherSettings }

    /// The value that demonstrates the change in a cluster without a control run, and the time that
    /// it would take in the previous topology. Nil if that time cannot be computed.
    var computedBaseline: (value: Comparison.FirstValue, time: TimeSpan)? {
        guard snapshot.floodsAsComputed, hasEqualLinks, !hasOtherSettings,
            !snapshot.disturbances.hasFaults, let value = measurement.firstValue,
            value.origin == prediction.origin,
            let hopCount = graphs.baseline.hopCount(from: value.origin)
        else { return nil }
        return (value, scenario.network.latency.mean * Int64(hopCount))
    }

    // MARK: The origins of the measured values

    private var controlRun: ControlledResult? { measurement.controlRunResult }

    /// Returns the computed flood in `graph` from the measured values' origin, or the slowest flood
    /// if they have several origins. Nil if none is known: in a large graph, floods are computed
    /// from only some origins.
    func floodFromMeasuredOrigins(in graph: TopologyTable.Row) -> FloodProfile.Flood? {
        guard let origins = controlRun?.origins else { return nil }
        let floods = graph.profile.floods.filter { origins.contains($0.origin) }
        return floods.max { $0.timeOrHopCount < $1.timeOrHopCount }
    }

    /// The name of the node at which all measured values began, and the hops from there to the last
    /// node in each graph; nil if there is no such node, or if those hops do not explain the times.
    private var hopsFromOrigin: (name: String, hops: Pair<Int>)? {
        guard let origin = controlRun?.origin ?? computedBaseline?.value.origin else { return nil }

        // An undisturbed flood takes the fastest paths, and over equal links those have the fewest
        // hops.
        let takesFewestHops = hasEqualLinks && protocolFloods && !hasFault
        guard takesFewestHops else { return nil }

        guard let hops = graphs.mapBoth({ $0.hopCount(from: origin) }) else { return nil }
        return (snapshot.names[origin], hops)
    }

    // MARK: The first sentence

    /// The hops from the measured values' origin, or else the longest distance in each graph.
    var distanceWordings: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        return distances(from: origin, hops: hops)
    }

    private func distances(from origin: String, hops: Pair<Int>) -> [String] {
        let start =
            "From \(origin), \(names.baseline) needs \(hops.baseline.groupedWithNoun("hop"))"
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

    /// The sentence about the longest distance in each graph, which is usually counted in hops.
    private var longestDistances: [String] {
        // A disconnected graph has no diameter. The verdict then says that it is disconnected.
        guard let hops = graphs.mapBoth(\.profile.diameter) else {
            return verdict.mainWordings
        }

        if hasEqualLinks { return farthestNodes(hops: hops) }

        // Over unequal links, times say more than hops. But both graphs are timed with the present
        // latencies, which is wrong for the baseline if the user has changed the latencies too.
        let areTimesValid = !measurement.change.difference.changesLatencies
        return areTimesValid ? slowestPaths : farthestNodes(hops: hops)
    }

    /// The sentence that compares the times of the slowest paths; empty if they are equal.
    private var slowestPaths: [String] {
        guard !prediction.isTie else { return [] }
        let winner = prediction.winner.topology
        let loser = prediction.loser.topology
        return [
            "The slowest path is shorter on \(winner.nameInSentence) than on "
                + "\(loser.nameInSentence).", "\(winner.title) has shorter paths.",
        ]
    }

    /// Returns the sentence that compares the diameters of the graphs, which are `hops`.
    private func farthestNodes(hops: Pair<Int>) -> [String] {
        // An inexact profile covers only some origins, so the true diameter may be larger.
        let bound = graphs.both.allSatisfy(\.profile.isExact) ? "" : "at least "
        let baselineHops = hops.baseline.groupedWithNoun("hop")
        let start = "The farthest nodes are \(bound)\(baselineHops) apart"
        guard hops.baseline != hops.changed else {
            return ["\(start) on both topologies.", "At worst: \(baselineHops) on both."]
        }

        let changedHops = hops.changed.grouped
        let sentences = [
            "\(start) on \(names.baseline), and \(changedHops) on \(names.changed).",
            "At worst: \(titles.baseline) \(baselineHops), \(titles.changed) \(changedHops).",
        ]

        // In a large, tree-shaped topology, such as a heap of 1,000 nodes, the numbers have more
        // digits. A third, shorter wording then leaves room for the second sentence in 80 columns.
        guard snapshot.isLargeTreeTopology else { return sentences }
        let counts = Pair { "\(titles[$0]) \(hops[$0].grouped)" }
        return sentences + ["Max hops: \(counts.baseline), \(counts.changed)."]
    }

    // MARK: The second sentence

    /// The one fact to add to the distances: the first of these that applies.
    var consequenceWordings: [String] {
        let facts = [
            verdict.linkHintWordings, detourWarning, otherSettingsWarning,
            luckyOriginWarning, extraMessages, heapDoubling,
        ]
        return facts.first { !$0.isEmpty } ?? []
    }

    /// A warning if the shorter paths may lose, because more than the links has changed.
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
        guard !prediction.isTie, let hops = hopsFromOrigin?.hops else { return [] }
        let winner = prediction.winningSide
        let loser = winner.opposite
        guard hops[loser] <= hops[winner], let worst = graphs[loser].profile.diameter else {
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
        guard areFloodsComparable, !snapshot.sendsBatches, !prediction.isTie,
            let winnerCounts = prediction.winner.profile.hops?.floodMessageCounts,
            let loserCounts = prediction.loser.profile.hops?.floodMessageCounts,
            winnerCounts.lowerBound > loserCounts.upperBound
        else { return [] }

        let winner = prediction.winner.topology.nameInSentence
        return [
            "However, \(winner) sends \(winnerCounts.grouped) messages per value instead "
                + "of \(loserCounts.grouped).", "But \(winner) sends more messages.",
        ]
    }

    /// The growth of the heap's lead. With n nodes, the grid needs about 2√n hops, and the heap
    /// log₂ n from its root.
    static let growthWordings = [
        "With 4 times the nodes, the heap needs only 2 more hops, but the grid's hops double.",
        "4 times the nodes add 2 hops to the heap, but double those of the grid.",
        "4x the nodes: heap +2 hops, the grid's hops double.",
    ]

    /// The reason for the heap's short paths.
    private var heapDoubling: [String] {
        let heapWins = prediction.winner.topology == .heap && !prediction.isTie
        guard heapWins, prediction.areGraphsComparable, hasEqualLinks else { return [] }

        // The map of a large heap already shows how the reach doubles, so against the grid the
        // sentence compares the growth instead.
        let mapShowsDoubling = snapshot.isLargeTreeTopology
        if mapShowsDoubling, prediction.loser.topology == .grid { return Self.growthWordings }
        return [
            "In the heap, each hop reaches up to twice as many nodes as the hop before.",
            "The heap's reach can double with each hop.",
        ]
    }

    // MARK: Faults
    //
    // The control run replays the same values with the same nodes down.

    var hasFault: Bool { faultClause != nil }

    /// The fault as a clause that can follow "because"; nil if there is none.
    var faultClause: String? {
        if let downNodesClause { return downNodesClause }
        return scenario.network.loss > 0 ? "messages get lost" : nil
    }

    /// `n3 is down`; nil unless a node was down while the values spread.
    private var downNodesClause: String? {
        guard let replay = measurement.controlRunResult, replay.hasDownNodes else { return nil }

        // The replay tells that some node was down, but not which. So name the nodes that are down
        // now. There are none if all have restarted since.
        let down = Array(snapshot.downNodes)
        return switch down.count {
        case 0: "a node was down"
        case 1: "\(snapshot.names[down[0]]) is down"
        default: "\(down.count.grouped) nodes are down"
        }
    }

    /// A warning that values may not take the shortest paths, because a node was down.
    private var detourWarning: [String] {
        guard let downNodesClause else { return [] }
        return [
            "Values may need a detour, because \(downNodesClause).", "Also, \(downNodesClause).",
        ]
    }

    /// Returns the sentence that says on which topology values have not reached every node. The
    /// caller has checked that this is so on at least one.
    func missedNodesWordings(of values: Pair<ComparedValues>) -> [String] {
        let sidesWithMisses = values.sides(where: \.hasMisses)
        guard sidesWithMisses.count == 1, let side = sidesWithMisses.first else {
            return ["On both topologies, some nodes lack values.", "Some nodes lack values."]
        }

        let count = values[side].lateOrMissingValueCount
        let fact =
            "\(count.groupedWithNoun("value has", plural: "values have")) not reached every node."
        return ["On \(names[side]), \(fact)", "Some nodes lack values."]
    }

    /// The reason why some nodes lack values; empty if it is not known.
    var causeOfMisses: [String] {
        // A disconnected graph has no diameter. It is reason enough, and the prediction names it.
        let areBothConnected = graphs.both.allSatisfy { $0.profile.diameter != nil }
        guard areBothConnected else { return verdict.mainWordings }

        // A protocol that repairs losses, for example by gossip, should make up for a fault. So the
        // fault is blamed only if the protocol has no such repair.
        guard let faultClause, !scenario.broadcastProtocol.hasFullLossRepair else { return [] }
        return [
            "That is because \(faultClause), and gossip is off.", "That is because \(faultClause).",
        ]
    }
}

extension ComparedValues {
    fileprivate var hasMisses: Bool { backlog.hasMissing }

    fileprivate var lateOrMissingValueCount: Int { lateOrMissingCount(.lastNode) }
}
