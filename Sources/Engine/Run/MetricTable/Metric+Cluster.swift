/// The metrics of the cluster itself: its failure detector, its topology, and the moves with which
/// the user has altered it in a puzzle.
extension Metric {
    // MARK: Failure detection

    // `membership` has the nodes' present beliefs, and `detectorLog` their record over the run.
    // Both are nil without a failure detector.
    static let detectorMetrics: [Metric] = [
        Metric(
            "suspected", .count, "suspected nodes", of: .detector,
            "The nodes that some node suspects.",
            .sample { $0.membership.map { Double($0.unionOfRows.suspects.count) } }),
        Metric(
            "dead", .count, "nodes declared dead", of: .detector,
            "The nodes that some node holds dead.",
            .sample { $0.membership.map { Double($0.unionOfRows.dead.count) } }),
        Metric(
            "sides", .count, "sides", of: .detector, "The sides of a split brain; 1 without one.",
            .sample { $0.membership.map { Double(max(1, $0.splitBrainSides.count)) } }),
        Metric(
            "suspicions", .count, "nodes ever suspected", of: .detector,
            "The nodes that were ever suspected.",
            .sample { $0.run.detectorLog.map { Double($0.suspects.count) } }),
        falseDeaths,
        Metric(
            "first-suspicion", .milliseconds, "time to the first suspicion", of: .detector,
            "The time from the first command, or from the start, to the first suspicion.",
            .sample { $0.run.detectorLog?.millisecondsToFirstSuspicion }),
        Metric(
            "first-death", .milliseconds, "time to the first death", of: .detector,
            "The time from the first command, or from the start, until a node is first declared "
                + "dead.",
            .sample { $0.run.detectorLog?.millisecondsToFirstDeath }),
        detectionTime,
    ]

    package static let falseDeaths = Metric(
        "false-deaths", .count, "false deaths", of: .detector,
        "The nodes that were ever declared dead without a crash (false positives).",
        .sample { $0.run.detectorLog.map { Double($0.falselyDeclaredDead.count) } })

    package static let detectionTime = Metric(
        "detect", .milliseconds, "detection time", of: .detector,
        "The longest time from a crash until all live nodes know of it.",
        .sample { $0.run.detectorLog?.detectionTime })

    // MARK: Topology

    // `hops` describes the shortest paths, and is nil if the graph is not connected.
    static let graphMetrics: [Metric] = [
        Metric(
            "nodes", .count, "nodes", of: .graph, "The nodes of the topology.",
            .sample { Double($0.graph.nodeCount) }),
        Metric(
            "links", .count, "links", of: .graph,
            "The links of the topology, without self-loops. If some are one-way, each direction "
                + "counts.",
            .sample { Double($0.graph.linkCount) }),
        Metric(
            "diameter", .count, "diameter", of: .graph,
            "The most hops from one node to another; infinite if there is no path.",
            .sample { $0.hops.map { Double($0.diameter) } ?? .infinity }),
        Metric(
            "mean-hops", .number, "mean hops", of: .graph,
            "The mean number of hops over all pairs of nodes.",
            .sample { $0.hops?.meanHops ?? .infinity }),
        Metric(
            "min-degree", .count, "min degree", of: .graph,
            "The fewest nodes that a node sends to.",
            .sample { $0.graph.degrees.min().map(Double.init) }),
        Metric(
            "max-degree", .count, "max degree", of: .graph, "The most nodes that a node sends to.",
            .sample { $0.graph.degrees.max().map(Double.init) }),
        Metric(
            "cut-vertices", .count, "cut vertices", of: .graph,
            "The nodes whose failure splits the topology.",
            .sample { Double($0.graph.cutVertices.count) }),
        Metric(
            "bridges", .count, "bridges", of: .graph,
            "The links whose failure splits the topology.",
            .sample { Double($0.graph.bridges.count) }),
    ]

    // MARK: Puzzles

    static let puzzleMoveMetrics: [Metric] = [
        moves("added-links") { $0.addedLinks }, moves("removed-links") { $0.removedLinks },
        moves("drops") { $0.drops }, moves("crashes") { $0.crashes },
    ]

    private static func moves(_ name: String, _ count: @escaping @Sendable (MoveCounts) -> Int)
        -> Metric
    {
        let title = String(name.map { $0 == "-" ? " " : $0 })
        return Metric(
            name, .count, title, of: .moves,
            "The moves of each kind in a puzzle; 0 elsewhere.", .sample { Double(count($0.moves)) })
    }
}
