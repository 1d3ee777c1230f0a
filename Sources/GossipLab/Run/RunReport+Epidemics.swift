import Engine
import Formats
import Text

/// The lines of a report on gossip in rounds.
extension RunReport {
    /// The rounds, the reach of the values, and the protocol's own results, where they apply.
    var epidemicFacts: [Fact] {
        var facts: [Fact] = []
        if let roundsText { facts.append(Fact("rounds", roundsText)) }
        if protocolReport.progress == nil, let share = epidemic.reachedShare,
            share < 1 || roundsText != nil
        {
            let residue = share < 1 ? ", residue \((1 - share).percentText)" : ""
            facts.append(Fact("reached", "\(share.percentText) of the nodes\(residue)"))
        }
        return facts + protocolFacts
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
        let isApart =
            scenario.broadcastProtocol.routing == .given && scenario.connectivityWarning != nil
        return isApart ? ": some nodes cannot be reached" : ": raise '--time-limit'"
    }

    private var roundsText: String? {
        guard let interval = scenario.broadcastProtocol.roundInterval else {
            guard epidemic.ending == .limit else { return nil }
            return "not converged at the limit of \(duration.spaced)\(limitAdvice)"
        }
        let progress = protocolReport.progress
        let goal = progress?.goal.condition ?? "all nodes have the value"
        // The round that begins at the time limit has no effect.
        let count = max(0, duration.microseconds - 1) / interval.microseconds
        if let rounds = epidemic.rounds {
            let isMean = progress == nil && propagation.latencyCount > 1
            let number = rounds.fixed(isMean || rounds != rounds.rounded() ? 1 : 0)
            return "\(number) until \(goal)"
                + (isMean ? ", mean of \(propagation.latencyCount) values" : "")
        }
        if isPartial { return "not converged after \(count)" }
        switch epidemic.ending {
        case .diedOut: return "the value died out after \(count)"
        case .shifted:
            return
                "\(progress?.goal.subject ?? "the nodes") settled on a wrong value after \(count)"
        default:
            let limit = "not converged at the limit of \(count + 1) rounds (\(duration.spaced))"
            return limit + (progress?.isChanging ?? (epidemic.ending == .limit) ? limitAdvice : "")
        }
    }

    /// The verdict on the protocol's own goal; nil if it has none, or if a value is missing too.
    var goalVerdict: Fact? {
        guard let progress = protocolReport.progress, propagation.incomplete.isEmpty,
            isValid || !progress.isMet
        else { return nil }
        return Fact(progress.isMet ? "valid" : "INVALID", progress.verdict)
    }
}
