import Drawing
import Engine
import Files
import Formats
import Platform
import Synchronization

@testable import GossipTUI
@testable import HarnessUI

/// The dashboard's main loop without a terminal, threads or the wall clock, for `Tests/Fuzz`.
///
/// It is a program of its own because a failure is a crash. It renders the screen after each line.
///
/// | line | effect |
/// |---|---|
/// | `key NAME`, `paste TEXT`, `command TEXT` | a key, pasted text, or a line after `:` |
/// | `press`, `drag`, `release`, `up`, `down` | the mouse or its wheel, at `nN` or at `X Y` in % |
/// | `resize COLUMNS ROWS` | another size of the screen |
/// | `wait MILLISECONDS` | a frame after that time |
/// | `busy` | until the next `wait`, the model takes no turn and lays out no graph |
/// | `search KEY` | a key that starts a background search, which then runs to its end |
/// | `audit` | replays the session without a screen, and fails if its numbers differ |
/// | `intro`, `replay FOLDER` | the start of the program, without arguments or with `--replay` |
struct Driver {
    /// A clock that advances by a millisecond whenever it is read, so that time budgets run out.
    private final class TickingClock: Sendable {
        private let now = Mutex(ContinuousClock.now)

        @discardableResult
        func advance(by span: Duration) -> ContinuousClock.Instant {
            now.withLock {
                $0 += span
                return $0
            }
        }
    }

    private static let gestures: [Substring: Mouse.Gesture] = [
        "press": .press, "drag": .drag, "release": .release, "up": .wheelUp, "down": .wheelDown,
    ]

    private let clock = TickingClock()
    private var model: DashboardModel
    /// The state on the screen, which differs from the model's while that is busy.
    private var shown: DashboardState
    private var input = DashboardInput()
    private var isBusy = false

    /// Each command of the dashboard, alone and with each of its choices and examples.
    static var commands: [String] {
        TypedCommand.all.flatMap { command in
            let examples = (command.example ?? "").split(separator: ", ").map(String.init)
            return [command.name] + (command.choices + examples).map { "\(command.name) \($0)" }
        }
    }

    init(_ run: ClusterRun = ClusterRun(.interactiveDefault)) {
        shown = DashboardState(
            snapshot: run.snapshot(recentValueCount: 100), columns: 100, rows: 30)
        model = DashboardModel(run, shown)
        model.wallClock = WallClock { [clock] in clock.advance(by: .milliseconds(1)) }
    }

    /// The mode, the view and the popup on the screen.
    var situation: String {
        let mode =
            switch shown.run.mode {
            case .intro: "intro"
            case .playground: shown.run.cluster.realNodes == nil ? "playground" : "real-nodes"
            case .race: "race"
            case .lesson(let mode): mode.chapterState.puzzle == nil ? "lesson" : "puzzle"
            case .minimalRun: "minimal-run"
            }
        let popup = "\(shown.input.popup)".prefix(while: \.isLetter)
        return "\(mode) \(shown.run.views.current) \(popup)"
    }

    mutating func play(_ line: String) throws {
        let words = line.split(separator: " ")
        let (verb, numbers) = (words.first ?? "", words.compactMap { Int($0) })
        let text = String(line.dropFirst(verb.count + 1))
        switch verb {
        case "key", "search": press(Key(name: text).map { [$0] } ?? [])
        case "paste": press([.paste(text)])
        case "command": press([":", .paste(text), .enter])
        case "resize":
            input.size = (numbers[0], numbers[1])
            (shown.display.columns, shown.display.rows) = (numbers[0], numbers[1])
        case "wait":
            (isBusy, input.elapsed) = (false, .milliseconds(numbers[0]))
            clock.advance(by: input.elapsed)
        case "busy": isBusy = true
        case "audit": audit()
        case "intro":
            self = Driver()
            model.replaceInitialRun(with: .run(.playIntro), speed: .realTime)
        case "replay": self = Driver(ClusterRun(try WatchedTest(recordedIn: text)))
        default:
            guard let gesture = Self.gestures[verb] else { throw InputFailure("no verb: \(line)") }
            let point = cell(at: words[1], numbers)
            press([.mouse(Mouse(gesture: gesture, column: point.column, row: point.row))])
        }
        if !isBusy { takeTurn(finishingSearch: verb == "search") }
        let canvas = ClusterLayout.$skipsSlowLayouts.withValue(isBusy) { render(shown) }
        precondition(canvas.columns == shown.columns && canvas.rows == shown.rows)
    }

