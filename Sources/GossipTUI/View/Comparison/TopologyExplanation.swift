import Drawing
import Engine
import Formats
import Text

/// The sentences that a `ChangeSummary` shows after a change of topology. The summary has two bars,
/// with the measured times on the previous topology (`baseline`) and on the present one
/// (`changed`). These sentences explain the bars:
///
/// ```
/// From n0, the grid needs 8 hops and the heap 4.       distances
/// The heap's reach can double with each hop.           consequence
/// ```
///
/// Both usually state facts of the graphs; the bars give the times and decide which side was
/// faster. If
/// gossip or a fault has distorted the times, the summary uses `gossipRemark`, or `missedNodes` and
/// `causeOfMisses`. Each sentence is a list of wordings, longest first, which is empty if the
/// sentence does not apply.
///
/// The *winner* and the *loser* in this file are those by the graphs alone, as `TopologyComparison`
/// ranks them. An *origin* is the node at which a value starts. A *shortcut* is a delivery that
/// gossip made before the protocol's usual forwarding did.
struct TopologyExplanation {
    /// The two graphs, with the floods that were computed for them.
    private let topologies: TopologyComparison
    /// The change of settings, with the values that were measured on both sides.
    private let comparison: Comparison
    @Indirect private var snapshot: ClusterSnapshot

    init(_ topologies: TopologyComparison, of comparison: Comparison, in snapshot: ClusterSnapshot)
    {
        self.topologies = topologies
        self.comparison = comparison
        self.snapshot = snapshot
    }

    private var scenario: Scenario { snapshot.scenario }
    private var graphs: Pair<TopologyTable.Row> { topologies.graphs }
    private var verdict: TopologyVerdict {
        TopologyVerdict(comparison: topologies, snapshot: snapshot)
    }

    /// The names within a sentence: `the grid`.
    private var names: Pair<String> { graphs.map(\.overlay.nameInSentence) }
    /// The bare names, for short wordings: `grid`.
    private var titles: Pair<String> { graphs.map(\.overlay.title) }

    /// True if the sides differ in more than their links.
    private var hasOtherSettings: Bool {
        comparison.change.difference.names.changed.differsInSeveralSettings
    }

    /// True if both sides flood and differ only in their links, so that the graphs decide.
    private var isDecidedByGraphs: Bool { verdict.isAboutFlood && !hasOtherSettings }

    // MARK: The graphs

    /// The first sentence. It gives the `hopsFromOrigin` if those apply, and otherwise the
    /// `longestDistances`.
    var distances: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        let start = "From \(origin), \(names.baseline) needs \(hops.baseline.grouped("hop"))"
        let end = "and \(names.changed) \(hops.changed.grouped)"
        let counts = Pair { "\(titles[$0]) \(hops[$0])" }

        // If other origins need more hops, say so. The reader might otherwise take the hops from
        // this origin for the worst case.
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
    /// are several, or if the values need not follow the shortest paths.
    private var hopsFromOrigin: (name: String, hops: Pair<Int>)? {
        guard let origin = comparison.sides?.changed.origin, verdict.countsHops,
            verdict.isAboutFlood, !hasFault,
            let hops = graphs.mapBoth({ slowestFlood(in: $0)?.hopCount })
        else { return nil }
        return (snapshot.names[origin], hops)
    }

    /// The sentence about the longest distance in each graph, which is usually counted in hops.
    private var longestDistances: [String] {
        // A disconnected graph has no diameter, which the verdict reports.
        guard let hops = graphs.mapBoth(\.profile.diameter) else { return verdict.result }

        // If some links are slower than others, times say more than hops. But the times of both
        // graphs are computed with the present latencies, so they do not describe the baseline if
        // the user has changed the latencies too.
        let comparesTimes = !verdict.countsHops && !comparison.change.difference.changesLatencies
        if comparesTimes {
            guard !topologies.isTie else { return [] }
            let winner = topologies.winner.overlay
            let loser = topologies.loser.overlay
            return [
                "The slowest path is shorter on \(winner.nameInSentence) than on "
                    + "\(loser.nameInSentence).", "\(winner.title) has shorter paths.",
            ]
        }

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
        guard snapshot.isLargeTree else { return sentences }

        // A large tree has longer numbers. It gets a third, shorter wording, so that the next
        // sentence, `heapDoubling`, still fits on a screen of 80 columns.
        let counts = Pair { "\(titles[$0]) \(hops[$0].grouped)" }
        return sentences + ["Max hops: \(counts.baseline), \(counts.changed)."]
    }

