import Drawing
import Engine
import Testing

@testable import GossipTUI

/// The race as people watch it: one value after the other, in both clusters.
struct RaceCourseTests {
    /// A race without a terminal.
    private struct Stage {
        var player: Player

        init(
            _ first: Scenario, _ second: Scenario, names: [String], columns: Int = 120,
            rows: Int = 40
        ) {
            player = Player(ClusterRun(first), columns: columns, rows: rows)
            player.model.begin(with: .run(.race([first, second], names: names)))
            player.state.notice = nil
        }

        var state: DashboardState { player.state }

        /// Goes on in steps of 10 ms, as the dashboard does, until `isDone`.
        mutating func play(until isDone: (DashboardState) -> Bool) throws {
            for _ in 0..<20_000 {
                if isDone(state) { return }
                let end = min(
                    player.now + .milliseconds(10),
                    state.mode.behavior.nextStop(in: state)?.instant ?? .distantFuture)
                _ = player.model.clusters.advance(to: Waypoint(limit: end)) { true }
                if let origin = player.model.state.beginHeat(in: player.clusters) {
                    player.clusters.startValue(at: origin)
                }
                player.model.updateState()
            }
            Issue.record("the race takes too long")
        }

        var heats: [RaceCourse.Heat] { state.race?.course.heats ?? [] }
        var outcomes: [RaceCourse.Outcome] {
            state.race?.course.outcomes(at: state.now) ?? []
        }
        /// The sentence below the score.
        var sentence: String {
            guard let race = state.race else { return "" }
            return RaceCommentary(race: race, own: state.snapshot)
                .sentence(hasTimes: true, fitting: Rect(columns: 500, rows: 1))
        }
    }

    /// Returns 25 nodes whose messages take exactly 100 ms.
    private static func scenario(_ topology: Overlay) -> Scenario {
        var scenario = Scenario()
        scenario.overlay = topology
        scenario.network.delivery = .ideal
        return scenario
    }

    private func gridAgainstHeap(columns: Int = 120, rows: Int = 40) -> Stage {
        Stage(
            Self.scenario(.grid), Self.scenario(.heap), names: ["grid", "heap"],
            columns: columns, rows: rows)
    }

    /// Returns the number of steps from `origin` to the farthest node, by breadth-first search.
    private func distance(from origin: NodeID, in topology: Overlay) -> Int {
        let neighbors = topology.neighbors(nodeCount: 25)
        var (reached, frontier, steps) = (NodeSet([origin]), [origin], -1)
        while !frontier.isEmpty {
            steps += 1
            frontier = frontier.flatMap { neighbors[$0.index] }.filter { node in
                defer { reached.insert(node) }
                return !reached.contains(node)
            }
        }
        return steps
    }

