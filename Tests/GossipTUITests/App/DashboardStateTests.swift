import Drawing
import Engine
import Formats
import Testing

@testable import GossipTUI

struct DashboardStateTests {
    private func state(_ scenario: Scenario = Scenario.dashboardBase) -> DashboardState {
        DashboardState(
            snapshot: ClusterRun(scenario).snapshot(recentValueCount: 80), columns: 80, rows: 24)
    }

    @Test func everyKeyOfTheTableDoesWhatItsLineSays() {
        let state = state()
        for binding in KeyTable.mainScreen {
            for key in binding.allKeys { #expect(state.action(for: key) == binding.action) }
        }
        #expect(state.action(for: "§") == nil)
    }

    @Test func noKeyHasTwoMeanings() {
        for table in [KeyTable.mainScreen, KeyTable.partitionMenu] {
            let keys = table.flatMap(\.allKeys)
            #expect(Set(keys).count == keys.count)
        }
    }

    @Test func thePartitionMenuHasKeysOfItsOwnAndClosesAfterAChoice() throws {
        var state = state()
        #expect(state.perform(.cluster(.openPartitionMenu)) == nil)
        #expect(state.input.popup == .partitionMenu)
        #expect(state.action(for: "2") == .cluster(.partition(.minorityThird)))
        #expect(state.action(for: "t") == .cluster(.nextTopology))
        #expect(state.action(for: "C") == .close)
        #expect(state.action(for: "q") == .close)
        #expect(state.action(for: .control("c")) == .quit)
        let action = try #require(state.action(for: "5"))
        #expect(state.perform(action) == .commands([.partition(.majority)]))
        #expect(!state.input.popup.isOpen)
    }

    @Test func escapeClosesTheMenuAndTheHelpWithoutAnyEffect() {
        for opening in [Action.cluster(.openPartitionMenu), .help(.toggle)] {
            var state = state()
            _ = state.perform(opening)
            #expect(state.perform(.close) == nil)
            #expect(!state.input.popup.isOpen)
        }
    }

    @Test func topologiesWithTooManyLinksAreLeftOut() {
        var scenario = Scenario.dashboardBase
        scenario.nodeCount = 2_001
        var state = state(scenario)
        var seen: [ClusterTopology] = []
        for _ in ClusterTopology.all {
            guard case .commands(let commands) = state.perform(.cluster(.nextTopology)),
                case .change(let change)? = commands.first
            else { break }
            change.apply(to: &state.run.cluster.snapshot.scenario)
            seen.append(state.run.cluster.snapshot.scenario.topology)
        }
        #expect(seen.contains(.heap) && !seen.contains(.total))
    }

    @Test func aRingOfTooManyNodesIsRefused() {
        var state = state()
        state.run.cluster.snapshot.scenario.nodeCount = 5_001
        #expect(state.perform(.cluster(.partition(.majoritiesRing))) == nil)
        #expect(state.notice.text == "this partition works with at most 5000 nodes")
    }

    @Test func topologiesComeInTurnBothWays() {
        var state = state()
        #expect(state.perform(.cluster(.nextTopology)) == .commands([.change(.topology(.heap))]))
        #expect(state.notice.text == "topology heap")
        state.run.cluster.snapshot.scenario.broadcastProtocol.rule = .infectAndDie(
            fanout: 3)
        #expect(state.perform(.cluster(.nextTopology)) != nil)
        #expect(state.notice.text?.hasSuffix(": the nodes do not use its links") == true)
        var last = state.run.cluster.snapshot.scenario
        last.topology = Scenario.topologyOrder[Scenario.topologyOrder.count - 1]
        #expect(
            state.perform(.cluster(.previousTopology))
                == .commands([.change(.topology(last.topology))]))
    }

    @Test func whereNoValuesAreSentThereAreNoBatches() {
        var snapshot = Scene.quiet()
        snapshot.scenario.broadcastProtocol.rule = .antiEntropyOnly
        var state = Scene.state(snapshot, columns: 120, rows: 40)
        #expect(state.perform(.cluster(.cycleBatchInterval)) == nil)
        #expect(state.notice.text == "batches have no effect: no dissemination")
    }

    @Test func batchIntervalsClimbAndEndAtOnceAgain() {
        var run = ClusterRun(Scenario.dashboardBase)
        var state = state()
        var seen: [TimeSpan?] = []
        for _ in 0..<6 {
            guard case .commands(let commands) = state.perform(.cluster(.cycleBatchInterval)),
                let command = commands.first
            else { break }
            run.apply(command)
            state.run.cluster.snapshot = run.snapshot(recentValueCount: 80)
            seen.append(state.run.cluster.snapshot.scenario.broadcastProtocol.batching.interval)
        }
        let ladder: [TimeSpan?] = [50, 100, 200, 500, 20].map { .milliseconds($0) }
        #expect(seen == ladder + [nil])
    }

