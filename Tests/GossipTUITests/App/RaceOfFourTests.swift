import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// Races of more than two clusters, and of gossip in rounds.
struct RaceOfFourTests {
    /// Returns a race at 80x24 whose first value has reached every node of every cluster.
    private func race(_ words: [String]) throws -> Player {
        let contenders = try Contenders(words + ["--network", "ideal"], program: "race")
        var player = Player(ClusterRun(contenders.scenarios[0]), columns: 80, rows: 24)
        let names = Race.names(of: contenders.scenarios, given: contenders.names)
        player.model.replaceInitialRun(with: .run(.race(contenders.scenarios, names: names)))
        player.model.clusters.startRaceValue(at: NodeID(0))
        for _ in 0..<100
        where player.state.race?.course.heats.first?.isFinishedInAllClusters != true {
            player.play(to: player.now + .milliseconds(100))
        }
        return player
    }

    @Test func `Contenders with the same phrases are named by their options`() {
        var scenarios = [NamedScenario.ethereum.scenario, NamedScenario.ethereum.scenario]
        scenarios[1].broadcastProtocol.rule[GossipSubKeys.idontwant] = false
        #expect(Race.names(of: scenarios, given: [nil, nil]) == ["idontwant", "no-idontwant"])
    }

    @Test func `Four clusters have their times and costs on one small screen`() throws {
        let player = try race(["grid", "heap", "ring", "chords"])
        let heat = try #require(player.state.race?.course.heats.first)
        #expect(heat.runs.map(\.hopCount) == [8, 4, 12, 3])
        #expect(heat.runs.map(\.messageCount) == [56, 49, 26, 76])
        let text = render(player.state).text
        for words in ["chords ── first!", "ring ── +900 ms", "56 msgs", "chords was first once"] {
            #expect(text.contains(words), "\(text)")
        }
        #expect(text.contains("p partition"))
        // The rows of the grid touch, the ring has numbers, and the others have no names.
        #expect(text.contains("some links are hidden") && !text.contains("n4  ╮"))
        #expect(text.ranges(of: "●").count == 50 && text.contains("23─24─0 ─1 ─2"))
    }

    @Test func `A histogram of one row still counts its incomplete values`() throws {
        let player = try race(["grid", "heap", "star", "line", "--fault", "cut n0|n1 at 0s"])
        let text = render(player.state).text
        #expect(
            text.ranges(of: "1 incomplete").count == 2 && text.contains("in star and line."),
            "\(text)")
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            ["push", "pull"], ["grid", "heap", "torus"], ["push", "pull", "push-pull", "grid"],
        ])
    func `Every size can be drawn, also with statistics`(words: [String]) throws {
        var state = try race(words).state
        let snapshots = state.run.cluster.snapshots
        state.race?.loadTests = snapshots
        for (columns, rows) in [(1, 1), (59, 20), (60, 20), (110, 30), (160, 50)] {
            (state.display.columns, state.display.rows) = (columns, rows)
            let race = try #require(state.race)
            var canvas = Canvas(columns: columns, rows: rows)
            RaceMetrics(race: race, cluster: state.run.cluster, preferences: state.preferences)
                .draw(on: &canvas, in: canvas.bounds)
            let (statistics, screen) = (canvas.text, render(state).text)
            #expect(columns < 110 || words.allSatisfy { statistics.contains($0) })
            #expect(columns < 59 || words.allSatisfy { screen.contains($0) })
        }
    }

    @Test func `Push and pull count their gossip, and have their curves in one chart`() throws {
        let state = try race(["push", "pull"]).state
        let heat = try #require(state.race?.course.heats.first)
        let curves = RaceCurves(
            names: ["", ""], clusters: state.run.cluster.snapshots,
            arrivalsByCluster: state.run.shownValue.arrivalsByCluster)
        for (run, curve) in zip(heat.runs, curves.curves) {
            let last = try #require(curve.points.last)
            #expect(
                curve.points.first == CurveChart.Point(x: 0, share: 1.0 / 25) && last.share == 1)
            #expect(run.messageCount ?? 0 >= 24)
        }
        // Pushing at most doubles the nodes that know the value.
        #expect(
            curves.curves[0].points.allSatisfy { $0.share * 25 <= Double(1 << Int($0.x)) + 0.01 })
        let text = render(state).text
        #expect(text.contains("● push  ○ pull") && text.contains("rounds"))
        #expect(text.contains("250 ms rounds") && !text.contains("no dissemination"))
    }

    @Test func `The axis key turns the curves to the missing nodes, and the footer says so`() throws
    {
        var player = try race(["push", "pull"])
        #expect(render(player.state).text.contains("y missing"))
        player.press("y")
        let text = render(player.state).text
        #expect(text.contains("nodes still missing, logarithmic") && text.contains("y reached"))
        #expect(player.state.preferences.latencyScale == .linear)
    }

    @Test(arguments: [
        ("race heap ring chords", ["grid", "heap", "ring", "chords"]),
        ("race grid heap ring chords", ["grid", "heap", "ring", "chords"]),
        ("race push small-world:4:0.1", ["grid", "push", "small-world:4:0.1"]),
    ])
    func `The command takes up to three rivals`(line: String, names: [String]) {
        var player = Player()
        player.type(line)
        #expect(player.state.race?.names == names && player.clusters.all.count == names.count)
    }

    @Test(arguments: [
        (["--topology tree4", "--protocol hub"], [true, false]),
        (["heap", "push"], [true, false]),
        (["push", "tree4 --protocol hub"], [false, true]),
        (["push", "pull", "--topology=heap"], [true, true]),
    ])
    func `A topology counts as chosen only for the contenders that it was given to`(
        words: [String], expected: [Bool]
    ) throws {
        #expect(
            try Contenders(words, program: "race", isInteractive: true).hasChosenTopology
                == expected)
    }

    @Test func `A fifth contender is refused`() {
        let error = #expect(throws: (any Error).self) {
            try Contenders(["grid", "heap", "ring", "line", "star"], program: "race")
        }
        #expect(error.map { "\($0)".contains("at most 4 contenders") } == true)
    }

    @Test(arguments: [100.0, 600])
    func `Values that are still spreading do not lower the cost of a value`(rate: Double) {
        var scenario = Scenario()
        scenario.workload.rate = rate
        scenario.network.delivery = .ideal
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(1))
        #expect(run.snapshot(newest: 0)[.messagesPerValue] == 56)
    }
}
