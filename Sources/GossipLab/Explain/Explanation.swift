import Engine
import Formats
import Text

/// The explanation of how one value spread in a run, with one `Fact` per line. Here is an excerpt:
///
///     arrived      value 0 reached every node in 300 ms and 3 hops
///     value 0      broadcast at n0 at 0.012 s and accepted at once
///     hop 1        1 node after 100 ms: n1
///     last         n3, via n1 n2: 3 hops of 100 ms
///     messages     3 carried it: 3 useful
///
/// It begins with the answer (`+Answer`). The details are the broadcast and the hops (in this
/// file), the path to the last node (`+Path`, `+Hop`, `+HopParts`), the messages and crashes
/// (`+Losses`), and the latencies with Maelstrom's verdict (`+Latency`).
///
/// All are read from the `ValueJourney`, and use its terms, such as learning, carrier, absence and
/// mishap. In the first learning, a node *accepts* the value from a client. A message either
/// disseminates a new value, or belongs to an *exchange* that repairs losses, such as anti-entropy.
struct Explanation {
    /// The evidence that only a test of real nodes has.
    struct RealRun {
        let summary: String
        /// The names of the nodes, and of the services that they call; empty if they are n0, n1 ….
        let nodeNames: [String]
        let lastReads: LastReads
        /// True if some message may have carried the value unnoticed, so that its times and its
        /// path are unknown.
        let isValueHidden: Bool
        /// The number of control messages, such as acknowledgements, that listed the value.
        let controlMessageCount: Int
    }

    let scenario: Scenario
    let journey: ValueJourney
    /// Nil for a simulated run of `scenario`.
    let realRun: RealRun?
    private let isInterrupted: Bool
    /// The remarks on other values and on the whole run, which follow the answer.
    private let remarks: [Fact]

    init(
        scenario: Scenario, journey: ValueJourney, isInterrupted: Bool = false, remarks: [Fact] = []
    ) {
        self.scenario = scenario
        self.journey = journey
        realRun = nil
        self.isInterrupted = isInterrupted
        self.remarks = remarks
    }

    init(of realRun: RealRun, scenario: Scenario, journey: ValueJourney, remarks: [Fact]) {
        self.scenario = scenario
        self.journey = journey
        self.realRun = realRun
        isInterrupted = false
        self.remarks = remarks
    }

    var isSimulated: Bool { realRun == nil }

    var isValueHidden: Bool { realRun?.isValueHidden ?? false }

    /// True if the run was ended early, so that missing values may still have been in flight.
    var isPartial: Bool { journey.phase != .finished }

    var isUnknownValue: Bool { journey.broadcast == nil && !isPartial }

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

    // MARK: The whole text

    /// The explanation, 80 columns wide.
    var text: String {
        let names = realRun.map { NodeNames($0.nodeNames) } ?? scenario.topology.nodeNames
        func wrap(_ facts: [Fact]) -> [String] { facts.flatMap { $0.withNodeNames(names).lines() } }

        var lines = wrap(headFacts)
        lines += wrap(detailFacts)
        let tableOfRounds = journey.curve?.lines ?? []
        lines += tableOfRounds
        lines += Fact("scenario", realRun?.summary ?? scenario.summary).lines()
        return lines.joined(separator: "\n")
    }

    /// The informed nodes and the messages over time; only the header if no node got the value.
    var csv: String {
        ([SpreadCurve.csvHeader] + (journey.curve?.csvRows ?? [])).joined(separator: "\n")
    }

    /// The answer, and the early end that qualifies it. If no node has accepted the value, the fate
    /// of the client's request is the answer.
    private var headFacts: [Fact] {
        let answer = journey.acceptedAt == nil ? requestFacts : answerFacts
        return answer + partialFacts
    }

    static let hiddenValueFact = Fact(
        "caution",
        "this value was not found in the messages, so its times and its path are unknown")

    private var detailFacts: [Fact] {
        guard journey.broadcast != nil else { return [] }

        let readsOrVerdict = realRun.map { [$0.lastReads.summary] } ?? verdictFacts
        let sections: [[Fact]] =
            if journey.acceptedAt == nil {
                [remarks, readsOrVerdict]
            } else if isValueHidden {
                [[Self.hiddenValueFact], remarks, requestFacts, readsOrVerdict]
            } else {
                [
                    remarks, requestFacts, hopFacts, pathFacts, messageFacts, forgettingFacts,
                    downFacts, [Fact("propagation", propagationText)], readsOrVerdict,
                ]
            }
        return Array(sections.joined())
    }

    /// The warning about a run that was ended early: `ended after 0.600 simulated seconds, before
    /// any client broadcast value 9`.
    private var partialFacts: [Fact] {
        guard isPartial else { return [] }

        var text: String
        if !isInterrupted, let scriptEnd = scenario.script?.end {
            text = scenario.earlyEndText(after: scriptEnd.sinceStart)
        } else {
            let unit = isSimulated ? "simulated seconds" : "s"
            text = "ended after \(journey.now.sinceStart.inSeconds.fixed(3)) \(unit)"
        }

        let isMissingAtSomeNode = journey.heldCount < journey.nodeCount
        if journey.broadcast == nil {
            text += ", before any client broadcast value \(journey.value)"
        } else if isMissingAtSomeNode, !journey.state.hasStopped {
            text += ": missing values may still have been on their way"
        }
        return [Fact("PARTIAL", text)]
    }

    // MARK: The broadcast

    private var requestFacts: [Fact] {
        guard let broadcast = journey.broadcast else { return [] }
        return [Fact("value \(journey.value)", text(of: broadcast))]
    }

