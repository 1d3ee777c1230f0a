import Engine
import Formats
import Text

/// The explanation of how one value spread in a run, one fact per line.
///
/// It begins with the answer (`Explanation+Answer`). The details are the broadcast and the hops (in
/// this file), the path to the last node (`Explanation+Path`), the messages and crashes
/// (`Explanation+Losses`), and the latencies with Maelstrom's verdict (in this file).
struct Explanation {
    let scenario: Scenario
    let journey: ValueJourney
    /// The run in one line; nil for a simulated run of `scenario`.
    var realRunSummary: String?
    /// The names of real nodes; empty if they are n0, n1 ….
    var realNodeNames: [String] = []
    /// The last reads of real nodes; nil for a simulated run, in which a node keeps what it gets.
    var lastReads: LastReads?
    /// True if the value was not found in all messages that carried it, so that its times and its
    /// path are unknown.
    var isValueHidden = false
    /// The number of control messages, such as acknowledgements, that listed the value.
    var controlMessageCount = 0
    /// True if Ctrl-C ended the run, possibly before the end of its script.
    var isInterrupted = false
    /// The remarks on other values and on the whole run, which follow the answer.
    var remarks: [Fact] = []

    /// True if the run was ended early, so that missing values may still have been in flight.
    var isPartial: Bool { journey.phase != .finished }

    /// True if no client of the whole run broadcast the value.
    var isUnknownValue: Bool { journey.broadcast == nil && !isPartial }

    /// The error about a value that no client broadcast.
    var unknownValueText: String {
        let count = journey.valueCount
        let values =
            switch count {
            case 0: "they broadcast none at all"
            case 1: "the only value is 0"
            default: "the values are 0 to \(count - 1)"
            }
        return "no client of this run broadcast value \(journey.value): \(values)."
    }

    /// The explanation, 80 columns wide.
    var text: String {
        let names = realRunSummary == nil ? scenario.overlay.nodeNames : NodeNames(realNodeNames)
        let lines = { (facts: [Fact]) in facts.flatMap { $0.withNodeNames(names).lines() } }
        let parts: [[String]] = [
            lines(headFacts), realRunSummary == nil ? LegacyNotice(on: [scenario]).lines() : [],
            lines(detailFacts), journey.curve?.lines ?? [],
            Fact("scenario", realRunSummary ?? scenario.summary).lines(),
        ]
        return parts.joined().joined(separator: "\n")
    }

    /// The informed nodes and the messages over time; only the header if no node has the value.
    var csv: String {
        ([SpreadCurve.csvHeader] + (journey.curve?.csvRows ?? [])).joined(separator: "\n")
    }

    /// The answer, and the early end that qualifies it.
    private var headFacts: [Fact] {
        (journey.acceptedAt == nil ? requestFacts : answerFacts) + partialFacts
    }

    private var requestFacts: [Fact] {
        journey.broadcast.map { [Fact("value \(journey.value)", text(of: $0))] } ?? []
    }

    static let hiddenValueFact = Fact(
        "caution",
        "this value was not found in the messages, so its times and its path are unknown")

    private var detailFacts: [Fact] {
        guard journey.broadcast != nil else { return [] }
        let reads = lastReads.map { [$0.summary] } ?? readsFacts
        guard journey.acceptedAt != nil else { return remarks + reads }
        guard !isValueHidden else {
            return Array([[Self.hiddenValueFact], remarks, requestFacts, reads].joined())
        }

        let parts: [[Fact]] = [
            remarks, requestFacts, hopFacts, pathFacts, messageFacts, forgettingFacts, downFacts,
            [Fact("propagation", propagationText)], reads,
        ]
        return Array(parts.joined())
    }

    private var partialFacts: [Fact] {
        guard isPartial else { return [] }
        let unit = lastReads == nil ? "simulated seconds" : "s"
        var text = "ended after \(journey.now.sinceStart.inSeconds.fixed(3)) \(unit)"
        if !isInterrupted, let end = scenario.script?.end {
            text = scenario.earlyEndText(after: end.sinceStart)
        }
        if journey.broadcast == nil {
            text += ", before any client broadcast value \(journey.value)"
        } else if journey.heldCount < journey.nodeCount, !journey.state.hasStopped {
            text += ": missing values may still have been on their way"
        }
        return [Fact("PARTIAL", text)]
    }

    // MARK: The broadcast

