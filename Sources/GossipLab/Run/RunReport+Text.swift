import Engine
import Formats
import Text

extension RunResults {
    /// Returns the report on the run that `request` asks for: one fact per line, the verdict first.
    func text(for request: RunRequest) -> String {
        let scenario = report.scenario
        let challenge = request.challenge
        let series = report.isInterrupted ? [] : [RunOutcome(report)]
        let causes = report.missingFacts + report.adviceFacts
        let commands = [
            report.valueToExplain.flatMap(request.command(explaining:)).map { Fact("explain", $0) },
            Fact(
                testCommandCompleting: challenge?.result(of: [ChallengeEvidence(report)]),
                of: scenario,
                preset: request.preset),
        ]
        let setting = [
            Fact("scenario", scenario.summary.brokenAtCommas), scenario.commandsFact,
            request.defaultsFact, Fact("digest", report.digest.digestText),
        ]

        let lines = { (facts: [Fact?]) in facts.flatMap { $0?.lines() ?? [] } }
        let parts: [[String]] = [
            lines([report.verdict] + report.challengeFacts(challenge)),
            Fact.cautionLines(on: [(scenario, series)]) { request.command(for: $0) }, lines(causes),
            lines([Fact(forcedHealingIn: report)]),
            // A command stays in one line, so that it can be copied.
            commands.compactMap { $0?.line }, lines(detectionFacts),
            lines(report.epidemicFacts + report.figures), groups?.lines ?? [], lines(setting),
            [Fact("repeat", request.repeatCommand).line],
        ]
        return parts.joined().joined(separator: "\n")
    }

    /// The results of failure detection, with the nodes' names; empty if there are none.
    private var detectionFacts: [Fact] {
        guard let membership else { return [] }
        var facts = membership.facts
        if report.endsEarly, !facts.isEmpty {
            facts.append(Fact("", "failure detection was followed only until the early end"))
        }
        facts.append(Experiment(report.scenario).probeTraffic.fact)
        return facts.map { $0.withNodeNames(report.scenario.overlay.nodeNames) }
    }
}

extension RunReport {
    /// The report as text, without the details of a single run.
    var text: String { RunResults(self).text(for: RunRequest(scenario)) }

    private var hasValues: Bool {
        traffic.broadcastCount > 0 || scenario.hasClients && protocolReport.progress == nil
    }

    /// False if clients only send single values, so that figures from reads mean nothing.
    private var hasReads: Bool {
        hasValues && scenario.workload.valueInterval == nil && !scenario.endsAtConvergence
    }

    private var hasOperations: Bool { hasValues && !scenario.endsAtConvergence }

    /// Returns the verdict of the `chosen` challenge, or else of those whose load the run has.
    fileprivate func challengeFacts(_ chosen: BroadcastChallenge?) -> [Fact] {
        guard chosen != nil || !isInterrupted else { return [] }
        return BroadcastChallenge.applicable(scenario, chosen: chosen).map {
            Fact($0.result(of: [ChallengeEvidence(self)]))
        }
    }

    /// The messages and latencies, beginning with those that the challenges limit.
    fileprivate var figures: [Fact] {
        var facts = [Fact("messages", ratiosText)]
        let cost = hasOperations ? traffic.messagesPerOperation : nil
        if let outcomes = Fact(traffic.outcomes, messagesPerOperation: cost) {
            facts.append(outcomes)
        }
        if hasReads {
            facts += [
                Fact("stable", stableText),
                Fact("", "until all reads show a value: the latency that Maelstrom limits"),
            ]
        }
        if hasValues { facts += propagationFacts + deliveryFacts }
        facts += [Fact("counts", countsText), Fact("payload", payloadText)]
        return facts
            + [Fact(kindsOf: traffic, in: scenario), faultsText.map { Fact("faults", $0) }]
            .compactMap(\.self)
    }

