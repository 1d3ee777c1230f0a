import Checkers
import Engine
import Formats
import Harness
import Text
import Workloads

/// The statistics in the report on a run of real nodes: its messages, latencies, operations and
/// faults.
///
///     messages     4.00 msgs/op, 8.00 per value, 800 between nodes
///     operations   broadcast: 100 ok; read: 98 ok, 2 unknown
///     untested     --nemesis kill: no node was ever killed in this run
struct TestRunFacts {
    /// With more nodes than this, only the sum of their kills or pauses is shown.
    private static let maxListedOutageNodes = 3

    let run: TestRecord
    let verdict: Verdict
    let judgement: Judgement

    var all: [Fact] {
        var facts: [Fact] = []
        if let messagesFact { facts.append(messagesFact) }
        facts += outcomeFacts
        facts += [latencyFact, propagationFact, operationsFact, loadFact].compactMap(\.self)
        facts += [faultsFact, outagesFact].compactMap(\.self)
        facts += untestedFaults.map { Fact("untested", $0) }
        return facts
    }

    // MARK: Messages and operations

    /// The messages between nodes, and those that nodes have forwarded under a client's name; nil
    /// if there were none.
    private var messagesFact: Fact? {
        let traffic = run.measurements.traffic
        guard traffic.serverSendCount + run.forwardCount > 0 else { return nil }

        var parts: [String] = []
        if let perOperation = traffic.messagesPerOperation {
            parts.append("\(perOperation.fixed(2)) msgs/op")
        }
        if traffic.broadcastCount > 0, let perValue = traffic.messagesPerBroadcast {
            parts.append("\(perValue.fixed(2)) per value")
        }
        parts.append("\(traffic.serverSendCount) between nodes")
        if run.forwardCount > 0 { parts.append("\(run.forwardCount) forwarded for clients") }
        return Fact("messages", parts.joined(separator: ", "))
    }

    /// The messages per operation by outcome, such as useful or redundant, and then the kinds of
    /// those that were not useful, such as acknowledgements.
    private var outcomeFacts: [Fact] {
        guard let findings = run.trafficFindings else { return [] }
        guard let outcomes = findings.outcomes else {
            // Without the final reads, the fields that carry the values cannot be confirmed.
            guard run.isJudged else { return [] }

            let text =
                "unknown: the values could not be found in the messages. If they are plain "
                + "numbers, name their fields with --value-keys"
            return [Fact(Fact.outcomesName, text)]
        }

        let traffic = run.measurements.traffic
        var facts: [Fact] = []
        if let fact = Fact(outcomes, messagesPerOperation: traffic.messagesPerOperation) {
            facts.append(fact)
        }

        let details = findings.outcomeBreakdown.compactMap { label, count -> String? in
            guard let perOperation = traffic.perOperation(count) else { return nil }
            return "\(perOperation.fixedOrLessThan(2)) \(label)".nonBreaking
        }
        // If the nodes are too costly, the report gives these details as the cause.
        let areDetailsInCause = judgement.mistakes.contains { $0.kind == .tooCostly }
        if !details.isEmpty && !areDetailsInCause {
            facts.append(Fact("of these", details.joined(separator: ", ")))
        }
        return facts
    }

    private var latencyFact: Fact? {
        let latencies = verdict.findings.stableLatencies
        if latencies.isEmpty { return nil }
        return Fact("stable", Quantiles(sorted: latencies).text { "\($0)" } ?? "nothing")
    }

    /// The true time to the last node, which stable latencies only sample.
    private var propagationFact: Fact? {
        guard let times = run.trafficFindings?.propagation else { return nil }

        let numbers = zip(Quantiles<Int>.shares, times.milliseconds).map { share, time in
            "\(share.percentileLabel) \(time)"
        }
        let valueCount = run.measurements.traffic.broadcastCount
        let sample =
            times.valueCount == valueCount
            ? "" : ", for \(times.valueCount) of \(valueCount) values"
        let meaning = "until all nodes have a value".nonBreaking
        return Fact("propagation", "\(numbers.joined(separator: "  ")) ms \(meaning)\(sample)")
    }

