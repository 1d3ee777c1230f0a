import Drawing
import Engine
import Text

/// The sentence below the table of a race, such as `grid needs fewer messages, but heap is faster`.
///
/// Clusters are judged by their messages per operation and by their maximum latency. A cluster that
/// lacks values cannot win. A *side* is a cluster's index.
extension RaceTable {
    /// The words of a verdict that depend on whether the race is over.
    private struct Wording {
        /// The words after the name of the better cluster.
        let wins: String
        let noWinner: String

        static let finished = Wording(wins: "wins", noWinner: "nobody wins")
        static let running = Wording(wins: "is ahead", noWinner: "no leader yet")
    }

    /// Returns the current winner and the reasons. `headingNames` are the clusters' names as the
    /// table's heading has them.
    func verdict(_ headingNames: [String]) -> String {
        let names = headingNames.map(\.quotedIfSeveralWords)
        let isOver = snapshots.allSatisfy { $0.phase == .finished }
        let wording: Wording = isOver ? .finished : .running

        // At the start of a run, there are too few samples to tell the messages per operation.
        let canJudge = isOver || snapshots.allSatisfy(hasKnownCost)
        guard canJudge else { return wording.noWinner }

        return names.count == 2 ? verdictOnTwo(names, wording) : verdictOnMany(names, wording)
    }

    private func hasKnownCost(_ snapshot: ClusterSnapshot) -> Bool {
        OperationCost(snapshot) != nil
    }

    private func verdictOnTwo(_ names: [String], _ wording: Wording) -> String {
        let complete = sidesWithAllValues
        guard let firstComplete = complete.first else {
            return "\(wording.noWinner): both lack values"
        }
        if complete.count == 1 {
            let other = 1 - firstComplete
            return "\(names[firstComplete]) \(wording.wins): \(names[other]) lacks values"
        }
        return comparisonOfTwo(names, wording) + remarkOnRepair(names)
    }

    /// Returns the verdict on two clusters that lack no values.
    private func comparisonOfTwo(_ names: [String], _ wording: Wording) -> String {
        // `RaceVerdict`, which builds the sentence, calls the two sides a and b.
        func side(_ index: Int) -> RaceReport.Side { index == 0 ? .a : .b }
        let cost = row(.messagesPerOperation)
        let latency = row(Self.maxLatency)
        let verdict = RaceVerdict(
            complete: [.a, .b], cheaper: cost.bestSides.first.map(side),
            faster: latency.bestSides.first.map(side))

        let noneIsFaster =
            latency.isComparable ? "latencies are equal" : "latencies are not known yet"
        let text = verdict.text(
            names: names, verb: wording.wins,
            cost: (better: "needs fewer messages", equal: "messages are equal"),
            speed: (better: "is faster", equal: noneIsFaster))
        // There is no text if neither side is cheaper or faster.
        return text ?? wording.noWinner
    }

    /// Returns the verdict on more than two clusters. Those that lack values do not compete.
    private func verdictOnMany(_ names: [String], _ wording: Wording) -> String {
        let competitors = sidesWithAllValues
        guard !competitors.isEmpty else { return "\(wording.noWinner): all lack values" }
        guard competitors.count > 1 else {
            return "\(names[competitors[0]]) \(wording.wins): the others lack values"
        }

        /// Returns the names of the competitors that are best in `metric`; none if all are equal,
        /// or if a value is unknown.
        func leaders(in metric: Metric) -> [String] {
            let valuesBySide = values(of: metric)
            let competitorNames = competitors.map { names[$0] }
            let rowOfCompetitors = Row(title: "", values: competitors.map { valuesBySide[$0] })
            return rowOfCompetitors.bestSides.map { competitorNames[$0] }
        }
        let cheapest = leaders(in: .messagesPerOperation)
        let fastest = leaders(in: Self.maxLatency)
        let lacking = names.indices.filter { !competitors.contains($0) }.map { names[$0] }

        let isOneBestInBoth = cheapest.count == 1 && cheapest == fastest
        if isOneBestInBoth, lacking.isEmpty {
            return "\(cheapest[0]) \(wording.wins): it needs the fewest messages and is the fastest"
        }

        // Otherwise list the facts: `fewest messages: grid; fastest: heap, star`.
        let groups: [(title: String, names: [String])] = [
            ("fewest messages", cheapest), ("fastest", fastest), ("lacking values", lacking),
        ]
        let facts = groups.filter { !$0.names.isEmpty }.map {
            "\($0.title): \($0.names.joined(separator: ", "))"
        }
        return facts.isEmpty ? wording.noWinner : facts.joined(separator: "; ")
    }

    /// Returns a remark if one of two clusters recovers from a partition, and the other is known
    /// not to; otherwise empty.
    private func remarkOnRepair(_ names: [String]) -> String {
        // An entry is nil if it is not known whether the protocol recovers.
        let survives = snapshots.map(\.scenario.broadcastProtocol.survivesPartitions)
        guard survives.contains(false), let side = survives.firstIndex(of: true) else { return "" }
        return "; only \(names[side]) recovers from a partition"
    }
}
