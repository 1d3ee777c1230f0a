import Engine
import Formats
import Text

/// The lines of a report on gossip in rounds.
extension RunReport {
    /// The rounds, the reach of the values, and the results of push-sum, where they apply.
    var epidemicFacts: [Fact] {
        var facts: [Fact] = []
        if let roundsText { facts.append(Fact("rounds", roundsText)) }
        if let averaging = epidemic.averaging { return facts + averaging.facts }
        if let share = epidemic.reachedShare, share < 1 || roundsText != nil {
            let residue = share < 1 ? ", residue \((1 - share).percentText)" : ""
            facts.append(Fact("reached", "\(share.percentText) of the nodes\(residue)"))
        }
        if scenario.broadcastProtocol.rule.rumorCounter != nil, traffic.broadcastCount > 0 {
            let pushes = Double(traffic.serverSendCount - traffic.repairSendCount)
            let perNode = pushes / Double(traffic.broadcastCount * scenario.nodeCount)
            facts.append(Fact("pushes", "\(perNode.fixed(2)) per node and value, without feedback"))
        }
        return facts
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
        let goal =
            epidemic.averaging == nil
            ? "all nodes have the value" : "every estimate is within 0.1 %"
        // The round that begins at the time limit has no effect.
        let count = max(0, duration.microseconds - 1) / interval.microseconds
        if let rounds = epidemic.rounds {
            let isMean = epidemic.averaging == nil && propagation.latencyCount > 1
            let number = rounds.fixed(isMean || rounds != rounds.rounded() ? 1 : 0)
            return "\(number) until \(goal)"
                + (isMean ? ", mean of \(propagation.latencyCount) values" : "")
        }
        if isPartial { return "not converged after \(count)" }
        switch epidemic.ending {
        case .diedOut: return "the value died out after \(count)"
        case .shifted: return "the estimates settled on a wrong value after \(count)"
        default:
            let limit = "not converged at the limit of \(count + 1) rounds (\(duration.spaced))"
            let isSlow = epidemic.averaging.map { $0.latest?.isSettled == false }
            return limit + (isSlow ?? (epidemic.ending == .limit) ? limitAdvice : "")
        }
    }

    /// The verdict on push-sum; nil with any other protocol, or if a value is missing too.
    var averagingVerdict: Fact? {
        guard let averaging = epidemic.averaging, propagation.incomplete.isEmpty else { return nil }
        guard hasWrongEstimates else {
            return isValid ? Fact("valid", "every estimate is within 0.1 % of the true mean") : nil
        }
        let error = averaging.latest.map { "estimates are up to \($0.error.percentText) off" }
        return Fact("INVALID", error ?? "no node is running")
    }
}

extension Averaging {
    fileprivate var facts: [Fact] {
        let range = latest.map {
            "\($0.estimates.lowerBound.fixed(4)) to \($0.estimates.upperBound.fixed(4)), "
                + "at most \($0.error.percentText) off"
        }
        return [
            Fact("true mean", mean.fixed(4)), Fact("estimates", range ?? "none"),
            Fact("mass", massText),
        ]
    }

    private var massText: String {
        guard isMassChanged else { return "conserved: nothing was lost or duplicated" }
        let change = lost.weight >= 0 ? "lost" : "added by duplicates or restarts"
        let sum = lost.weight >= 0 ? lost.sum : -lost.sum
        let shift = limit.map {
            ", which shifts the result to \($0.fixed(4)) (\((abs($0 - mean) / mean).percentText) off)"
        }
        return "weight \(abs(lost.weight).fixed(3)) of \(estimates.count) and sum \(sum.fixed(3)) "
            + change + (shift ?? "")
    }
}

extension Double {
    /// The share as a percentage with two decimals: `82.60 %`.
    var percentText: String { "\((self * 100).fixed(2)) %" }
}
