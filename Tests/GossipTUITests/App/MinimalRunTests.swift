import ArgumentParser
import Drawing
import Engine
import Formats
import Search
import TestSupport
import Testing

@testable import GossipTUI

/// The search for the minimal failing run, without the runs.
@Suite struct MinimalRunTests {
    /// Returns a run of real nodes that is over.
    private func state(hasFailed: Bool = true) -> DashboardState {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 5)
        snapshot.phase = .finished
        var state = DashboardState(snapshot: snapshot, columns: 120, rows: 40)
        state.run.cluster.realNodes = RealNodes(
            title: ["broadcast", "node.py"], isRecording: false)
        state.run.cluster.realNodes?.hasFailed = hasFailed
        state.run.cluster.realNodes?.verdict = Outcome(
            hasFailed ? "INVALID" : "VALID", "lost values.", hasFailed ? .broken : .kept)
        return state
    }

    /// Returns a simulated run that is over, and in which `missing` values did not arrive.
    private func simulated(missing: Int, timeLimit: TimeSpan? = .seconds(20)) -> DashboardState {
        var snapshot = Scene.quiet()
        snapshot.phase = .finished
        snapshot.scenario.workload.timeLimit = timeLimit
        snapshot.statistics.incompleteCount = missing
        return Scene.state(snapshot, columns: 120, rows: 40)
    }

    private func press(_ key: Key, in state: inout DashboardState) -> Effect? {
        state.action(for: key).flatMap { state.perform($0) }
    }

    // MARK: The search

    @Test func `S starts the search after a failed run, and stops it`() {
        var state = state()
        #expect(press("S", in: &state) == nil)
        #expect(state.playground.shrinking.isSearching && state.notice.text == nil)
        #expect(press("S", in: &state) == nil)
        #expect(state.playground.shrinking == .idle)
        #expect(state.notice.text == "the search has stopped; S starts it again")
    }

    @Test func `The command does the same as the key`() {
        var state = state()
        #expect(state.type("shortest") == nil)
        #expect(state.playground.shrinking.isSearching)
        #expect(TypedCommand.candidates(after: "shor") == ["shortest"])
    }

    @Test func `Without a failed run, S says what it is for`() {
        var valid = state(hasFailed: false)
        var whole = simulated(missing: 0)
        var endless = simulated(missing: 3, timeLimit: nil)
        for (reason, number) in [("has failed", 0), ("lost values", 1), (":time-limit 20", 2)] {
            var state = [valid, whole, endless][number]
            #expect(press("S", in: &state) == nil)
            #expect(state.playground.shrinking == .idle)
            #expect(state.notice.text?.contains(reason) == true, "\(state.notice.text ?? "")")
            #expect(!render(state).text.contains("╭ minimal"))
        }
        valid.notice.clear()
        whole.notice.clear()
        endless.notice.clear()
        for state in [valid, whole, endless] {
            #expect(!render(state).text.contains("minimal run"))
        }
    }

    @Test func `A simulated run that lost values has a minimal run, too`() {
        var state = simulated(missing: 3)
        #expect(press("S", in: &state) == nil)
        #expect(state.playground.shrinking.isSearching)
    }

    @Test func `A new run ends the search`() {
        var state = state()
        _ = press("S", in: &state)
        guard case .restart = press("R", in: &state) else {
            Issue.record("R runs the program again")
            return
        }
        #expect(state.playground.shrinking == .idle)
    }

    // MARK: On the screen

    @Test func `The key is beside the outcome and in the last line once a run has failed`() {
        for (columns, rows) in [(80, 24), (120, 40), (120, 60)] {
            var state = state()
            (state.display.columns, state.display.rows) = (columns, rows)
            let lines = render(state).text.split(separator: "\n")
            let hintRows = lines.indices.filter { lines[$0].contains("S minimal run") }
            #expect(hintRows.count == 2 && hintRows.last == lines.count - 1, "\(columns)x\(rows)")
        }
    }

    @Test func `A search tells its progress in the last line`() {
        for columns in [80, 120] {
            var state = state()
            state.display.columns = columns
            state.playground.shrinking = .searching(ShrinkState.Progress(runCount: 24, seconds: 35))
            let last = render(state).text.split(separator: "\n").last ?? ""
            #expect(last.contains("S stop: 24 runs in 35 s of up to 2 min"), "\(last)")
            #expect(last.contains("? help") && last.contains("q quit"))
        }
        var state = state()
        state.display.columns = 40
        state.playground.shrinking = .searching(ShrinkState.Progress(runCount: 24, seconds: 35))
        #expect(render(state).text.contains("S stop: 35 s"))
    }

    @Test func `The latest event is marked, and later ones are faint`() throws {
        let canvas = render(Scene.minimalRun(columns: 120, rows: 40))
        let lines = canvas.text.split(separator: "\n")
        let marked = try #require(lines.firstIndex { $0.contains("▶  0.229 s  n1 asks seq-kv") })
        let column = try #require(lines[marked + 1].firstRange(of: "n1 asks seq-kv: write"))
        let place = lines[marked + 1].distance(
            from: lines[marked + 1].startIndex, to: column.lowerBound)
        #expect(canvas[place, marked + 1].style == .faint)
        #expect(canvas.text.contains("and the sum is 8."))
        #expect(canvas.text.contains("Change shared values with cas"))
        #expect(canvas.text.contains("--seed 7"))
    }

    @Test func `The end is in sight when the run is over`() {
        var state = Scene.minimalRun(columns: 80, rows: 24)
        state.run.cluster.snapshot.phase = .finished
        #expect(render(state).text.contains("./counter.py"))
    }

    @Test(.needsOptimizedEngine)
    func `It never leaves its area`() {
        let untouched = Cell(glyph: "~", style: .selected)
        for isOver in [false, true] {
            let pane = MinimalRunPane(
                run: .example, now: .zero + .milliseconds(300), isOver: isOver)
            for columns in stride(from: 0, through: 60, by: 3) {
                for rows in 0...12 {
                    let area = Rect(column: 4, row: 3, columns: columns, rows: rows)
                    var canvas = Canvas(columns: 70, rows: 18)
                    canvas.fill(canvas.bounds, with: untouched)
                    let blank = canvas
                    pane.draw(on: &canvas, in: area)
                    canvas.fill(area, with: untouched)
                    #expect(canvas == blank, "\(columns)x\(rows)")
                }
            }
        }
    }

    // MARK: Playing it

    @Test func `It plays so slowly that clients work for about ten seconds`() {
        for milliseconds in [300, 500, 1_000, 2_000, 5_000, 12_000, 20_000] as [Int64] {
            let length = TimeSpan.milliseconds(milliseconds)
            let speed = Speed.slowest(showing: length, within: .seconds(12))
            let time = length.inSeconds * 1_000 / Double(speed.thousandths)
            #expect((5...12).contains(time), "\(milliseconds) ms at \(speed.label)")
        }
    }

    @Test func `Time is paused after each line, unless the user wants more speed`() {
        var state = Scene.minimalRun(columns: 120, rows: 40)
        // Two lines of the same millisecond are read together.
        for (now, stop) in [(0, 161_999), (161_999, 167_999), (167_999, 227_999)]
            as [(Int64, Int64)]
        {
            state.run.cluster.snapshot.now = Instant(microseconds: now)
            #expect(
                state.run.mode.behavior.nextStop(in: state)?.instant == Instant(microseconds: stop))
        }
        _ = state.perform(.time(.faster))
        #expect(state.run.mode.behavior.nextStop(in: state)?.instant == nil)
    }

    @Test func `The command of a simulated run repeats it on the dashboard`() throws {
        var scenario = Scenario()
        scenario.nodeCount = 2
        scenario.workload.timeLimit = .milliseconds(500)
        let links = LinkGroup(from: .everyone, to: .everyone, isMutual: true)
        scenario.faults = [
            ScheduledFault(.cut(links), from: .milliseconds(100), to: .milliseconds(400))
        ]
        let words = try BackgroundShrinker.makeMinimalRun(scenario).command.shellWords().dropFirst()
        let options = try ScenarioOptions.parse(reading: Array(words))
        #expect(try DefaultScenario.standard.scenario(with: options) == scenario)
    }

    @Test func `Quiet time after the clients have stopped is skipped`() {
        var state = Scene.minimalRun(columns: 120, rows: 40)
        #expect(state.run.mode.behavior.shortcut(in: state) == nil)
        state.run.cluster.snapshot.phase = .recovering
        state.run.cluster.snapshot.now = .zero + .milliseconds(510)
        // It slows down again before the next line.
        let end = Instant(microseconds: 10_480_999)
        #expect(
            state.run.mode.behavior.shortcut(in: state)
                == Waypoint(limit: end, resumesPlayback: true))
        state.run.cluster.snapshot.now = .zero + .milliseconds(10_490)
        #expect(state.run.mode.behavior.shortcut(in: state) == nil)
        state.run.cluster.snapshot.now = .zero + .milliseconds(10_520)
        #expect(
            state.run.mode.behavior.shortcut(in: state)
                == Waypoint(limit: .distantFuture, resumesPlayback: true))
        state.run.clock.playback = .paused
        #expect(state.run.mode.behavior.shortcut(in: state) == nil)
    }

    @Test func `R repeats the user's own run, and u and Esc return to it`() {
        var state = Scene.minimalRun(columns: 120, rows: 40)
        #expect(press("R", in: &state) == .popRun(then: .again))
        #expect(press("N", in: &state) == .popRun(then: .newSeed))
        #expect(press("u", in: &state) == .popRun())
        #expect(press(.escape, in: &state) == .popRun())
        #expect(press("S", in: &state) == .showMinimalRun(.example))
    }
}
