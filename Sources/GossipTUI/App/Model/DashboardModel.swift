import Drawing
import Engine
import Formats
import Lessons

/// The dashboard without its terminal: it takes keys and the passing of time, and produces the
/// state that the screen shows.
///
/// The model keeps two things in step. `clusters` has the runs themselves: the user's own, which is
/// the `first`, and any rivals in a race or a lesson. `state` has what the screen shows of them.
/// The state decides what a key means, but cannot reach a cluster or a file, so it returns that
/// work as an `Effect` for the model. In the other direction, `updateState` copies a snapshot of
/// the clusters into the state. It shows their latest moment, unless the user has rewound:
///
///     Key -> Action -> state.perform -> Effect -> clusters, files
///                      state <---- updateState ---- clusters
///
/// The main loop, `Dashboard`, drives the model in *turns*. A turn is one call of `update`, which
/// presses the keys, reloads saved files, lets the clusters run, and prepares the next frame. It
/// runs in `ModelThread`, because a large cluster may need seconds to simulate one frame.
///
/// The rules:
///
/// - After a change to `clusters`, `state` is outdated until `updateState`. That follows each
///   effect, so the next key sees the change, and it precedes each frame.
/// - Playback, steps and the control run of a comparison get a budget of wall time, and continue in
///   the next turn. The runs of a lesson and a replay cannot be divided, so `slowWork` lets the
///   user leave meanwhile.
/// - Wall time comes from `wallClock` and from the turn's input. The model does nothing between
///   turns, so whatever moves or polls must ask for its next turn in `nextTurnTime`.
/// - A run that the user may want back is pushed on `runStack` before it is replaced.
///
/// Each subject with state of its own is a part, which is declared below and guards that state.
/// This file has the turn. The extensions have the work that needs the clusters and the state:
///
///     +Effects         performs an action and its effect, or undoes it; read this one first
///     +NewRun          decides if commands need a new run, and starts it
///     +Commands        applies commands to the running clusters
///     +Demonstration   broadcasts a value that shows their effect
///     +Messages        selects and alters single messages
///     +Playback        moves the clusters' time: playing, stepping, and following real nodes
///     +Lesson          opens and reloads chapters
///     +Puzzle          turns effects into moves
///     +ProtocolFiles   replays the runs when their code changes
///     +Exit            writes the exit message
struct DashboardModel: Sendable {
    /// The result of a turn, for the main loop.
    struct Report: Sendable {
        let state: DashboardState
        /// The time of the next turn; nil to wait for a key, because nothing moves.
        let deadline: ContinuousClock.Instant?
        /// A text for the clipboard; nil if there is none.
        let copiedText: String?
        let hasQuit: Bool
        /// The scenario and the commands so far; nil unless the user's own run is shown and has a
        /// protocol file. If that file's code never returns, the main loop can print them on exit.
        let protocolFileSession: Session?
    }

    /// The wall time per frame for the control run of a comparison.
    private static let controlBudget = Duration.milliseconds(20)
    /// The time between two frames while nothing but a clock changes.
    private static let idleFrameInterval = Duration.milliseconds(100)
    private static let rebuildPollInterval = Duration.seconds(1)
    private static let lessonPollInterval = Duration.milliseconds(500)
    /// The polling interval for protocol files. A save should show within half a second.
    private static let protocolPollInterval = Duration.milliseconds(150)
    /// The polling interval for the shrinker. It is long, so that drawing takes little CPU time
    /// from the search.
    private static let shrinkerPollInterval = Duration.milliseconds(200)

    // MARK: The runs and the screen

    var clusters: Clusters
    var state: DashboardState
    /// The scenario that the program began with, to tell whether the user has changed anything.
    @Indirect private(set) var firstScenario: Scenario
    /// True once a key has asked the program to end. Later keys are ignored.
    var hasQuit = false

    /// A new snapshot of the first cluster. Unlike the snapshot in `state`, it includes the changes
    /// since the last `updateState`.
    var freshSnapshot: ClusterSnapshot {
        // It is not drawn, so the minimum number of recent values is enough.
        clusters.first.snapshot(recentValueCount: 0)
    }

    // MARK: Settings

    var wallClock = WallClock()
    let frameDuration: Duration
    /// The wall time per frame for simulating a step or a seek, which may take several frames.
    var stepBudget = Duration.milliseconds(30)
    /// The advice to show when the user waits for the simulation; nil if there is none.
    var optimizedBuildAdvice: String?

    // MARK: Parts

    // Undo, and the way out into files and the clipboard.
    var runStack = RunStack()
    var exporter = Exporter()

    // Playback: its automatic pauses, its actual speed, and what follows the wall clock.
    var pacing = Pacing()
    var speedMeter = SpeedMeter()
    private var layoutAnimation = LayoutAnimation()
    private var speedAdviceTimer = SpeedAdviceTimer()