    @Test func `Each value starts in both clusters at once, and each node has its turn`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 26 }
        let heats = stage.heats.prefix(25)
        #expect(Set(heats.map(\.origin)).count == 25)
        for heat in heats {
            let paths = stage.player.clusters.all.map {
                $0.arrivals(of: heat.value)
            }
            #expect(paths[0]?.acceptedAt == heat.start && paths[1]?.acceptedAt == heat.start)
            #expect(paths[0]?.origin == heat.origin && paths[1]?.origin == heat.origin)
            // The times are what theory says.
            for (run, topology) in zip(heat.runs, [Overlay.grid, .heap]) {
                let steps = distance(from: heat.origin, in: topology)
                #expect(run.hopCount == steps, "\(heat.origin) in \(topology)")
                #expect(run.time == .milliseconds(100) * Int64(steps))
            }
        }
        let expected = heats.map { heat -> RaceCourse.Outcome in
            let steps = [Overlay.grid, .heap].map { distance(from: heat.origin, in: $0) }
            return steps[0] == steps[1] ? .tie : .first(steps[0] < steps[1] ? 0 : 1)
        }
        #expect(Array(stage.outcomes.prefix(25)) == expected)
        #expect(stage.sentence.hasPrefix("Worst so far: heap 500 ms, grid 800 ms. "))
        #expect(stage.sentence.contains("farthest node is shorter: 5 hops instead of 8."))
    }

    @Test func `The first value starts at the worst origin, and the first cluster turns green`()
        throws
    {
        for (columns, rows) in [(120, 40), (80, 24), (160, 50)] {
            var stage = gridAgainstHeap(columns: columns, rows: rows)
            try stage.play { $0.race?.course.heats.first?.runs[1].time != nil }
            try stage.play { [end = stage.state.now + .milliseconds(50)] in $0.now >= end }
            let picture = render(stage.state)
            let corners = picture.cells(styled: .informed).filter { $0.row == 1 }
            let gridEnd = try #require(picture.row(1).map(\.glyph).firstIndex(of: "╮"))
            #expect(!corners.isEmpty && corners.allSatisfy { $0.column > gridEnd })
            for words in ["heap ── first!", "15 of 25", "400 ms  49 messages", "origin for grid"] {
                #expect(picture.text.contains(words), "\(picture.text)")
            }
            try stage.play { $0.race?.course.heats.first?.isOver == true }
            #expect(render(stage.state).text.contains("grid ── 400 ms later"))
        }
    }

    @Test func `The large result stays while the next value spreads`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 2 }
        let text = render(stage.state).text
        for number in ["800", "400"] {
            let lines = LargeNumber(number: number, unit: "ms", glyphs: .braille).lines(
                style: .metric)
            #expect(lines.allSatisfy { text.contains(plain($0)) }, "\(text)")
        }
    }

    @Test func `If the middle of the grid wins, the sentence says so`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.last?.origin == NodeID(12) }
        try stage.play { $0.race?.course.heats.last?.isOver == true }
        #expect(
            stage.sentence
                == "From n12, in the middle of the grid, grid is first by 100 ms: 4 hops instead of 5."
        )
        #expect(render(stage.state).text.contains("grid only from its middle"))
    }

    @Test func `Longer steps are a reason, too`() throws {
        var slow = Self.scenario(.grid)
        slow.network.latency.meanMilliseconds = 150
        var stage = Stage(Self.scenario(.grid), slow, names: ["near", "far"])
        try stage.play { $0.race?.course.heats.first?.isOver == true }
        #expect(
            stage.sentence
                == "Worst so far: near 800 ms, far 1,200 ms. A hop takes less time: 100 ms instead of "
                + "150 ms. The value started at n0, the worst origin for far.")
    }

    @Test func `A cut goes through the middle of both, and the sentence tells where values end`()
        throws
    {
        var stage = gridAgainstHeap()
        stage.player.model.perform(.cluster(.cutInHalves))
        let sides = stage.state.snapshots.map(\.sides)
        #expect(sides.map { sides in sides.count { $0 == sides[0] } } == [10, 10])
        try stage.play { $0.race?.course.heats.count == 1 }
        try stage.play { [end = stage.state.now + .milliseconds(600)] in $0.now >= end }
        #expect(
            stage.sentence
                == "The value was lost at a cut: 10 of 25 nodes know it in grid, 10 of 25 nodes know it in "
                + "heap. A race with --gossip-mode push would repair that.")
        // The next value comes all the same.
        try stage.play { $0.race?.course.heats.count == 2 }
        #expect(stage.outcomes.isEmpty)
    }

    @Test func `Going back takes the score back, and forward again`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 4 }
        let (now, outcomes) = (stage.state.now, stage.outcomes)
        #expect(outcomes.count == 3)
        stage.player.model.perform(.time(.seek(stage.heats[1].start + .milliseconds(50))))
        #expect(stage.heats.count == 2 && stage.outcomes == Array(outcomes.prefix(1)))
        #expect(stage.state.mode.behavior.nextStop(in: stage.state)?.instant == nil)
        stage.player.model.perform(.time(.seek(now)))
        #expect(stage.outcomes == outcomes)
    }

    @Test
    func
        `The values of a race are not the user's own, and the requests come back with its statistics`()
        throws
    {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 3 }
        #expect(!stage.player.clusters.first.hasUserCommands)
        #expect(stage.state.race?.scenarios.map(\.workload.rate) == [100, 100])
        stage.player.model.perform(.run(.newSeed))
        let scenarios = try #require(stage.state.race?.scenarios)
        #expect(scenarios.allSatisfy { $0.workload == Workload() })
        var trial = RaceTrial(scenarios)
        trial.advance { true }
        #expect(trial.snapshots.allSatisfy { $0.phase == .finished && $0.valueCount > 900 })
    }

    @Test func `A small screen has the times in words`() throws {
        for (columns, rows) in [(59, 30), (80, 12), (30, 10), (10, 3), (1, 1)] {
            var stage = gridAgainstHeap(columns: columns, rows: rows)
            try stage.play { $0.race?.course.heats.first?.isOver == true }
            let text = render(stage.state).text
            if columns >= 30 { #expect(text.contains("heap  400 ms  first!"), "\(text)") }
        }
    }
}