    /// The second sentence: the first of these facts that applies.
    var consequence: [String] {
        let facts = [
            verdict.remainingGap, detour, otherSettings, luckyOrigin, extraMessages, heapDoubling,
        ]
        return facts.first { !$0.isEmpty } ?? []
    }

    /// A warning if the shorter paths may lose, because the sides differ in more than their links.
    private var otherSettings: [String] {
        guard hasOtherSettings else { return [] }
        return [
            "Other settings differ too, so the paths alone do not decide.",
            "Other settings differ too.",
        ]
    }

    /// A warning if the values started at a node from which the loser needs no more hops than the
    /// winner. The bars then do not show that the loser has longer paths from other nodes.
    private var luckyOrigin: [String] {
        guard !topologies.isTie, let hops = hopsFromOrigin?.hops else { return [] }
        let loser = topologies.winningSide.opposite
        guard hops[loser] <= hops[loser.opposite], let worst = graphs[loser].profile.diameter else {
            return []
        }

        let name = names[loser]
        return [
            "That origin is lucky: from others, \(name) needs up to \(worst.grouped) hops.",
            "From elsewhere, \(name) needs up to \(worst.grouped).",
        ]
    }

    /// The price of the shorter paths, if they take more messages.
    private var extraMessages: [String] {
        guard isDecidedByGraphs, !snapshot.sendsBatches, !topologies.isTie,
            let winnerCounts = topologies.winner.profile.hops?.floodMessageCounts,
            let loserCounts = topologies.loser.profile.hops?.floodMessageCounts,
            winnerCounts.lowerBound > loserCounts.upperBound
        else { return [] }

        let winner = topologies.winner.overlay.nameInSentence
        return [
            "However, \(winner) sends \(winnerCounts.grouped) messages per value instead "
                + "of \(loserCounts.grouped).", "But \(winner) sends more messages.",
        ]
    }

