import Dispatch
import Drawing
import Files
import Formats
import Platform
import Text

/// The main loop, which connects the keyboard, the model and the screen. It never blocks for long
/// on the simulation.
///
/// The model runs in another thread. In each turn, it takes the input so far and reports a new
/// state:
///
///     send `input` -> wait for the report -> show its state -> wait for a key or the deadline
///                     (if the turn is slow: `serveKeys`)
///
/// During a slow turn, each key is used twice. It is *previewed* at once in this loop's copy of the
/// state, and it is queued in `input` for the model, whose next reports replace that copy.
///
/// One kind of slow turn simulates the clusters of a lesson's chapter, to get the results that its
/// text quotes. If the user leaves the chapter meanwhile, the loop *interrupts* the model, which
/// then abandons that simulation.
struct Dashboard: ~Copyable {
    /// The time to wait for the model before keys are handled without it.
    private static let usualWaitLimit = Duration.milliseconds(40)
    /// The time to wait for a first turn that has to run the chapter of a lesson. Until then, the
    /// lesson has nothing to show.
    private static let lessonOpeningWaitLimit = Duration.seconds(1)
    private static let pollInterval = Duration.milliseconds(15)
    /// The delay before the screen reports that the model is busy, and between updates of that.
    private static let progressInterval = Duration.milliseconds(500)

    private let clock = ContinuousClock()
    private let terminal: Terminal
    private let model: ModelThread
    /// The state on the screen: the model's latest state, plus any keys previewed since.
    private var state: DashboardState
    /// True if the terminal shows `state`.
    private var isScreenCurrent = false
    private var input = DashboardInput()
    /// The time at which the screen opened, from which frames are timed.
    private let openingTime: ContinuousClock.Instant
    /// The screens of the last minute, which a key may export as a replay.
    private var replayBuffer = RecentScreens()
    /// The painter of the frames. Until it is invalidated, it may reuse the last frame and only
    /// move the messages in flight.
    private var painter = ScreenPainter()
    private var crashReport: CrashReport
    /// The time to wait for the next turn of the model.
    private var waitLimit: Duration
    /// The notice that previewed keys have set during the present slow turn; nil if there is none.
    private var keyResponse: String?
    /// The scenario and the commands up to the latest turn, for `stuckMessage`. It is nil unless
    /// the run uses a protocol file.
    private var protocolFileSession: Session?
    /// The writer of every screen to a file; nil unless the user has asked for a recording.
    var recorder: Recorder?

    init(terminal: Terminal, _ model: DashboardModel) {
        openingTime = clock.now
        self.terminal = terminal
        state = model.state
        let opensLesson = model.lessonLoader.hasDeferredChapter
        waitLimit = opensLesson ? Self.lessonOpeningWaitLimit : Self.usualWaitLimit
        self.model = ModelThread(model)
        crashReport = CrashReport(
            command: ClusterRun.command(Array(Swift.CommandLine.arguments.dropFirst())),
            columns: state.columns, rows: state.rows)
        Terminal.setCrashMessage(crashReport.text)
    }

    /// Runs until the user quits (nil) or a signal asks the program to end (its number).
    mutating func runUntilQuit() -> Int32? {
        var lastTurnStart = clock.now
        while true {
            let report: DashboardModel.Report
            switch takeTurn() {
            case .ended(let signal): return signal
            case .reported(let next): report = next
            }

            // Keys that came during a slow turn are missing from the state just reported. Drawing
            // it would undo their preview for a moment, so the model gets them first. The screen
            // does not freeze, because `serveKeys` draws during slow turns.
            if input.isEmpty {
                show()
                if let signal = waitForEvents(until: report.deadline) { return signal }
            }

            let now = clock.now
            // After a suspension (Ctrl-Z), the clusters must not catch up with the lost time.
            input.elapsed = input.hasResumed ? .zero : now - lastTurnStart
            lastTurnStart = now
        }
    }