    // Lessons and protocol files, which are read again when the user saves them.
    var lessonLoader = LessonLoader()
    var progressStore = ProgressStore()
    /// Nil if the user advances the lesson.
    var autoplay: Autoplay?
    var protocolLoader = ProtocolFileLoader()

    // Work on other threads. The model polls the searches, but waits for slow work.
    var searches = BackgroundSearches()
    private(set) var slowWork = SlowWork()

    // MARK: Starting

    init(_ run: ClusterRun, _ state: DashboardState, framesPerSecond: Int = 25) {
        frameDuration = .microseconds(1_000_000 / framesPerSecond)
        clusters = Clusters(run)
        firstScenario = run.session.scenario
        self.state = state
    }

    /// Replaces the initial run with the run that `action` starts, at `speed`, or at its default
    /// speed if nil.
    mutating func replaceInitialRun(with action: Action, speed: Speed? = nil) {
        perform(action)
        state.run.clock.speed = speed ?? state.run.clock.speed
        runStack = RunStack()
    }

    /// Makes the initial run's settings those to which `:reset` returns.
    mutating func rememberSettingsForReset() {
        let exploration = state.run.exploration
        state.preferences.openingCluster = OpeningCluster(
            scenario: firstScenario, speed: state.run.clock.speed,
            defersAntiEntropy: exploration.enablesAntiEntropyAtFault,
            hasChosenPace: exploration.hasChosenPace)
    }

    /// Lets `interruption` end slow work from now on.
    mutating func allowInterruptions(by interruption: Interruption) {
        slowWork = SlowWork(interruptedBy: interruption)
    }

    // MARK: A turn

    /// Reacts to the keys and to the time since the last turn.
    mutating func update(_ input: DashboardInput) -> Report {
        let begin = wallClock.now
        let previous = PreviousFrame(
            isClockRunning: state.run.isClockRunning, hasBackgroundRuns: hasBackgroundRuns,
            layout: LayoutAnimation.Layout(of: state.run.cluster.snapshot))

        applyInput(input)
        if !hasQuit {
            openDeferredChapter()
            reloadLesson()
            reloadProtocols()
            passTime(input.elapsed, wasClockRunning: previous.isClockRunning)
            prepareFrame(after: previous, elapsed: input.elapsed)
        }

        return Report(
            state: state, deadline: nextTurnTime(since: begin), copiedText: exporter.copiedText,
            hasQuit: hasQuit, protocolFileSession: protocolFileSession)
    }

    /// The facts from before a turn that are needed after its keys have changed the state.
    private struct PreviousFrame {
        let isClockRunning: Bool
        let hasBackgroundRuns: Bool
        let layout: LayoutAnimation.Layout
    }

    /// True during a search, or while a race tests its clusters under load.
    private var hasBackgroundRuns: Bool { searches.isRunning || raceUnderLoadTest != nil }

    private mutating func applyInput(_ input: DashboardInput) {
        if let (columns, rows) = input.size {
            state.display.columns = columns
            state.display.rows = rows
        }
        if let text = input.noticeText { announce(Notice(text)) }

        // A key may export the recent screens as a recording, so the exporter gets them meanwhile.
        exporter.beginKeys(borrowing: input.recentScreens)
        pressKeys(input.keys)
        exporter.endKeys()

        state.notice.expire(at: wallClock.now)
    }

    private mutating func pressKeys(_ keys: [Key]) {
        guard !keys.isEmpty else { return }

        let wasInterruptedBeforeKeys = showsInterruptedChapter
        for key in keys where !hasQuit { press(key) }

        // The keys were expected to leave the chapter, but have not. It still needs its results, so
        // have `openDeferredChapter` simulate it again, later in this turn.
        let hasStayedInChapter = wasInterruptedBeforeKeys && showsInterruptedChapter
        if hasStayedInChapter { lessonLoader.deferInterruptedChapter() }
    }

    /// True if the screen shows a lesson's chapter without results. That happens if the user
    /// presses a key to leave the chapter while it is simulated: the main loop interrupts the
    /// simulation at once, and the model gets the key in the next turn.
    private var showsInterruptedChapter: Bool { state.run.mode.chapter?.isInterrupted ?? false }

    /// Takes a snapshot, advances what moves by itself, and adds what the screen shows beside it.
    private mutating func prepareFrame(after previous: PreviousFrame, elapsed: Duration) {
        updateState(runningControlFor: Self.controlBudget)
        showNextWarning()
        state.run.clock.pacing = pacing.status(of: state.run, at: wallClock.now)
        advanceAutoplay(at: wallClock.now)

        layoutAnimation.update(&state.run, after: previous.layout, on: wallClock)
        prepareLayouts()

        let wasSimulating = previous.isClockRunning || previous.hasBackgroundRuns
        adviseOnSpeed(after: wasSimulating ? elapsed : .zero)
    }

