import Engine
import Formats
import Text

extension RunReport {
    /// The report as text: one fact per line, the verdict last.
    var text: String { text(repeatedBy: scenario.command) }

    /// Returns the report, with `command` as the command that repeats the run, and with the group
    /// and failure detection results if there are any.
    func text(
        repeatedBy command: String, groups: GroupReport? = nil, membership: MembershipReport? = nil
    ) -> String {
        var facts = [
            Fact("scenario", scenario.summary), Fact("messages", ratiosText),
            Fact("counts", countsText), Fact("payload", payloadText),
        ]
        facts += Fact(kindsOf: traffic)?.wrapped() ?? []
        if let faultsText { facts.append(Fact("faults", faultsText)) }
        if protocolReport.progress == nil || traffic.broadcastCount > 0 {
            facts += deliveryFacts + [Fact("propagation", propagationText)]
            // Clients that send values at an interval do not read.
            if scenario.workload.valueInterval == nil { facts.append(Fact("stable", stableText)) }
        }
        facts += epidemicFacts
        var results = membership.map { [Experiment(scenario).probeTraffic.fact] + $0.facts } ?? []
        results = results.map { $0.naming(scenario.overlay.nodeNames) }
        if ChallengeLimits.areMeant(for: scenario) && !isPartial {
            results += ChallengeLimits.all.map { limits in
                Fact(
                    limits.name,
                    limits.rules.verdict(on: ChallengeEvidence(self)).text(under: limits))
            }
        }
        if !missingValues.isEmpty, protocolReport.progress == nil {
            results += Fact("missing", missingValues.map(\.text).joined(separator: "; ")).wrapped()
        }
        results += advice?.wrapped() ?? []
        results += Fact(limitOfModelIn: [scenario])?.wrapped() ?? []
        results += [Fact("digest", digest.digestText), Fact("repeat", command), verdict]
        return (facts.map(\.line) + (groups?.lines ?? []) + results.map(\.line)).joined(
            separator: "\n")
    }

    private var ratiosText: String {
        [
            traffic.messagesPerOperation.map { "\($0.fixed(2)) msgs/op" },
            traffic.messagesPerBroadcast.map { "\($0.fixed(2)) per broadcast" },
            messagesPerSecond.map {
                "\($0.fixed(1)) per second in \(duration.inSeconds.fixed(0)) s"
            },
        ].compactMap { $0 }.joined(separator: ", ")
    }

    private var countsText: String {
        "\(traffic.serverSendCount) messages between nodes, \(traffic.operationCount) operations, "
            + "\(traffic.broadcastCount) of them broadcasts"
    }

    private var payloadText: String {
        guard let values = traffic.valuesPerMessage, let bytes = traffic.bytesPerMessage else {
            return "nothing sent"
        }
        return [
            "\(values.fixed(2)) values and \(bytes.fixed(1)) bytes per message",
            traffic.bytesPerOperation.map { "\($0.fixed(0)) bytes/op" },
            traffic.bytesPerBroadcast.map { "\($0.fixed(0)) per broadcast" },
        ].compactMap { $0 }.joined(separator: ", ")
    }

    /// The numbers of dropped and duplicated messages and of time-outs; nil if all are 0.
    private var faultsText: String? {
        let counts = [
            (traffic.cutCount, "cut"), (traffic.lostCount, "lost"),
            (traffic.downCount, "at nodes that were down"),
            (traffic.duplicateCount, "arrived twice"),
            (traffic.timeOutCount, traffic.timeOutCount == 1 ? "time-out" : "time-outs"),
        ].filter { $0.0 > 0 }
        return counts.isEmpty ? nil : counts.map { "\($0.0) \($0.1)" }.joined(separator: ", ")
    }

