/// The table of metrics. To add a metric, add a row to one of the groups in `all`; lessons and
/// goals can then use it. A row that code refers to has a name of its own.
///
///     Metric(
///         "bytes", .bytes, "bytes",                       name, unit, title
///         path: ["net", "servers", "byte-count"],         its place in the JSON report, if any
///         "The bytes of all messages …",                  the definition in the guide
///         .statistics { Double($0.traffic.sentBytes) })   the formula
///
/// The case of the formula says what `$0` is: a run's `.statistics`, its `.report`, or a `.sample`
/// of the cluster's state at one moment. A row may also name its `Subject` with `of:`. Some
/// subjects, such as `.detector`, tell a run to collect data that it would otherwise skip.
///
/// A quantile is given as a `share`: 0 for the minimum, 0.5 for the median, and 1 for the maximum.
/// `Quantiles.shares` lists those that have rows: 0, 0.5, 0.95, 0.99 and 1.
extension Metric {
    /// All metrics, in the order of the guide.
    package static let all: [Metric] =
        [
            timeMetrics, allCoverageMetrics, deliveryMetrics, trafficMetrics, messageOutcomeMetrics,
            messageKindMetrics, reachMetrics, protocolDefinedMetrics, detectorMetrics, graphMetrics,
            puzzleMoveMetrics,
        ].flatMap { (metrics: [Metric]) in metrics }

    /// The metrics that a `RunOutcome` keeps: those of the JSON report.
    static let storedInOutcomes: [Metric] = all.filter { !$0.jsonPath.isEmpty }

    /// The metrics that are columns in every file of results: of a series of runs, of a race, or
    /// in CSV. Their order is part of those formats.
    package static let basicColumns: [Metric] =
        [.messagesPerOperation, .messagesPerBroadcast, .messagesPerSecond, .bytesPerOperation]
        + Quantiles<Int>.shares.map(latency) + Quantiles<Int>.shares.map(stableLatency)
        + [.lost, .incomplete]

    /// The further columns that those files have since version 0.8.0.
    package static let deliveryColumns: [Metric] = deliveryMetrics + [duplicatesPerNode]

    // MARK: Times

    static let quantilesAboveMinimum = Array(Quantiles<Int>.shares.dropFirst())

    static let maxLatency = latency(1)
    static let medianStableLatency = stableLatency(0.5)
    static let maxStableLatency = stableLatency(1)

    private static let timeMetrics: [Metric] =
        quantilesAboveMinimum.map(timeToAllNodes) + quantilesAboveMinimum.map(timeToNearlyAllNodes)
        + Quantiles<Int>.shares.map(latency) + Quantiles<Int>.shares.map(stableLatency) + [rounds]

    /// Returns the quantile `share`, over all values, of the time until all live nodes have a
    /// value.
    package static func timeToAllNodes(_ share: Double) -> Metric {
        Metric(
            share.quantileName, .milliseconds, "\(share.quantileName) time to all nodes",
            path: ["propagation", "until-all-nodes", share.quantileKey],
            "The time until all live nodes have a value, over all values; `never` for those that "
                + "have not got that far.",
            .report { $0.propagation.timesToAllNodes[share].millisecondsOrNever })
    }

    /// Like `timeToAllNodes`, but for 99 % of the nodes.
    package static func timeToNearlyAllNodes(_ share: Double) -> Metric {
        Metric(
            "near-\(share.quantileName)", .milliseconds,
            "\(share.quantileName) time to 99 % of the nodes",
            path: ["propagation", "until-99-percent-of-nodes", share.quantileKey],
            "The time until 99 % of the live nodes have a value, over all values.",
            .report { $0.propagation.timesToNearlyAllNodes[share].millisecondsOrNever })
    }

    /// Like `timeToAllNodes`, but only over the values that have reached all nodes.
    package static func latency(_ share: Double) -> Metric {
        let isMaximum = share == 1
        return Metric(
            isMaximum ? "latency" : "latency-\(share.quantileName)", .milliseconds,
            "\(share.quantileName) latency", path: ["propagation", "latencies", share.quantileKey],
            "The time until all live nodes have a value, over the values that have got that far. "
                + "`latency` is the maximum. Use these while clients keep sending.",
            .statistics { $0.latency(at: share) })
    }

    package static func stableLatency(_ share: Double) -> Metric {
        Metric(
            "stable-\(share.quantileName)", .milliseconds, "stable \(share.quantileName)",
            path: ["workload", "stable-latencies", share.quantileKey],
            "Maelstrom's estimate of the latency from the clients' reads, which challenges 3d and "
                + "3e limit. It needs a time limit and clients.",
            .statistics { $0.stableLatency(at: share) })
    }

    package static let rounds = Metric(
        "rounds", .number, "rounds", path: ["propagation", "rounds"],
        "The rounds until convergence, where gossip runs in rounds.", .report { $0.epidemic.rounds }
    )

    // MARK: Traffic

