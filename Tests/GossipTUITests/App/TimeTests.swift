import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// The timeline: seeking, changes in the past, and the earlier run.
@Suite struct TimeTests {
    private func seconds(_ seconds: Int64) -> Instant { .zero + .seconds(seconds) }

    private func scene(isLive: Bool = true) -> DashboardState {
        var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
        state.run.cluster.timeline = Timeline(end: seconds(isLive ? 12 : 20), isLive: isLive)
        state.run.cluster.snapshot.now = seconds(12)
        return state
    }

    // MARK: Keys and lines

    @Test func keysSeek() {
        var state = scene(isLive: false)
        func effect(of key: Key) -> Effect? { state.action(for: key).flatMap { state.perform($0) } }
        #expect(effect(of: "[") == .seek(seconds(11)))
        #expect(effect(of: "]") == .seek(seconds(13)))
        #expect(effect(of: "{") == .seek(seconds(2)))
        #expect(effect(of: "}") == .advance(Waypoint(limit: seconds(22))))
        #expect(state.run.clock.playback == .paused)
        #expect(effect(of: "0") == .seek(seconds(20)))
        #expect(state.run.clock.playback == .playing)
        state.run.cluster.snapshot.now = seconds(4)
        #expect(effect(of: "{") == .seek(.zero))
        #expect(effect(of: ",") == .stepBack(.wave))
        #expect(state.run.clock.playback == .paused)
        state = scene()
        #expect(effect(of: "]") == .advance(Waypoint(limit: seconds(13))))
        state.run.cluster.snapshot.phase = .finished
        #expect(effect(of: "]") == nil)
        #expect(state.notice.text?.contains("the run is over") == true)
    }