    /// Returns the times at which the client asked and its node accepted the value, and the reason
    /// for a delay between them.
    private func text(of broadcast: ValueJourney.Broadcast) -> String {
        let asked = "broadcast at \(broadcast.node) at \(broadcast.invokedAt.text)"
        let gaveUp = broadcast.gaveUpAt.map { "the client gave up at \($0.text)" }
        guard let accepted = journey.learnings.first else {
            let outages = outagesText(
                of: broadcast.node, from: broadcast.invokedAt,
                to: broadcast.gaveUpAt ?? journey.now)
            return Self.joinedClauses("\(asked), but never accepted", outages, gaveUp)
        }
        let wait = accepted.at - broadcast.invokedAt
        if wait == .zero { return "\(asked) and accepted at once" }
        let reason =
            endOfPauseText(of: broadcast.node, at: accepted.at)
            ?? accepted.behind.map {
                "the request waited in \(broadcast.node)'s queue \(Self.text(of: $0))"
            }
        return Self.joinedClauses(
            "\(asked), accepted \(wait.adaptiveUnitText) later, at \(accepted.at.text)", reason,
            gaveUp)
    }

    /// Returns the texts that are not nil, with semicolons between them.
    static func joinedClauses(_ texts: String?...) -> String {
        texts.compactMap { $0 }.joined(separator: "; ")
    }

    // MARK: The hops

    private static let maxHopLines = 8

    /// The indices of the events in which nodes learned the value for the first time.
    var firstArrivalIndices: [Int] {
        var nodes = NodeSet()
        return journey.learnings.indices.filter { index in
            let node = journey.learnings[index].node
            defer { nodes.insert(node) }
            return !nodes.contains(node)
        }
    }

    /// The nodes that first learned the value at each hop, and the time since the value was
    /// accepted. If there are many hops, several share a line.
    private var hopFacts: [Fact] {
        let firstLearnings = firstArrivalIndices.map { journey.learnings[$0] }.filter { $0.hop > 0 }
        guard let last = firstLearnings.map(\.hop).max() else { return [] }
        // In a large cluster, the table of the path needs the room.
        let isBrief =
            journey.nodeCount > 100 && firstLearnings.last?.carrier?.hasTimeBreakdown == true
        let step = isBrief ? (last + 3) / 4 : last <= Self.maxHopLines ? 1 : (last + 5) / 6
        return stride(from: 1, through: last, by: step).compactMap { hop in
            let end = min(hop + step - 1, last)
            let group = firstLearnings.filter { (hop...end).contains($0.hop) }
            let times = group.map { $0.at - (journey.acceptedAt ?? .zero) }
            guard let fastest = times.min(), let slowest = times.max() else { return nil }
            let count = group.count.withNoun("node")
            let names = group.map(\.node).sorted().names(limit: hop == end && !isBrief ? 8 : 4)
            return Fact(
                hop == end ? "hop \(hop)" : "hops \(hop)-\(end)",
                "\(count) after \(fastest.rangeText(to: slowest)): \(names)")
        }
    }

    // MARK: Paused and crashed nodes

    /// Returns a text about the times between two instants at which `node` was paused or down; nil
    /// if there are none.
    func outagesText(of node: NodeID, from start: Instant, to end: Instant) -> String? {
        let texts = journey.outages.outages(of: node, from: start, to: end).map { outage in
            "\(outage.state == .paused ? "paused" : "down") from \(outage.start.text)"
                + (outage.end.map { " to \($0.text)" } ?? " on")
        }
        return texts.isEmpty ? nil : "\(node) was \(texts.joined(separator: ", then "))"
    }

    /// Returns a text about the pause of `node` that ended at `instant`; nil if there is none.
    func endOfPauseText(of node: NodeID, at instant: Instant) -> String? {
        let pause = journey.outages.outages(of: node, from: instant, to: instant)
            .first { $0.state == .paused && $0.end == instant && $0.start < instant }
        return pause.map { "\(node) was paused from \($0.start.text) until then" }
    }
}

/// The value's latency: the true latency, and Maelstrom's estimate with the reads that determine
/// it.
extension Explanation {
    var propagationText: String {
        guard let completion = journey.completion, let propagation = journey.propagation else {
            return isPartial
                ? "not at every node yet" : "never at every node: some live node always lacked it"
        }
        guard completion.learning != nil else {
            return
                "\(propagation.adaptiveUnitText) until every live node had it: those that lacked it crashed "
                + "at \(completion.at.text), with \(Array(completion.crashed).names())"
        }
        let down = Array(completion.downNodes)
        let others = down.isEmpty ? "every node" : "every live node"
        return "\(propagation.adaptiveUnitText) from accepting it until \(others) had it, at "
            + completion.at.text + (down.isEmpty ? "" : "; down then: \(down.names())")
    }

