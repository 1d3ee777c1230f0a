import ArgumentParser
import Engine
import Formats

/// `gossip-lab bench`: measures the engine's speed on this machine, and checks its counts.
///
/// Theory gives the exact number of messages that a flood takes, so a measurement also shows
/// whether the engine is right.
struct BenchCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bench",
        abstract: "Measure how fast the engine is on this machine.",
        discussion: """
            Floods grids and random regular graphs with a new value every 10 ms, in an ideal \
            network with a latency of 100 ms and all metrics on; building the cluster is not \
            timed. Then runs the presets maelstrom-grid and ethereum, including setup and report. \
            Each time is the median of three runs. \
            Exit status: 0 when every count matches theory, 1 when a count does not, 2 when the \
            options are wrong.
            """)

    enum Graph: String, CaseIterable, ExpressibleByArgument {
        case grid
        case randomRegular = "random-regular:4"

        var topology: ClusterTopology { self == .grid ? .grid : .randomRegular(degree: 4) }
    }

    private static let roundCount = 3

    private struct FloodSize {
        let nodeCount: Int
        let valueCount: Int
    }

    /// Each flood has about three to four million deliveries of a message.
    private static let usualFloods = [
        FloodSize(nodeCount: 25, valueCount: 50_000),
        FloodSize(nodeCount: 1_000, valueCount: 1_000),
        FloodSize(nodeCount: 100_000, valueCount: 10),
    ]
    private static let largeFlood = FloodSize(nodeCount: 1_000_000, valueCount: 1)

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Flag(help: "Also flood a million nodes, and run the preset ethereum with 10000.")
    var large = false

    @Option("Flood a single grid of this many nodes, once; 2 to 1000000.", in: 2...1_000_000)
    var nodeCount: Int?

    @Option(
        "The number of values that flood that grid; 1 to 1000000. (default: 1)", in: 1...1_000_000)
    var valueCount: Int?

    @Option(help: "Flood only this kind of graph. (default: both; with --node-count, the grid)")
    var topology: Graph?

    @Option(
        name: .customLong("protocol"),
        help: ArgumentHelp(
            "Measure this protocol file instead, beside a bare echo from Python.", valueName: "file"
        ),
        completion: .file())
    var protocolFile: String?

    @Flag(help: ArgumentHelp("Run that file as version 0.8.0 did.", visibility: .hidden))
    var legacyCopying = false

    func validate() throws {
        if protocolFile != nil && (large || nodeCount != nil || topology != nil) {
            throw ValidationError("--protocol has its own clusters: leave the other options out")
        }
        if valueCount != nil && nodeCount == nil {
            throw ValidationError("--value-count is for one grid: give its --node-count too")
        }
        if large && nodeCount != nil {
            throw ValidationError("--large adds to the usual grids: leave out --node-count")
        }
    }

    func run() throws {
        if let protocolFile {
            var file = try ProtocolFile.typed(protocolFile)
            file.hasLegacyCopying = legacyCopying
            let benchmark = try ProtocolBenchmark(file)
            try format.write(benchmark.text, benchmark.json)
            return
        }

        let report = measureEngine()
        try format.write(report.text, report.json)
        if !report.isExact { throw ExitCode.invalidRun }
    }

    private func measureEngine() -> Report {
        if let nodeCount {
            let flood = FloodMeasurement(
                nodeCount: nodeCount, valueCount: valueCount ?? 1, graph: topology ?? .grid)
            return Report(floods: [flood], preset: nil)
        }

        let graphs = topology.map { [$0] } ?? Graph.allCases
        let sizes = large ? Self.usualFloods + [Self.largeFlood] : Self.usualFloods
        var floods: [FloodMeasurement] = []
        for graph in graphs {
            for size in sizes {
                let flood = Self.median(by: \.seconds) {
                    FloodMeasurement(
                        nodeCount: size.nodeCount, valueCount: size.valueCount, graph: graph)
                }
                floods.append(flood)
            }
        }

        let maelstromGrid = Self.median(by: \.seconds) { PresetRun() }

        let ethereumNodeCounts = large ? [1_000, 10_000] : [1_000]
        let ethereum = ethereumNodeCounts.map { nodeCount in
            Self.median(by: \.seconds) { EthereumRun(nodeCount: nodeCount) }
        }
        return Report(floods: floods, preset: maelstromGrid, ethereum: ethereum)
    }

    private static func median<Measurement>(
        by seconds: (Measurement) -> Double, of measure: () -> Measurement
    ) -> Measurement {
        let measurements = (0..<roundCount).map { _ in measure() }
        return measurements.sorted { seconds($0) < seconds($1) }[roundCount / 2]
    }
}
