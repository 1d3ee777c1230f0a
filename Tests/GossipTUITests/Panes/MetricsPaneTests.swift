import Formats
import TestSupport
import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// The headline, and the cost of a value.
@Suite struct MetricsPaneTests {
    @Test func `A large 5 does not look like an S, nor a 0 like a square`() {
        let number = LargeNumber(number: "505", unit: "ms", glyphs: .braille)
        #expect(number.columns == 20)
        #expect(
            number.lines(style: .metric).map(plain) == [
                "█▀▀▀▀ ▄▀▀▀▄ █▀▀▀▀", "▀▀▀▀▄ █   █ ▀▀▀▀▄", "▄   █ █   █ ▄   █",
                " ▀▀▀   ▀▀▀   ▀▀▀  ms",
            ])
    }

    @Test(arguments: GlyphSet.allCases)
    func `All large digits differ, and can be shown`(glyphs: GlyphSet) {
        let digits = (0...9).map {
            LargeNumber(number: "\($0)", unit: "", glyphs: glyphs).lines(style: .metric).map(plain)
        }
        #expect(Set(digits).count == 10 && Set(digits.joined().map(\.count)).count == 1)
        #expect(
            digits.joined().joined().unicodeScalars.allSatisfy { glyphs.fallback(for: $0) == $0 })
    }

    private func pane(_ snapshot: ClusterSnapshot = Scene.busy()) -> MetricsPane {
        let state = Scene.state(snapshot, columns: 120, rows: 40)
        return MetricsPane(snapshot: snapshot, headline: state.headline, glyphs: .braille)
    }

    @Test func `Under load, the headline is the longest time; in a challenge, the judged one`() {
        #expect(pane().headline.heading == "max stable latency (Maelstrom)")
        #expect(plain(pane().summary(within: 40)) == "776 ms  27.8 messages per operation")

        var other = Scene.busy()
        other.scenario.workload.rate = 50
        other.statistics.deliveryLatencies = other.statistics.propagation
        let headline = pane(other).headline
        #expect(headline.heading == "max time to the last node" && headline.number == "800")

        // A node that was down gets a value that had counted as complete.
        other.statistics.deliveryLatencies.record(.milliseconds(957))
        #expect(
            pane(other).headline.heading == "max time to a node"
                && pane(other).headline.number == "957")
    }

    @Test func `The latest result stays while the next value spreads, and no clock runs`() {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        var results: [ValueID: String] = [:]
        for _ in 0..<120 {
            player.wait(2)
            let headline = player.state.headline
            guard let value = headline.value, let number = headline.number else {
                #expect(results.isEmpty && headline.number == nil)
                continue
            }
            guard let origin = player.state.run.cluster.snapshot.spread(of: value)?.origin else {
                continue
            }
            let (row, column) = origin.index.quotientAndRemainder(dividingBy: 5)
            let hops: Int = max(row, 4 - row) + max(column, 4 - column)
            #expect(number == "\(100 * hops)")
            results[value] = number
        }
        #expect(results.count > 3)
    }

    @Test(arguments: [30, 42, 60])
    func `The pane is complete in its rows`(columns: Int) {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.wait(40)
        let state = player.state
        let pane = MetricsPane(
            snapshot: state.run.cluster.snapshot, headline: state.headline, glyphs: .braille)
        let lines = drawn(pane, columns: columns, rows: MetricsPane.rows).text.split(
            separator: "\n")
        #expect(lines.count == MetricsPane.rows && lines[0].hasPrefix("time to the last node"))
        #expect(lines.suffix(2).first?.hasSuffix(" messages per value") == true)
        #expect(lines.last?.hasPrefix("24 useful") == true)
    }

    @Test func `Costs have no number before a few values are complete`() {
        var snapshot = Scene.busy()
        let text = { drawn(pane($0), columns: 44, rows: MetricsPane.rows).text }
        snapshot.statistics.propagation = LatencyHistogram()
        #expect(text(snapshot).contains("27.8 messages"), "many operations are enough")
        (snapshot.statistics.traffic.readCount, snapshot.statistics.traffic.broadcastCount) = (2, 2)
        #expect(text(snapshot).contains("messages per operation: –"))
        snapshot.phase = .finished
        #expect(!text(snapshot).contains("messages per operation: –"))
    }

    @Test(.needsOptimizedEngine)
    func `With little room numbers are small, and with none nothing is drawn`() {
        #expect(drawn(pane(), columns: 30, rows: 5).text.contains("776 ms"))
        for columns in LongTests.sample(0...40, oneIn: 4) {
            for rows in 0...12 {
                let canvas = drawn(pane(), columns: columns, rows: rows)
                #expect((canvas.columns, canvas.rows) == (columns, rows))
            }
        }
    }

    // MARK: Moving to another topology

    @Test func `Nodes move from their places in one topology to those in another`() {
        let grid = ClusterLayout(topology: .grid, nodeCount: 25, columns: 60, rows: 20)
        let ring = ClusterLayout(topology: .ring, nodeCount: 25, columns: 60, rows: 20)
        func at(_ share: Double) -> [Point] {
            ring.interpolated(LayoutTransition(from: .grid, progress: share), columns: 60, rows: 20)
                .positions
        }
        #expect(at(0) == grid.positions)
        #expect(at(1) == ring.positions)
        for (node, point) in at(0.5).enumerated() {
            let (start, end) = (grid.positions[node], ring.positions[node])
            #expect(abs(2 * point.column - start.column - end.column) <= 1)
            #expect(abs(2 * point.row - start.row - end.row) <= 1)
        }
    }

    @Test func `The pace that a machine holds is told when it is too slow, and no longer`() {
        var pace = SpeedMeter()
        for _ in 0..<20 {
            pace.note(wanted: .seconds(1), got: .milliseconds(200), in: .milliseconds(33))
        }
        let held = pace.actualSpeed ?? 0
        #expect(abs(held - 0.2 / 0.033) < 0.01)
        for _ in 0..<40 {
            pace.note(wanted: .seconds(1), got: .seconds(1), in: .milliseconds(33))
        }
        #expect(pace.actualSpeed == nil)
    }
}
