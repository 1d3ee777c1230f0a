import Drawing
import Engine
import Text

/// The sentence below the table of a race, such as `grid needs fewer messages, but heap is faster`.
///
/// Clusters are judged by their messages per operation and by their maximum latency. A cluster that
/// lacks values cannot win.
extension RaceTable {
    /// Returns the current winner and the reasons. `names` are the clusters' names in the heading.
    func verdict(_ names: [String]) -> String {
        let names = names.map(\.inSentence)
        let isOver = snapshots.allSatisfy { $0.phase == .finished }
        let verb = isOver ? "wins" : "is ahead"
        let nobody = isOver ? "nobody wins" : "no leader yet"
        // At the start of a run, there are too few samples for a `Cost`.
        guard isOver || snapshots.allSatisfy({ Cost($0) != nil }) else { return nobody }

        return names.count == 2
            ? verdictOnTwo(names, verb: verb, nobody: nobody)
            : verdictOnMany(names, verb: verb, nobody: nobody)
    }

    private func verdictOnTwo(_ names: [String], verb: String, nobody: String) -> String {
        func side(_ index: Int) -> RaceReport.Side { index == 0 ? .a : .b }
        let nameOfA = names[0]
        let nameOfB = names[1]
        let cost = row(.messagesPerOperation)
        let latency = row(Self.maxLatency)
        let verdict = RaceVerdict(
            complete: completeSides.map(side), cheaper: cost.best.first.map(side),
            faster: latency.best.first.map(side))

        switch verdict.complete {
        case []: return "\(nobody): both lack values"
        case [.a]: return "\(nameOfA) \(verb): \(nameOfB) lacks values"
        case [.b]: return "\(nameOfB) \(verb): \(nameOfA) lacks values"
        default:
            let noneIsFaster =
                latency.isComparable ? "latencies are equal" : "latencies are not known yet"
            let text = verdict.text(
                names: names, verb: verb, cost: ("needs fewer messages", "messages are equal"),
                speed: ("is faster", noneIsFaster))
            return (text ?? nobody) + remarkOnRepair(names)
        }
    }

    /// Returns the verdict on more than two clusters. Those that lack values do not compete.
    private func verdictOnMany(_ names: [String], verb: String, nobody: String) -> String {
        let competitors = completeSides
        guard !competitors.isEmpty else { return "\(nobody): all lack values" }
        guard competitors.count > 1 else {
            return "\(names[competitors[0]]) \(verb): the others lack values"
        }

        func leaders(in metric: Metric) -> [String] {
            let all = values(of: metric)
            let contest = Row(title: "", values: competitors.map { all[$0] })
            return contest.best.map { names[competitors[$0]] }
        }
        let cheapest = leaders(in: .messagesPerOperation)
        let fastest = leaders(in: Self.maxLatency)
        let lacking = names.indices.filter { !competitors.contains($0) }.map { names[$0] }
        if cheapest.count == 1, cheapest == fastest, lacking.isEmpty {
            return "\(cheapest[0]) \(verb): it needs the fewest messages and is the fastest"
        }

        let groups: [(title: String, names: [String])] = [
            ("fewest messages", cheapest), ("fastest", fastest), ("lacking values", lacking),
        ]
        let facts = groups.filter { !$0.names.isEmpty }.map {
            "\($0.title): \($0.names.joined(separator: ", "))"
        }
        return facts.isEmpty ? nobody : facts.joined(separator: "; ")
    }

    /// Returns a remark if only one of two clusters repairs losses; otherwise empty.
    private func remarkOnRepair(_ names: [String]) -> String {
        let survives = snapshots.map(\.scenario.broadcastProtocol.survivesPartitions)
        guard survives.contains(false), let side = survives.firstIndex(of: true) else { return "" }
        return "; only \(names[side]) recovers from a partition"
    }
}
