import Drawing
import Engine
import Files
import Formats
import Lessons
import Search

/// The dashboard's state and its clusters: everything that reacts to keys and to time.
///
/// The main loop, `Dashboard`, drives it in *turns*. A turn is one call of `update`, in
/// DashboardModel+Turn.swift:
///
///     DashboardInput -> press the keys -> reload saved files -> run the clusters
///                    -> copy the moment shown into `state` -> Report
///
/// `clusters` has the runs themselves: usually just `clusters.first`, but a race or a lesson may
/// show others beside it. `state` has everything that the screen shows of them. A *snapshot* is the
/// copy of one moment of a cluster that `state` gets.
///
/// The model runs in `ModelThread`, because a large cluster may need seconds to simulate one frame.
struct DashboardModel: Sendable {
    /// The result of a turn, for the main loop.
    struct Report: Sendable {
        let state: DashboardState
        /// The time of the next turn; nil to wait for a key, because nothing moves.
        let deadline: ContinuousClock.Instant?
        /// A text for the clipboard; nil if there is none.
        let copiedText: String?
        /// True if a key asked the program to end.
        let hasQuit: Bool
        /// The scenario and the commands so far; nil unless the user's own run is shown and has a
        /// protocol file. If that file's code never returns, the main loop can print them on exit.
        let protocolFileSession: Session?
    }

    /// The user's best attempt at a puzzle, for the exit message.
    struct PuzzleSolution: Sendable {
        let lessonID: String
        let puzzleName: String
        /// The shell command that opens the puzzle with this solution.
        let command: String
    }

    // MARK: The runs and the screen

    var clusters: Clusters
    var state: DashboardState
    /// The runs to which the user can return, with their screens, oldest first.
    var runStack: [(clusters: Clusters, run: RunState)] = []
    /// The scenario that the program began with.
    @Indirect var firstScenario: Scenario
    /// True once a key has asked the program to end.
    var hasQuit = false

    // MARK: Time

    var wallClock = WallClock()
    /// The wall time between two frames.
    let frameDuration: Duration
    /// The wall time per frame for simulating a step or a seek, which may take several frames.
    var stepBudget = Duration.milliseconds(30)
    /// The automatic pauses and fast-forwards of playback.
    var pacing = Pacing()
    var speedMeter = SpeedMeter()
    /// The start of the animation after a change of topology; nil if there is none.
    var transitionStart: ContinuousClock.Instant?
    /// The advice to show when the user waits for the simulation; nil if there is none.
    var optimizedBuildAdvice: String?
    /// Decides when the user has waited long enough for `optimizedBuildAdvice`.
    var speedAdviceTimer = SpeedAdviceTimer()

    // MARK: Exports

    /// The screens of the last minute, which a key may export. The main loop lends them with the
    /// keys of a turn, and they are dropped once those keys have been handled.
    var recentScreens = RecentScreens()
    /// The text for the clipboard after this turn; nil if there is none.
    var copiedText: String?
    /// The files that earlier exports have written, which may be overwritten.
    var exportedFiles: Set<FileVersion> = []
    /// The topology files that were written earlier, which may be overwritten.
    var savedTopologyFiles: Set<FileVersion> = []

    // MARK: Lessons

    /// Advances the lesson automatically; nil if the user advances it.
    var autoplay: Autoplay?
    /// The file with the user's progress in lessons; nil if it is not saved.
    var progressPath: String?
    /// True once the user has been told that the progress cannot be saved.
    var hasReportedProgressError = false
    /// The version of the lesson's file that failed to reload, and is not read again; nil if there
    /// is none.
    var rejectedLessonVersion: FileVersions?
    /// True if the screen shows the text of a chapter whose simulations have yet to be run.
    var hasDeferredChapter = false
    /// The user's moves with which that chapter begins, if it is a puzzle.
    @Indirect var deferredAttempt: Attempt?
    /// The best solutions of the puzzles that were played in this session.
    var solutions: [PuzzleSolution] = []

    // MARK: Protocol files

    /// The latest attempt to load each protocol file, by its path.
    var loadedFiles: [String: LoadedFile] = [:]
    /// The warnings about protocol files that the user has seen since the latest save.
    var shownWarnings: Set<String> = []

    // MARK: Work on other threads

    /// Lets a key interrupt slow work: a replay with a new protocol file, or the runs of a lesson.
    /// It is nil outside a `ModelThread`, and such work then always runs to its end.
    var interruption: Interruption?
    /// The runs of the Pareto search, which looks for the settings with the best trade-off between
    /// cost and latency; nil if there is no search.
    var paretoRuns: BackgroundRuns?
    /// The search for a minimal failing run; nil unless a failure is being shrunk.
    var shrinker: BackgroundShrinker?
    /// The minimal failing run, at its start; nil if it is not known.
    @Indirect var minimalClusterRun: ClusterRun?

    /// A new snapshot of the first cluster. Unlike the snapshot in `state`, it includes the changes
    /// since the last `updateState`.
    var freshSnapshot: ClusterSnapshot {
        // It is not drawn, so the minimum number of recent values is enough.
        clusters.first.snapshot(recentValueCount: 0)
    }

    // MARK: Starting

    /// Creates the model for `run`, which `state` shows.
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
        runStack = []
    }

    /// Makes the initial run's settings those to which `:reset` returns.
    mutating func rememberSettingsForReset() {
        let exploration = state.run.exploration
        state.preferences.openingCluster = OpeningCluster(
            scenario: firstScenario, speed: state.run.clock.speed,
            defersAntiEntropy: exploration.enablesAntiEntropyAtFault,
            hasChosenPace: exploration.hasChosenPace)
    }

    /// Shows warnings about the program's arguments, if there are any.
    mutating func announceWarnings(_ warnings: [String]) {
        if !warnings.isEmpty { announce(.long(warnings.joined(separator: " "))) }
    }

    /// Shows the notice of an effect or an event. Nil leaves the present notice as it is.
    mutating func announce(_ notice: Notice?) {
        if let notice { state.notice.show(notice, at: wallClock.now) }
    }
}
