import ArgumentParser
import Engine
import Files
import Formats
import GraphLayout
import Text

/// `gossip-lab topology`: describes a graph, or writes it as DOT.
///
/// For example, `gossip-lab topology heap --node-count 100` prints a `TopologyReport`. The options
/// are read as those of a run, so the graph is the same that such a run would use.
struct TopologyCommand: ParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text, json, ndjson, dot
    }

    static let configuration = CommandConfiguration(
        commandName: "topology",
        abstract: "Describe a topology: links, hops and cut vertices.",
        discussion: """
            A file is an edge list, neighbour lists, an adjacency matrix, DOT, JSON, GML or \
            GraphML, of at most 16 MiB, 1,000,000 nodes and 4,000,000 links. Above about 15,000 \
            nodes, fewer if the graph is dense, hops are measured from a sample of the nodes, and \
            the report says so. Exit status: 0 after the report, 2 when the options or the file \
            are wrong.
            """)

    @Argument(
        help: ArgumentHelp(
            "A topology as for '--topology', such as heap or small-world:4:0.1, or a file; - is "
                + "standard input.", valueName: "name-or-file"), completion: .file())
    var topology: String

    @Option("The number of nodes, unless a file sets it. (default: 25)", in: 1...1_000_000)
    var nodeCount: Int?

    @Option(help: ArgumentHelp("The seed of a random generator, as in a run.", valueName: "n"))
    var seed: String?

    @Option(
        help: ArgumentHelp(
            "The format of the file, as in a run. (default: by its content)", valueName: "format"))
    var topologyFormat: String?

    @Option(
        help: ArgumentHelp(
            "The column with the links' latencies, or distance, as in a run.", valueName: "column"))
    var linkLatency: String?

    @Option(
        help: """
            The format: text, indented JSON, JSON on a single line, or the graph as DOT with the \
            positions of its nodes.
            """)
    var format = Format.text

    func run() throws {
        let scenario = try readScenario()
        // Measuring the graph takes about as long as a run without clients.
        var idle = scenario
        idle.workload.rate = 0
        QuickBuild.relaunchOptimized(ifLarge: [idle])
        printWarnings(about: scenario)
        let graph = scenario.topology.graph(nodeCount: scenario.nodeCount)

        // DOT is the only format that is not a report.
        guard let reportFormat = ReportFormat(rawValue: format.rawValue) else {
            try StandardOutput.write(Array(Self.laidOut(graph).dotText.utf8))
            return
        }

        var title = topology == "-" ? "standard input" : scenario.topology.name
        if scenario.topology.isRandom { title += ", seed \(scenario.seed)" }
        var report = TopologyReport(graph, title: title)
        report.scenario = scenario
        try reportFormat.write(report.text, report.json)
    }

    private func readScenario() throws -> Scenario {
        var arguments: [String] = []
        if let seed { arguments += ["--seed", seed] }
        if let nodeCount { arguments += ["--node-count", "\(nodeCount)"] }
        arguments += ["--topology", topology]
        if let topologyFormat { arguments += ["--topology-format", topologyFormat] }
        if let linkLatency { arguments += ["--link-latency", linkLatency] }
        // At a rate of 0 nothing is broadcast, so no limit on a run's number of values applies.
        arguments += ["--rate", "0"]

        let given = try GivenSettings(arguments: arguments)
        do {
            if linkLatency != nil { return try given.scenario() }
            if let withOwnLatencies = try? given.scenario() { return withOwnLatencies }

            // A column that a run would refuse does not change the graph.
            return try given.adding(GivenSettings(arguments: ["--link-latency", "none"])).scenario()
        } catch {
            throw InputFailure("\(error)")
        }
    }

    private func printWarnings(about scenario: Scenario) {
        var warnings = scenario.topology.metadata.warnings
        if let editWarning = scenario.editWarning { warnings.append(editWarning) }
        if linkLatency != nil { warnings += scenario.latencyWarnings }

        for warning in warnings { StandardError.writeLine("gossip-lab: warning: \(warning)") }
    }

    /// Returns the graph with a position for every node. Unless the graph has positions of its own,
    /// they are in Graphviz's points, with links about 100 long.
    private static func laidOut(_ graph: TopologyGraph) -> TopologyGraph {
        let givenPoints = graph.positions.map { position in
            position.map { LayoutPoint(x: $0.x, y: $0.y) }
        }
        let neighborIndices = graph.neighbors.map { $0.map(\.index) }
        let points = LayoutGraph(neighbors: neighborIndices).points(keeping: givenPoints)

        var graph = graph
        if graph.positions.isEmpty {
            // Move the lower left corner of the picture to the origin.
            let left = points.map(\.x).min() ?? 0
            let bottom = points.map(\.y).min() ?? 0
            graph.positions = points.map {
                TopologyGraph.Position(
                    x: inGraphvizPoints($0.x - left), y: inGraphvizPoints($0.y - bottom))
            }
        } else {
            graph.positions = points.map { TopologyGraph.Position(x: $0.x, y: $0.y) }
        }
        return graph
    }

    /// Returns 100 times `length`, rounded to two decimals. In a layout, links are about 1 long.
    private static func inGraphvizPoints(_ length: Double) -> Double {
        (length * 10_000).rounded() / 100
    }
}