    /// Compares the figures that the panes were given with those of the replayed session.
    private func audit() {
        guard !isBusy, shown.run.cluster.realNodes == nil else { return }
        let history = model.clusters.first.history
        guard history.isLive else { return }
        let replay = model.clusters.first.session.history.run
        var replayed = shown.run.cluster
        replayed.snapshot = replay.snapshot(newest: 0)
        replayed.adoptCostOfComparison()
        let (seen, expected) = (shown.run.cluster.snapshot, replayed.snapshot)
        precondition(seen.statistics == expected.statistics, "the statistics differ")
        precondition(seen.valueStates == expected.valueStates, "the states of values differ")
        let (periods, report) = (replay.stretches.map(\.statistics), replay.report)
        precondition(
            periods.map(\.deliveryLatencies.count).reduce(0, +) == report.deliveryLatencies.count,
            "a delivery is in no period, or in two")
        precondition(
            periods.compactMap(\.deliveryLatencies.maximum).max()
                == report.deliveryLatencies.maximum,
            "the slowest delivery differs")
        precondition(
            periods.map(\.traffic.serverSendCount).reduce(0, +) == report.traffic.serverSendCount,
            "a message is in no period, or in two")
        auditComparison(with: replay)
        // A change, even at time 0, starts a period without the messages of earlier values.
        if !history.entries.contains(where: {
            if case .change = $0.command { true } else { false }
        }) {
            precondition(seen.statistics.traffic == report.traffic, "the messages differ")
        }
        guard report.traffic.downCount == 0, !seen.nodeStates.contains(.down),
            let slowest = report.propagation.latencies[1]
        else { return }
        precondition(
            periods.contains { $0.propagation.maximum ?? .zero >= slowest },
            "the slowest value is in no period")
    }

    /// Compares the periods of the answer and the histograms with the single arrivals of `replay`.
    private func auditComparison(with replay: WatchedRun) {
        // A node that has crashed may get a value twice, which is one delivery.
        let hasOutages = (0..<replay.scenario.nodeCount).contains {
            !replay.faultLog.outages(of: NodeID($0)).isEmpty
        }
        guard let comparison = shown.run.cluster.comparison,
            let sides = comparison.measuredSides
        else { return }

        guard !hasOutages else { return }
        if let result = comparison.controlRunResult {
            return auditControl(of: sides, with: result.values, in: replay)
        }

        for (index, side) in sides.both.enumerated() {
            let values = replay.spreads(of: side.period.values)
            let paths = values.compactMap { replay.arrivals(of: $0.value) }
            guard paths.count == values.count else { continue }

            var latencies = paths.flatMap { path in
                path.arrivals.dropFirst().map { $0.at - path.acceptedAt }
            }
            if comparison.change.faults != nil, index == 1 {
                latencies += laterLatencies(before: side.period, in: replay)
            }
            let deliveries = side.period.deliveries
            precondition(
                deliveries.count == latencies.count && deliveries.maximum == latencies.max(),
                "a histogram differs from the values of its period")
            precondition(
                paths.allSatisfy { $0.acceptedAt >= side.period.start },
                "a period has a value from before its start")
        }
    }

    /// Compares the coloured side of a control run with the deliveries of its `values` in `replay`.
    private func auditControl(
        of sides: Pair<ComparedValues>, with values: ValueSet, in replay: WatchedRun
    ) {
        // After a single step, deliveries of the same instant may still be due.
        var replay = replay
        replay.run(until: replay.now)

        let valueCount = replay.snapshot(newest: 0).valueCount
        var expected = LatencyHistogram()
        for value in values where value.index < valueCount {
            // The paths of old values are forgotten.
            guard let path = replay.arrivals(of: value) else { return }
            for arrival in path.arrivals.dropFirst() {
                expected.record(arrival.at - path.acceptedAt)
            }
        }
        precondition(
            sides.changed.deliveries == expected, "the coloured side is not the live run's")
    }

    /// Returns the latencies of the deliveries during `period`, of the values before it.
    private func laterLatencies(before period: RunPeriod, in replay: WatchedRun) -> [TimeSpan] {
        let earlier = (0..<period.values.lowerBound).compactMap { replay.arrivals(of: ValueID($0)) }
        return earlier.flatMap { path in
            path.arrivals.dropFirst().filter { $0.at > period.start }.map {
                $0.at - path.acceptedAt
            }
        }
    }

    private mutating func press(_ keys: [Key]) {
        input.keys += keys
        guard isBusy else { return }
        ClusterLayout.$skipsSlowLayouts.withValue(true) {
            for key in keys { _ = shown.preview(key) }
        }
    }

    /// Returns the cell of a node, or the cell at a share of the screen's width and height.
    private func cell(at word: Substring, _ percents: [Int]) -> Point {
        guard word.first == "n", let number = Int(word.dropFirst()) else {
            return Point(
                column: shown.columns * percents[0] / 100, row: shown.rows * percents[1] / 100)
        }
        let picture = ClusterLayout.$skipsSlowLayouts.withValue(isBusy) {
            ScreenGeometry(state: shown).pictures.last
        }
        guard let (area, layout) = picture else { return Point(column: 0, row: 0) }
        let point = layout.positions[number % layout.positions.count]
        return Point(column: area.column + point.column, row: area.row + point.row)
    }

    private mutating func takeTurn(finishingSearch: Bool) {
        shown = model.update(input).state
        (input, model.hasQuit) = (DashboardInput(), false)
        // The pace of a search depends on the machine, so it ends before the next line.
        while finishingSearch, model.searches.isRunning {
            sched_yield()
            model.updateState()
            shown = model.state
        }
        if model.searches.isSearchingPareto {
            _ = model.state.perform(.pareto(.toggleSearch), at: model.wallClock.now)
        }
        if model.searches.isShrinking {
            _ = model.state.perform(.run(.shrink), at: model.wallClock.now)
        }
        model.searches.discard()
    }
}
