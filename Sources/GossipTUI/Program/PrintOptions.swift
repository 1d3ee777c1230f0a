import ArgumentParser
import Drawing
import Engine
import Files
import Formats

/// Output without a terminal: the screen at one moment, or a recording up to it.
struct PrintOptions: ParsableArguments {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case svg
        /// An animated SVG, from the start of the run.
        case animation
        /// An asciinema recording, from the start of the run.
        case cast
    }

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "Write one frame of this size, without a terminal.", valueName: "columnsxrows"),
        transform: FrameSize.init(text:))
    var print: FrameSize?

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "With --print: the simulated time to show. (default: 5s, or the end of a session)",
            valueName: "moment"),
        transform: { try Instant(text: $0).sinceStart })
    var at: TimeSpan?

    @Option(
        help: ArgumentHelp(
            "With --print: the format. (default: text)",
            discussion: """
                'animation' is an animated SVG and 'cast' an asciinema recording. Both start at time 0.
                """,
            valueName: "format"))
    var format: Format?

    func validate() throws {
        if at != nil && print == nil {
            throw ValidationError("'--at' needs '--print', such as '--print 120x40 --at 5s'.")
        }
        if let format, print == nil {
            throw ValidationError(
                "'--format \(format.rawValue)' needs '--print', such as '--print 120x40'.")
        }
    }

    /// The default of `--at`, unless a run has an end.
    static let defaultMoment = Instant.zero + .seconds(5)

    /// Writes the screen of `run` at the time of `--at`, or else at `usual`; if both are nil, at
    /// the run's current time. Returns false if `--print` was not given.
    func write(
        _ run: ClusterRun, at usual: Instant? = defaultMoment, speed: Speed,
        _ configuration: Configuration, prepare: (inout DashboardState) -> Void = { _ in }
    ) throws -> Bool {
        guard let size = print else { return false }
        var run = run
        if let moment = at.map({ .zero + $0 }) ?? usual {
            run.seek(to: moment)
            run.advance(to: moment)
        }
        var start = run
        start.seek(to: .zero)
        var state = configuration.state(
            showing: start, size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: speed)
        prepare(&state)
        let player = RunPlayer(initial: state)
        let text = text(in: state.preferences.theme, still: { player.screen(following: run) }) {
            player.forEachScreen(from: start, to: run, rate: $0, $1)
        }
        for warning in run.history.run.warnings { StandardError.writeLine(warning) }
        try finish(with: text, after: run.failure)
        return true
    }

    /// Writes `text`. Throws an `InputFailure` if a protocol file has failed in its run.
    private func finish(with text: String, after failure: ProtocolFailure?) throws {
        try StandardOutput.writeData(text)
        if let failure { throw InputFailure("\(failure)") }
    }

    /// Writes the screen of a race at the time of `--at`. Returns false if `--print` was not given.
    func write(race scenarios: [Scenario], names: [String], _ configuration: Configuration) throws
        -> Bool
    {
        guard let size = print else { return false }
        let runs = scenarios.map { ClusterRun($0.forRace) }
        var state = configuration.state(
            showing: runs[0], size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: .real)
        _ = state.start(race: scenarios, names: names)
        state.run.clock.speed = configuration.speed ?? state.run.clock.speed
        state.run.views.open(configuration.view ?? .map)
        var clusters = Clusters(runs[0], against: Array(runs.dropFirst()))
        if state.run.views.current == .statistics, case .race(var racing) = state.run.mode {
            var trial = RaceTrial(racing.race.scenarios)
            trial.advance { true }
            racing.race.trials = trial.snapshots
            state.run.mode = .race(racing)
            clusters.trial = trial
        }
        let end = at.map { .zero + $0 } ?? Self.defaultMoment
        let player = RunPlayer(initial: state)
        var last = state
        let still = { () -> Canvas in
            last = player.race(clusters, until: end, rate: Self.animationRate) { _, _ in }
            return render(last)
        }
        let text = text(in: state.preferences.theme, still: still) { rate, body in
            last = player.race(clusters, until: end, rate: rate) { body(render($0), $1) }
        }
        try finish(with: text, after: last.run.cluster.fileStatus.failure)
        return true
    }

    /// Frames per second of a recording, and of an animation.
    private static let castRate: Int64 = 15
    private static let animationRate: Int64 = 10

    /// Returns the picture `still`, or a recording of `frames`, without the last line break.
    /// `frames` takes the frame rate, and calls its closure with each screen and its time.
    func text(
        in theme: Theme, still: () -> Canvas, frames: (Int64, (Canvas, Double) -> Void) -> Void
    ) -> String {
        switch format ?? .text {
        case .text: return still().text
        case .svg: return ScreenSVG(still(), in: theme).text
        case .animation:
            var picture: ScreenSVG?
            frames(Self.animationRate) { screen, time in
                picture?.add(screen, in: theme, at: time)
                picture = picture ?? ScreenSVG(screen, in: theme, at: time)
            }
            return picture?.text ?? ""
        case .cast:
            var encoder = Asciicast()
            var lines: [String] = []
            frames(Self.castRate) { screen, time in
                lines += encoder.lines(showing: screen, in: theme, at: time)
            }
            return lines.joined(separator: "\n")
        }
    }
}

