import ArgumentParser
import Drawing
import Engine
import Files
import Formats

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

    /// True if `--print` was given.
    var isRequested: Bool { print != nil }

    /// The size of `--print`; nil if it was not given.
    var requestedSize: FrameSize? { print }

    // MARK: Printing a run

    /// The default of `--at`, unless a run has an end.
    static let defaultPrintTime = Instant.zero + .seconds(5)

    /// The time of `--at`; nil if it was not given.
    var requestedMoment: Instant? { at.map { .zero + $0 } }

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

    /// Writes `text` to standard output, and then throws any `failure` of a protocol in Python.
    func write(_ text: String, thenReport failure: ProtocolFailure?) throws {
        try StandardOutput.writeRawLine(text)
        if let failure { throw InputFailure("\(failure)") }
    }

    // MARK: Formats

    // The frames per second of the formats `cast` and `animation`.
    private static let castFrameRate: Int64 = 15
    static let animationFrameRate: Int64 = 10

    /// The receiver of each screen of a recording, with its time in seconds.
    typealias ScreenReceiver = (_ screen: Canvas, _ time: Double) -> Void

    /// Returns the output in the chosen format, without the last line break.
    ///
    /// The format decides which of the two closures is called. `still` returns the screen for a
    /// picture. `recording` plays the run at `rate` frames a second, and passes each screen to
    /// `receive`.
    func encode(
        in theme: Theme, still: () -> Canvas,
        recording: (_ rate: Int64, _ receive: ScreenReceiver) -> Void
    ) -> String {
        switch format ?? .text {
        case .text: return still().text
        case .svg: return ScreenSVG(still(), in: theme).text
        case .animation:
            // The first screen creates the picture, and later screens are added to it.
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
}