    /// The reason for the heap's short paths.
    private var heapDoubling: [String] {
        let heapWins = topologies.winner.overlay == .heap && !topologies.isTie
        let canShowDifference = topologies.origin != nil
        guard heapWins, canShowDifference, verdict.countsHops else { return [] }

        // The map of a large heap already shows how the reach doubles, so the sentence compares the
        // growth instead. With n nodes, the grid needs about 2√n hops, and the heap log₂ n from its
        // root.
        if snapshot.isLargeTree, topologies.loser.overlay == .grid {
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

    /// Returns the slowest flood in `graph` from the origins of the measured values; nil if a large
    /// graph was not searched from any of them.
    private func slowestFlood(in graph: TopologyTable.Row) -> FloodProfile.Flood? {
        guard let origins = comparison.result?.origins else { return nil }
        let floods = graph.profile.floods.filter { origins.contains($0.origin) }
        return floods.max { $0.length < $1.length }
    }

    // MARK: Gossip

    /// Returns a remark if gossip has made a side's time longer or shorter than its links explain.
    /// `maxima` are the times of the two bars: the longest latency on each side, by `measure`.
    func gossipRemark(on maxima: Pair<TimeSpan>, _ measure: LatencyMeasure) -> [String] {
        guard let figures = comparison.result?.sides else { return [] }
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }

        let spedUpSides = figures.sides(where: \.hasShortcut).filter {
            isTooFast($0, among: maxima, measure)
        }
        // On these sides, the slowest value had to wait until gossip brought it to its last node.
        let delayedSides = figures.sides(where: \.isSlowestByGossip).filter {
            !spedUpSides.contains($0)
        }

        // A delay is reported only if a fault explains it. Of two delayed sides, take the slower.
        if let faultClause, let side = delayedSides.max(by: { maxima[$0] < maxima[$1] }) {
            let fact = "The \(times[side]) on \(names[side]) includes a wait for gossip"
            return ["\(fact), because \(faultClause).", "\(fact)."]
        }

        guard let side = spedUpSides.first else { return [] }
        guard spedUpSides.count == 1 else {
            return [
                "The \(times.baseline) and the \(times.changed) are luck: gossip found shortcuts.",
                "Both are luck: gossip found shortcuts.",
            ]
        }
        return [
            "The \(times[side]) on \(names[side]) is luck: gossip found a shortcut.",
            "\(times[side]) is luck: gossip found a shortcut.",
        ]
    }

    /// Returns true if the side with the longer paths has won or tied, and has had a shortcut.
    func isDecidedByGossip(_ maxima: Pair<TimeSpan>) -> Bool {
        guard let figures = comparison.result?.sides else { return false }
        return figures.sides(where: \.hasShortcut).contains { shouldHaveLost($0, among: maxima) }
    }

    /// Returns true if the maximum of a `side` is lower than its hops suggest.
    private func isTooFast(
        _ side: ComparisonSide, among maxima: Pair<TimeSpan>, _ measure: LatencyMeasure
    ) -> Bool {
        if shouldHaveLost(side, among: maxima) { return true }
        guard isDecidedByGraphs, let flood = slowestFlood(in: graphs[side]) else { return false }

        // The product of hops and latency is a lower bound only if each hop takes the same time. It
        // does not bound a stable latency either, which is estimated from the clients' reads.
        let latency = scenario.network.latency
        let hasLowerBound =
            verdict.countsHops && latency.distribution == .constant && measure != .stable
        return hasLowerBound && maxima[side] < latency.mean * Int64(flood.hopCount)
    }

    /// Returns true if a `side` has the longer path, but not the longer time.
    private func shouldHaveLost(_ side: ComparisonSide, among maxima: Pair<TimeSpan>) -> Bool {
        let other = side.opposite
        guard isDecidedByGraphs, !hasFault, let floods = graphs.mapBoth(slowestFlood),
            floods[side].length > floods[other].length
        else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
    }

    // MARK: Faults

    /// True if a node was down while the values spread, or if the network loses messages.
    private var hasFault: Bool { faultClause != nil }

    /// The fault as a clause that can follow "because"; nil if there is none.
    private var faultClause: String? {
        if let downNodesClause { return downNodesClause }
        return scenario.network.loss > 0 ? "messages get lost" : nil
    }

    /// `n3 is down`; nil unless a node was down while the values spread.
    private var downNodesClause: String? {
        guard comparison.result?.hasDownNodes == true else { return nil }
        let down = Array(snapshot.downNodes)
        return switch down.count {
        case 0: "a node was down"
        case 1: "\(snapshot.names[down[0]]) is down"
        default: "\(down.count.grouped) nodes are down"
        }
    }

    /// A warning that values may not take the shortest paths, because a node was down.
    private var detour: [String] {
        guard let downNodesClause else { return [] }
        return [
            "Values may need a detour, because \(downNodesClause).", "Also, \(downNodesClause).",
        ]
    }

    /// Returns the sentence for a comparison in which values have not reached every node, on one
    /// side or on both.
    func missedNodes(of sides: Pair<ComparedValues>) -> [String] {
        let failing = sides.sides(where: \.backlog.isDisturbed)
        guard failing.count == 1, let side = failing.first else {
            return ["On both topologies, some nodes lack values.", "Some nodes lack values."]
        }
        let count = sides[side].heldUpCount(.lastNode)
        let fact = "\(count.grouped("value has", plural: "values have")) not reached every node."
        return ["On \(names[side]), \(fact)", "Some nodes lack values."]
    }

    /// The reason why some nodes lack values; empty if it is not known.
    var causeOfMisses: [String] {
        let areBothConnected = graphs.both.allSatisfy { $0.profile.diameter != nil }
        guard areBothConnected else { return verdict.result }
        guard let faultClause, !scenario.broadcastProtocol.repairsLosses else { return [] }
        return [
            "That is because \(faultClause), and gossip is off.", "That is because \(faultClause).",
        ]
    }
}