    /// The latency per delivery and the duplicates per node, as far as they were measured.
    private var deliveryFacts: [Fact] {
        let latency = Metric.deliveryMean.value(in: self).map { mean in
            let quantiles = [0.5, 0.95, 0.99, 1].compactMap { (share: Double) in
                Metric.delivery(share).value(in: self).map {
                    "\(share.percentileLabel) \($0.fixed(0))"
                }
            }
            let numbers = (["mean \(mean.fixed(0))"] + quantiles).joined(separator: "  ")
            return Fact("delivery", "\(numbers) ms until a node has a value")
        }
        let duplicates = Metric.duplicatesPerNode.value(in: self).map {
            Fact("duplicates", "\($0.fixed(2)) per node and value")
        }
        return [duplicates, latency].compactMap(\.self)
    }

    /// The word for a node that must have all values.
    private var judgedNoun: String { scenario.judgesLiveNodes ? nodeNoun : "node" }

    private var propagationText: String {
        let incomplete = propagation.incomplete.count
        let reached =
            "\(propagation.completeCount) of \(propagation.completeCount + incomplete) values "
            + "at every \(judgedNoun) \(isPartial ? "so far" : "in the end")"
        guard let latencies = propagation.latencies.text({ $0.inMilliseconds.fixed(0) }) else {
            return reached
        }
        let count = propagation.latencyCount
        let measured = count == propagation.completeCount ? "" : " of \(count) values"
        return "\(latencies)\(measured), \(reached)"
    }

    private var stableText: String {
        Quantiles(sorted: workload.stableLatencies).text { "\($0)" } ?? "nothing to measure"
    }

    // MARK: Verdicts

    /// The likely causes of missing values if uplinks are full, or if the protocol recovers only
    /// recent ones; else nil.
    private var advice: Fact? {
        let spreading = scenario.broadcastProtocol
        guard !isPartial, !areAllDown, !propagation.incomplete.isEmpty else { return nil }
        if hasQueuedValues {
            return Fact(
                "advice",
                "the uplinks had not sent all copies when the run ended: raise '--recovery' or "
                    + "'--bandwidth'")
        }
        guard missingValues.contains(where: \.state.hasStopped), let limit = spreading.repairLimit
        else { return nil }
        let count = spreading.silentNodes(among: scenario.nodeCount).count
        let silence =
            count == 0 ? "" : "\(count.grouped("node is", plural: "nodes are")) silent, and "
        return Fact("advice", "\(silence)\(limit): add '--gossip-mode push-pull-digest'")
    }

    private var verdict: Fact {
        if isPartial {
            return Fact(
                "PARTIAL",
                "ended after \(duration.inSeconds.fixed(3)) simulated seconds: "
                    + "missing values may still have been on their way")
        }
        if areAllDown && !isValid { return Fact("INVALID", "all nodes are down in the end") }
        if let goalVerdict { return goalVerdict }
        if isValid {
            return Fact(
                "valid",
                workload.validity == .valid
                    ? "every value is at every \(judgedNoun) in the end"
                    : "there was no value to lose")
        }
        if let shortfall { return Fact("INVALID", shortfall) }
        let missing = "missing at some \(judgedNoun)"
        let losses = [(workload.lost, "lost"), (propagation.incomplete, missing)]
            .filter { !$0.0.isEmpty }.map { "\($0.count) \($1): \($0.listed(atMost: 5))" }
        return Fact("INVALID", losses.joined(separator: "; "))
    }

}

extension Quantiles {
    /// Returns the quantiles in one line, in milliseconds; nil if there are none.
    func text(_ element: (Element) -> String) -> String? {
        guard !entries.isEmpty else { return nil }
        return entries.map { "\($0.share.percentileLabel) \(element($0.value))" }
            .joined(separator: "  ") + " ms"
    }
}

extension Scenario {
    /// The shell command that runs the scenario once.
    var command: String { command(beside: []) }

    /// Returns the shell command `gossip-lab name` with `options`, followed by those of the
    /// scenario.
    func command(_ name: String = "run", beside options: [String]) -> String {
        (["gossip-lab", name] + options + arguments).shellCommand
    }
}
