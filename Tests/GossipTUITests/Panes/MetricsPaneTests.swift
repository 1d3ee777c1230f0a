import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// The large statistics for a projector.
@Suite struct MetricsPaneTests {
    @Test func `A large number is drawn in blocks`() {
        var canvas = Canvas(columns: 20, rows: 5)
        let number = LargeText("7.1")
        number.draw(on: &canvas, in: canvas.bounds, style: .metric)
        #expect(number.columns == 18)
        #expect(
            canvas.text == """
                ██████        ██
                    ██      ████
                    ██        ██
                  ██          ██
                  ██    ██  ██████
                """)
    }

    private func pane() -> MetricsPane {
        MetricsPane(snapshot: Scene.busy(), glyphs: .braille, value: ValueID(1_239))
    }

    @Test func `The statistics are the run's max latency and the messages per operation`() {
        let text = drawn(pane(), columns: 44, rows: 36).text
        #expect(text.contains("median 600 ms"))
        #expect(text.contains("2 of 25"))
        #expect(
            pane().summary(within: 40).spans.map(\.text).joined()
                == "800 ms  27.8 messages per operation")
    }

    @Test func `Costs have two parts, and no number before a few values are complete`() {
        var snapshot = Scene.busy()
        snapshot.statistics.traffic.repairSendCount = 12_810
        let text = {
            drawn(MetricsPane(snapshot: $0, glyphs: .braille, value: nil), columns: 44, rows: 36)
                .text
        }
        #expect(text(snapshot).contains("15 to spread + 13 to repair"))
        var rumor = snapshot
        rumor.scenario.broadcastProtocol = .rumor()
        #expect(Cost(rumor)?.parts == nil, "feedback repairs nothing")
        snapshot.statistics.propagation = LatencyHistogram()
        #expect(text(snapshot).contains("15 to spread"), "many operations are enough")
        (snapshot.statistics.traffic.readCount, snapshot.statistics.traffic.broadcastCount) = (2, 2)
        #expect(text(snapshot).contains("after a few values"))
        snapshot.phase = .finished
        #expect(!text(snapshot).contains("after a few values"))
    }

    @Test func `The legend has the symbols of this run, and keeps them`() {
        var state = Scene.state(Scene.quiet(), columns: 120, rows: 40)
        state.snapshot.scenario.broadcastProtocol.antiEntropy = nil
        state.snapshot.scenario.workload.rate = 2
        func legend() -> String {
            let pane = MetricsPane(
                snapshot: state.snapshot, glyphs: .braille, value: nil, signs: state.signs)
            return drawn(pane, columns: 60, rows: 60).text
        }
        #expect(legend().contains("a message with the current value"))
        #expect(!legend().contains("anti-entropy") && !legend().contains("cut"))
        let links = BlockedLinks.between([NodeID(0)], [NodeID(1)], nodeCount: 25)
        for (number, event) in [RunEvent.cut(links), .cut(.none)].enumerated() {
            state.timeline.marks.append(
                NumberedEvent(number: number, instant: .zero + .seconds(1), event: event))
            #expect(legend().contains("a link that is cut, or was"))
        }
        state.snapshot.scenario.broadcastProtocol.antiEntropy =
            .push(every: .seconds(1), fanout: 1, relays: true)
        #expect(legend().contains("anti-entropy"))
        // Without links, nodes have the mark.
        state.snapshot.scenario.broadcastProtocol.dissemination = .infectAndDie(fanout: 3)
        #expect(legend().contains("a node that is cut off") && !legend().contains("a link"))
        // Messages of a large cluster are not drawn.
        state.snapshot = Scene.quiet(nodeCount: 1_024)
        #expect(legend().contains("a node that lacks it") && !legend().contains("redundant"))
    }

    @Test func `A number that is too wide is drawn smaller`() {
        var snapshot = Scene.busy()
        snapshot.statistics.traffic.serverSendCount = 1_051_000
        let pane = MetricsPane(snapshot: snapshot, glyphs: .braille, value: nil)
        #expect(drawn(pane, columns: 32, rows: 36).text.contains("▄█    █▀█ █▀▀"))
    }

    @Test func `With little room numbers are small, and with none nothing is drawn`() {
        #expect(drawn(pane(), columns: 30, rows: 6).text.contains("800 ms"))
        for columns in 0...40 {
            for rows in 0...12 {
                let canvas = drawn(pane(), columns: columns, rows: rows)
                #expect((canvas.columns, canvas.rows) == (columns, rows))
            }
        }
    }

    // MARK: Moving to another topology

    @Test func `Nodes move from their places in one topology to those in another`() {
        let grid = ClusterLayout(overlay: .grid, nodeCount: 25, columns: 60, rows: 20)
        let ring = ClusterLayout(overlay: .ring, nodeCount: 25, columns: 60, rows: 20)
        func at(_ share: Double) -> [Point] {
            ring.interpolated(LayoutTransition(from: .grid, share: share), columns: 60, rows: 20)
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
