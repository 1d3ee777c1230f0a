import ArgumentParser
import Drawing
import Engine
import Files
import Formats
import Lessons

/// The options for output without a terminal: the screen at one moment, or a recording up to it.
///
///     gossip-tui --print 120x40 --at 2s --format svg
///
/// A command first calls one of the `printIfRequested` methods, and opens the dashboard only if
/// that returns false. `RunPlayer` produces the screens, and `encode` turns them into text.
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

    var isRequested: Bool { print != nil }

    // MARK: Printing a run

    /// The default of `--at`, unless a run has an end.
    static let defaultPrintTime = Instant.zero + .seconds(5)

    /// The time of `--at`; nil if it was not given.
    private var requestedMoment: Instant? { at.map { .zero + $0 } }

    /// Prints `run` at the time of `--at`, or else at `defaultMoment`; if both are nil, at the
    /// run's current time. Returns false, and does nothing, if `--print` was not given.
    ///
    /// `prepare` may change the state with which playback begins.
    func printIfRequested(
        _ run: ClusterRun, defaultMoment: Instant? = defaultPrintTime, speed: Speed,
        _ configuration: Configuration, prepare: (inout DashboardState) -> Void = { _ in }
    ) throws -> Bool {
        guard let size = print else { return false }

        // `seek` moves only within the time that has been simulated; `advance` goes beyond it.
        var run = run
        if let moment = requestedMoment ?? defaultMoment {
            run.seek(to: moment)
            run.advance(to: moment)
        }

        // Playback begins with a copy of the run that is rewound to time 0.
        var rewound = run
        rewound.seek(to: .zero)
        var state = configuration.state(
            showing: rewound, size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: speed)
        prepare(&state)

        let player = RunPlayer(initial: state)
        let text = encode(
            in: state.preferences.theme, still: { player.screen(following: run) },
            recording: { rate, receive in
                player.forEachScreen(from: rewound, to: run, rate: rate, receive)
            })

        for warning in run.history.run.warnings { StandardError.writeLine(warning) }
        try write(text, thenReport: run.protocolFailure)
        return true
    }

    private func write(_ text: String, thenReport failure: ProtocolFailure?) throws {
        try StandardOutput.writeRawLine(text)
        if let failure { throw InputFailure("\(failure)") }
    }

    // MARK: Formats

    private static let castFrameRate: Int64 = 15
    private static let animationFrameRate: Int64 = 10

    /// The receiver of each screen of a recording, with its time in seconds.
    typealias ScreenReceiver = (_ screen: Canvas, _ time: Double) -> Void

    /// Returns the output in the chosen format, without the last line break.
    ///
    /// The format decides which of the two closures is called. `still` returns the screen for a
    /// picture. `recording` plays the run at `rate` frames a second, and passes each screen to
    /// `receive`.
    private func encode(
        in theme: Theme, still: () -> Canvas,
        recording: (_ rate: Int64, _ receive: ScreenReceiver) -> Void
    ) -> String {
        switch format ?? .text {
        case .text: return still().text
        case .svg: return ScreenSVG(still(), in: theme).text
        case .animation:
            var picture: ScreenSVG?
            recording(Self.animationFrameRate) { screen, time in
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
            recording(Self.castFrameRate) { screen, time in
                lines += encoder.lines(showing: screen, in: theme, at: time)
            }
            return lines.joined(separator: "\n")
        }
    }

    // MARK: Printing a race

    /// Prints a race at the time of `--at`. Returns false, and does nothing, if `--print` was not
    /// given.
    func printIfRequested(
        race scenarios: [Scenario], names: [String], _ configuration: Configuration
    ) throws -> Bool {
        guard let size = print else { return false }

        let runs = scenarios.map { ClusterRun($0.forRace) }
        var state = configuration.state(
            showing: runs[0], size: (size.columns, size.rows),
            glyphs: configuration.glyphs ?? .braille, speed: .realTime)

        // Enter race mode. Discard the returned effect: it would create the clusters a second time.
        _ = state.start(race: scenarios, names: names)
        state.run.clock.speed = configuration.speed ?? state.run.clock.speed
        state.run.views.open(configuration.view ?? .map)

        var clusters = Clusters(runs[0], against: Array(runs.dropFirst()))
        if state.run.views.current == .statistics { Self.runLoadTest(for: &state, &clusters) }

        try printRace(of: clusters, from: state)
        return true
    }

    private static func runLoadTest(for state: inout DashboardState, _ clusters: inout Clusters) {
        guard case .race(var racing) = state.run.mode else { return }

        var loadTest = RaceLoadTest(racing.race.loadTestScenarios)
        loadTest.advance(while: { true })
        racing.race.loadTests = loadTest.snapshots
        state.run.mode = .race(racing)
        clusters.loadTest = loadTest
    }

    private func printRace(of clusters: Clusters, from initial: DashboardState) throws {
        let end = requestedMoment ?? Self.defaultPrintTime
        let player = RunPlayer(initial: initial)

        var finalState = initial
        func play(frameRate: Int64, onFrame: (DashboardState, Double) -> Void = { _, _ in }) {
            finalState = player.race(clusters, until: end, rate: frameRate, onFrame)
        }

        let text = encode(
            in: initial.preferences.theme,
            still: {
                // A race starts its values only while it is played, so a picture must play it too.
                play(frameRate: Self.animationFrameRate)
                return render(finalState)
            },
            recording: { frameRate, receive in
                play(frameRate: frameRate) { state, time in receive(render(state), time) }
            })

        try write(text, thenReport: finalState.run.cluster.fileStatus.failure)
    }

    // MARK: Printing a chapter

    /// The frames per second at which a chapter is played for a picture. Only the last frame is
    /// drawn, so the rate can be low.
    private static let stillFrameRate: Int64 = 4
    /// The time for which a recording rests on its last screen.
    private static let finalPauseSeconds: Int64 = 3

    /// Prints a chapter at the time of `--at`; by default at its question, or else at its end.
    /// Returns false, and does nothing, if `--print` was not given.
    ///
    /// `attempt` has the moves for a chapter that is a puzzle. A picture shows their result, and a
    /// recording types them one by one.
    func printIfRequested(
        _ lesson: Lesson, chapter index: Int, _ attempt: Attempt?, _ configuration: Configuration
    ) throws -> Bool {
        guard let size = print else { return false }

        let run = ClusterRun(lesson.chapters[index].scenes[0])
        let state = configuration.state(
            showing: run, size: (size.columns, size.rows), glyphs: configuration.glyphs ?? .braille,
            speed: .opening)

        func makePlayer(from attempt: Attempt?, rate: Int64) -> LessonPlayer {
            var model = DashboardModel(run, state)
            model.startLesson(lesson, chapter: index, attempt: attempt, speed: configuration.speed)
            return LessonPlayer(model: model, rate: rate, requestedEnd: requestedMoment)
        }

        let text = encode(
            in: state.preferences.theme,
            still: {
                var player = makePlayer(from: attempt, rate: Self.stillFrameRate)
                player.play { _, _ in }
                return render(player.model.state)
            },
            recording: { rate, receive in
                // Play the chapter without moves first, and then again after each move.
                var player = makePlayer(from: nil, rate: rate)
                let record = { (state: DashboardState, time: Double) in
                    receive(render(state), time)
                }
                player.play(record)
                for move in attempt?.moves ?? [] {
                    player.type(move, record)
                    player.play(record)
                }
                player.wait(seconds: Self.finalPauseSeconds, record)
            })

        try StandardOutput.writeRawLine(text)
        return true
    }
}

