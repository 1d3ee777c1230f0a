import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct LatencyPaneTests {
    private static func histogram(_ milliseconds: [Int64]) -> LatencyHistogram {
        var histogram = LatencyHistogram()
        for latency in milliseconds { histogram.record(.milliseconds(latency)) }
        return histogram
    }

    @Test func `The challenge's limits are marked only in runs that they are meant for`() {
        var snapshot = Scene.busy()
        func text() -> String {
            drawn(LatencyPane(snapshot: snapshot), columns: 60, rows: 14).text
        }
        #expect(text().contains("3d"))
        // The limits are for the estimate, and so is the chart: no value took 750 ms.
        snapshot.statistics.stable.record(.milliseconds(1_500))
        #expect(text().contains(" 1,000 "))
        #expect(LatencyPane(snapshot: snapshot).title.contains("as Maelstrom"))
        snapshot.scenario.workload.rate = 10
        #expect(!text().contains(" 1,000 "))
        #expect(!text().contains("3d") && !text().contains("┊"))
        // Elsewhere there is only one kind of latencies.
        #expect(text().contains("\nmedian 300 ") && !text().contains("stable "))
    }

    @Test func `At the end, the values that are not in the histogram are named`() {
        var snapshot = Scene.busy()
        snapshot.statistics.propagation = Self.histogram([1, 3])
        snapshot.statistics.stable = Self.histogram([1, 3, 27_666])
        snapshot.statistics.oldestIncompleteAge = .seconds(29)
        snapshot.loseValues(57)
        snapshot.phase = .finished
        let text = drawn(LatencyPane(snapshot: snapshot), columns: 48, rows: 14)
            .text
        #expect(text.contains("57 values were lost at a cut"))
    }

    @Test func `Without a stable latency there is no line for it`() {
        var snapshot = Scene.busy()
        snapshot.statistics.stable = LatencyHistogram()
        let pane = LatencyPane(snapshot: snapshot, chosenMeasure: .lastNode)
        let text = drawn(pane, columns: 60, rows: 14).text
        #expect(text.contains("\ntrue "))
        #expect(!text.contains("\nstable "))
    }

    @Test func `Each bar is above its label, and the limits in the range are marked`() throws {
        // Latencies of 400, 500, 600, 700 and 800 ms; 80 values took 600 ms.
        var snapshot = Scene.busy()
        snapshot.statistics.stable = snapshot.statistics.propagation
        let canvas = drawn(
            LatencyPane(snapshot: snapshot), columns: 48, rows: 13)
        let lines = canvas.text.split(separator: "\n", omittingEmptySubsequences: false)
        let axis = try #require(lines.firstIndex { $0.contains("▔▔▔") })
        #expect(lines[1].hasPrefix(" 80┤"))
        for hundred in ["400", "600", "800"] {
            let label = try #require(lines[axis + 1].ranges(of: hundred).first)
            let middle =
                lines[axis + 1].distance(
                    from: lines[axis + 1].startIndex, to: label.lowerBound) + 1
            #expect(canvas[middle, axis - 1].style == .bar, "\(hundred)")
            let isHighest = canvas[middle, 1].style == .bar
            #expect(isHighest == (hundred == "600"))
        }
        #expect(canvas.text.contains("median limit┊") && lines[0].contains("┊3d max limit"))
    }

    @Test func `The title says when the statistics were reset`() {
        var snapshot = Scene.busy()
        #expect(!LatencyPane(snapshot: snapshot).title.contains("since"))
        snapshot.statistics.since = Instant(microseconds: 72_000_000)
        snapshot.scenario.workload.rate = 10
        let pane = LatencyPane(snapshot: snapshot)
        #expect(pane.title == "latency ── time until a node has the value, since 1:12")
    }

    // MARK: Live

    /// Returns a grid of 25 nodes in which a value has just begun at n12.
    private static func grid() -> WatchedRun {
        var scenario = Scenario()
        scenario.workload.rate = 0
        scenario.network.delivery = .ideal
        var run = WatchedRun(scenario)
        run.apply(.broadcast(at: NodeID(12)))
        return run
    }

    private static func picture(of run: WatchedRun) -> Canvas {
        drawn(LatencyPane(snapshot: run.snapshot(newest: 9)), columns: 30, rows: 7)
    }

    @Test func `Each hop of the first value adds a bar, and the axis stays`() {
        var run = Self.grid()
        var axes: Set<Substring> = []
        for (hop, count) in [0, 4, 12, 20, 24].enumerated() {
            run.run(until: .zero + .milliseconds(Int64(100 * hop + 50)))
            #expect(run.snapshot(newest: 0).statistics.deliveryLatencies.count == count)
            let canvas = Self.picture(of: run)
            #expect((0..<30).count { canvas[$0, 4].style == .bar } == 2 * hop)
            axes.formUnion(canvas.text.split(separator: "\n").filter { $0.hasPrefix(" 0 ") })
        }
        #expect(axes.count == 1)
        #expect(Self.picture(of: run).text.hasSuffix("median 300 p95 400 max 400"))
    }

    @Test func `A node that recovers a value after a crash adds no sample`() {
        var scenario = Self.grid().scenario
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 5, relays: true)
        var run = WatchedRun(scenario)
        run.apply(.broadcast(at: NodeID(12)))
        run.run(until: .zero + .seconds(1))
        run.apply(.strike(.kill(.nodes(.nodes(NodeSet([NodeID(7)]))))))
        run.apply(.restart(NodeID(7)))
        run.run(until: .zero + .seconds(4))
        let snapshot = run.snapshot(newest: 1)
        #expect(
            snapshot.recentValues[0].holderCount == 25
                && snapshot.statistics.deliveryLatencies.count == 24
        )
    }

    @Test func `H goes through the measures`() {
        var state = Scene.state(Scene.quiet(), columns: 120, rows: 40)
        _ = state.perform(.display(.histogram(.delivery)))
        for words in [
            "time to the last node", "stable, as Maelstrom measures it",
            "time until a node has the value",
        ] {
            _ = state.action(for: "H").map { state.perform($0) }
            #expect(
                LatencyPane(
                    state.run.cluster, state.run.mode, state.preferences,
                    in: state.run.views.current
                ).title == "latency ── \(words)")
        }
    }
}