    /// The rate that the clients have reached, and any shortfall that is due to the nodes.
    private var loadFact: Fact? {
        let load = run.load
        guard load.duration > .zero, load.operationCount > 0 else { return nil }

        let rate = "\((Double(load.operationCount) / load.duration.inSeconds).fixed(1)) op/s"
        guard let fullCount = load.fullCountIfHeldBack else { return Fact("load", rate) }
        return Fact(
            "load",
            "only \(rate): waiting for replies held the clients to \(load.operationCount.grouped) "
                + "of about \(fullCount.grouped) operations")
    }

    private var operationsFact: Fact {
        let texts = verdict.countsByType.map { type, counts in "\(type): \(Self.text(of: counts))" }
        return Fact("operations", texts.isEmpty ? "none" : texts.joined(separator: "; "))
    }

    /// Returns the counts that are not zero, such as `98 ok, 2 unknown`.
    private static func text(of counts: OperationCounts) -> String {
        var parts: [String] = []
        if counts.ok > 0 { parts.append("\(counts.ok) ok") }
        if counts.failed > 0 { parts.append("\(counts.failed) failed") }
        if counts.indeterminate > 0 { parts.append("\(counts.indeterminate) unknown") }
        return parts.joined(separator: ", ")
    }

    // MARK: Faults

    /// The messages that faults have dropped, such as `12 messages cut, 3 messages lost`; nil if
    /// there were none.
    private var faultsFact: Fact? {
        let traffic = run.measurements.traffic
        let drops = [
            (traffic.cutCount, "cut"),
            (traffic.lostCount, "lost"),
            (traffic.downCount, "at nodes that were down"),
        ]

        var parts: [String] = []
        for (count, fate) in drops where count > 0 {
            parts.append("\(count.withNoun("message")) \(fate)")
        }
        return parts.isEmpty ? nil : Fact("faults", parts.joined(separator: ", "))
    }

    private var outagesFact: Fact? {
        let texts =
            outageTexts(of: .killed, verb: "killed") + outageTexts(of: .paused, verb: "paused")
        return texts.isEmpty ? nil : Fact("outages", texts.joined(separator: ", "))
    }

    /// Returns a phrase for each node, such as `n2 was killed once`, or else one for all of them:
    /// `5 nodes were killed 9 times in all`.
    private func outageTexts(of change: NodeChange, verb: String) -> [String] {
        let countsByNode = run.outageCounts[change] ?? [:]
        if countsByNode.count > Self.maxListedOutageNodes {
            let total = countsByNode.values.reduce(0, +)
            return ["\(countsByNode.count) nodes were \(verb) \(total) times in all"]
        }

        let inNodeOrder = countsByNode.sorted { $0.key < $1.key }
        return inNodeOrder.map { node, count in
            "\(run.plan.nodeNames[node.index]) was \(verb) \(count.times)"
        }
    }

    /// Sentences about faults that were requested, but never took effect.
    private var untestedFaults: [String] {
        guard run.isJudged else { return [] }

        return run.plan.scenario.nemesis.families.compactMap { family in
            // The verdict in the challenge says whether its partitions were tested.
            if family == .partition, run.plan.requiresPartitions { return nil }

            guard let clause = missingEffect(of: family) else { return nil }
            return "--nemesis \(family.rawValue): \(clause) in this run"
        }
    }

    /// Returns the clause that says that a family of faults had no effect; nil if it had one, and
    /// always for `clog`, which only delays messages.
    private func missingEffect(of family: Nemesis.Family) -> String? {
        let traffic = run.measurements.traffic
        return switch family {
        case .partition: run.hasCutLinks ? nil : "no link was ever cut"
        case .kill: run.outageCounts[.killed] == nil ? "no node was ever killed" : nil
        case .pause: run.outageCounts[.paused] == nil ? "no node was ever paused" : nil
        case .loss: traffic.lostCount == 0 ? "no message was ever lost" : nil
        case .duplicate: traffic.duplicateCount == 0 ? "no message came twice" : nil
        case .clog: nil
        }
    }
}