    /// Waits for terminal events until the next turn is due; without a limit if `deadline` is nil.
    /// Returns the signal number if a signal ends the program.
    private mutating func waitForEvents(until deadline: ContinuousClock.Instant?) -> Int32? {
        // A queued notice reaches the screen through the model, so its turn is due at once.
        if input.noticeText != nil { return takeEvents(waitingAtMost: .zero) }
        return takeEvents(waitingAtMost: deadline.map { max(.zero, $0 - clock.now) })
    }

    // MARK: A turn

    private enum Turn {
        case reported(DashboardModel.Report)
        /// The user has quit or, with its number, a signal ends the program.
        case ended(signal: Int32?)
    }

    /// Gives the input to the model, and takes its next state.
    private mutating func takeTurn() -> Turn {
        let hasInput = !input.isEmpty
        let sentKeys = input.keys
        model.begin(input)
        input = DashboardInput()

        let turnStart = clock.now
        let turn: Turn
        if let report = model.report(waitingAtMost: waitLimit) {
            turn = .reported(report)
        } else {
            turn = serveKeys(since: turnStart, sentKeys: sentKeys)
        }
        guard case .reported(let report) = turn else { return turn }

        // After a slow turn, do not wait for the next report, but serve keys from the start.
        let wasSlow = clock.now - turnStart > Self.usualWaitLimit
        waitLimit = wasSlow ? .zero : Self.usualWaitLimit

        state = report.state
        protocolFileSession = report.protocolFileSession
        isScreenCurrent = false
        // Input may have changed any part of the screen, so moving the messages is not enough.
        if hasInput { painter.invalidate() }
        if let text = report.copiedText { terminal.copyToClipboard(text) }
        return report.hasQuit ? .ended(signal: nil) : turn
    }

    /// Keeps the screen responsive until the model, which has been busy since `turnStart`, reports.
    /// It first previews the `sentKeys`, on which the model is working, and then each new key.
    private mutating func serveKeys(since turnStart: ContinuousClock.Instant, sentKeys: [Key])
        -> Turn
    {
        keyResponse = nil
        // These keys must not interrupt: the model may be simulating the chapter that they chose.
        if preview(sentKeys, mayInterrupt: false) == .quit { return .ended(signal: nil) }

        var nextProgressTime = turnStart + Self.progressInterval
        while true {
            if clock.now > nextProgressTime {
                noteProgress(after: clock.now - turnStart)
                nextProgressTime += Self.progressInterval
            }
            if !isScreenCurrent { Self.skippingSlowLayouts { show() } }

            let oldKeyCount = input.keys.count
            if let signal = takeEvents(waitingAtMost: Self.pollInterval) {
                return .ended(signal: signal)
            }
            if let report = model.report(waitingAtMost: .zero) { return .reported(report) }

            // The new keys also stay in `input`, for the model's next turn.
            let newKeys = Array(input.keys.dropFirst(oldKeyCount))
            if preview(newKeys, mayInterrupt: true) == .quit { return .ended(signal: nil) }
        }
    }

    private enum PreviewResult {
        case keepRunning
        case quit
    }

    /// Applies `keys` to the state, without their effects on the clusters. If `mayInterrupt` is
    /// true, a key that leaves a lesson's chapter also interrupts the model.
    private mutating func preview(_ keys: [Key], mayInterrupt: Bool) -> PreviewResult {
        let oldNotice = state.notice.text
        for key in keys {
            let hasQuit = Self.skippingSlowLayouts {
                if mayInterrupt, state.leavesChapter(by: key) { model.interrupt() }
                return state.preview(key)
            }
            if hasQuit { return .quit }
        }

        let haveKeysChangedNotice = state.notice.text != oldNotice
        if haveKeysChangedNotice { keyResponse = state.notice.text }
        return .keepRunning
    }

    /// Runs `body` without waiting for the layout of a large graph, which would block this loop.
    /// A graph whose layout is not ready is drawn as simple tiles.
    private static func skippingSlowLayouts<Value>(_ body: () -> Value) -> Value {
        ClusterLayout.$skipsSlowLayouts.withValue(true, operation: body)
    }