    private static let trafficMetrics: [Metric] = [
        messages, messagesPerOperation, bytesPerOperation, messagesPerBroadcast, messagesPerValue,
        messagesPerSecond, bytes,
        Metric(
            "bytes/broadcast", .bytes, "bytes per broadcast",
            "The bytes of all messages divided by all broadcasts.",
            .statistics { $0.traffic.bytesPerBroadcast }),
        Metric(
            "redundant", .count, "redundant copies",
            "The copies of values that their receivers had already.",
            .statistics { Double($0.traffic.redundantCopies) }),
        redundantShare, duplicatesPerNode, settledDuplicates,
        Metric(
            "operations", .count, "operations", "The broadcasts and reads of clients.",
            .statistics { Double($0.traffic.operationCount) }),
    ]

    private static let messageOutcomeMetrics: [Metric] = MessageOutcome.allCases.map(perOperation)

    /// Returns the part of `messagesPerOperation` that has `outcome`.
    package static func perOperation(_ outcome: MessageOutcome) -> Metric {
        Metric(
            "\(outcome.rawValue)/op", .number, "\(outcome.rawValue) messages per operation",
            "The parts of `msgs/op`, by the outcome of each message.",
            .statistics { $0.traffic.perOperation($0.traffic.outcomes[outcome]) })
    }

    package static let messages = Metric(
        "messages", .count, "messages", path: ["net", "servers", "send-count"],
        "The messages sent between nodes.", .statistics { Double($0.traffic.serverSendCount) })

    package static let bytes = Metric(
        "bytes", .bytes, "bytes", path: ["net", "servers", "byte-count"],
        "The bytes of all messages between nodes, with their values.",
        .statistics { Double($0.traffic.sentBytes) })

    package static let messagesPerOperation = Metric(
        "msgs/op", .number, "messages per operation", path: ["net", "servers", "msgs-per-op"],
        "The messages between nodes per client operation, as Maelstrom counts them.",
        .statistics { $0.traffic.messagesPerOperation })

    package static let bytesPerOperation = Metric(
        "bytes/op", .bytes, "bytes per operation", path: ["net", "servers", "bytes-per-op"],
        "The bytes of the messages between nodes, as lines of JSON, per client operation.",
        .statistics { $0.traffic.bytesPerOperation })

    package static let messagesPerBroadcast = Metric(
        "msgs/broadcast", .number, "messages per broadcast",
        path: ["net", "servers", "msgs-per-broadcast"],
        "All messages divided by all broadcasts. It is too low while values are spreading.",
        .statistics { $0.traffic.messagesPerBroadcast })

    /// The messages per value, over the values that have reached all live nodes or are held up by a
    /// fault. While there is no such mean (`valueCost`), it is `messagesPerBroadcast`.
    ///
    /// At the end of a run the two metrics are equal, so they share one number in the JSON report.
    package static let messagesPerValue = Metric(
        "msgs/value", .number, "messages per value", of: .valueCosts,
        path: messagesPerBroadcast.jsonPath,
        "The messages per value. Once some value has arrived, it leaves out the values that are "
            + "still spreading, and their messages. "
            + "A value that a fault holds up is not spreading. "
            + "A batch counts towards its first value; an empty batch and "
            + "anti-entropy count towards the newest. "
            + "While clients send at least four values a second into batches, it is instead the "
            + "messages sent per new value since the first one reached all nodes, once 20 have "
            + "followed. Until there is a figure, and at the end of a run, it equals "
            + "`msgs/broadcast`.",
        .statistics { $0.valueCost?.messageCount ?? $0.traffic.messagesPerBroadcast })

    package static let messagesPerSecond = Metric(
        "msgs/s", .number, "messages per second", path: ["net", "servers", "msgs-per-second"],
        "The messages per second of the whole run.", .report { $0.messagesPerSecond })

    package static let redundantShare = Metric(
        "redundant-share", .share, "redundant copies",
        "The share of redundant copies among all copies that arrived.",
        .statistics { $0.traffic.usefulShare.map { 1 - $0 } })

    // MARK: Protocols

    private static let protocolDefinedMetrics: [Metric] =
        DisseminationRule.all.flatMap(\.metrics).map { Metric.of($0) }

    /// Returns the row for a metric that a protocol defines itself. Its name also serves as its
    /// title.
    package static func of(_ own: ProtocolMetric) -> Metric {
        Metric(
            own.name, own.unit, own.name, own.definition, .report { $0.protocolMetrics[own.name] })
    }
}

extension Double {
    /// The name of a quantile: `min`, `p50`, `max`.
    package var percentileLabel: String {
        switch self {
        case 0: "min"
        case 1: "max"
        default: "p\(Int((self * 100).rounded()))"
        }
    }

    /// The quantile in the name of a metric: like `percentileLabel`, but `median` for 0.5.
    var quantileName: String { self == 0.5 ? "median" : percentileLabel }

    /// The quantile as a key in JSON: `0`, `0.95`, `1`.
    var quantileKey: String { self == rounded() ? "\(Int(self))" : "\(self)" }
}

extension TimeSpan? {
    /// The milliseconds; infinity if there is no time, or if it is `never`.
    fileprivate var millisecondsOrNever: Double {
        guard let time = self, time != .never else { return .infinity }
        return time.inMilliseconds
    }
}
