/// The metrics of *reach*: which nodes hold the values that clients have broadcast. Four rows count
/// a shortfall:
///
///     unreached    live nodes that lack some value
///     missing      values that some live node lacks
///     incomplete   values that some node lacks, live or not
///     lost         values that Maelstrom calls lost, judging by the clients' reads
extension Metric {
    static let reachMetrics: [Metric] = [
        Metric(
            "values", .count, "values", "The values that nodes have accepted from clients.",
            .sample { Double($0.holders.count) }),
        Metric(
            "reached", .count, "nodes with the newest value",
            "The nodes that have the newest value.",
            .sample { $0.holders.last.map { Double($0.count) } }),
        Metric(
            "unreached", .count, "nodes that lack a value", "The live nodes that lack a value.",
            .sample { sample in
                let holders = sample.holders
                func lacksAValue(_ node: NodeID) -> Bool { holders.contains { !$0.contains(node) } }
                return Double(sample.run.liveNodes.count(where: lacksAValue))
            }),
        missing, incomplete, lost, reachedShare, residue, deliveredShare, down,
    ]

    package static let missing = Metric(
        "missing", .count, "values still missing", "The values that a live node lacks.",
        .statistics { Double($0.missingAtLiveNodesCount) })

    package static let incomplete = Metric(
        "incomplete", .count, "incomplete values", path: ["propagation", "incomplete-count"],
        "The values that any node lacks. A node that is down lacks all, except in a run until "
            + "convergence.",
        .statistics { Double($0.missingAtAnyNodeCount) })

    package static let lost = Metric(
        "lost", .count, "lost values", path: ["workload", "lost-count"],
        "The values that Maelstrom's checker calls lost, from the clients' reads.",
        .report { Double($0.workload.lostCount) })

    package static let reachedShare = Metric(
        "reached-share", .share, "nodes reached", path: ["propagation", "reached-share"],
        "The mean share of the nodes that a value has reached. Gossip in rounds and runs until "
            + "convergence count only live nodes.",
        .report { $0.epidemic.reachedShare })

    package static let residue = Metric(
        "residue", .share, "residue",
        "The mean share of the nodes that a value has not reached: 1 minus `reached-share`.",
        .report { $0.epidemic.reachedShare.map { 1 - $0 } })

    package static let deliveredShare = Metric(
        "delivered-share", .share, "deliveries made", path: ["propagation", "delivered-share"],
        "The share of the nodes that got a value, among those that were up when it was accepted. "
            + "A later crash does not undo a delivery.",
        .report { $0.deliveredShare })

    package static let down = Metric(
        "down", .count, "nodes down", path: ["propagation", "down-count"],
        "The nodes that have crashed and not restarted.", .report { Double($0.epidemic.downCount) })
}
