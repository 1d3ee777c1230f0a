import Engine
import Formats
import Text

/// The lines of a report on epidemic gossip: gossip in rounds, or a run until convergence.
///
///     rounds       the value died out after 9
///     reached      96.00 % of the nodes, residue 4.00 %
///     to 90 %      1400 ms, 7 rounds, 61 messages
extension RunReport {
    var epidemicFacts: [Fact] {
        var facts: [Fact] = []
        if let interval = scenario.broadcastProtocol.intervalIfOnlyRounds {
            facts.append(Fact("rounds", roundsText(interval: interval) + downClause))
        } else if let endingText {
            facts.append(Fact("ending", endingText + downClause))
        }

        // A full reach is shown only below a line on the rounds or the ending.
        if let reach = reachFact(includingFullReach: !facts.isEmpty) { facts.append(reach) }
        return facts + coverageFacts + protocolFacts
    }

    private func reachFact(includingFullReach: Bool) -> Fact? {
        guard !hasOwnGoal, let share = epidemic.reachedShare else { return nil }
        let hasResidue = share < 1
        guard hasResidue || includingFullReach else { return nil }

        let residue = hasResidue ? ", residue \((1 - share).percentText)" : ""
        return Fact("reached", "\(share.percentText) of the \(nodeNoun)s\(residue)")
    }

    /// True if the protocol pursues a goal of its own in place of spreading a value, such as
    /// agreeing on an average.
    var hasOwnGoal: Bool { protocolReport.progress != nil }

    /// The lines that the protocol itself has written for the report. If there are none, a line
    /// for each number that the protocol has measured.
    private var protocolFacts: [Fact] {
        if !protocolReport.lines.isEmpty {
            let names = scenario.topology.nodeNames
            return protocolReport.lines.map { Fact($0.name, $0.text(names: names)) }
        }
        return protocolMetrics.entries.map {
            Fact($0.metric.name, Metric.of($0.metric).text(of: $0.value))
        }
    }

    // MARK: Nodes that are down

    // The results of epidemic gossip leave out the nodes that are down at the end.

    /// The word for a node in the results: `live node` if they leave out some that are down.
    var nodeNoun: String { epidemic.excludedCount > 0 ? "live node" : "node" }

    var areAllDown: Bool { liveCount == 0 }

    private var liveCount: Int { scenario.nodeCount - epidemic.excludedCount }

    /// The end of a sentence that counts the nodes that are down, such as `; 3 nodes are down`;
    /// empty if there are none.
    private var downClause: String {
        let downCount = epidemic.excludedCount
        guard downCount > 0 else { return "" }
        if areAllDown { return "; all nodes are down" }

        // After "all 22 live nodes have the value", the noun is not repeated: "; 3 are down".
        let followsLiveCount = epidemic.ending == .converged && !hasOwnGoal
        let nodesAre =
            followsLiveCount
            ? downCount.groupedWithNoun("is", plural: "are")
            : downCount.groupedWithNoun("node is", plural: "nodes are")
        return "; \(nodesAre) down"
    }

    // MARK: The end of the run

    /// The end of a run that has no rounds, such as `converged after 800 ms: all nodes have the
    /// value`; nil unless it is a run until convergence.
    private var endingText: String? {
        switch epidemic.ending {
        case nil:
            return nil
        case .converged:
            // The subscript is a quantile, so 1 gives the maximum.
            let maxLatency = propagation.latencies[1]
            let time = maxLatency.map { " after \($0.inMilliseconds.fixed(0)) ms" } ?? ""
            return "converged\(time): \(spreadCondition)"
        case .diedOut, .shifted:
            // Only the protocol push-sum ends as `shifted`. It has rounds, and so gets its words
            // from `unconvergedText` instead.
            return "the value died out"
        case .unreachable:
            return "not converged: \(obstacle)"
        case .limit:
            return "not converged at the limit of \(duration.spaced)\(limitAdvice)"
        }
    }

    /// Returns the rounds until convergence, such as `12 until all nodes have the value`, or else
    /// the reason why there was none. `interval` is the length of a round.
    private func roundsText(interval: TimeSpan) -> String {
        guard let rounds = epidemic.rounds else { return unconvergedText(interval: interval) }

        // With several values, `rounds` is their mean.
        let isMean = !hasOwnGoal && propagation.latencyCount > 1
        let hasDecimal = isMean || rounds != rounds.rounded()
        let condition = protocolReport.progress?.goal.condition ?? spreadCondition
        let meanRemark = isMean ? ", mean of \(propagation.latencyCount) values" : ""
        return "\(rounds.fixed(hasDecimal ? 1 : 0)) until \(condition)\(meanRemark)"
    }

