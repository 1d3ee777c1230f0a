import ArgumentParser
import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import Formats
@testable import GossipTUI

extension Player {
    /// Opens the dashboard as `gossip-tui` does with these options. The name of a protocol file
    /// without a folder stands for one of the manual's.
    init(options line: String, columns: Int = 120, rows: Int = 40) throws {
        let words = line.split(separator: " ").map { word in
            word.hasSuffix(".py") && !word.contains("/") ? Python.examples + word : String(word)
        }
        let options = try ScenarioOptions.parse(reading: words)
        let scenario = try options.given.markedAsTyped(true).interactiveScenario(
            base: .interactiveDefault)
        let defers = DefaultScenario.standard.defersAntiEntropy(in: scenario, with: options)
        self.init(defers ? scenario.withoutAntiEntropy : scenario, columns: columns, rows: rows)
        state.run.exploration.enablesAntiEntropyAtFault = defers
        state.run.exploration.hasChosenPace = scenario.hasChosenPace(with: options)
    }

    /// Opens the dashboard at the end of a `--do` line.
    init(options: String, doing line: String, columns: Int = 120, rows: Int = 40) throws {
        let scenario = try Player(options: options).clusters.first.scenario
        let session = try Session(commandText: "engine=4 \(line)", in: scenario)
        self.init(ClusterRun(session), columns: columns, rows: rows)
    }

    /// Lets `milliseconds` of the cluster's time pass.
    mutating func play(for milliseconds: Int) {
        play(to: now + .milliseconds(Int64(milliseconds)))
    }

    func histogramHeadings() throws -> [String] { try renderedScreen().histogramHeadings() }

    /// The nodes that the map draws in the colours of late arrivals.
    var orangeNodes: NodeSet {
        guard let frame = ScreenLayout(state).frame(of: .cluster) else { return NodeSet() }
        let area = ClusterPane.pictureArea(in: frame.insideBorder)
        let layout = ClusterLayout(
            state.run.cluster.snapshot, columns: area.columns, rows: area.rows)
        let canvas = render(state)
        let lateStyles = Style.heard.suffix(ArrivalColor.late.count)

        var nodes = NodeSet()
        for node in layout.positions.indices {
            // The row of the name, since the one below it may have a gauge.
            let tile = layout.area(of: node)
            let row = area.row + tile.row + (tile.rows - 1) / 2
            let style = canvas[area.column + layout.positions[node].column, row].style
            if lateStyles.contains(style) { nodes.insert(NodeID(node)) }
        }
        return nodes
    }
}
