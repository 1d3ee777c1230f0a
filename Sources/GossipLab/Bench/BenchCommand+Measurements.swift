import Engine
import Formats
import Maelstrom
import Text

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
