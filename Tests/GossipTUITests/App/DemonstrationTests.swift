import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import Formats
@testable import GossipTUI

/// Each key gets its answer at once.
struct DemonstrationTests {
    /// A line, a ring and a large grid have more steps than others, and nothing holds a value up.
    @Test(
        .needsOptimizedEngine, arguments: [(ClusterTopology.line, 25), (.ring, 40), (.grid, 400)])
    func noNodeIsLateBecauseItIsFarAway(topology: ClusterTopology, nodeCount: Int) {
        var scenario = Scenario.interactiveDefault
        (scenario.topology, scenario.nodeCount) = (topology, nodeCount)
        var player = Player(scenario)
        player.clusters.startRaceValue(at: NodeID(0))
        _ = player.clusters.advance(to: Waypoint(limit: .zero + .seconds(6))) { true }
        player.state.updateState(from: player.clusters)
        let ages = (0..<nodeCount).compactMap {
            player.state.run.shownValue.arrivalMaps[0]?.colorIndex(at: $0)
        }
        #expect(ages.count * 4 > nodeCount * 3 && ages.allSatisfy((0..<6).contains), "\(ages)")
    }

    /// Ten presses of each key in a random order, after random times.
    @Test(.needsOptimizedEngine, arguments: UInt64(0)..<(LongTests.areWanted ? 100 : 4))
    func theMapIsAboutWhatTheUserHasJustDone(seed: UInt64) {
        var random = RandomStream(seed: seed, purpose: .workload)
        var keys: [Key] =
            Array(repeating: "t", count: 10) + Array(repeating: "p", count: 10)
            + Array(repeating: "b", count: 10)
        random.shuffle(&keys)
        var player = Player(Scenario.interactiveDefault.seeded(seed))
        for (index, key) in keys.enumerated() {
            player.wait(random.integer(below: 25))
            let previous = player.state.run.cluster.snapshot
            player.press(key)
            // A request may wait behind a message for 100 ms.
            player.wait(5 + random.integer(below: 5))
            let snapshot = player.state.run.cluster.snapshot
            let step = "seed \(seed), key \(index) of \(keys.map(\.label).joined())"
            guard let value = player.value else {
                Issue.record("there is no value on the map: \(step)")
                return
            }
            let isNew = value.acceptedAt >= previous.now
            switch key {
            case "b": #expect(isNew && value.origin == player.state.run.selection.node, "\(step)")
            case "t": #expect(isNew && snapshot.topology != previous.topology, "\(step)")
            default:
                if previous.blockedLinks.isEmpty {
                    #expect(snapshot.reachableNodes(of: value).count < 25, "\(step)")
                } else {
                    let wasStopped = previous.spread(of: value.value).map { $0.holderCount < 25 }
                    #expect(snapshot.blockedLinks.isEmpty && wasStopped ?? isNew, "\(step)")
                }
            }
            #expect(player.state.run.shownValue.arrivalMaps[0]?.value == value.value, "\(step)")
        }
    }