    private var ratiosText: String {
        [
            (hasOperations ? traffic.messagesPerOperation : nil).map { "\($0.fixed(2)) msgs/op" },
            traffic.messagesPerBroadcast.map { "\($0.fixed(2)) per broadcast" },
            messagesPerSecond.map {
                "\($0.fixed(1)) per second in \(duration.inSeconds.fixed(0)) s"
            },
        ].compactMap { $0 }.joined(separator: ", ")
    }

    private var countsText: String {
        let operations =
            ", \(traffic.operationCount.withNoun("operation")), \(traffic.broadcastCount.withNoun("broadcast"))"
        return "\(traffic.serverSendCount.withNoun("message")) between nodes"
            + (hasOperations ? operations : "")
    }

    private var payloadText: String {
        guard let values = traffic.valuesPerMessage, let bytes = traffic.bytesPerMessage else {
            return "nothing sent"
        }
        return [
            (hasValues ? "\(values.fixed(2)) values and " : "")
                + "\(bytes.fixed(1)) bytes per message",
            (hasOperations ? traffic.bytesPerOperation : nil).map { "\($0.fixed(0)) bytes/op" },
            traffic.bytesPerBroadcast.map { "\($0.fixed(0)) per broadcast".nonBreaking },
        ].compactMap { $0 }.joined(separator: ", ")
    }

    /// The numbers of dropped and duplicated messages and of time-outs; nil if all are 0.
    private var faultsText: String? {
        let counts = [
            (traffic.cutCount, "cut"), (traffic.lostCount, "dropped"),
            (traffic.downCount, "at nodes that were down"),
            (traffic.duplicateCount, "arrived twice"),
            (traffic.timeOutCount, traffic.timeOutCount == 1 ? "time-out" : "time-outs"),
        ].filter { $0.0 > 0 }
        return counts.isEmpty ? nil : counts.map { "\($0.0) \($0.1)" }.joined(separator: ", ")
    }

    /// The latency per delivery and the duplicates per node, as far as they were measured.
    private var deliveryFacts: [Fact] {
        let latency = Metric.meanDeliveryLatency.value(in: self).map { mean in
            let quantiles = [0.5, 0.95, 0.99, 1].compactMap { (share: Double) in
                Metric.deliveryLatency(share).value(in: self).map {
                    "\(share.percentileLabel) \($0.fixed(0))"
                }
            }
            let numbers = (["mean \(mean.fixed(0))"] + quantiles).joined(separator: "  ")
            return Fact("delivery", "\(numbers) ms " + "until a node has a value".nonBreaking)
        }
        let duplicates = Metric.duplicatesPerNode.value(in: self).map {
            Fact("duplicates", "\($0.fixed(2)) per node and value")
        }
        return [latency, duplicates].compactMap(\.self)
    }

    /// The word for a node that must have all values.
    private var judgedNoun: String { scenario.convergesOnLiveNodes ? nodeNoun : "node" }

    private var propagationFacts: [Fact] {
        let incomplete = propagation.incomplete.count
        let reached =
            "\(propagation.completeCount) of \(propagation.completeCount + incomplete) values "
            + "at every \(judgedNoun) \(isPartial ? "so far" : "in the end")"
        guard let latencies = propagation.latencies.text({ $0.inMilliseconds.fixed(0) }) else {
            return [Fact("propagation", reached)]
        }
        let count = propagation.latencyCount
        let measured = count == propagation.completeCount ? "" : " of \(count) values"
        return [
            Fact(
                "propagation",
                "\(latencies)\(measured) " + "until all nodes have a value".nonBreaking),
            Fact("", reached),
        ]
    }

    static let unmeasuredStableText = "not measured: no client read before the end"

    private var stableText: String {
        if hasOnlyFinalReads { return Self.unmeasuredStableText }
        return Quantiles(sorted: workload.stableLatencies).text { "\($0)" } ?? "nothing to measure"
    }

    // MARK: Verdicts

