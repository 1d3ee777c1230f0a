import Drawing
import Engine
import TestSupport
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
            player.model.replaceInitialRun(with: .run(.race([first, second], names: names)))
            player.state.notice.clear()
        }

        var state: DashboardState { player.state }

        /// Goes on in steps of 10 ms, as the dashboard does, until `isDone`.
        mutating func play(until isDone: (DashboardState) -> Bool) throws {
            for _ in 0..<20_000 {
                if isDone(state) { return }
                let end = min(
                    player.now + .milliseconds(10),
                    state.run.mode.behavior.nextStop(in: state)?.instant ?? .distantFuture)
                _ = player.model.clusters.advance(to: Waypoint(limit: end)) { true }
                let notice = player.model.clusters.beginHeatIfDue(in: &player.model.state)
                player.model.announce(notice)
                player.model.updateState()
            }
            Issue.record("the race takes too long")
        }

        var heats: [RaceCourse.Heat] { state.race?.course.heats ?? [] }
        var outcomes: [RaceCourse.Outcome] {
            state.race?.course.outcomes(at: state.run.cluster.now) ?? []
        }
        /// The longest commentary on the current value.
        var sentence: String {
            state.race.flatMap { RaceCommentary(race: $0, in: state.run.cluster).wordings.first }
                ?? ""
        }

        var text: String { render(state).text }

        /// Reads a cluster's histogram from the screen: the count above each label of its axis.
        func histogram(_ side: Int) throws -> [Int: Int] {
            let race = try #require(state.race)
            let layout = try #require(RaceLayout(of: race, in: ScreenLayout(state).body))
            let area = layout.lanes[side].histogram
            let canvas = render(state)
            func numbers(in row: Int) -> [(middle: Int, number: Int)] {
                let line = (area.column..<area.endColumn).map { String(canvas[$0, row].glyph) }
                    .joined()
                return line.matches(of: /\d+/).map {
                    (line[..<$0.range.lowerBound].count + $0.output.count / 2, Int($0.output) ?? 0)
                }
            }

            let ticks = numbers(in: area.endRow - 1)
            var bars: [Int: Int] = [:]
            for count in (area.row..<area.endRow - 1).flatMap(numbers) {
                let tick = try #require(ticks.first { abs($0.middle - count.middle) <= 1 })
                bars[tick.number] = count.number
            }
            return bars
        }
    }

    /// Returns 25 nodes whose messages take exactly 100 ms.
    private static func scenario(_ topology: ClusterTopology) -> Scenario {
        var scenario = Scenario()
        scenario.topology = topology
        scenario.network.delivery = .ideal
        return scenario
    }

    private func gridAgainstHeap(columns: Int = 120, rows: Int = 40) -> Stage {
        Stage(
            Self.scenario(.grid), Self.scenario(.heap), names: ["grid", "heap"],
            columns: columns, rows: rows)
    }

    /// Returns the number of steps from `origin` to the farthest node, by breadth-first search.
    private func distance(from origin: NodeID, in topology: ClusterTopology) -> Int {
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

    @Test(.needsOptimizedEngine)
    func `Each value starts in both clusters at once, and each node has its turn`() throws {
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
            for (run, topology) in zip(heat.runs, [ClusterTopology.grid, .heap]) {
                let steps = distance(from: heat.origin, in: topology)
                #expect(run.hopCount == steps, "\(heat.origin) in \(topology)")
                #expect(run.time == .milliseconds(100) * Int64(steps))
            }
        }
        let expected = heats.map { heat -> RaceCourse.Outcome in
            let steps = [ClusterTopology.grid, .heap].map { distance(from: heat.origin, in: $0) }
            return steps[0] == steps[1] ? .tie : .first(steps[0] < steps[1] ? 0 : 1)
        }
        #expect(Array(stage.outcomes.prefix(25)) == expected)
    }

    @Test func `The first value starts at the worst origin, and the first cluster turns green`()
        throws
    {
        for (columns, rows) in [(120, 40), (80, 24), (160, 50)] {
            var stage = gridAgainstHeap(columns: columns, rows: rows)
            try stage.play { $0.race?.course.heats.first?.runs[1].time != nil }
            try stage.play { [end = stage.state.run.cluster.now + .milliseconds(50)] in
                $0.run.cluster.now >= end
            }
            let picture = render(stage.state)
            let corners = picture.cells(styled: .informed).filter { $0.row == 1 }
            let gridEnd = try #require(picture.row(1).map(\.glyph).firstIndex(of: "╮"))
            #expect(!corners.isEmpty && corners.allSatisfy { $0.column > gridEnd })
            for words in [
                "heap ── first!", "15 of 25", "400 ms  4 hops  49 messages", "origin for grid",
            ] {
                #expect(picture.text.contains(words), "\(picture.text)")
            }
            try stage.play { $0.race?.course.heats.first?.isFinishedInAllClusters == true }
            #expect(
                render(stage.state).text.contains(
                    columns > 80 ? "grid ── 400 ms later" : "grid ── +400 ms"))
        }
    }

    @Test(.needsOptimizedEngine)
    func `Both sentences and both histograms agree with the hops from each origin`() throws {
        var stage = gridAgainstHeap()
        var grid: [Int] = []
        var heap: [Int] = []
        for count in 1...25 {
            try stage.play { $0.race?.course.scoredHeats.count == count }
            let origin = try #require(stage.heats.last).origin
            let hops = [ClusterTopology.grid, .heap].map { distance(from: origin, in: $0) }
            grid.append(hops[0] * 100)
            heap.append(hops[1] * 100)

            var expected = ["a tie", "\(hops[0]) hops in both"]
            if hops[0] < hops[1] {
                expected = ["grid is first", "\(hops[0]) hops in grid, \(hops[1]) hops in heap"]
            } else if hops[0] > hops[1] {
                expected = ["heap is first", "\(hops[1]) hops in heap, \(hops[0]) hops in grid"]
            }
            let text = stage.text
            let said = try #require(
                text.firstMatch(of: /This value: (.*)\. From (n\d+),.* it took (.*)\.\n/))
            #expect([said.1, said.3].map(String.init) == expected && said.2 == "\(origin)")

            let winCount = zip(heap, grid).count { $0 < $1 }
            let tieCount = zip(heap, grid).count { $0 == $1 }
            var all = "All values: heap was first " + (winCount == 1 ? "once" : "\(winCount) times")
            if winCount + tieCount < count { all += ", grid once" }
            if tieCount > 0 { all += tieCount == 1 ? ", with 1 tie" : ", with \(tieCount) ties" }
            if count > 1 {
                all +=
                    ". The slowest took \(heap.max() ?? 0) ms in heap, \(grid.max() ?? 0) ms in grid"
            }
            #expect(text.contains(all + ".\n"), "\(text)")

            for (side, times) in [grid, heap].enumerated() {
                #expect(
                    try stage.histogram(side)
                        == Dictionary(grouping: times) { $0 }.mapValues(\.count))
            }
        }
        #expect(try stage.histogram(0) == [400: 1, 500: 4, 600: 8, 700: 8, 800: 4])
        #expect(try stage.histogram(1) == [400: 4, 500: 21])
    }

    @Test(Golden.slowTest)
    func `The race quickens, and rests after about a minute until a key continues it`() throws {
        var stage = gridAgainstHeap(columns: 80, rows: 24)
        stage.player.state.preferences.hasAutomaticSpeed = true
        var turnCount = 0
        while stage.state.run.isClockRunning, turnCount < 2_000 {
            stage.player.takeTurn()
            turnCount += 1
            if stage.heats.count <= 2 { #expect(stage.state.run.clock.speed.thousandths == 100) }
        }
        #expect((50...65).contains(turnCount / 20) && stage.heats.count == 25)
        try Golden.expect(render(stage.state), matches: "race-80x24")

        // At a fixed speed, the same values start at the same times.
        var fixed = gridAgainstHeap()
        try fixed.play { $0.run.clock.playback == .paused }
        #expect(fixed.heats.map(\.start) == stage.heats.map(\.start))

        for key: Key in [" ", "b"] {
            var next = stage
            next.player.takeTurn(pressing: key)
            for _ in 0..<10 { next.player.takeTurn() }
            #expect(next.heats.count == 26 && next.state.run.clock.speed.thousandths == 100)
        }
    }

    @Test func `A speed that the user has set stays`() {
        var stage = gridAgainstHeap()
        stage.player.state.preferences.hasAutomaticSpeed = true
        stage.player.type("speed 2")
        for _ in 0..<100 { stage.player.takeTurn() }
        #expect(stage.heats.count > 4 && stage.state.run.clock.speed.thousandths == 2_000)
    }

    /// The fault begins before or after the heap has finished, and may outlast several values.
    @Test(
        .needsOptimizedEngine,
        arguments: [
            ("cut n0-n9|n10-n24", "heal", 150, 100), ("cut n0-n9|n10-n24", "heal", 150, 3_000),
            ("cut n24|*", "heal", 650, 600), ("pause n24", "resume n24", 150, 2_000),
        ] as [(String, String, Int64, Int64)])
    func `An origin that a fault has interrupted runs again`(
        fault: String, end: String, start: Int64, length: Int64
    ) throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.run.cluster.now >= .zero + .milliseconds(start) }
        stage.player.type(fault)
        try stage.play { $0.run.cluster.now >= .zero + .milliseconds(start + 50) }
        #expect(stage.sentence.hasSuffix("n0 will run again.") && !stage.text.contains("max"))

        try stage.play { $0.run.cluster.now >= .zero + .milliseconds(start + length) }
        stage.player.type(end)
        try stage.play { $0.run.clock.playback == .paused }
        #expect(try stage.histogram(0) == [400: 1, 500: 4, 600: 8, 700: 8, 800: 4])
        #expect(stage.text.contains("heap was first 20 times, grid once, with 4 ties."))
    }

    @Test(.needsOptimizedEngine, arguments: ["heal", "kill n24", "kill n0"])
    func `No later fault changes the result of a lap`(command: String) throws {
        var stage = gridAgainstHeap()
        stage.player.type("cut n24|*")
        try stage.play { $0.run.clock.playback == .paused }
        stage.player.type(command)
        try stage.play { $0.race?.course.heats.count == 26 }
        #expect(stage.text.ranges(of: " 25 incomplete").count == 2 && stage.outcomes.isEmpty)
    }

    @Test(.needsOptimizedEngine)
    func `If the middle of the grid wins, the sentence says so`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.last?.origin == NodeID(12) }
        try stage.play { $0.race?.course.heats.last?.isFinishedInAllClusters == true }
        #expect(
            stage.sentence
                == "grid is first. From n12, in the middle of the grid, it took 4 hops in grid, 5 hops in heap."
        )
    }

    @Test func `Longer steps are a reason, too`() throws {
        var slow = Self.scenario(.grid)
        slow.network.latency.meanMilliseconds = 150
        var stage = Stage(Self.scenario(.grid), slow, names: ["near", "far"])
        try stage.play { $0.race?.course.heats.first?.isFinishedInAllClusters == true }
        #expect(
            stage.sentence
                == "near is first. From n0, the worst origin for far, it took 100 ms per hop in near, 150 ms in far."
        )
    }

    @Test func `A cut goes through the middle of both, and the sentence tells where values end`()
        throws
    {
        var stage = gridAgainstHeap()
        stage.player.model.perform(.cluster(.cutInHalves))
        let sides = stage.state.run.cluster.snapshots.map(\.sides)
        #expect(sides.map { sides in sides.count { $0 == sides[0] } } == [10, 10])
        try stage.play { $0.race?.course.heats.count == 1 }
        try stage.play { [end = stage.state.run.cluster.now + .milliseconds(600)] in
            $0.run.cluster.now >= end
        }
        #expect(
            stage.sentence
                == "it was lost at a cut in both. A race with --gossip-mode push sends lost values again."
        )
        #expect(stage.text.ranges(of: "this value  10 of 25").count == 2)
        #expect(stage.text.contains("1 incomplete") && !stage.text.contains("max"))
        // The next value comes all the same.
        try stage.play { $0.race?.course.heats.count == 2 }
        #expect(stage.outcomes.isEmpty)
    }

    @Test func `Going back takes the score back, and forward again`() throws {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 4 }
        let (now, outcomes) = (stage.state.run.cluster.now, stage.outcomes)
        #expect(outcomes.count == 3)
        stage.player.model.perform(.time(.seek(stage.heats[1].start + .milliseconds(50))))
        #expect(stage.heats.count == 2 && stage.outcomes == Array(outcomes.prefix(1)))
        #expect(stage.state.run.mode.behavior.nextStop(in: stage.state)?.instant == nil)
        stage.player.model.perform(.time(.seek(now)))
        #expect(stage.outcomes == outcomes)
    }

    @Test(.needsOptimizedEngine)
    func
        `The values of a race are not the user's own, and the requests come back with its statistics`()
        throws
    {
        var stage = gridAgainstHeap()
        try stage.play { $0.race?.course.heats.count == 3 }
        #expect(!stage.player.clusters.first.hasUserCommands)
        #expect(stage.state.race?.loadTestScenarios.map(\.workload.rate) == [100, 100])
        stage.player.model.perform(.run(.newSeed))
        let scenarios = try #require(stage.state.race?.loadTestScenarios)
        #expect(scenarios.allSatisfy { $0.workload == Workload() })
        var trial = RaceLoadTest(scenarios)
        trial.advance { true }
        #expect(trial.snapshots.allSatisfy { $0.phase == .finished && $0.valueCount > 900 })
    }

    @Test func `A small screen has the times in words`() throws {
        for (columns, rows) in [(59, 30), (80, 12), (30, 10), (10, 3), (1, 1)] {
            var stage = gridAgainstHeap(columns: columns, rows: rows)
            try stage.play { $0.race?.course.heats.first?.isFinishedInAllClusters == true }
            let text = render(stage.state).text
            if columns >= 30 { #expect(text.contains("heap  400 ms  first!"), "\(text)") }
        }
    }
}