    /// Returns the rounds of a run that has not converged, and the reason: `the value died out
    /// after 9`, or `not converged at the limit of 10 rounds (10 s): raise '--time-limit'`.
    private func unconvergedText(interval: TimeSpan) -> String {
        // Count the rounds that began before the end of the run. With rounds of 1 s in a run of
        // 10 s, these are 9: the tenth would begin at the end itself.
        let lastMicrosecond = max(0, duration.microseconds - 1)
        let roundCount = lastMicrosecond / interval.microseconds
        let notConverged = "not converged after \(roundCount)"
        if isPartial { return notConverged }

        switch epidemic.ending {
        case .diedOut:
            return hasOwnGoal ? notConverged : "the value died out after \(roundCount)"
        case .unreachable:
            return "\(notConverged): \(obstacle)"
        case .shifted:
            let subject = protocolReport.progress?.goal.subject ?? "the nodes"
            return "\(subject) settled on a wrong value after \(roundCount)"
        case .limit, .converged, nil:
            // `.converged` is here only if the run has no measured `epidemic.rounds`.
            let advice = mayChangeWithMoreRounds ? limitAdvice : ""
            // Unlike the count, the limit includes the round that was cut off: 10 in the example.
            let roundLimit = roundCount + 1
            return
                "not converged at the limit of \(roundLimit) rounds (\(duration.spaced))\(advice)"
        }
    }

    /// True if more rounds may change the result. A protocol with its own goal reports that; for
    /// any other protocol, it is assumed if the time limit has ended the run.
    private var mayChangeWithMoreRounds: Bool {
        if let progress = protocolReport.progress { return progress.isChanging }
        return epidemic.ending == .limit
    }

    /// The clause after "not converged". More time helps only if every node can be reached.
    private var limitAdvice: String {
        let hasUnreachableNodes = scenario.unreachableNodesWarning != nil
        return hasUnreachableNodes ? ": some nodes cannot be reached" : ": raise '--time-limit'"
    }

    private var spreadCondition: String {
        guard epidemic.excludedCount > 0, !areAllDown else { return "all nodes have the value" }
        if liveCount == 1 { return "the only live node has the value" }
        return "all \(liveCount.grouped) live nodes have the value"
    }

    private var obstacle: String {
        guard let unreachedText else { return "the \(nodeNoun)s cannot all reach each other" }
        return "the value cannot reach \(unreachedText)"
    }

    /// The live nodes that lack the value, such as `3 of the 20 live nodes`; nil unless the run has
    /// exactly one value, and the protocol no other goal.
    private var unreachedText: String? {
        guard !hasOwnGoal, traffic.broadcastCount == 1, let share = epidemic.reachedShare else {
            return nil
        }
        let unreachedCount = Int(((1 - share) * Double(liveCount)).rounded())
        return "\(unreachedCount.grouped) of the \(liveCount.groupedWithNoun(nodeNoun))"
    }

    // MARK: Verdicts

    private var hasIncompleteValues: Bool { !propagation.incomplete.isEmpty }

    /// The verdict on the only value of a run until convergence, such as `the value is missing at 3
    /// of the 20 live nodes`; nil if no live node lacks it, and for any other run.
    var missingValueVerdict: String? {
        guard scenario.endsAtConvergence, hasIncompleteValues else { return nil }
        return unreachedText.map { "the value is missing at \($0)" }
    }

    /// The verdict on the protocol's own goal; nil if it has none, or if a value is missing too.
    var goalVerdict: Fact? {
        guard let progress = protocolReport.progress, !hasIncompleteValues else {
            return nil
        }
        guard progress.isMet else { return Fact("INVALID", progress.verdict) }

        // The goal is met. If the run is invalid all the same, the goal is not the reason.
        return isValid ? Fact("valid", progress.verdict) : nil
    }

    // MARK: Coverage

    /// A line for each level of `Coverage`; empty unless the run has a single value, or gossip runs
    /// in rounds.
    private var coverageFacts: [Fact] {
        let coverages = Coverage.Level.allCases.map(coverage)
        // All levels count the same values.
        let valueCount = coverages[0].valueCount
        let hasRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        guard valueCount == 1 || (valueCount > 1 && hasRounds) else { return [] }

        return coverages.map { Fact("to \($0.level.rawValue) %", text(of: $0)) }
    }

    /// Returns a text such as `1400 ms, 7 rounds, 61 messages`, or `never for 2 of 40 values`.
    private func text(of coverage: Coverage) -> String {
        let values = coverage.valueCount.groupedWithNoun("value")
        let hasSeveralValues = coverage.valueCount > 1

        let missedCount = coverage.valueCount - coverage.reachedCount
        guard missedCount == 0 else {
            let never = isPartial ? "not so far" : "never"
            return hasSeveralValues ? "\(never) for \(missedCount.grouped) of \(values)" : never
        }

        var parts: [String] = []
        if let milliseconds = coverage.milliseconds { parts.append("\(milliseconds.fixed(0)) ms") }
        if let rounds = coverage.rounds { parts.append(Self.amount(rounds, of: "round")) }
        if let messages = coverage.messages { parts.append(Self.amount(messages, of: "message")) }

        let meanRemark = hasSeveralValues ? ", mean of \(values)" : ""
        return parts.joined(separator: ", ") + meanRemark
    }

    /// Returns `1 round`, `7 rounds` or `7.5 rounds`.
    private static func amount(_ number: Double, of noun: String) -> String {
        guard let whole = Int(exactly: number) else { return "\(number.fixed(1)) \(noun)s" }
        return whole.withNoun(noun)
    }
}