    /// Lays out the graphs on the screen that have no fixed shape. The results are discarded here,
    /// but stay in a cache, so the main loop need not wait for them when it draws.
    private func prepareLayouts() {
        let snapshots = state.run.cluster.snapshots
        let hasFreeFormGraph = snapshots.contains { $0.topology.base.outline == .free }
        guard hasFreeFormGraph else { return }

        // Reading `pictures` computes the layout of each cluster on the screen.
        let screen = ScreenGeometry(state: state)
        _ = screen.pictures

        // After a change of topology, an animation moves the nodes from their old places, so it
        // needs the layout of the old topology too.
        guard let transition = state.run.views.transition, let area = screen.clusterArea else {
            return
        }
        let nodeCount = snapshots[0].neighbors.count
        _ = ClusterLayout(
            before: transition, nodeCount: nodeCount, columns: area.columns, rows: area.rows)
    }

    /// Tells the user how to get an optimized build, once they have waited long enough for
    /// simulations. `elapsed` is the wall time of simulating since the last call.
    private mutating func adviseOnSpeed(after elapsed: Duration) {
        guard let optimizedBuildAdvice else { return }
        speedAdviceTimer.note(elapsed, in: state.run, hasBackgroundRuns: hasBackgroundRuns)

        guard speedAdviceTimer.isDue, state.notice.text == nil else { return }
        announce(.medium(optimizedBuildAdvice))
        speedAdviceTimer.postponeRepetition()
    }

    // MARK: Updating the state

    /// Updates the state from the clusters and the background searches. If the search for a minimal
    /// run has finished, it also switches to that run.
    ///
    /// `limit` is the wall time for which the control run may continue. The default is zero, so
    /// that a key never waits for the control run. Nil means no limit.
    mutating func updateState(runningControlFor limit: Duration? = .zero) {
        var budget = TimeBudget(limit: limit, clock: wallClock)
        state.updateState(from: &clusters, runningControlWhile: { budget.hasTimeLeft() })

        pacing.plan(for: state)
        markChapterDoneIfAnswered()
        state.run.cluster.hasPreviousRun = !runStack.isEmpty
        pollSearches()
    }

    private mutating func pollSearches() {
        searches.pollPareto(&state.paretoSearch)
        switch searches.pollShrinker(of: clusters.first, in: &state) {
        // Now that the run is found, the action that started the search switches to that run.
        case .found?: perform(.run(.shrink))
        case .notFound(let reason)?: announce(.long(reason))
        case nil: break
        }
    }

    /// Shows the notice of an effect or an event. Nil leaves the present notice as it is.
    mutating func announce(_ notice: Notice?) {
        if let notice { state.notice.show(notice, at: wallClock.now) }
    }

    /// Shows warnings about the program's arguments, if there are any.
    mutating func announceWarnings(_ warnings: [String]) {
        if !warnings.isEmpty { announce(.long(warnings.joined(separator: " "))) }
    }

    // MARK: The next turn

    /// Returns the time of the turn after the turn that began at `last`; nil to wait for a key.
    func nextTurnTime(since last: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let watchesNodeProgram = clusters.first.canRebuildNodes
        let watchesProtocolFile = watchedProtocols.contains { $0 != nil }

        let deadlines: [ContinuousClock.Instant?] = [
            timeUntilNextFrame.map { last + $0 },
            state.notice.deadline,
            searches.isShrinking ? last + Self.shrinkerPollInterval : nil,
            autoplay?.deadline,
            watchesLessonFile ? last + Self.lessonPollInterval : nil,
            watchesProtocolFile ? last + Self.protocolPollInterval : nil,
            watchesNodeProgram ? last + Self.rebuildPollInterval : nil,
        ]
        return deadlines.compactMap(\.self).min()
    }

    /// The time from this frame to the next; nil if nothing moves.
    private var timeUntilNextFrame: Duration? {
        if hasWorkForEachFrame { return frameDuration }
        guard state.run.isClockRunning || clusters.first.hasRunningPrograms else { return nil }

        return state.run.isIdle ? max(frameDuration, Self.idleFrameInterval) : frameDuration
    }

    /// True if an animation or a simulation out of sight goes on, even during a pause.
    private var hasWorkForEachFrame: Bool {
        let awaitsControlRun = state.run.cluster.comparison?.awaitsControl ?? false
        return layoutAnimation.isRunning || searches.isSearchingPareto || raceUnderLoadTest != nil
            || awaitsControlRun
    }
}
