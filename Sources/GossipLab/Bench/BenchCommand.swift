import ArgumentParser
import Engine
import Formats
import Maelstrom
import Text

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
            let benchmark = try ProtocolBenchmark(ProtocolFile.typed(protocolFile))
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

// MARK: The measurements and their report

extension BenchCommand {
    /// A flood of a graph, timed from the first broadcast to the last delivery.
    struct FloodMeasurement {
        let graph: Graph
        /// A checksum of the links, with which another simulator can confirm the same graph.
        let linkChecksum: Int
        let nodeCount: Int
        let valueCount: Int
        let deliveryCount: Int
        let expectedDeliveryCount: Int
        let completeCount: Int
        /// The wall time, without building the cluster.
        let seconds: Double

        init(nodeCount: Int, valueCount: Int, graph: Graph = .grid) {
            var flood = GridFlood(
                nodeCount: nodeCount, valueCount: valueCount, topology: graph.topology)
            linkChecksum = flood.linkChecksum

            let start = ContinuousClock.now
            flood.run()
            seconds = (ContinuousClock.now - start) / .seconds(1)

            self.graph = graph
            self.nodeCount = nodeCount
            self.valueCount = valueCount
            deliveryCount = flood.deliveryCount
            expectedDeliveryCount = flood.expectedDeliveryCount
            completeCount = flood.completeCount
        }

        var isExact: Bool { deliveryCount == expectedDeliveryCount && completeCount == valueCount }

        var deliveriesPerSecond: Double { Double(deliveryCount) / seconds }

        fileprivate var json: JSONValue {
            [
                "node-count": JSONValue(nodeCount),
                "topology": .string(graph.rawValue),
                "link-checksum": JSONValue(linkChecksum),
                "value-count": JSONValue(valueCount),
                "complete-count": JSONValue(completeCount),
                "delivery-count": JSONValue(deliveryCount),
                "seconds": JSONValue(seconds),
                "deliveries-per-second": JSONValue(deliveriesPerSecond),
                "valid?": .bool(isExact),
            ]
        }
    }

    /// The preset `maelstrom-grid`, timed from building its cluster until its report is ready.
    struct PresetRun {
        /// The number of messages with which a value floods the preset's grid of 25 nodes.
        static let expectedMessagesPerBroadcast = 56

        let name: String
        /// Nil if there was no broadcast.
        let messagesPerBroadcast: Double?
        let isValid: Bool
        /// The wall time, without starting the program.
        let seconds: Double

        init() {
            let preset = NamedScenario.maelstromGrid

            let start = ContinuousClock.now
            let report = Experiment(preset.scenario).run()
            seconds = (ContinuousClock.now - start) / .seconds(1)

            name = preset.name
            messagesPerBroadcast = report.traffic.messagesPerBroadcast
            isValid = report.isValid
        }

        var isExact: Bool {
            isValid && messagesPerBroadcast == Double(Self.expectedMessagesPerBroadcast)
        }

        fileprivate var json: JSONValue {
            [
                "name": .string(name),
                "msgs-per-broadcast": JSONValue(messagesPerBroadcast ?? .nan),
                "seconds": JSONValue(seconds),
                "valid?": .bool(isExact),
            ]
        }
    }

    struct Report {
        let floods: [FloodMeasurement]
        /// Nil if only a single flood was requested.
        let preset: PresetRun?
        var ethereum: [EthereumRun] = []

        var isExact: Bool {
            if let preset, !preset.isExact { return false }
            return floods.allSatisfy(\.isExact) && ethereum.allSatisfy(\.isValid)
        }

        var text: String {
            var lines = floodLines
            if let preset {
                lines.append("\(preset.name)   \((1_000 * preset.seconds).fixed(1)) ms")
            }
            lines += ethereum.map { $0.text(relativeTo: preset) }

            lines += mismatchLines
            lines.append(isExact ? "valid: every count is exact" : "INVALID: the engine is wrong")
            return lines.joined(separator: "\n")
        }

        /// A table with rows such as `25 nodes   2800000 deliveries   36.3 million/s   grid`.
        private var floodLines: [String] {
            let rows = floods.map { flood in
                [
                    "\(flood.nodeCount) nodes", "\(flood.deliveryCount) deliveries",
                    "\((flood.deliveriesPerSecond / 1e6).fixed(1)) million/s",
                ]
            }
            let widths = (0..<3).map { column in rows.map { $0[column].count }.max() ?? 0 }

            return zip(rows, floods).map { row, flood in
                let cells = zip(row, widths).map { cell, width in cell.rightAligned(to: width) }
                return (cells + [flood.graph.rawValue]).joined(separator: "   ")
            }
        }

        private var mismatchLines: [String] {
            var lines: [String] = []
            for flood in floods where !flood.isExact {
                lines.append(
                    "\(flood.nodeCount) nodes: \(flood.deliveryCount) deliveries instead of "
                        + "\(flood.expectedDeliveryCount), \(flood.completeCount) of "
                        + "\(flood.valueCount) values everywhere")
            }
            if let preset, !preset.isExact {
                let expected = PresetRun.expectedMessagesPerBroadcast
                lines.append("\(preset.name): not \(expected) messages per broadcast, or a loss")
            }
            for run in ethereum where !run.isValid {
                lines.append("\(run.name): a value is missing")
            }
            return lines
        }

        /// The keys follow Maelstrom's style: `node-count`, `valid?`.
        var json: JSONValue {
            [
                "version": .string(Release.version),
                "floods": .array(floods.map(\.json)),
                "preset": preset?.json ?? .null,
                "ethereum": .array(ethereum.map { $0.json(relativeTo: preset) }),
                "valid?": .bool(isExact),
            ]
        }
    }
}
