import Engine
import Formats
import Text

/// The statistics in the report on a run, as lines of text:
///
///     messages     5.88 msgs/op, 11.29 per broadcast, 379.6 per second in 30 s
///     stable       min 0  p50 545  p95 700  p99 767  max 848 ms
///     propagation  min 419  p50 726  p95 820  p99 862  max 915 ms
///     …
extension RunReport {
    static let unmeasuredStableText = "not measured: no client read before the end"

    /// The messages and latencies, beginning with those that the challenges limit.
    var statisticsFacts: [Fact] {
        var facts = [Fact("messages", ratiosText)]
        if let outcomes = Fact(traffic.outcomes, messagesPerOperation: shownMessagesPerOperation) {
            facts.append(outcomes)
        }

        if hasReads {
            facts.append(Fact("stable", stableText))
            facts.append(
                Fact("", "until all reads show a value: the latency that Maelstrom limits"))
        }
        if isAboutValues { facts += propagationFacts + deliveryFacts }

        facts.append(Fact("counts", countsText))
        facts.append(Fact("payload", payloadText))
        if let kinds = Fact(kindsOf: traffic, in: scenario) { facts.append(kinds) }
        if let faultsText { facts.append(Fact("faults", faultsText)) }
        return facts
    }

    /// True if the report has lines on values: if a client has broadcast one, or if clients were
    /// there to do so. Mere clients do not count if the protocol has a goal of its own.
    var isAboutValues: Bool { traffic.broadcastCount > 0 || (scenario.hasClients && !hasOwnGoal) }

    private var hasOperations: Bool { isAboutValues && !scenario.endsAtConvergence }

    /// True if clients read as well as broadcast. With `--value-interval`, they only broadcast
    /// until the final reads.
    private var hasReads: Bool { hasOperations && scenario.workload.valueInterval == nil }

    // MARK: Traffic

    private var shownMessagesPerOperation: Double? {
        hasOperations ? traffic.messagesPerOperation : nil
    }

    /// A text such as `5.88 msgs/op, 11.29 per broadcast, 379.6 per second in 30 s`.
    private var ratiosText: String {
        var parts: [String] = []
        if let perOperation = shownMessagesPerOperation {
            parts.append("\(perOperation.fixed(2)) msgs/op")
        }
        if let perBroadcast = traffic.messagesPerBroadcast {
            parts.append("\(perBroadcast.fixed(2)) per broadcast")
        }
        if let perSecond = messagesPerSecond {
            parts.append("\(perSecond.fixed(1)) per second in \(duration.inSeconds.fixed(0)) s")
        }
        return parts.joined(separator: ", ")
    }

    /// A text such as `11388 messages between nodes, 1938 operations, 1009 broadcasts`.
    private var countsText: String {
        var parts = ["\(traffic.serverSendCount.withNoun("message")) between nodes"]
        if hasOperations {
            parts.append(traffic.operationCount.withNoun("operation"))
            parts.append(traffic.broadcastCount.withNoun("broadcast"))
        }
        return parts.joined(separator: ", ")
    }

    /// A text such as `2.13 values and 107.7 bytes per message, 633 bytes/op, 1215 per broadcast`.
    private var payloadText: String {
        guard let values = traffic.valuesPerMessage, let bytes = traffic.bytesPerMessage else {
            return "nothing sent"
        }

        let valuesPart = isAboutValues ? "\(values.fixed(2)) values and " : ""
        var parts = ["\(valuesPart)\(bytes.fixed(1)) bytes per message"]
        if hasOperations, let perOperation = traffic.bytesPerOperation {
            parts.append("\(perOperation.fixed(0)) bytes/op")
        }
        if let perBroadcast = traffic.bytesPerBroadcast {
            parts.append("\(perBroadcast.fixed(0)) per broadcast".nonBreaking)
        }
        return parts.joined(separator: ", ")
    }

    /// The numbers of dropped and duplicated messages and of time-outs, such as `12 cut, 3 dropped,
    /// 1 time-out`; nil if all are 0.
    private var faultsText: String? {
        var parts: [String] = []
        func add(_ count: Int, _ label: String) {
            if count > 0 { parts.append("\(count) \(label)") }
        }

        add(traffic.cutCount, "cut")
        add(traffic.lostCount, "dropped")
        add(traffic.downCount, "at nodes that were down")
        add(traffic.duplicateCount, "arrived twice")
        add(traffic.timeOutCount, traffic.timeOutCount == 1 ? "time-out" : "time-outs")
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    // MARK: Latencies

    private var stableText: String {
        if hasOnlyFinalReads { return Self.unmeasuredStableText }
        return Quantiles(sorted: workload.stableLatencies).text { "\($0)" } ?? "nothing to measure"
    }

    /// The time until all nodes had a value, and the number of values that reached them all:
    ///
    ///     propagation  min 419  p50 726  p95 820  p99 862  max 915 ms
    ///                  until all nodes have a value
    ///                  1009 of 1009 values at every node in the end
    private var propagationFacts: [Fact] {
        let completeCount = propagation.completeCount
        let valueCount = completeCount + propagation.incomplete.count
        let when = isPartial ? "so far" : "in the end"
        let reached =
            "\(completeCount) of \(valueCount) values at every \(nounForJudgedNodes) \(when)"

        guard let quantiles = propagation.latencies.text({ $0.inMilliseconds.fixed(0) }) else {
            return [Fact("propagation", reached)]
        }

        // The two counts differ if, for example, a crash has erased a value that all nodes had.
        let measuredCount = propagation.latencyCount
        let sample = measuredCount == completeCount ? "" : " of \(measuredCount) values"
        let meaning = "until all nodes have a value".nonBreaking
        return [Fact("propagation", "\(quantiles)\(sample) \(meaning)"), Fact("", reached)]
    }

    /// The latency per delivery and the duplicates per node, as far as they were measured:
    ///
    ///     delivery     mean 499  p50 507  p95 801  p99 817  max 915 ms
    ///                  until a node has a value
    ///     duplicates   0.00 per node and value
    private var deliveryFacts: [Fact] {
        var facts: [Fact] = []
        if let mean = Metric.meanDeliveryLatency.value(in: self) {
            var numbers = ["mean \(mean.fixed(0))"]
            for share: Double in [0.5, 0.95, 0.99, 1] {
                guard let latency = Metric.deliveryLatency(share).value(in: self) else { continue }
                numbers.append("\(share.percentileLabel) \(latency.fixed(0))")
            }
            let meaning = "until a node has a value".nonBreaking
            facts.append(Fact("delivery", "\(numbers.joined(separator: "  ")) ms \(meaning)"))
        }

        if let duplicates = Metric.duplicatesPerNode.value(in: self) {
            facts.append(Fact("duplicates", "\(duplicates.fixed(2)) per node and value"))
        }
        return facts
    }
}

extension Quantiles {
    /// Returns the quantiles in one line, such as `min 0  p50 545  p95 700  p99 767  max 848 ms`;
    /// nil if there are none. `milliseconds` gives the text of one element.
    func text(_ milliseconds: (Element) -> String) -> String? {
        guard !entries.isEmpty else { return nil }

        let numbers = entries.map { "\($0.share.percentileLabel) \(milliseconds($0.value))" }
        return numbers.joined(separator: "  ") + " ms"
    }
}