    @Test func nodesThatAlwaysBatchGoBackToTheShortestInterval() throws {
        var state = state(try #require(NamedScenario.named("memberlist-wan")))
        #expect(state.perform(.cluster(.cycleBatchInterval)) != nil)
        #expect(state.notice.text == "a batch every 20 ms")
    }

    @Test func emptyBatchesStayAsTheScenarioHadThem() {
        var state = state(NamedScenario.blogHeapBatched.scenario)
        guard case .commands(let commands) = state.perform(.cluster(.cycleBatchInterval)),
            case .change(.broadcastProtocol(let changed))? = commands.first
        else {
            Issue.record("no change of protocol")
            return
        }
        #expect(changed.batching == .every(.milliseconds(100), sendsEmpty: true))
        // The next interval depends on the current one, whatever has set it.
        state.run.cluster.snapshot.scenario.broadcastProtocol.batching =
            .every(.milliseconds(200), sendsEmpty: false)
        guard case .commands(let commands) = state.perform(.cluster(.cycleBatchInterval)),
            case .change(.broadcastProtocol(let longer))? = commands.first
        else {
            Issue.record("the key changes the protocol")
            return
        }
        #expect(longer.batching == .every(.milliseconds(500), sendsEmpty: false))
        #expect(changed.antiEntropy == .push(every: .seconds(5), fanout: 5, relays: true))
    }

    @Test func aRestartKeepsTheTopologyOnTheScreen() {
        var run = ClusterRun(Scenario.dashboardBase)
        var state = state()
        run.apply(.change(.topology(.tree4)))
        state.run.cluster.snapshot = run.snapshot(recentValueCount: 80)
        var expected = Scenario.dashboardBase
        expected.topology = .tree4
        #expect(state.perform(.run(.again)) == .restart(expected))
        expected.seed = 43
        #expect(state.perform(.run(.newSeed)) == .restart(expected))
    }

    @Test func steppingPauses() {
        var state = state()
        #expect(state.perform(.time(.step(nil))) == .step(.wave))
        #expect(state.run.clock.playback == .paused)
        _ = state.perform(.time(.togglePause))
        #expect(state.run.clock.playback == .playing)
    }

    @Test func aFinishedRunIsOnlyRestarted() {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.workload.timeLimit = .milliseconds(100)
        var run = ClusterRun(scenario)
        run.advance(to: Instant(microseconds: 60_000_000))
        var state = state(scenario)
        state.run.cluster.snapshot = run.snapshot(recentValueCount: 80)
        #expect(state.perform(.cluster(.broadcast(at: nil))) == nil)
        #expect(state.notice.text?.contains("R runs it again") == true)
        #expect(state.perform(.run(.again)) == .restart(scenario))
    }

    @Test func aBroadcastAtAPausedNodeWaitsAndAtOneThatIsDownThereIsNone() {
        var state = state()
        let broadcast = Effect.commands([.broadcast(at: NodeID(12))])
        #expect(state.perform(.cluster(.broadcast(at: nil))) == broadcast)
        #expect(state.notice.text == "broadcast at n12")
        state.run.cluster.snapshot.nodeStates[12] = .paused
        #expect(state.perform(.cluster(.broadcast(at: nil))) == broadcast)
        #expect(state.notice.text == "n12 is paused: the broadcast waits")
        state.run.cluster.snapshot.nodeStates[12] = .down
        #expect(state.perform(.cluster(.broadcast(at: nil))) == nil)
        #expect(state.notice.text == "n12 is down: it cannot broadcast")
    }

    @Test func theSelectionMovesOverTheGridAsItIsDrawn() {
        var state = state()
        #expect(state.run.selection.node == NodeID(12))
        _ = state.perform(.selection(.move(.right)))
        #expect(state.run.selection.node == NodeID(13))
        _ = state.perform(.selection(.move(.up)))
        #expect(state.run.selection.node == NodeID(8))
    }

    @Test func speedsStayOnTheirLadder() {
        var speed = Speed.opening
        #expect(speed.label == "x0.25")
        for _ in 0..<20 { speed.goFaster() }
        #expect(speed.label == "x1000")
        for _ in 0..<20 { speed.goSlower() }
        #expect(speed.label == "x0.01")
        #expect(Speed.realTime.label == "x1")
    }

    /// Types `:`, `line` and Enter, and returns the effect.
    private func type(_ line: String, in state: inout DashboardState) throws -> Effect? {
        #expect(state.action(for: ":") == .input(.openCommandLine("")))
        _ = state.perform(.input(.openCommandLine("")))
        for character in line {
            let action = try #require(state.action(for: .character(character)))
            #expect(state.perform(action) == nil)
        }
        return state.perform(try #require(state.action(for: .enter)))
    }

    @Test func aTypedLineIsCarriedOutAndAnsweredAndRemembered() throws {
        var state = state()
        #expect(try type("topology ring", in: &state) == .commands([.change(.topology(.ring))]))
        #expect((state.input.popup, state.notice.text) == (.closed, "topology ring"))
        #expect(try type("quit", in: &state) == .quit)
        #expect(try type("speed x100", in: &state) == nil)
        #expect(state.run.clock.speed.label == "x100")
        #expect(try type("labyrinth", in: &state) == nil)
        #expect(state.notice.text?.contains("no command 'labyrinth'") == true)
        #expect(state.input.history == ["topology ring", "quit", "speed x100", "labyrinth"])
    }

    @Test func aSmallerClusterHasASelectedNode() throws {
        var state = state()
        state.run.selection.node = NodeID(24)
        guard case .restart(let scenario) = try type("node-count 4", in: &state) else {
            return #expect(Bool(false), "no new run")
        }
        #expect(scenario.nodeCount == 4)
        #expect(state.run.selection.node == NodeID(3))
        #expect(state.notice.text?.hasSuffix("gossip-fanout is reduced to 3") == true)
    }

    @Test func whatWouldChangeNothingSaysSo() throws {
        var state = state()
        for (line, reason) in [
            ("restart n4", "n4 is not down"), ("resume n4", "n4 is not paused"),
            ("resume", "none of these nodes is paused"),
            ("heal n3|n4", "n3|n4 has no fault to heal"), ("value 99", "no value yet"),
        ] {
            #expect(try type(line, in: &state) == nil)
            #expect(
                state.notice.text?.contains(reason) == true, "\(line): \(state.notice.text ?? "")")
        }
        state.run.cluster.snapshot.nodeStates[4] = .paused
        #expect(try type("resume", in: &state) != nil)
        state.run.cluster.snapshot.nodeStates[4] = .down
        #expect(try type("restart n3-n5", in: &state) != nil)
    }

    @Test func whileALineIsTypedKeysAreLettersAndTheLineCanBeLeft() {
        var state = state()
        _ = state.perform(.input(.openCommandLine("")))
        #expect(state.action(for: "q") == .input(.edit("q")))
        #expect(state.action(for: .control("c")) == .quit)
        #expect(state.action(for: .backspace) == .close)
        _ = state.perform(.input(.edit("q")))
        #expect(state.action(for: .backspace) == .input(.edit(.backspace)))
        #expect(state.action(for: .escape) == .close)
        #expect(state.perform(.close) == nil)
        #expect(state.input.popup == .closed)
    }

    @Test func theSelectedNodeIsKilledAndPausedAndBroughtBack() {
        var state = state()
        let node = state.run.selection.node
        let group = NodeTarget.nodes(.nodes(NodeSet([node])))
        #expect(state.perform(.cluster(.killOrRestart)) == .commands([.strike(.kill(group))]))
        #expect(state.perform(.cluster(.pauseOrResume)) == .commands([.strike(.pause(group))]))
        state.run.cluster.snapshot.nodeStates[node.index] = .paused
        #expect(state.perform(.cluster(.pauseOrResume)) == .commands([.resume(node)]))
        state.run.cluster.snapshot.nodeStates[node.index] = .down
        #expect(state.perform(.cluster(.killOrRestart)) == .commands([.restart(node)]))
        #expect(state.perform(.cluster(.pauseOrResume)) == nil)
        #expect(state.notice.text == "\(node) is down: it cannot be paused")
    }

    @Test func themesAndSignsComeInTurnWhereTheTerminalHasThem() {
        var state = state()
        for theme in Theme.allCases.dropFirst() + [.terminal] {
            #expect(state.perform(.display(.theme(nil))) == nil)
            #expect(
                (state.preferences.theme, state.notice.text) == (theme, "theme: \(theme.rawValue)"))
        }
        for glyphs in GlyphSet.allCases.dropFirst() + [.braille] {
            #expect(state.perform(.display(.glyphs(nil))) == nil)
            #expect(state.glyphs == glyphs)
        }
        state.display.hasColor = false
        state.display.hasUnicode = false
        _ = state.perform(.display(.theme(nil)))
        #expect(
            (state.preferences.theme, state.notice.text?.contains("NO_COLOR")) == (.terminal, true))
        _ = state.perform(.display(.glyphs(nil)))
        #expect((state.glyphs, state.notice.text?.contains("ASCII")) == (.braille, true))
    }
}
