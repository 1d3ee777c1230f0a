import Drawing
import Engine
import Text

/// The sentences that explain the measured times of two topologies. Each comes in several lengths,
/// longest first, and is empty if it does not apply.
///
/// They state facts of the graphs, which hold under any protocol and any fault. Only the bars give
/// a time, or name a winner.
struct TopologyExplanation {
    private let comparison: TopologyComparison
    private let change: LatestChange.Comparison
    @Indirect private var snapshot: ClusterSnapshot
    /// The old and the new topology, in the order of the bars.
    private let graphs: [TopologyComparison.Side]

    init(
        _ comparison: TopologyComparison, after change: LatestChange.Comparison,
        in snapshot: ClusterSnapshot
    ) {
        self.comparison = comparison
        self.change = change
        self.snapshot = snapshot
        let isWinnerNew = comparison.winner.overlay == snapshot.scenario.overlay
        graphs = isWinnerNew ? comparison.sides.reversed() : comparison.sides
    }

    private var scenario: Scenario { snapshot.scenario }
    private var verdict: TopologyVerdict {
        TopologyVerdict(comparison: comparison, snapshot: snapshot)
    }

    /// The names within a sentence, `the grid`, in the order of `graphs`.
    private var names: [String] { graphs.map(\.overlay.nameInSentence) }

    /// True if both sides flood and differ only in their links, so that the graphs decide.
    private var isDecidedByGraphs: Bool {
        verdict.isAboutFlood && !SettingName.pair(change.baseline, scenario)[0].isCombination
    }

    // MARK: The graphs

    /// The hops that explain the bars: those from the only origin, or else the `longestDistances`.
    var distances: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        let titles = graphs.map(\.overlay.title)
        let short = "Hops from \(origin): \(titles[0]) \(hops[0]), \(titles[1]) \(hops[1])."
        let old = "From \(origin), \(names[0]) needs \(hops[0].grouped("hop"))"
        let new = "and \(names[1]) \(hops[1].grouped)"