    /// The causes of missing values.
    fileprivate var missingFacts: [Fact] {
        guard !missingValues.isEmpty, protocolReport.progress == nil else { return [] }
        let run = PlannedRun(scenario)
        // In a disconnected topology, several states have one cause.
        let groups = missingValues.grouped {
            Self.cause(of: $0.state, count: 1, in: run)
        }
        let causes = groups.map { _, groups in
            let state = groups[0].state
            let count = groups.reduce(0) { $0 + $1.count }
            return
                "\(count.groupedWithNoun("value")) \(Self.cause(of: state, count: count, in: run))"
        }
        var facts = [Fact("missing", causes.joined(separator: "; "))]
        if !isPartial, missingValueVerdict == nil, !workload.lost.isEmpty {
            facts.append(
                Fact("", "Maelstrom calls a value lost only if the very last read lacks it"))
        }
        return facts
    }

    /// Returns a predicate without the word "lost", which a report keeps for Maelstrom's verdict.
    private static func cause(of state: ValueState, count: Int, in run: PlannedRun) -> String {
        let were = count == 1 ? "was" : "were"
        let usual = state.verbPhrase(count: count)
        return switch state {
        case .lost(.cut): "\(were) stopped by a cut"
        case .lost(.lost): "\(were) not sent again after a message was dropped"
        case .lost(.down): "\(were) erased or stopped by a crash"
        case .diedOut, .unreachable: lackOfPaths(in: run) ?? usual
        case .complete, .inFlight, .waiting, .blocked, .splitBrain, .unknown: usual
        }
    }

    /// Returns a predicate if the topology is not connected at some time; otherwise nil.
    private static func lackOfPaths(in run: PlannedRun) -> String? {
        let reasons = run.successiveScenarios.map(\.unreachableNodesWarning)
        guard let reason = reasons.compactMap(\.self).first else { return nil }
        return reasons.contains(nil)
            ? "died out, or had no path while the topology was not connected"
            : "cannot reach all nodes: \(reason)"
    }

    /// The value for the command `explain`; nil if all have arrived or are merely under way.
    var valueToExplain: ValueID? {
        let hasFailed = isPartial ? missingValues.contains(where: \.state.isStranded) : !isValid
        return hasFailed && protocolReport.progress == nil ? exampleMissingValue : nil
    }

    /// The likely causes of missing values.
    fileprivate var adviceFacts: [Fact] {
        guard !isPartial, !areAllDown, !propagation.incomplete.isEmpty else { return [] }
        let mistakes = Fact.adviceOnFile(
            in: scenario, sendsNoValues: traffic.serverSendCount > 0 && traffic.sentCopies == 0,
            lateTimer: timerDueAfterEnd)
        return mistakes.isEmpty ? [adviceOnSettings].compactMap(\.self) : mistakes
    }

    /// The advice after a split brain, if uplinks are full, or if the protocol recovers only recent
    /// values; else nil.
    private var adviceOnSettings: Fact? {
        let spreading = scenario.broadcastProtocol
        if missingValues.contains(where: { $0.state == .splitBrain }) { return .rejoinAdvice }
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
            count == 0
            ? "" : "\(count.groupedWithNoun("node is", plural: "nodes are")) silent, and "
        return Fact("advice", "\(silence)\(limit): add '--gossip-mode push-pull-digest'")
    }

    fileprivate var verdict: Fact {
        if isPartial {
            let mayArrive = missingValues.contains { !$0.state.hasStopped }
            let end =
                endsEarly
                ? scenario.earlyEndText(after: duration)
                : "ended after \(duration.inSeconds.fixed(3)) simulated seconds"
            return Fact(
                "PARTIAL",
                end
                    + (mayArrive ? ": missing values may still have been on their way" : ""))
        }
        if areAllDown && !isValid { return Fact("INVALID", "all nodes are down in the end") }
        if let goalVerdict { return goalVerdict }
        if isValid {
            return Fact(
                "valid",
                workload.validity == .valid
                    ? "every value is at every \(judgedNoun) in the end"
                    : hasValues
                        ? "there was no value to lose"
                        : "the run has ended; without clients, nothing is checked")
        }
        if let missingValueVerdict { return Fact("INVALID", missingValueVerdict) }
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
