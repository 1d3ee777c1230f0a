import Engine
import Text

/// The facts about a value's propagation latency, and about Maelstrom's estimate of it.
///
/// Maelstrom's checker sees only the clients' operations. For it, a value is *known* once its
/// broadcast is acknowledged or a read shows it, and its stable latency is the time from then until
/// the last read that lacks it.
///
///     LOST         known at 1.578 s, when n24 acknowledged it; the last read that
///                  showed it was asked at 30.000 s, of n24; a later one lacked it,
///                  asked at 30.000 s, of n18, which never had it
extension Explanation {
    // MARK: The true latency

    /// A text such as `300 ms from accepting it until every node had it, at 0.312 s`.
    var propagationText: String {
        guard let completion = journey.completion, let propagation = journey.propagation else {
            return isPartial
                ? "not at every node yet" : "never at every node: some live node always lacked it"
        }
        let latency = propagation.adaptiveUnitText
        let time = completion.at.text

        let wasCompletedByCrash = completion.learning == nil
        if wasCompletedByCrash {
            return "\(latency) until every live node had it: those that lacked it crashed "
                + "at \(time), with \(Array(completion.crashed).names())"
        }

        let downNodes = Array(completion.downNodes)
        let nodes = downNodes.isEmpty ? "every node" : "every live node"
        let text = "\(latency) from accepting it until \(nodes) had it, at \(time)"
        return downNodes.isEmpty ? text : "\(text); down then: \(downNodes.names())"
    }

    // MARK: Maelstrom's verdict

    var verdictFacts: [Fact] {
        switch journey.reads.verdict {
        case .stable(let latency):
            // Clients that send values at a fixed interval do not read in between, so the stable
            // latency would mean nothing.
            let sendsAtFixedInterval = scenario.workload.valueInterval != nil
            if sendsAtFixedInterval { return [] }
            return [Fact("stable", stableText(latency))]
        case .lost: return [Fact("LOST", lostText)]
        case .neverRead: return [Fact("unread", unreadText)]
        }
    }

    /// Returns the stable latency, with the two events between which it is measured:
    ///
    ///     150 ms: known at 0.012 s, when n0 acknowledged it; the last read without it was asked at
    ///     0.162 s, of n3, which learned it at 0.312 s from n2, hop 3
    private func stableText(_ latency: TimeSpan) -> String {
        let lastReadWithoutValue = journey.reads.lastAbsent
        let milliseconds = latency.microseconds / 1_000
        var text = "\(milliseconds)\(Fact.nonBreakingSpace)ms: \(knownText); "
        if let lastReadWithoutValue, latency > .zero {
            text +=
                "the last read without it was \(describe(readWithoutValue: lastReadWithoutValue))"
        } else {
            text += "no read asked after that lacked it"
        }

        // A latency of zero ends where it begins: when the value became known.
        let endOfEstimate =
            latency > .zero ? lastReadWithoutValue?.invokedAt : journey.reads.known?.at
        text += underestimateText(latency, endingAt: endOfEstimate ?? .zero)
        return text + notLostText
    }

    /// Returns a further sentence on why the `estimate`, which is measured up to `end`, is below
    /// the true latency; empty if it is not.
    private func underestimateText(_ estimate: TimeSpan, endingAt end: Instant) -> String {
        guard let propagation = journey.propagation, propagation > estimate,
            let completion = journey.completion, let acceptedAt = journey.acceptedAt,
            let known = journey.reads.known
        else { return "" }

        // The estimate may begin too late, and it may end too early.
        var reasons: [String] = []
        let timeUntilKnown = known.at - acceptedAt
        if timeUntilKnown > .zero {
            reasons.append(
                "it was known only \(timeUntilKnown.adaptiveUnitText) after it was accepted")
        }
        if end < completion.at { reasons.append("no later read was answered by a node without it") }

        let difference = (propagation - estimate).adaptiveUnitText
        return ". That is \(difference) less than the true latency, because "
            + reasons.joined(separator: ", and ")
    }

    /// A further sentence on why Maelstrom does not call the value lost although some node lacks it
    /// in the end; empty if no node lacks it.
    private var notLostText: String {
        let isMissing = journey.heldCount + excusedNodes.count < journey.nodeCount
        guard !isPartial, isMissing, let lastReadWithValue = journey.reads.lastPresent else {
            return ""
        }
        return ". Maelstrom does not call it lost, because a later read of "
            + "\(lastReadWithValue.node) showed it"
    }

    /// The evidence that the value is lost, as in the example at the top of this file.
    private var lostText: String {
        let lackingRead = journey.reads.lastAbsent.map(describe(readWithoutValue:)) ?? ""
        guard let lastReadWithValue = journey.reads.lastPresent else {
            return "\(knownText); no read ever showed it, not even the last, \(lackingRead)"
        }
        return "\(knownText); the last read that showed it was asked at "
            + "\(lastReadWithValue.invokedAt.text), of \(lastReadWithValue.node); "
            + "a later one lacked it, \(lackingRead)"
    }

    private var unreadText: String {
        guard journey.reads.known != nil else {
            return "nobody knows of it: no client was told that it was accepted, and no read "
                + "showed it"
        }
        return "\(knownText), but no read asked after that was answered"
    }

    /// A text such as `known at 1.578 s, when n24 acknowledged it`.
    private var knownText: String {
        guard let known = journey.reads.known else { return "not known" }
        if let reader = known.reader {
            return "known at \(known.at.text), when a read of \(reader) showed it"
        }

        let origin = journey.broadcast?.node.description ?? "its node"
        return "known at \(known.at.text), when \(origin) acknowledged it"
    }

    /// Returns the time and the node of a read, and the reason why that node lacked the value:
    /// `asked at 30.000 s, of n18, which never had it`.
    private func describe(readWithoutValue read: ValueReads.Read) -> String {
        "asked at \(read.invokedAt.text), of \(read.node), which \(reasonForLack(in: read))"
    }

    /// Returns the first that applies: the node learned the value only after the read, had
    /// forgotten it in a crash, or never had it.
    private func reasonForLack(in read: ValueReads.Read) -> String {
        let learnings = journey.learnings.filter { $0.node == read.node }

        if let next = learnings.first(where: { $0.at >= read.completedAt }) {
            if let carrier = next.carrier, let repairName = exchangeName(of: carrier) {
                return "learned it \(next.text) by \(repairName)"
            }
            return "learned it \(next.text), hop \(next.hop)"
        }

        if let forgottenAt = learnings.last?.forgottenAt {
            return "had forgotten it in its crash at \(forgottenAt.text)"
        }
        return isPartial ? "never had it so far" : "never had it"
    }
}
