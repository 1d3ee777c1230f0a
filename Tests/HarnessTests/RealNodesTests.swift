import Drawing
import Engine
import Testing

@testable import GossipTUI
@testable import Harness
@testable import HarnessUI

struct RealNodesTests {
    private static let mistake = RealNodes.Mistake(
        node: "n1", brief: "n1 printed an empty line.", evidenceLine: "",
        adviceLine: "Print one newline after each message, not two.")

    private func state(
        _ change: (inout RealNodes) -> Void = { _ in }, isRecording: Bool = false
    ) -> DashboardState {
        var scenario = Scenario()
        scenario.nodeCount = 5
        var state = DashboardState(
            snapshot: WatchedRun(scenario).snapshot(newest: 1), columns: 120, rows: 40)
        var nodes = RealNodes(
            title: ["challenge 3c", "node.py"], isRecording: isRecording)
        nodes.names = ["n0", "n1", "n2", "n3", "n4"]
        change(&nodes)
        state.run.cluster.realNodes = nodes
        return state
    }

    @Test func commandsReachTheNodesOrSayWhyNot() {
        var live = state()
        #expect(
            live.perform(.cluster(.broadcast(at: nil)), at: .now).effect
                == .commands([.broadcast(at: live.run.selection.node)]))
        #expect(live.perform(.cluster(.cycleBatchInterval), at: .now).effect == nil)
        #expect(live.notice.text == "your program decides how it sends values")
        #expect(
            live.runCommand("batch-interval 50ms")
                == .notice("your program decides how it sends values"))
        live.run.cluster.timeline.isLive = false
        #expect(live.perform(.cluster(.killOrRestart), at: .now).effect == nil)
        #expect(live.notice.text?.hasPrefix("real nodes cannot go back") ?? false)
        for (change, reason) in [(false, "not ready"), (true, "over")] {
            var other = state({ $0.isStarting = !change }, isRecording: change)
            #expect(other.perform(.cluster(.nextTopology), at: .now).effect == nil)
            #expect(other.notice.text?.contains(reason) ?? false)
        }
    }

    @Test func nodesRunAtTheSpeedOfTheScreenAndWaitWhileItShowsThePast() {
        var live = state { $0.isPaced = true }
        live.run.clock.speed = .opening
        #expect(live.run.speedOfNodes == 250)
        #expect(
            live.perform(.time(.slower), at: .now).effect == nil && live.run.speedOfNodes == 100
                && live.notice.text == nil)
        live.run.cluster.timeline.isLive = false
        #expect(live.run.speedOfNodes == 0)
        live.run.cluster.timeline.isLive = true
        #expect(
            live.perform(.time(.togglePause), at: .now).effect == nil && live.run.speedOfNodes == 0)
        live.run.clock.playback = .runningTo(
            Waypoint(milestone: .wave, limit: .zero + .seconds(30)))
        #expect(live.run.speedOfNodes == nil)
        // A new run is as slow as this one.
        #expect(live.perform(.run(.again), at: .now).effect != nil && live.run.speedOfNodes == 100)
    }

    @Test func nodesStopAtAMistakeIfTheyCan() {
        var live = state { $0.isPaced = true }
        #expect(
            live.perform(.time(.stopAtMistake), at: .now).effect == nil
                && live.run.clock.stopsAtMistake)
        #expect(RealNodes.adviceAfterStop(live.keys).hasSuffix(": . steps, space resumes"))
        #expect(
            live.perform(.time(.stopAtMistake), at: .now).effect == nil
                && !live.run.clock.stopsAtMistake)
        live = state {
            $0.isPaced = true
            $0.realTimeReason = "--real-time asks for it"
        }
        #expect(
            live.perform(.time(.stopAtMistake), at: .now).effect == nil
                && !live.run.clock.stopsAtMistake)
        #expect(live.notice.text?.hasPrefix("the nodes cannot stop") == true)
        live.run.cluster.realNodes = nil
        #expect(
            live.perform(.time(.stopAtMistake), at: .now).effect == nil
                && !live.run.clock.stopsAtMistake)
        #expect(!live.context.activeBindings.map(\.action).contains(.time(.stopAtMistake)))
    }

    @Test func inRealTimeOnlyTheScreenSlowsDown() {
        var live = state { $0.realTimeReason = "'node' talks to another program over a socket" }
        for action in [Action.time(.slower), .time(.togglePause), .time(.step(nil))] {
            _ = live.perform(action, at: .now)
            #expect(live.notice.text?.hasSuffix("another program over a socket") == true)
        }
        #expect(
            live.perform(.run(.again), at: .now).effect != nil && live.run.clock.speed == .realTime)
    }

    @Test func aStepEndsWithNews() {
        let message = Message(
            number: 7, source: NodeID(0), destination: NodeID(1),
            content: Message.Content(kind: .dissemination, payload: .one(ValueID(3))), sentAt: .zero
        )
        let news = TraceEvent.learned(NodeID(1), ValueID(3), from: NodeID(0))
        #expect(StepUnit.wave.isReached(by: news, hasValues: true))
        #expect(!StepUnit.wave.isReached(by: .delivered(message), hasValues: true))
        #expect(StepUnit.wave.isReached(by: .delivered(message), hasValues: false))
        #expect(StepUnit.event.isReached(by: .sent(message), hasValues: true))
        #expect(!StepUnit.delivery.isReached(by: .sent(message), hasValues: true))
    }

    @Test func keysWithoutAnEffectAreNotOffered() {
        let offered = state().context.activeBindings.map(\.action)
        #expect(
            offered.contains(.cluster(.broadcast(at: nil))) && !offered.contains(.run(.toggleRace)))
        #expect(
            !state(isRecording: true).context.activeBindings.map(\.action).contains(
                .cluster(.broadcast(at: nil))))
    }

    @Test func theFirstMistakeIsMarkedAtItsNodeAndExplained() {
        let text = render(state { $0.mistakes = [Self.mistake] }).text
        #expect(text.contains("! n1"))
        #expect(text.contains("n1 printed an empty line."))
        #expect(text.contains("Print one newline after each"))
    }

    @Test func theVerdictNamesTheChallenges() {
        let limits = ChallengeLimits.challenge3d
        let excesses = limits.excesses { $0 == .messagesPerOperation ? 77.6 : nil }
        let verdict = Judgement(
            verdictWord: "VALID", reason: "every value is there", isValid: true,
            challengeResults: [
                .init(
                    name: "3d", limits: limits, verdicts: [.notPassed(excesses.map { .excess($0) })]
                )
            ])
        var state = state {
            ($0.verdict, $0.challenges) = (verdict.outcome, verdict.challengeOutcomes)
        }
        #expect(render(state).text.contains("VALID every value is there."))
        for (view, rows) in [(ViewKind.statistics, 40), (.log, 40), (.map, 24)] {
            (state.run.views.current, state.display.rows) = (view, rows)
            #expect(render(state).text.contains(" 3d NOT PASSED  77.6 msgs/op, limit 30"))
        }
    }

    @Test func nothingIsOfferedThatBelongsToOtherWorkloads() {
        var state = state()
        let names = { (state: DashboardState) in state.menu.parameters.map(\.name) }
        #expect(names(state).contains("topology") && !names(state).contains("gossip-mode"))
        state.run.cluster.snapshot.answers = NodeAnswers(nodeCount: 5)
        state.run.views.current = .statistics
        #expect(!ScreenLayout(state).isVisible(.value) && !ScreenLayout(state).isVisible(.tradeOff))
        #expect(!names(state).contains("topology") && names(state).contains("latency"))
        #expect(state.perform(.view(.show(.value)), at: .now).effect == nil)
        #expect(state.notice.text == "the nodes of this workload spread no values")
        _ = state.perform(.menu(.open), at: .now)
        #expect(state.menu.parameters.contains(state.run.views.menuRow))
        let keys = HelpOverlay(state: state).sections.flatMap(\.entries).map(\.summary)
        #expect(!keys.contains("statistics: path of a value") && keys.contains("log"))
    }

    @Test func mistakesAreMarkedOnTheTimeLine() throws {
        var state = state()
        state.run.cluster.timeline.end = .zero + .seconds(10)
        state.run.cluster.timeline.mistakes = [Instant.zero + .seconds(5)]
        let line = try #require(render(state).text.split(separator: "\n").dropLast().last)
        let index = try #require(line.firstIndex(of: "!"))
        let share =
            Double(line[..<index].drop { $0 != "◀" }.count)
            / Double(line.drop { $0 != "◀" }.prefix { $0 != "▶" }.count)
        #expect((0.45...0.55).contains(share))
    }

    @Test func aSmallScreenHasTheAdviceToo() {
        var state = state { $0.mistakes = [Self.mistake] }
        #expect(render(state).text.contains(" MISTAKE  n1 printed an empty line."))
        (state.display.columns, state.display.rows) = (80, 24)
        #expect(render(state).text.contains("advice  Print one newline after each"))
    }

    @Test func nodesHaveTheirOwnNamesEverywhere() throws {
        let names = NodeNames(["n1", "n2", "n3"], services: ["seq-kv"])
        #expect(names[NodeID(0)] == "n1" && names[NodeID(3)] == "seq-kv")
        #expect(names.naming("cut n0|n2") == "cut n1|n3")
        var state = state()
        state.run.cluster.snapshot.names = NodeNames(["n1", "n2", "n3", "n4", "n5"])
        #expect(!render(state).text.contains("n0"))
        _ = state.runCommand("select n2")
        #expect(state.run.selection.node == NodeID(1))
        let refusal = state.runCommand("kill n0")
        #expect(refusal.effect == nil && refusal.notice?.contains("no node 'n0'") == true)
    }

    @Test func countersShowTheirDistanceFromTheSum() {
        var recording = Recording(
            scenario: Scenario(), names: NodeNames(), hasTopology: false, hasValues: false)
        let operations = [(ClientOperation.Action.call(5), nil), (.read, 3), (.read, 5)]
        let events = operations.enumerated().map { number, operation in
            RecordedEvent(
                .completed(
                    ClientOperation(number: number, node: NodeID(number), action: operation.0)),
                at: .zero + .seconds(1), answer: operation.1.map { .number($0) })
        }
        recording.add(events, until: .zero + .seconds(1))
        var history = RunHistory(recording)
        history.seek(to: .zero + .seconds(1))
        let pane = AnswersPane(snapshot: history.run.snapshot(newest: 1))
        var canvas = Canvas(columns: 60, rows: 25)
        pane.draw(on: &canvas, in: canvas.bounds)
        let text = canvas.text
        #expect(text.contains("3 of 5, -2"))
        #expect(text.contains("n2   5 of 5  1 reply"))
    }
}