    @Test func aKeyDuringAJumpAddsToItsTarget() {
        func effect(of action: TimeAction, heading goal: Waypoint) -> Effect? {
            var state = scene()
            state.run.clock.playback = .runningTo(goal)
            return state.perform(.time(action))
        }
        let jump = Waypoint(limit: seconds(15))
        let later = Effect.advance(Waypoint(limit: seconds(16)))
        #expect(effect(of: .skip(.seconds(1)), heading: jump) == later)
        #expect(effect(of: .step(.time(.seconds(1))), heading: jump) == later)
        #expect(effect(of: .skip(.seconds(-10)), heading: jump) == .seek(seconds(5)))
        // The limit of a search for an event is no target.
        #expect(
            effect(of: .skip(.seconds(1)), heading: StepUnit.batch.waypoint(from: seconds(12)))
                == .advance(Waypoint(limit: seconds(13))))
    }

    @Test func linesSeekToo() {
        var state = scene(isLive: false)
        #expect(state.type("seek 8.2s") == .seek(.zero + .milliseconds(8_200)))
        #expect(state.type("seek 120s") == .advance(Waypoint(limit: seconds(120))))
        #expect(state.type("seek live") == .seek(seconds(20)))
        #expect(state.type("back 50ms") == .stepBack(.time(.milliseconds(50))))
        #expect(state.preferences.stepUnit == .time(.milliseconds(50)))
        #expect(state.type("back") == .stepBack(.time(.milliseconds(50))))
        for line in ["seek", "seek now", "seek 1s 2s", "back tomorrow"] {
            #expect(state.type(line) == nil)
            #expect(state.notice.text?.isEmpty == false, "\(line)")
        }
    }

    @Test func aClickOnTheTimeLineSeeks() throws {
        var state = scene(isLive: false)
        let row = try #require(ScreenLayout(state).timelineRow)
        let line = Array(render(state).text.split(separator: "\n")[row])
        let start = try #require(line.firstIndex(of: "◀"))
        let end = try #require(line.lastIndex(of: "▶"))
        func click(_ column: Int) -> Effect? {
            state.perform(.mouse(Mouse(gesture: .press, column: column, row: row)))
        }
        #expect(click(start + 1) == .seek(.zero))
        #expect(click(end - 1) == .seek(seconds(20)))
        guard case .seek(let middle)? = click((start + end) / 2) else {
            Issue.record("a click in the middle seeks")
            return
        }
        #expect(abs(middle.microseconds - 10_000_000) < 200_000)
        #expect(click(end + 4) == nil)
    }

    @Test func theTimeLineIsOnlyThereWithRoom() {
        for (columns, rows) in [(120, 40), (80, 24), (79, 23), (39, 30), (40, 24), (1, 1)] {
            var state = scene(isLive: false)
            (state.display.columns, state.display.rows) = (columns, rows)
            let hasRoom = rows >= 24 && columns >= 40
            #expect((ScreenLayout(state).timelineRow != nil) == hasRoom)
            #expect(render(state).text.contains("0:12.00 of 0:20.00") == hasRoom)
        }
    }

    @Test func theTimeLineShowsWhatWasDone() {
        var state = scene(isLive: false)
        let events: [TraceEvent] = [
            .nodes(NodeSet([NodeID(3)]), .killed), .nodes(NodeSet([NodeID(3)]), .restarted),
            .changed(.topology(.heap)), .changed(.rate(3)),
            .nodes(NodeSet([NodeID(1)]), .paused),
        ]
        state.run.cluster.timeline.marks = events.enumerated().map { index, event in
            NumberedEvent(number: index, instant: seconds(Int64(2 * index + 1)), event: event)
        }
        state.run.cluster.timeline.broadcasts = [seconds(19)]
        let row = render(state).text.split(separator: "\n")[38]
        let signs = row.drop { $0 != "◀" }.dropFirst().prefix { $0 != "▶" }.filter {
            !"━─".contains($0)
        }
        #expect(signs == "⊗✓t‖┃b")
    }

    // MARK: The run

    @Test func aChangeInThePastKeepsTheEarlierRunUntilItIsHidden() throws {
        var scenario = Scenario.dashboardBase
        scenario.network.delivery = .ideal
        var run = ClusterRun(scenario)
        run.advance(to: seconds(8))
        var state = Scene.state(run.snapshot(recentValueCount: 120), columns: 120, rows: 40)
        let statistics = state.run.cluster.snapshot.statistics
        run.seek(to: seconds(3))
        #expect(!run.timeline.isLive && run.timeline.end == seconds(8))
        #expect(run.details(for: state).earlierRun == nil)
        let isFork = run.apply(.change(.topology(.heap)))
        #expect(isFork && run.timeline.isLive)
        let earlier = try #require(run.details(for: state).earlierRun)
        #expect((earlier.forkTime, earlier.end) == (seconds(3), seconds(8)))
        #expect(earlier.statistics == statistics)
        run.advance(to: seconds(6))
        let isAnother = run.apply(.heal)
        #expect(!isAnother && run.details(for: state).earlierRun == earlier)
        state.run.cluster.snapshot = run.snapshot(recentValueCount: 120)
        state.run.cluster.details = run.details(for: state)
        #expect(render(state).text.contains("╭╮ earlier median 300 max 700, Esc hides"))
        (state.display.columns, state.display.rows) = (80, 24)
        #expect(render(state).text.contains("╭╮ earlier median 300 max 700"))
        #expect(state.perform(.close) == .discardEarlierRun)
        run.discardEarlierRun()
        #expect(run.details(for: state).earlierRun == nil)
    }

    @Test(.needsOptimizedEngine)
    func anUnfinishedFirstValueEndsInItsOwnHistogram() {
        for milliseconds: Int64 in [250, 950] {
            var run = ClusterRun(.interactiveDefault)
            run.advance(to: .zero + .milliseconds(milliseconds))
            var batched = run.scenario.broadcastProtocol
            batched.batching = .every(.milliseconds(50), sendsEmpty: false)
            _ = run.apply(.change(.broadcastProtocol(batched)))
            run.advance(to: seconds(3))
            let before = run.history.run.latestPeriodBoundary?.before
            #expect(
                before?.deliveries.count == 24 * (before?.values.count ?? 0)
                    && before?.values.contains(0) == true)
        }
    }

    @Test func playingFromThePastGoesOnIntoTheFuture() {
        var run = ClusterRun(Scenario.dashboardBase)
        run.advance(to: seconds(2))
        run.apply(.change(.topology(.ring)))
        run.advance(to: seconds(4))
        run.seek(to: seconds(1))
        #expect(run.snapshot(recentValueCount: 80).scenario.topology == .grid)
        run.advance(by: .seconds(5))
        #expect(run.now == seconds(6) && run.timeline.isLive)
        #expect(run.snapshot(recentValueCount: 80).scenario.topology == .ring)
    }

    @Test(.needsOptimizedEngine, arguments: StepUnit.all)
    func stepsBackEndWhereStepsBegan(unit: StepUnit) {
        var run = ClusterRun(NamedScenario.all[0].scenario)
        run.advance(to: .zero + .milliseconds(1_234))
        if unit == .batch {
            var batched = run.snapshot(recentValueCount: 80).scenario.broadcastProtocol
            batched.batching = .every(.milliseconds(50), sendsEmpty: false)
            run.apply(.change(.broadcastProtocol(batched)))
        }
        let hasFirst = run.step(unit)
        let first = run.snapshot(recentValueCount: 80)
        let hasSecond = run.step(unit)
        #expect(hasFirst && hasSecond && run.snapshot(recentValueCount: 80) != first)
        _ = run.stepBack(unit)
        #expect(run.snapshot(recentValueCount: 80) == first)
    }
}

/// The header and the advice, when frames take longer than the time that they play.
struct SlowFrameTests {
    @Test(arguments: [(30, false), (400, true)])
    func `Slow frames lower the actual speed, and the user is told`(frame: Int, isSlow: Bool) {
        var model = Player().model
        let instant = ContinuousClock.now
        (model.wallClock, model.optimizedBuildAdvice) = (WallClock { instant }, "optimize it")
        for _ in 0..<3_200 / frame {
            _ = model.update(DashboardInput(elapsed: .milliseconds(frame)))
        }
        #expect(model.state.run.clock.actualSpeed?.withTwoDecimals == (isSlow ? "0.09" : nil))
        #expect(model.state.notice.text == (isSlow ? "optimize it" : nil))
    }
}