        // One origin must not be taken for the worst case.
        let worstCases = zip(graphs, hops).map { graph, own -> String in
            guard graph.profile.isExact, let worst = graph.profile.diameter, worst > own else {
                return ""
            }
            return " (up to \(worst.grouped) from other nodes)"
        }
        return ["\(old)\(worstCases[0]) \(new)\(worstCases[1]).", "\(old) \(new).", short]
    }

    /// The only origin of the measured values, and the hops from there in each graph; nil if there
    /// are several, or if the values need not follow the shortest paths.
    private var hopsFromOrigin: (name: String, hops: [Int])? {
        let hops = graphs.indices.compactMap { slowestFlood(on: $0)?.hopCount }
        guard let origin = change.sides?.since.origin, hops.count == 2, verdict.countsHops,
            verdict.isAboutFlood, fault == nil
        else { return nil }
        return (snapshot.names[origin], hops)
    }

    /// The longest distance in each graph.
    private var longestDistances: [String] {
        guard let old = graphs[0].profile.diameter, let new = graphs[1].profile.diameter else {
            return verdict.result
        }
        guard verdict.countsHops else {
            guard !comparison.isTie else { return [] }
            let winner = comparison.winner.overlay
            let loser = comparison.loser.overlay
            return [
                "The slowest path is shorter on \(winner.nameInSentence) than on "
                    + "\(loser.nameInSentence).", "\(winner.title) has shorter paths.",
            ]
        }

        // In a large graph, only some origins have been searched.
        let bound = graphs.allSatisfy(\.profile.isExact) ? "" : "at least "
        let start = "The farthest nodes are \(bound)\(old.grouped("hop")) apart"
        guard old != new else {
            return ["\(start) on both topologies.", "At worst: \(old.grouped("hop")) on both."]
        }
        let titles = graphs.map(\.overlay.title)
        return [
            "\(start) on \(names[0]), and \(new.grouped) on \(names[1]).",
            "At worst: \(titles[0]) \(old.grouped("hop")), \(titles[1]) \(new.grouped).",
        ]
    }

    /// The most useful fact after the `distances`.
    var consequence: [String] {
        [verdict.remainingGap, detour, luckyOrigin, cost, doubling].first { !$0.isEmpty } ?? []
    }

    /// A warning if the only origin hides the longer paths of one graph.
    private var luckyOrigin: [String] {
        guard !comparison.isTie, let hops = hopsFromOrigin?.hops else { return [] }
        let loser = graphs[0].overlay == comparison.loser.overlay ? 0 : 1
        guard hops[loser] <= hops[1 - loser], let worst = graphs[loser].profile.diameter else {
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
        guard isDecidedByGraphs, !snapshot.sendsBatches, !comparison.isTie,
            let own = comparison.winner.profile.hops?.floodMessageCounts,
            let other = comparison.loser.profile.hops?.floodMessageCounts,
            own.lowerBound > other.upperBound
        else { return [] }

        let winner = comparison.winner.overlay.nameInSentence
        return [
            "However, \(winner) sends \(own.grouped) messages per value instead "
                + "of \(other.grouped).", "But \(winner) sends more messages.",
        ]
    }

    /// The reason for the heap's short paths.
    private var doubling: [String] {
        guard comparison.winner.overlay == .heap, comparison.origin != nil, !comparison.isTie,
            verdict.countsHops
        else { return [] }
        return [
            "In the heap, each hop reaches up to twice as many nodes as the hop before.",
            "The heap's reach can double with each hop.",
        ]
    }

    /// Returns the slowest flood on a `side` from the origins of the measured values; nil if a
    /// large graph was not searched from any of them.
    private func slowestFlood(on side: Int) -> FloodProfile.Flood? {
        guard let origins = change.result?.origins else { return nil }
        let floods = graphs[side].profile.floods.filter { origins.contains($0.origin) }
        return floods.max { $0.length < $1.length }
    }

    // MARK: Gossip

    /// Returns a remark on one of the `maxima`, if gossip has made it longer or shorter than the
    /// links explain.
    func gossipRemark(on maxima: [TimeSpan], _ measure: LatencyMeasure) -> [String] {
        guard let result = change.result, !maxima.isEmpty else { return [] }
        let sides = [result.control, result.live]
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }

        let shortened = sides.indices.filter {
            sides[$0].hasShortcut && isTooFast($0, among: maxima, measure)
        }
        let waiting = sides.indices.filter {
            sides[$0].isSlowestByGossip && !shortened.contains($0)
        }

        if let fault, let side = waiting.max(by: { maxima[$0] < maxima[$1] }) {
            let fact = "The \(times[side]) on \(names[side]) includes a wait for gossip"
            return ["\(fact), because \(fault).", "\(fact)."]
        }
        guard let side = shortened.first else { return [] }
        guard shortened.count == 1 else {
            return [
                "The \(times[0]) and the \(times[1]) are luck: gossip found shortcuts.",
                "Both are luck: gossip found shortcuts.",
            ]
        }
        return [
            "The \(times[side]) on \(names[side]) is luck: gossip found a shortcut.",
            "\(times[side]) is luck: gossip found a shortcut.",
        ]
    }

    /// Returns true if the longer paths have not lost, only because gossip has shortened them.
    func isDecidedByGossip(_ maxima: [TimeSpan]) -> Bool {
        guard let result = change.result, !maxima.isEmpty else { return false }
        let sides = [result.control, result.live]
        return sides.indices.contains { sides[$0].hasShortcut && shouldHaveLost($0, among: maxima) }
    }

    /// Returns true if the maximum of a `side` is lower than its hops suggest.
    private func isTooFast(_ side: Int, among maxima: [TimeSpan], _ measure: LatencyMeasure) -> Bool
    {
        if shouldHaveLost(side, among: maxima) { return true }
        guard isDecidedByGraphs, let flood = slowestFlood(on: side) else { return false }

        // A random latency or a stable latency may be lower without any gossip.
        let latency = scenario.network.latency
        let isExact = verdict.countsHops && latency.distribution == .constant && measure != .stable
        return isExact && maxima[side] < latency.mean * Int64(flood.hopCount)
    }

    /// Returns true if a `side` has the longer path, but not the longer time.
    private func shouldHaveLost(_ side: Int, among maxima: [TimeSpan]) -> Bool {
        let other = 1 - side
        guard isDecidedByGraphs, fault == nil, let own = slowestFlood(on: side),
            let rival = slowestFlood(on: other), own.length > rival.length
        else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
    }

    // MARK: Faults

    /// The lasting fault that both sides have met, as a clause; nil if there is none.
    private var fault: String? {
        if let downNodes { return downNodes }
        return scenario.network.loss > 0 ? "messages get lost" : nil
    }

    /// `n3 is down`; nil unless a node was down while the values spread.
    private var downNodes: String? {
        guard change.result?.hasDownNodes == true else { return nil }
        let states = snapshot.nodeStates
        let down = states.indices.filter { states[$0] == .down }
        return switch down.count {
        case 0: "a node was down"
        case 1: "\(snapshot.names[NodeID(down[0])]) is down"
        default: "\(down.count.grouped) nodes are down"
        }
    }

    private var detour: [String] {
        guard let downNodes else { return [] }
        return ["Values may need a detour, because \(downNodes).", "Also, \(downNodes)."]
    }

    /// Returns the sentence on the values of the `sides` that some node lacks.
    func missedNodes(of sides: LatestChange.Sides) -> [String] {
        let failing = sides.both.indices.filter { sides.both[$0].backlog.isDisturbed }
        guard failing.count == 1, let side = failing.first else {
            return ["On both topologies, some nodes lack values.", "Some nodes lack values."]
        }
        let count = sides.both[side].heldUpCount(.lastNode)
        let fact = "\(count.grouped("value has", plural: "values have")) not reached every node."
        return ["On \(names[side]), \(fact)", "Some nodes lack values."]
    }

    /// The reason why some nodes lack values; empty if it is not known.
    var causeOfMisses: [String] {
        guard graphs.allSatisfy({ $0.profile.diameter != nil }) else { return verdict.result }
        guard let fault, !scenario.broadcastProtocol.repairsLosses else { return [] }
        return [
            "That is because \(fault), and gossip is off.", "That is because \(fault).",
        ]
    }
}
