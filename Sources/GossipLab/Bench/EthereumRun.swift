import Engine
import Formats
import Maelstrom
import Text

/// The preset `ethereum` with some number of nodes, timed from its cluster to its report.
struct EthereumRun {
    let nodeCount: Int
    /// True if every value reached every node.
    let isValid: Bool
    /// The wall time, without starting the program.
    let seconds: Double

    init(nodeCount: Int) {
        var scenario = NamedScenario.ethereum.scenario
        scenario.nodeCount = nodeCount
        let start = ContinuousClock.now
        let report = Experiment(scenario).run()
        seconds = (ContinuousClock.now - start) / .seconds(1)
        (self.nodeCount, isValid) = (nodeCount, report.isValid)
    }

    var name: String { "\(NamedScenario.ethereum.name), \(nodeCount) nodes" }

    /// Returns the line of a report, with the time as a multiple of that of `unit`.
    func text(relativeTo unit: BenchCommand.PresetRun?) -> String {
        let ratio = unit.map { "   \((seconds / $0.seconds).fixed(1)) times \($0.name)" }
        return "\(name)   \((1_000 * seconds).fixed(1)) ms\(ratio ?? "")"
    }

    func json(relativeTo unit: BenchCommand.PresetRun?) -> JSONValue {
        [
            "node-count": JSONValue(nodeCount), "seconds": JSONValue(seconds),
            "ratio-to-preset": JSONValue(unit.map { seconds / $0.seconds }),
            "valid?": .bool(isValid),
        ]
    }
}
