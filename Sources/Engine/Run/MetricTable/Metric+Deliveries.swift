/// The metrics of deliveries, of redundant copies, and of each kind of message.
extension Metric {
    static let deliveryMetrics: [Metric] =
        [meanDeliveryLatency] + Quantiles<Int>.shares.map(deliveryLatency)

    private static let deliveryDefinition =
        "The latency per delivery: the time from a value's acceptance until a node first has it, "
        + "over all values and the other nodes that they reach. Quantiles are within 0.8 %."

    package static let meanDeliveryLatency = Metric(
        "delivery-mean", .milliseconds, "mean delivery latency",
        path: ["propagation", "delivery-latencies", "mean"], deliveryDefinition,
        .statistics { $0.deliveryLatencies.meanMilliseconds })

    /// Returns the metric for a quantile of the latencies per delivery. `share` is 0.5 for the
    /// median, and 1 for the maximum.
    package static func deliveryLatency(_ share: Double) -> Metric {
        Metric(
            "delivery-\(share.quantileName)", .milliseconds,
            "\(share.quantileName) delivery latency",
            path: ["propagation", "delivery-latencies", share.quantileKey], deliveryDefinition,
            .statistics { $0.deliveryLatencies.quantile(share)?.inMilliseconds })
    }

    package static let duplicatesPerNode = Metric(
        "duplicates-per-node", .decimal, "duplicates per node",
        path: ["propagation", "duplicates-per-node"],
        "The redundant copies per node and value, without nodes that never ran.",
        .statistics { run in
            // `nodeCount` already leaves out the nodes that never ran.
            let nodeValuePairCount = run.nodeCount * run.traffic.broadcastCount
            guard nodeValuePairCount != 0 else { return nil }
            return Double(run.traffic.redundantCopies) / Double(nodeValuePairCount)
        })

    /// Like `duplicatesPerNode`, but over the *settled* values: those that have stopped spreading,
    /// except the clients' newest, whose last copies may still be in flight. A value that has just
    /// begun has caused few duplicates yet, and would pull the mean down.
    ///
    /// This is for values that begin one at a time. All values count if clients send requests at
    /// random times (`--rate`), if they have stopped, or if no value has settled yet.
    package static let settledDuplicates = Metric(
        "settled-duplicates", .decimal, "duplicates per node", of: .valueCosts,
        "The redundant copies per node and value. Unless requests come at a rate, it leaves out "
            + "the values that are still spreading, the clients' newest value, and their copies.",
        .statistics { run in
            let perValue = run.duplicatesPerSettledValue ?? run.duplicatesPerBroadcast
            guard let perValue, run.nodeCount > 0 else { return nil }
            return perValue / Double(run.nodeCount)
        })

    /// The keys in the JSON report under which each kind of message has its counts.
    package static let kindsPath = ["net", "servers", "by-kind"]

    private static let kinds = [KindCounts.push, KindCounts.antiEntropy] + verbs

    private static let verbs: [String] =
        DisseminationRule.all.flatMap(\.traits.messages.verbs).map { $0.name.lowercased() }

    static let messageKindMetrics: [Metric] =
        kinds.map { kind in
            Metric(
                "\(kind)-messages", .count, "\(kind) messages",
                path: kindsPath + [kind, "send-count"],
                "The messages of one kind. A message without a verb is a push if it spreads "
                    + "values, and otherwise anti-entropy.",
                .statistics { Double($0.traffic.counts(of: kind)?.messageCount ?? 0) })
        }
        + kinds.map { kind in
            Metric(
                "\(kind)-bytes", .bytes, "\(kind) bytes", path: kindsPath + [kind, "byte-count"],
                "The bytes of those messages.",
                .statistics { Double($0.traffic.counts(of: kind)?.byteCount ?? 0) })
        }
}

extension RunStatistics {
    /// The mean redundant copies of the settled values; nil if clients send requests at random
    /// times, if they have stopped, or if no value has settled yet.
    fileprivate var duplicatesPerSettledValue: Double? { valueCost?.redundantCopiesPerValue }

    /// The mean redundant copies of all values; nil if there is no value.
    fileprivate var duplicatesPerBroadcast: Double? {
        guard traffic.broadcastCount != 0 else { return nil }
        return Double(traffic.redundantCopies) / Double(traffic.broadcastCount)
    }
}

extension TrafficCounts {
    fileprivate func counts(of kind: String) -> KindCounts.Entry? {
        byKind.first { $0.kind == kind }
    }
}
