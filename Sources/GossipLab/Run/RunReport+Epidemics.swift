import Engine
import Formats
import Text

/// The lines of a report on gossip in rounds.
extension RunReport {
    /// The rounds, the reach of the values, and the protocol's own results, where they apply.
    var epidemicFacts: [Fact] {
        var facts: [Fact] = []
        let hasRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        if let text = hasRounds ? roundsText : endingText {
            facts.append(Fact(hasRounds ? "rounds" : "ending", text + downClause))
        }
        if protocolReport.progress == nil, let share = epidemic.reachedShare,
            share < 1 || !facts.isEmpty
        {
            let residue = share < 1 ? ", residue \((1 - share).percentText)" : ""
            facts.append(Fact("reached", "\(share.percentText) of the \(nodeNoun)s\(residue)"))
        }
        return facts + coverageFacts + protocolFacts
    }

    /// The time, the rounds and the messages until most nodes had a value; empty unless the run has
    /// a single value, or gossip runs in rounds.
    private var coverageFacts: [Fact] {
        let coverages = Coverage.Level.allCases.map(coverage)
        let count = coverages[0].valueCount
        let hasRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        guard count == 1 || (count > 1 && hasRounds) else { return [] }
        return coverages.map { Fact("to \($0.level.rawValue) %", text(of: $0)) }
    }

    private func text(of coverage: Coverage) -> String {
        let values = coverage.valueCount.groupedWithNoun("value")
        let isMean = coverage.valueCount > 1
        guard coverage.reachedCount == coverage.valueCount else {
            let word = isPartial ? "not so far" : "never"
            let missedCount = coverage.valueCount - coverage.reachedCount
            return isMean ? "\(word) for \(missedCount.grouped) of \(values)" : word
        }

        let amount = { (number: Double, noun: String) in
            Int(exactly: number).map { $0.withNoun(noun) } ?? "\(number.fixed(1)) \(noun)s"
        }
        let parts = [
            coverage.milliseconds.map { "\($0.fixed(0)) ms" },
            coverage.rounds.map { amount($0, "round") },
            coverage.messages.map { amount($0, "message") },
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
            + (isMean ? ", mean of \(values)" : "")
    }

    /// The word for a node in the results: `live node` if they leave out some that are down.
    var nodeNoun: String { epidemic.excludedCount > 0 ? "live node" : "node" }

    /// True if no node is left to have a result.
    var areAllDown: Bool { liveCount == 0 }

    private var liveCount: Int { scenario.nodeCount - epidemic.excludedCount }

    /// The end of a sentence that counts the nodes that are down; empty if there are none.
    private var downClause: String {
        guard epidemic.excludedCount > 0 else { return "" }
        if areAllDown { return "; all nodes are down" }
        let followsLiveCount = epidemic.ending == .converged && protocolReport.progress == nil
        let (one, many) = followsLiveCount ? ("is", "are") : ("node is", "nodes are")
        return "; \(epidemic.excludedCount.groupedWithNoun(one, plural: many)) down"
    }

    /// The protocol's own lines, or else its metrics.
    private var protocolFacts: [Fact] {
        guard protocolReport.lines.isEmpty else {
            let names = scenario.overlay.nodeNames
            return protocolReport.lines.map { Fact($0.name, $0.text(names: names)) }
        }
        return protocolMetrics.entries.map {
            Fact($0.metric.name, Metric.of($0.metric).text(of: $0.value))
        }
    }

    /// The clause after "not converged". More time helps only if every node can be reached.
    private var limitAdvice: String {
        scenario.unreachableNodesWarning != nil
            ? ": some nodes cannot be reached" : ": raise '--time-limit'"
    }

    /// The end of a run until convergence that has no rounds; nil for any other run.
    private var endingText: String? {
        switch epidemic.ending {
        case nil: return nil
        case .converged:
            let time = propagation.latencies[1].map { " after \($0.inMilliseconds.fixed(0)) ms" }
            return "converged\(time ?? ""): \(spreadCondition)"
        case .diedOut, .shifted: return "the value died out"
        case .unreachable: return "not converged: \(obstacle)"
        case .limit: return "not converged at the limit of \(duration.spaced)\(limitAdvice)"
        }
    }

    private var roundsText: String? {
        guard let interval = scenario.broadcastProtocol.intervalIfOnlyRounds else { return nil }
        let progress = protocolReport.progress
        // The round that begins at the time limit has no effect.
        let count = max(0, duration.microseconds - 1) / interval.microseconds
        if let rounds = epidemic.rounds {
            let isMean = progress == nil && propagation.latencyCount > 1
            let number = rounds.fixed(isMean || rounds != rounds.rounded() ? 1 : 0)
            return "\(number) until \(progress?.goal.condition ?? spreadCondition)"
                + (isMean ? ", mean of \(propagation.latencyCount) values" : "")
        }
        if isPartial { return "not converged after \(count)" }
        switch epidemic.ending {
        case .diedOut where progress != nil: return "not converged after \(count)"
        case .diedOut: return "the value died out after \(count)"
        case .unreachable: return "not converged after \(count): \(obstacle)"
        case .shifted:
            return
                "\(progress?.goal.subject ?? "the nodes") settled on a wrong value after \(count)"
        default:
            let limit = "not converged at the limit of \(count + 1) rounds (\(duration.spaced))"
            return limit + (progress?.isChanging ?? (epidemic.ending == .limit) ? limitAdvice : "")
        }
    }

    /// The condition for the convergence of values, as a clause.
    private var spreadCondition: String {
        guard epidemic.excludedCount > 0, !areAllDown else { return "all nodes have the value" }
        return liveCount == 1
            ? "the only live node has the value"
            : "all \(liveCount.grouped) live nodes have the value"
    }

    /// The reason why a run that faults have split cannot converge.
    private var obstacle: String {
        unreachedText.map { "the value cannot reach \($0)" }
            ?? "the \(nodeNoun)s cannot all reach each other"
    }

    /// The verdict on the only value of a run until convergence; nil if no live node lacks it, and
    /// for any other run.
    var missingValueVerdict: String? {
        guard scenario.convergesOnLiveNodes, !propagation.incomplete.isEmpty else { return nil }
        return unreachedText.map { "the value is missing at \($0)" }
    }

    /// The live nodes that lack the value, such as `3 of the 20 live nodes`; nil unless the run has
    /// exactly one value, and the protocol no other goal.
    private var unreachedText: String? {
        guard protocolReport.progress == nil, traffic.broadcastCount == 1,
            let share = epidemic.reachedShare
        else { return nil }
        let count = Int(((1 - share) * Double(liveCount)).rounded())
        return "\(count.grouped) of the \(liveCount.groupedWithNoun(nodeNoun))"
    }

    /// The verdict on the protocol's own goal; nil if it has none, or if a value is missing too.
    var goalVerdict: Fact? {
        guard let progress = protocolReport.progress, propagation.incomplete.isEmpty,
            isValid || !progress.isMet
        else { return nil }
        return Fact(progress.isMet ? "valid" : "INVALID", progress.verdict)
    }
}
