import Drawing
import Engine
import Formats
import Text

/// The sentences of a `ChangeSummary` that explain the measured times of two topologies: the
/// previous (`baseline`) and the present (`changed`). Each comes in several lengths, longest first,
/// and is empty if it does not apply.
///
/// The usual first sentence is `distances`, and the second `consequence`. They state facts of the
/// graphs, which hold under any protocol and any fault, and leave it to the bars to give a time or
/// name a winner. Other sentences replace them if gossip or a fault has distorted the times.
///
/// The *winner* and the *loser* here are those by the graphs alone, as `TopologyComparison` ranks
/// them. A *shortcut* is a delivery that gossip made before the dissemination did.
struct TopologyExplanation {
    private let topologies: TopologyComparison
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
    private var titles: Pair<String> { graphs.map(\.overlay.title) }

    /// True if the sides differ in more than their links.
    private var hasOtherSettings: Bool {
        comparison.change.difference.names.changed.differsInSeveralSettings
    }

    /// True if both sides flood and differ only in their links, so that the graphs decide.
    private var isDecidedByGraphs: Bool { verdict.isAboutFlood && !hasOtherSettings }

    // MARK: The graphs

    /// The hops that explain the bars: those from the only origin, or else the `longestDistances`.
    var distances: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        let start = "From \(origin), \(names.baseline) needs \(hops.baseline.grouped("hop"))"
        let end = "and \(names.changed) \(hops.changed.grouped)"
        let counts = Pair { "\(titles[$0]) \(hops[$0])" }

        // Add the worst case if it is longer, so that the reader does not take this origin for it.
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
            verdict.isAboutFlood, faultClause == nil,
            let hops = graphs.mapBoth({ slowestFlood(in: $0)?.hopCount })
        else { return nil }
        return (snapshot.names[origin], hops)
    }

    /// The longest distance in each graph. Where links differ, that is a time, unless the sides
    /// have different latencies: the graphs' times are computed for the present network only.
    private var longestDistances: [String] {
        guard let hops = graphs.mapBoth(\.profile.diameter) else { return verdict.result }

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

        // A large tree has larger numbers, and needs a shorter form to leave room for `doubling` on
        // a screen of 80 columns.
        let counts = Pair { "\(titles[$0]) \(hops[$0].grouped)" }
        return sentences + ["Max hops: \(counts.baseline), \(counts.changed)."]
    }

    /// The most useful fact after the `distances`.
    var consequence: [String] {
        let facts = [verdict.remainingGap, detour, otherSettings, luckyOrigin, cost, doubling]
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

    /// A warning if the only origin hides the longer paths of one graph.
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
    private var cost: [String] {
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
    private var doubling: [String] {
        guard topologies.winner.overlay == .heap, topologies.origin != nil, !topologies.isTie,
            verdict.countsHops
        else { return [] }

        // The map of a large heap shows the doubling itself, but not how the grid would grow: its
        // paths have about 2√n hops, and those of the heap log₂ n.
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

    /// Returns a remark on one of the `maxima`, if gossip has made it longer or shorter than the
    /// links explain.
    func gossipRemark(on maxima: Pair<TimeSpan>, _ measure: LatencyMeasure) -> [String] {
        guard let figures = comparison.result?.sides else { return [] }
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }

        // Gossip has either sped a side up by a shortcut, or delivered its slowest value.
        let shortened = figures.sides(where: \.hasShortcut).filter {
            isTooFast($0, among: maxima, measure)
        }
        let waiting = figures.sides(where: \.isSlowestByGossip).filter { !shortened.contains($0) }

        // Under a fault, the wait for gossip is reported first, for the slower side.
        if let faultClause, let side = waiting.max(by: { maxima[$0] < maxima[$1] }) {
            let fact = "The \(times[side]) on \(names[side]) includes a wait for gossip"
            return ["\(fact), because \(faultClause).", "\(fact)."]
        }

        guard let side = shortened.first else { return [] }
        guard shortened.count == 1 else {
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

        // A random latency or a stable latency may be lower without any gossip.
        let latency = scenario.network.latency
        let isExact = verdict.countsHops && latency.distribution == .constant && measure != .stable
        return isExact && maxima[side] < latency.mean * Int64(flood.hopCount)
    }

    /// Returns true if a `side` has the longer path, but not the longer time.
    private func shouldHaveLost(_ side: ComparisonSide, among maxima: Pair<TimeSpan>) -> Bool {
        let other = side.opposite
        guard isDecidedByGraphs, faultClause == nil, let floods = graphs.mapBoth(slowestFlood),
            floods[side].length > floods[other].length
        else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
    }

    // MARK: Faults

    /// The lasting fault that both sides have met, as a clause; nil if there is none.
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

    /// Returns the sentence on the values of the `sides` that some node lacks.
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
        guard graphs.both.allSatisfy({ $0.profile.diameter != nil }) else { return verdict.result }
        guard let faultClause, !scenario.broadcastProtocol.repairsLosses else { return [] }
        return [
            "That is because \(faultClause), and gossip is off.", "That is because \(faultClause).",
        ]
    }
}