/// Plays a run or a race frame by frame, without a clock.
private struct RunPlayer {
    let initial: DashboardState

    private var speed: Speed { initial.run.clock.speed }

    /// The largest cluster for which the focus is replayed as on a terminal. Larger clusters would
    /// take too long.
    private static let largestFollowed = 2_000

    /// Returns the screen of `run` as a terminal would show it. The last 2.5 s are replayed, so
    /// that the focus is on a value that has been spreading, not on the newest value.
    func screen(following run: ClusterRun) -> Canvas {
        var state = initial
        if run.scenario.nodeCount <= Self.largestFollowed {
            var earlier = Clusters(run)
            for quarter in (1...10).reversed() {
                earlier.seek(to: max(.zero, run.now - .milliseconds(250) * Int64(quarter)))
                state.updateState(from: &earlier) { false }
            }
        }
        state.updateState(from: Clusters(run))
        return render(state)
    }

    /// Calls `body` with each screen from `start` to `last`, at `rate` frames a second, and with
    /// its time in seconds.
    func forEachScreen(
        from start: ClusterRun, to last: ClusterRun, rate: Int64,
        _ body: (_ screen: Canvas, _ time: Double) -> Void
    ) {
        let end = last.now
        var clusters = Clusters(start)
        var state = initial
        var frame: Int64 = 0
        var now = Instant.zero
        repeat {
            let elapsed = frame * 1_000_000 / rate
            now = min(end, .zero + speed.clusterTime(of: .microseconds(elapsed)))
            if now < end { clusters.advance(to: now) } else { clusters = Clusters(last) }
            // The state keeps the value in focus from frame to frame.
            state.updateState(from: &clusters) { true }
            body(render(state), Double(elapsed) / 1e6)
            frame += 1
        } while now < end
    }

    /// Plays a race up to `end` or the end of its first lap, at `rate` frames a second, and calls
    /// `body` with each state and its time in seconds. Returns the last state.
    func race(
        _ clusters: Clusters, until end: Instant, rate: Int64,
        _ body: (_ state: DashboardState, _ time: Double) -> Void
    ) -> DashboardState {
        var state = initial
        var clusters = clusters
        state.updateState(from: clusters)
        // The steps are those of the first speed, so a quicker playback skips some of the same run.
        var frame = 0.0
        var nextFrame = 0.0
        for step in Int64(0)... {
            let now = min(
                end, .zero + speed.clusterTime(of: .microseconds(step * 1_000_000 / rate)))
            clusters.advance(to: now)
            if let notice = clusters.beginHeat(in: &state) { state.notice.show(notice, at: .now) }
            state.updateState(from: clusters)
            state.run.clock.speed =
                state.run.mode.behavior.speed(in: state) ?? state.run.clock.speed

            let isLast = now == end || !state.run.isMoving
            if frame >= nextFrame || isLast {
                body(state, frame / Double(rate))
                nextFrame += 1
            }
            if isLast { break }
            frame += Double(speed.thousandths) / Double(state.run.clock.speed.thousandths)
        }
        return state
    }
}

/// A size in character cells, for `--print`.
struct FrameSize: Hashable {
    let columns: Int
    let rows: Int

    /// Reads a size such as `120x40`; both numbers are in 1...1000.
    init(text: String) throws {
        let numbers = text.split(separator: "x", omittingEmptySubsequences: false).map(
            Int.init(digits:))
        guard numbers.count == 2, let columns = numbers[0], let rows = numbers[1],
            (1...1_000).contains(columns), (1...1_000).contains(rows)
        else {
            throw ValidationError("it must be columns x rows, each from 1 to 1000, such as 120x40")
        }
        self.columns = columns
        self.rows = rows
    }
}