/// Plays a chapter frame by frame, without waiting for the wall clock.
private struct LessonPlayer {
    /// The receiver of each frame, with its time in the recording.
    typealias FrameReceiver = (_ state: DashboardState, _ seconds: Double) -> Void

    var model: DashboardModel
    /// The frames per second.
    let rate: Int64
    /// The time of `--at`; nil if it was not given.
    let requestedEnd: Instant?
    /// The number of the next frame, which determines its time in the recording.
    var nextFrameNumber: Int64 = 0

    /// Plays the chapter's run up to `requestedEnd`, but not beyond the run's end. Without a
    /// `requestedEnd`, it also stops at the chapter's question.
    mutating func play(_ receive: FrameReceiver) {
        guard case .lesson(var mode) = model.state.run.mode else { return }
        skipWaits(in: &mode.chapterState)
        model.state.run.mode = .lesson(mode)

        let end = min(requestedEnd ?? .distantFuture, mode.chapterState.nextStopTime)
        let step = model.state.run.clock.speed.simulatedSpan(of: .microseconds(1_000_000 / rate))
        emit(receive)
        while model.clusters.now < end, !model.clusters.isOver {
            model.clusters.advance(to: min(end, model.clusters.now + step))
            model.updateState(runningControlFor: nil)
            emit(receive)
        }
    }

    /// Does what a user would do with keys: leaves the introduction, and skips a question that
    /// comes before `requestedEnd`.
    private func skipWaits(in chapterState: inout ChapterState) {
        let hasQuestion = chapterState.chapter.question != nil
        if hasQuestion, let requestedEnd, requestedEnd > chapterState.nextStopTime {
            chapterState.answer(nil)
        }
        chapterState.hasReadIntroduction = true
    }

    mutating func type(_ move: String, _ receive: FrameReceiver) {
        wait(seconds: 1, receive)
        for count in 0...move.count {
            model.perform(.input(.openCommandLine(String(move.prefix(count)))))
            emit(receive)
        }
        wait(seconds: 1, receive)
        model.perform(.input(.runLine))
    }

    /// Leaves the previous frame on the screen for `seconds` longer, and then emits a frame.
    mutating func wait(seconds: Int64, _ receive: FrameReceiver) {
        nextFrameNumber += seconds * rate
        emit(receive)
    }

    private mutating func emit(_ receive: FrameReceiver) {
        receive(model.state, Double(nextFrameNumber) / Double(rate))
        nextFrameNumber += 1
    }
}
