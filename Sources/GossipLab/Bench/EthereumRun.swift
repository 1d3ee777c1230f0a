import Engine
import Formats
import Maelstrom
import Text

/// The preset `ethereum` with some number of nodes, timed from building its cluster until its
/// report is ready.
struct EthereumRun {
    let nodeCount: Int
    let isValid: Bool
    /// The wall time, without starting the program.
    let seconds: Double

    init(nodeCount: Int) {
        var scenario = NamedScenario.ethereum.scenario
        scenario.nodeCount = nodeCount

        let start = ContinuousClock.now
        let report = Experiment(scenario).run()
        seconds = (ContinuousClock.now - start) / .seconds(1)

        self.nodeCount = nodeCount
        isValid = report.isValid
    }

    var name: String { "\(NamedScenario.ethereum.name), \(nodeCount) nodes" }

    /// Returns the line of a report, which compares the time with that of `preset`: `ethereum, 1000
    /// nodes   50.0 ms   12.5 times maelstrom-grid`.
    func text(relativeTo preset: BenchCommand.PresetRun?) -> String {
        var text = "\(name)   \((1_000 * seconds).fixed(1)) ms"
        if let preset { text += "   \((seconds / preset.seconds).fixed(1)) times \(preset.name)" }
        return text
    }

    func json(relativeTo preset: BenchCommand.PresetRun?) -> JSONValue {
        [
            "node-count": JSONValue(nodeCount),
            "seconds": JSONValue(seconds),
            "ratio-to-preset": JSONValue(preset.map { seconds / $0.seconds }),
            "valid?": .bool(isValid),
        ]
    }
}