    /// Returns the times at which the client asked and its node accepted the value, and the reason
    /// for a delay between them:
    ///
    ///     broadcast at n1 at 0.500 s, accepted 400 ms later, at 0.900 s; n1 was paused from
    ///     0.200 s until then
    private func text(of broadcast: ValueJourney.Broadcast) -> String {
        let node = broadcast.node
        let request = "broadcast at \(node) at \(broadcast.invokedAt.text)"
        let timeOut = broadcast.gaveUpAt.map { "the client gave up at \($0.text)" }

        guard let acceptance = journey.learnings.first else {
            let endOfWait = broadcast.gaveUpAt ?? journey.now
            let outages = outagesText(of: node, from: broadcast.invokedAt, to: endOfWait)
            return Self.joinedClauses("\(request), but never accepted", outages, timeOut)
        }

        let wait = acceptance.at - broadcast.invokedAt
        if wait == .zero { return "\(request) and accepted at once" }

        let pause = endOfPauseText(of: node, at: acceptance.at)
        let queue = acceptance.behind.map { earlierMessage in
            "the request waited in \(node)'s queue \(Self.text(of: earlierMessage))"
        }
        let accepted = "accepted \(wait.adaptiveUnitText) later, at \(acceptance.at.text)"
        return Self.joinedClauses("\(request), \(accepted)", pause ?? queue, timeOut)
    }

    static func joinedClauses(_ texts: String?...) -> String {
        texts.compactMap { $0 }.joined(separator: "; ")
    }

    // MARK: The hops

    /// The indices of the events in which nodes learned the value for the first time. A node may
    /// learn it again after a crash.
    var firstArrivalIndices: [Int] {
        var informedNodes = NodeSet()
        var indices: [Int] = []
        for (index, learning) in journey.learnings.enumerated() {
            if informedNodes.contains(learning.node) { continue }
            informedNodes.insert(learning.node)
            indices.append(index)
        }
        return indices
    }

    /// The nodes that first learned the value at each hop, and the time since the value was
    /// accepted. If there are many hops, several share a line.
    private var hopFacts: [Fact] {
        let arrivals = firstArrivalIndices.map { journey.learnings[$0] }.filter { $0.hop > 0 }
        guard let hopCount = arrivals.map(\.hop).max() else { return [] }

        // With a bandwidth limit or a validation time, a table of the last path follows. In a large
        // cluster, this list is then kept brief, to leave room for the table.
        let hasPathTable = arrivals.last?.carrier?.hasTimeBreakdown ?? false
        let isBrief = journey.nodeCount > 100 && hasPathTable
        let hopsPerLine = Self.hopsPerLine(hopCount: hopCount, isBrief: isBrief)

        return stride(from: 1, through: hopCount, by: hopsPerLine).compactMap { firstHop in
            let hops = firstHop...min(firstHop + hopsPerLine - 1, hopCount)
            return fact(onHops: hops, among: arrivals, isBrief: isBrief)
        }
    }

    /// Returns the number of hops that share a line. A brief list has at most 4 lines. Any other
    /// has a line for each of up to 8 hops, or else at most 6 lines.
    private static func hopsPerLine(hopCount: Int, isBrief: Bool) -> Int {
        if !isBrief, hopCount <= 8 { return 1 }
        let maxLineCount = isBrief ? 4 : 6
        return (hopCount + maxLineCount - 1) / maxLineCount
    }

    /// Returns a line such as `hops 1-2     3 nodes after 100 to 200 ms: n1 n2 n5`; nil if none of
    /// the `arrivals` is at these `hops`.
    private func fact(
        onHops hops: ClosedRange<Int>, among arrivals: [ValueJourney.Learning], isBrief: Bool
    ) -> Fact? {
        let group = arrivals.filter { hops.contains($0.hop) }
        let times = group.map { $0.at - (journey.acceptedAt ?? .zero) }
        guard let fastest = times.min(), let slowest = times.max() else { return nil }

        let isSingleHop = hops.count == 1
        let name =
            isSingleHop ? "hop \(hops.lowerBound)" : "hops \(hops.lowerBound)-\(hops.upperBound)"
        let count = group.count.withNoun("node")
        let nodes = group.map(\.node).sorted().names(limit: isSingleHop && !isBrief ? 8 : 4)
        return Fact(name, "\(count) after \(fastest.rangeText(to: slowest)): \(nodes)")
    }

    // MARK: Paused and crashed nodes

    /// Returns the times between two instants at which `node` was paused or down; nil if there are
    /// none. An example is `n0 was paused from 1.000 s to 2.000 s, then down from 3.000 s on`.
    func outagesText(of node: NodeID, from start: Instant, to end: Instant) -> String? {
        let texts = journey.outages.outages(of: node, from: start, to: end).map { outage in
            let state = outage.state == .paused ? "paused" : "down"
            let ending = outage.end.map { "to \($0.text)" } ?? "on"
            return "\(state) from \(outage.start.text) \(ending)"
        }
        return texts.isEmpty ? nil : "\(node) was \(texts.joined(separator: ", then "))"
    }

    /// Returns a text such as `n1 was paused from 0.200 s until then` if a pause of `node` ended at
    /// `instant`.
    func endOfPauseText(of node: NodeID, at instant: Instant) -> String? {
        let outages = journey.outages.outages(of: node, from: instant, to: instant)
        let pause = outages.first { $0.state == .paused && $0.end == instant && $0.start < instant }
        return pause.map { "\(node) was paused from \($0.start.text) until then" }
    }
}
