import Drawing
import Engine
import TestSupport
import Testing

@testable import GossipTUI

/// Races in the dashboard, with two clusters side by side.
@Suite struct RaceTests {
    private func state(columns: Int = 120, rows: Int = 40) -> DashboardState {
        Scene.state(Scene.busy(), columns: columns, rows: rows)
    }

    /// Returns the statistics of a race against a rival that is faster but needs more messages.
    private func racing(columns: Int = 120, rows: Int = 40) throws -> DashboardState {
        var state = state(columns: columns, rows: rows)
        _ = state.type("race heap")
        state.notice.clear()
        state.run.views.current = .statistics
        var rival = Scene.busy()
        rival.scenario.topology = .heap
        var latencies = LatencyHistogram()
        for _ in 0..<100 { latencies.record(.milliseconds(300)) }
        rival.statistics.propagation = latencies
        rival.statistics.stable = latencies
        rival.statistics.traffic.serverSendCount = 45_100
        state.run.cluster.rivals[0] = rival
        state.race?.loadTests = [Scene.busy(), rival]
        return state
    }

    // MARK: Rivals

    @Test func aTopologyAPresetOrOptionsMakeARival() throws {
        let present = state().run.cluster.snapshot.scenario
        var heap = present
        heap.topology = .heap
        var state = state()
        #expect(state.type("race heap") != nil)
        #expect(state.race?.loadTestScenarios == [present, heap])
        #expect(state.race?.names == ["grid", "heap"])
        heap.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: false)
        state = self.state()
        #expect(state.type("race topology heap batch-interval 50ms") != nil)
        #expect(state.race?.loadTestScenarios == [present, heap])
        #expect(state.race?.names == ["grid flood", "heap batches every 50 ms"])
        state = self.state()
        #expect(state.type("race") != nil)
        #expect(state.race?.names == ["grid", "heap"])
        state = self.state()
        #expect(state.type("race blog-heap") != nil)
        let preset = state.race?.loadTestScenarios.last
        #expect(preset?.topology == .heap && preset?.seed == present.seed)
    }

    @Test(arguments: [
        ("race grid", "are the same scenario"),
        ("race node-count 9", "a race needs the same operations"),
        ("race nobody", "'nobody' is not a rival"),
        ("race pause", "'pause' is not a rival"),
        ("race heap tree4 ring line", "name up to 3 rivals"),
        ("race heap heap", "are the same scenario"),
        ("race topology cube", "cube"),
    ])
    func whatIsNoRaceSaysWhy(line: String, reason: String) {
        var state = state()
        #expect(state.type(line) == nil)
        #expect(state.race == nil)
        #expect(state.notice.text?.contains(reason) == true, "\(state.notice.text ?? "")")
    }

    @Test func theKeyAsksForARivalAndEndsTheRace() throws {
        var state = state()
        #expect(state.action(for: "r").flatMap { state.perform($0) } == nil)
        #expect(
            state.input.popup.commandLine != nil && state.input.popup.commandLine?.text == "race ")
        state = try racing()
        #expect(state.action(for: "r").flatMap { state.perform($0) } == .endRace)
        #expect(state.race == nil)
        state = try racing()
        #expect(state.perform(.close) == .endRace)
    }

    @Test func aRaceStartsAgainAsARaceAndRefusesWhatWouldEndTheDifference() throws {
        var state = try racing()
        #expect(state.perform(.cluster(.nextTopology)) == nil)
        #expect(state.notice.text?.hasPrefix("in a race each cluster keeps its topology") == true)
        #expect(state.type("batch-interval 50ms") == nil)
        state.run.cluster.rivals[0].isHealable = true
        #expect(state.perform(.cluster(.heal)) == .commands([.heal]))
        #expect(state.type("kill n3")?.isCommands == true)
        #expect(state.perform(.run(.newSeed)) != nil)
        let seed = Scene.busy().scenario.seed + 1
        #expect(state.race?.loadTestScenarios.map(\.seed) == [seed, seed])
        #expect(state.race?.names == ["grid", "heap"])
    }

    @Test(.needsOptimizedEngine)
    func bothSidesHaveTheSameOperationsAtTheSameInstants() {
        // On Maelstrom's network a client may still be waiting, and another one takes its place.
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.network.delivery = .ideal
        var journals: [[NumberedEvent]] = []
        for topology in [ClusterTopology.grid, .heap] {
            scenario.topology = topology
            var run = WatchedRun(scenario)
            var operations: [NumberedEvent] = []
            for second in 1...20 {
                run.run(until: .zero + .seconds(Int64(second)))
                operations += run.journal.latest(1_000, of: [.operations]).filter { entry in
                    guard case .invoked = entry.event else { return false }
                    return entry.instant > .zero + .seconds(Int64(second - 1))
                }
            }
            journals.append(operations)
        }
        #expect(journals[0].count > 1_800)
        #expect(journals[0].map(\.instant) == journals[1].map(\.instant))
        #expect(journals[0].map(\.event) == journals[1].map(\.event))
    }

    // MARK: Appearance

    @Test(arguments: [(120, 40), (80, 24), (74, 24), (200, 60)])
    func `One key shows the statistics of both clusters and the winner`(columns: Int, rows: Int)
        throws
    {
        let text = render(try racing(columns: columns, rows: rows)).text
        for words in [
            "statistics ──", "median latency, ms", "max latency, ms", "messages per operation",
            "   ratio", "2.00", "grid ──", "heap ──",
        ] {
            #expect(text.contains(words), "\(words)")
        }
        #expect(text.ranges(of: "values\n").count + text.ranges(of: "values ").count >= 2)
        #expect(text.contains("grid needs fewer messages, but heap"))
        #expect(text.contains("faster"))
    }

    @Test func theBetterFigureHasASignAndTheOtherIsPlainToSee() throws {
        let canvas = render(try racing())
        let lines = canvas.text.split(separator: "\n").map(String.init)
        let median = try #require(lines.firstIndex { $0.contains("median latency, ms") })
        #expect(
            lines[median].contains("600") && lines[median].contains("300 ✓")
                && lines[median].contains("2.00"))
        // Red is for what is broken, not for what is slower.
        #expect(canvas.cells(styled: .best).contains { $0.row == median })
        #expect(canvas.cells(styled: .fail).isEmpty)
        let cost = try #require(lines.first { $0.contains("messages per operation") })
        #expect(cost.contains("27.81 ✓") && cost.contains("45.10"))
    }

    @Test func clustersAreToldApartInWhateverRoomThereIs() throws {
        let snapshot = try racing().run.cluster.snapshot
        func short(_ names: [String], within columns: Int) -> [String] {
            RaceTable(names: names, snapshots: [snapshot, snapshot]).shortNames(within: columns)
        }
        #expect(short(["grid", "heap"], within: 6) == ["grid", "heap"])
        #expect(
            short(["grid no repair", "heap tell 5 random nodes"], within: 9) == ["grid", "heap"])
        #expect(
            short(["blog-heap", "blog-heap-batched"], within: 12) == ["blog-heap", "blog-heap-b…"])
        #expect(short(["blog-heap", "blog-heap-batched"], within: 6) == ["left", "right"])
        #expect(short(["no faults", "1 fault"], within: 7) == ["no …", "1 fault"])
    }

    @Test func whatIsDoneToBothLeavesTheirDifferences() throws {
        var own = Scenario()
        own.network.loss = 0.1
        var other = Scenario()
        other.network.delivery = .ideal
        other.network.latency.meanMilliseconds = 1_000
        other.nemesis.families = [.kill]
        var network = own.network
        network.loss = 0.3
        network.latency.distribution = .exponential
        var expected = other.network
        expected.loss = 0.3
        expected.latency.distribution = .exponential
        let changed = ClusterCommand.change(.network(network)).forRival(with: other, beside: own)
        #expect(changed == .change(.network(expected)))
        own.nemesis.families = [.pause]
        var nemesis = own.nemesis
        nemesis.interval = .seconds(3)
        let struck = ClusterCommand.change(.nemesis(nemesis)).forRival(with: other, beside: own)
        nemesis.families = [.kill]
        #expect(struck == .change(.nemesis(nemesis)))
        #expect(ClusterCommand.heal.forRival(with: other, beside: own) == .heal)
    }

    @Test func whatStartsARunAnewStartsBothAnew() throws {
        var state = try racing()
        #expect(state.type("seed 7") != nil)
        #expect(state.race?.loadTestScenarios.map(\.seed) == [7, 7])
        #expect(state.race?.loadTestScenarios.map(\.topology) == [.grid, .heap])
        #expect(state.race?.names == ["grid", "heap"])
    }

    @Test func aMissingLatencyIsNoEqualOne() throws {
        var state = try racing(columns: 200, rows: 60)
        state.race?.loadTests[1].statistics.propagation = LatencyHistogram()
        let text = render(state).text
        #expect(text.contains("latencies are not known yet"))
        #expect(!text.contains("latencies are equal"))
    }

    @Test func whoLostValuesDoesNotWin() throws {
        var state = try racing()
        state.race?.loadTests[1].loseValues(934)
        state.race?.loadTests[0].loseValues(0)
        var text = render(state).text
        #expect(text.contains("grid is ahead: heap lacks values"))
        for side in 0...1 { state.race?.loadTests[side].phase = .finished }
        text = render(state).text
        #expect(text.contains("grid wins: heap lacks values"))
        #expect(!text.contains("300 ✓"))
        state.race?.loadTests[0].loseValues(2)
        text = render(state).text
        #expect(text.contains("nobody wins: both lack values"))
    }

    @Test func `A cluster that repairs losses is told from one that does not`() throws {
        var state = try racing(columns: 200, rows: 60)
        #expect(!render(state).text.contains("recovers from a partition"))
        state.race?.loadTests[1].scenario.broadcastProtocol.antiEntropy = nil
        #expect(render(state).text.contains("heap is faster; only grid recovers from a partition"))
    }

    @Test func tabsAndTopologiesAreNotOfferedInARace() throws {
        var state = try racing()
        let footer = render(state).text.split(separator: "\n").last ?? ""
        #expect(!footer.contains("topology") && !footer.contains("tabs"))
        #expect(state.action(for: "5").flatMap { state.perform($0) } == nil)
        #expect(state.notice.text == "a race has no tabs; r ends the race")
    }

    @Test func aDifferenceBelowThePrecisionIsNone() throws {
        var state = try racing()
        let statistics = state.run.cluster.snapshot.statistics
        state.race?.loadTests[1].statistics = statistics
        state.race?.loadTests[1].statistics.traffic.serverSendCount += 200
        #expect(render(state).text.contains("no leader yet"))
    }
}

extension Effect {
    fileprivate var isCommands: Bool {
        if case .commands = self { true } else { false }
    }
}