    /// Replaces the notice by one that says how long the model has been busy, followed by the
    /// `keyResponse`. If there is none, a debug build adds its advice on how to get a faster build.
    private mutating func noteProgress(after time: Duration) {
        let progress = "still computing, \((time / .seconds(1)).fixed(1)) s"
        let parts = [progress, keyResponse ?? UnoptimizedBuild.advice]
        let text = parts.compactMap(\.self).joined(separator: "; ")
        state.notice.show(Notice(text), at: clock.now)
        isScreenCurrent = false
    }

    // MARK: The terminal

    /// Waits for terminal events and queues them. Returns the signal number if a signal ends the
    /// program.
    private mutating func takeEvents(waitingAtMost limit: Duration?) -> Int32? {
        for event in terminal.events(waitingAtMost: limit) {
            isScreenCurrent = false
            painter.invalidate()
            crashReport.record(event, at: state.run.cluster.now)
            Terminal.setCrashMessage(crashReport.text)
            switch event {
            case .key(let key):
                if state.action(for: key) == .display(.redraw) { terminal.invalidate() }
                input.keys.append(key)
                // The key may ask for an export. The model writes it, but only this loop has the
                // past screens, so they are sent along.
                input.recentScreens = replayBuffer
            case .resized(let columns, let rows):
                state.display.columns = columns
                state.display.rows = rows
                input.size = (columns, rows)
            case .resumed: input.hasResumed = true
            case .terminated(let signal): return signal
            }
        }
        return nil
    }

    private mutating func show() {
        isScreenCurrent = true
        let time = (clock.now - openingTime) / .seconds(1)
        let canvas = painter.picture(of: state, at: time)
        terminal.present(
            canvas, in: state.preferences.theme, usesMouse: state.preferences.usesMouse)

        replayBuffer.record(canvas, in: state.shownTheme, at: time)

        // A recording stops at its first failure, which the user is told once.
        guard recorder?.failure == nil else { return }
        recorder?.record(canvas, in: state.shownTheme, at: time)
        if let failure = recorder?.failure { input.noticeText = "recording stopped: \(failure)" }
    }

    // MARK: Shutting down

    // The model may still be busy with its last turn. The program waits for it, and then asks it
    // for the lines to print on exit. It gives up if the model is stuck in a protocol file.

    /// Runs the shutdown `steps`, and returns their lines for the exit message. Prints an
    /// explanation if the steps take more than a second.
    static func announcingDelay(of steps: () -> [String]) -> [String] {
        let end = DispatchSemaphore(value: 0)
        defer { end.signal() }
        DispatchQueue(label: "delay").asyncWithSignalStack {
            guard end.wait(timeout: .now() + .seconds(1)) == .timedOut else { return }
            StandardError.writeLine(
                "gossip-tui: finishing the last step to keep the session; Ctrl-C quits now")
        }
        return steps()
    }

    /// If the run has a protocol file, interrupts the model, and returns true if it stays busy for
    /// another two seconds. The user's code in that file may be in an endless loop.
    func isStuckInProtocolFile() -> Bool {
        state.run.cluster.snapshots.contains(where: \.runsProtocolFile)
            && !model.ends(within: .seconds(2))
    }

    /// The exit message if the model is stuck, with the command for the run before its last turn.
    var stuckMessage: [String] {
        let reason = "gossip-tui: the protocol file is still running"
        guard let arguments = protocolFileSession?.arguments else {
            return ["\(reason), so the session is not kept"]
        }
        return ["\(reason); this repeats the session so far:", ClusterRun.command(arguments)]
    }

    /// Waits for the model, and returns the lines that `body` produces for printing on exit, or a
    /// line with its error.
    func finishModel(_ body: (inout DashboardModel) throws -> [String]) -> [String] {
        do {
            return try model.finish(body)
        } catch {
            return ["gossip-tui: the session cannot be kept: \(error)"]
        }
    }

    /// Returns the exit message of a simulated run, after applying any remaining keys.
    func exitMessage() -> [String] {
        finishModel { [keys = input.keys] in try $0.exitMessage(after: keys) }
    }
}