    /// The verdict of Maelstrom's checker, without a latency that no reads have sampled.
    private var readsFacts: [Fact] {
        if case .stable = journey.reads.verdict, scenario.workload.valueInterval != nil {
            return []
        }
        return [checkerVerdictFact]
    }

    /// The verdict of Maelstrom's checker.
    var checkerVerdictFact: Fact {
        switch journey.reads.verdict {
        case .stable(let latency): Fact("stable", stableText(latency))
        case .lost: Fact("LOST", lostText)
        case .neverRead:
            Fact(
                "unread",
                journey.reads.known == nil
                    ? "nobody knows of it: no client was told that it was accepted, and no read "
                        + "showed it"
                    : "\(knownText), but no read asked after that was answered")
        }
    }

    private func stableText(_ latency: TimeSpan) -> String {
        let absent = journey.reads.lastAbsent
        var reads = "no read asked after that lacked it"
        if let absent, latency > .zero {
            reads =
                "the last read without it was asked at \(absent.invokedAt.text), of "
                + reasonText(for: absent)
        }
        let estimate =
            "\(latency.microseconds / 1_000)\(Fact.nonBreakingSpace)ms: \(knownText); \(reads)"
        let end = latency > .zero ? absent?.invokedAt : journey.reads.known?.at
        return "\(estimate)\(differenceText(latency, upTo: end ?? .zero))\(notLostText)"
    }

    /// Returns a text about the difference between the true latency and the estimate, which ends at
    /// `end`; empty if the estimate is not lower.
    private func differenceText(_ latency: TimeSpan, upTo end: Instant) -> String {
        guard let propagation = journey.propagation, let completion = journey.completion,
            let accepted = journey.acceptedAt, let known = journey.reads.known,
            propagation > latency
        else { return "" }
        let unknown = known.at - accepted
        let reasons = [
            unknown > .zero
                ? "it was known only \(unknown.adaptiveUnitText) after it was accepted" : nil,
            end < completion.at ? "no later read was answered by a node without it" : nil,
        ].compactMap { $0 }
        let less = "That is \((propagation - latency).adaptiveUnitText) less than the true latency"
        return ". \(less), because \(reasons.joined(separator: ", and "))"
    }

    /// The reason why Maelstrom does not call the value lost although some node lacks it in the
    /// end; empty if no node lacks it.
    private var notLostText: String {
        guard !isPartial, journey.heldCount + excusedNodes.count < journey.nodeCount,
            let present = journey.reads.lastPresent
        else { return "" }
        return ". Maelstrom does not call it lost, because a later read of "
            + "\(present.node) showed it"
    }

    private var lostText: String {
        let absent =
            journey.reads.lastAbsent.map {
                "asked at \($0.invokedAt.text), of \(reasonText(for: $0))"
            } ?? ""
        guard let present = journey.reads.lastPresent else {
            return "\(knownText); no read ever showed it, not even the last, \(absent)"
        }
        return "\(knownText); the last read that showed it was asked at "
            + "\(present.invokedAt.text), of \(present.node); a later one lacked it, \(absent)"
    }

    private var knownText: String {
        guard let known = journey.reads.known else { return "not known" }
        let source =
            known.reader.map { "when a read of \($0) showed it" }
            ?? "when \(journey.broadcast.map { "\($0.node)" } ?? "its node") acknowledged it"
        return "known at \(known.at.text), \(source)"
    }

    /// Returns the node that answered a read, and the reason why it lacked the value then.
    private func reasonText(for read: ValueReads.Read) -> String {
        let learnings = journey.learnings.filter { $0.node == read.node }
        if let next = learnings.first(where: { $0.at >= read.completedAt }) {
            return "\(read.node), which learned it \(next.text)"
                + (next.carrier.flatMap(exchangeName(of:)).map { " by \($0)" }
                    ?? ", hop \(next.hop)")
        }
        if let forgottenAt = learnings.last?.forgottenAt {
            return "\(read.node), which had forgotten it in its crash at \(forgottenAt.text)"
        }
        return "\(read.node), which never had it\(isPartial ? " so far" : "")"
    }
}
