import ArgumentParser
import Drawing
import Engine
import Files
import Formats

/// The options for output without a terminal: the screen at one moment, or a recording up to it.
///
///     gossip-tui --print 120x40 --at 2s --format svg
///
/// A command first calls one of the `write` methods, and opens the dashboard only if that returns
/// false. `RunPlayer` produces the screens, and `text(in:still:frames:)` encodes them.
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

    /// The time of `--at`; nil if it was not given.
    var requestedMoment: Instant? { at.map { .zero + $0 } }

    /// Writes the screen of `run` at the time of `--at`, or else at `usual`; if both are nil, at
    /// the run's current time. Returns false if `--print` was not given.
    ///
    /// `prepare` may change the state with which playback begins.
    func write(
        _ run: ClusterRun, at usual: Instant? = defaultMoment, speed: Speed,
        _ configuration: Configuration, prepare: (inout DashboardState) -> Void = { _ in }
    ) throws -> Bool {
        guard let size = print else { return false }

        // Seeking stays within the part that has been simulated, and advancing simulates the rest.
        var run = run
        if let moment = requestedMoment ?? usual {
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
        let text = text(
            in: state.preferences.theme, still: { player.screen(following: run) },
            frames: { rate, body in player.forEachScreen(from: start, to: run, rate: rate, body) })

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

        // The statistics of a race come from a separate load test, which is run to its end here.
        if state.run.views.current == .statistics, case .race(var racing) = state.run.mode {
            var trial = RaceTrial(racing.race.scenarios)
            trial.advance { true }
            racing.race.loadTests = trial.snapshots
            state.run.mode = .race(racing)
            clusters.trial = trial
        }

        let end = requestedMoment ?? Self.defaultMoment
        let player = RunPlayer(initial: state)
        var finalState = state
        let text = text(
            in: state.preferences.theme,
            still: {
                finalState = player.race(clusters, until: end, rate: Self.animationRate) { _, _ in }
                return render(finalState)
            },
            frames: { rate, body in
                finalState = player.race(clusters, until: end, rate: rate) { body(render($0), $1) }
            })
        try finish(with: text, after: finalState.run.cluster.fileStatus.failure)
        return true
    }

    /// Frames per second of a recording, and of an animation.
    private static let castRate: Int64 = 15
    private static let animationRate: Int64 = 10

    /// Returns the output in the chosen format, without the last line break.
    ///
    /// Only one of the closures is called. `still` returns the screen for a picture. For a
    /// recording, `frames` takes the frame rate, and calls its closure with each screen and its
    /// time in seconds.
    func text(
        in theme: Theme, still: () -> Canvas, frames: (Int64, (Canvas, Double) -> Void) -> Void
    ) -> String {
        switch format ?? .text {
        case .text: return still().text
        case .svg: return ScreenSVG(still(), in: theme).text
        case .animation:
            var picture: ScreenSVG?
            frames(Self.animationRate) { screen, time in
                if picture == nil {
                    picture = ScreenSVG(screen, in: theme, at: time)
                } else {
                    picture?.add(screen, in: theme, at: time)
                }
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

/// A size in character cells, for `--print`.
struct FrameSize: Hashable {
    let columns: Int
    let rows: Int

    /// Reads a size such as `120x40`; both numbers are in 1...1000.
    init(text: String) throws {
        let numbers = text.split(separator: "x", omittingEmptySubsequences: false).map(
            Int.init(digits:))
        let validRange = 1...1_000
        guard numbers.count == 2, let columns = numbers[0], let rows = numbers[1],
            validRange.contains(columns), validRange.contains(rows)
        else {
            throw ValidationError("it must be columns x rows, each from 1 to 1000, such as 120x40")
        }
        self.columns = columns
        self.rows = rows
    }
}