    @Test func aCutStopsAValueAndTheNextPressLetsItPass() throws {
        var scenario = Scenario.interactiveDefault
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 5, relays: true)
        var player = Player(scenario)
        player.wait(30)
        player.press("p")
        player.wait(25)
        let stopped = try #require(player.value)
        #expect(stopped.holderCount == 15)
        #expect(
            try player.text(of: .changeSummary).contains("value \(stopped.value) n0-n9 0 of 10"))
        #expect(player.state.headline.value != stopped.value)
        player.press("p")
        #expect(player.value?.value == stopped.value)
        player.wait(60)
        #expect(player.state.run.cluster.snapshot.spread(of: stopped.value)?.holderCount == 25)
    }

    @Test(.needsOptimizedEngine, arguments: [ClusterTopology.grid, .tree2, .heap], [0, 20, 200])
    func theMapFollowsAStrandedValueAfterACut(topology: ClusterTopology, milliseconds: Int64) {
        for seed in LongTests.sample(UInt64(0)..<12, oneIn: 5) {
            var scenario = Scenario.interactiveDefault.seeded(seed)
            scenario.topology = topology
            if milliseconds > 0 {
                scenario.broadcastProtocol.batching = .every(
                    .milliseconds(milliseconds), sendsEmpty: false)
            }
            var player = Player(scenario)
            player.wait(20 + Int(seed) * 3)
            player.press("p")
            player.wait(10 + Int(seed) * 5)
            let previous = player.state.run.cluster.snapshot
            player.press("p")
            #expect(
                player.value.flatMap { previous.spread(of: $0.value) }.map { $0.holderCount < 25 }
                    == true, "seed \(seed)")
        }
    }

    @Test func withoutRepairTheMapShowsTheLostValueUntilTheNext() throws {
        var scenario = Scenario.interactiveDefault
        scenario.broadcastProtocol.antiEntropy = nil
        var player = Player(scenario)
        player.press("p")
        player.wait(40)
        let start = player.now
        player.press("p")
        #expect(try #require(player.value).acceptedAt < start)
        player.wait(120)
        #expect(player.state.run.cluster.snapshot.recentValues.contains { $0.holderCount == 25 })
    }

    @Test func theOpeningStartsInTheCornerAndItsCommandRepeatsIt() throws {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.wait(34)
        #expect(player.value?.origin == NodeID(0) && player.state.headline.number == "800")
        #expect(player.model.pacing.readingStop != nil && !player.clusters.first.hasUserCommands)

        player.press("t")
        player.wait(10)
        let session = player.clusters.first.session
        let line = try #require(session.arguments?.last)
        #expect(line.hasPrefix("origin=n0 heap@"))
        #expect(
            try Session(commandText: line, in: session.scenario).history.run.digest
                == session.digest)
        #expect(
            try Session(commandText: "end@1", in: session.scenario).entries.map(\.command) == [
                .broadcast(at: NodeID(12))
            ])
        #expect(throws: (any Error).self) {
            try Session(commandText: "origin=n25 end@1", in: session.scenario)
        }
    }

    @Test func theTwoKeysOfEarlierVersionsStillCutAndHeal() {
        for (second, kinds) in [("3", 1), ("5", 1), ("1", 1), ("0", 0)] as [(Key, Int)] {
            var player = Player()
            player.press("p")
            player.press(second)
            #expect(player.state.run.cluster.snapshot.faults.count == kinds)
            // Later, the digit has its own meaning again.
            #expect(player.state.action(for: "3") == .view(.show(.value)))
        }
    }

    @Test func aChosenValueGivesWayToTheUsersOwn() {
        var player = Player()
        player.wait(40)
        player.press("V")
        #expect(player.state.run.selection.isPinned)
        let start = player.now
        player.press("b")
        player.wait(5)
        #expect(player.value.map { $0.acceptedAt >= start } ?? false)
    }

    @Test func judgedRunsGetNoMoreRequestsThanTheyHave() {
        var player = Player(NamedScenario.maelstromGrid.scenario)
        player.state.run.clock.speed = .realTime
        player.wait(10)
        player.press("t")
        #expect(player.clusters.first.history.entries.isEmpty)
        player.wait(2)
        #expect(
            player.value.map {
                $0.acceptedAt >= player.state.run.cluster.demonstration?.start
                    ?? .distantFuture
            }
                ?? false)
    }

    @Test func whileAFinishedValueRestsItsLinksShine() {
        var player = Player()
        player.wait(10)
        #expect(player.state.run.shownValue.drawnTree == nil)
        // From the corner, the first value takes 3.2 s at this speed.
        player.wait(24)
        #expect(player.state.run.shownValue.drawnTree?.value == player.value?.value)
    }

    @Test func anotherSpeedDoesNotChangeAPictureThatIsPaused() {
        var player = Player()
        player.wait(12)
        player.press(" ")
        let picture = { (player: Player) in
            render(player.state).text.split(separator: "\n").dropFirst().joined(separator: "\n")
        }
        let previous = picture(player)
        for _ in 0..<6 { player.press("+") }
        #expect(player.state.run.clock.speed.label == "x20" && picture(player) == previous)
    }

    @Test func everyValueIsSeenFromItsBirth() {
        var player = Player()
        var seen: [ValueID: Int] = [:]
        for _ in 0..<300 {
            player.wait(1)
            guard let value = player.value else { continue }
            seen[value.value] = min(seen[value.value] ?? 25, value.holderCount)
        }
        #expect(seen.count > 6 && seen.values.allSatisfy { $0 <= 5 })
        #expect(seen.count == player.state.run.cluster.snapshot.valueCount)
    }
}
