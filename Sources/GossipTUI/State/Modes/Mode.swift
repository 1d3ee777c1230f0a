import Engine
import Formats

/// The activity of the dashboard. Each case has the state that exists only in that mode.
///
/// Two activities have no case of their own:
///
/// - Testing real nodes. They take the place of the simulated cluster in the playground and in the
///   minimal run.
/// - Solving a puzzle, or comparing clusters in a lesson. Both are chapters of a lesson.
///
/// Code that works in several modes asks `behavior` or `traits` for the fact that it needs.
enum Mode: Hashable {
    case intro(IntroMode)
    case playground(PlaygroundMode)
    case race(RaceMode)
    case lesson(LessonMode)
    case minimalRun(MinimalRunMode)

    var behavior: any ModeBehavior {
        switch self {
        case .intro(let mode): mode
        case .playground(let mode): mode
        case .race(let mode): mode
        case .lesson(let mode): mode
        case .minimalRun(let mode): mode
        }
    }

    var traits: ModeTraits { behavior.traits }

    /// The chapter on the screen, for the code that runs lessons; nil in other modes.
    var chapter: ChapterState? {
        if case .lesson(let lesson) = self { lesson.chapterState } else { nil }
    }
}

/// The keys, refusals, footer and clock of a mode. The defaults are those of the main screen.
///
/// No method is mutating. A method gets the whole state, which holds the mode, and changes the mode
/// by assigning a changed copy to `state.run.mode`.
protocol ModeBehavior {
    var traits: ModeTraits { get }
    /// The names of all clusters; empty if there is only one.
    var clusterNames: [String] { get }

    // MARK: Keys and actions

    /// Returns the action of a key while no popup is open; nil if it has none.
    func action(for key: Key, in state: DashboardState) -> Action?
    func action(for mouse: Mouse, in state: DashboardState) -> Action?
    /// Handles an action that has a meaning of its own in this mode; otherwise returns nil.
    func respond(to action: Action, in state: inout DashboardState) -> ActionResult?
    /// Handles `Action.close` when nothing is open or selected.
    func close(in state: inout DashboardState) -> ActionResult
    /// Returns the reason why the mode lacks `feature`; nil if it has it.
    func refusal(of feature: Feature, keys: KeyMap) -> String?
    func parameters(in state: DashboardState) -> [Parameter]

    // MARK: Runs

    /// Starts the new run that the typed `line` asks for, or throws an error for the user.
    /// `scenario` is the first cluster's scenario with the settings of `line`.
    func restart(as scenario: Scenario, typed line: String, in state: inout DashboardState) throws
        -> ActionResult
    /// Returns true if the present run is kept for undo when `effect` replaces it.
    func keepsRun(after effect: Effect) -> Bool
    /// Updates the mode just before commands change the cluster. It may switch to another mode.
    func noteCommand(in state: inout DashboardState)

    // MARK: The screen and the clock

    func footer(in state: DashboardState) -> FooterKeys
    /// Returns the phrases that describe the run in the header. `first` describes the first
    /// cluster, in short words if `isBrief` is true.
    func headerPhrases(_ first: [ScenarioPhrase], isBrief: Bool, in cluster: ClusterState)
        -> [ScenarioPhrase]
    /// Returns the value that the map follows unless the user has selected one.
    func focus(in run: RunState) -> ValueID?
    func holdsClock(at now: Instant) -> Bool
    /// Returns the next time that playback must not step over; nil if there is none.
    func nextStop(in state: DashboardState) -> PlaybackStop?
    /// Returns the speed that the mode chooses for this moment; nil to keep the speed.
    func speed(in state: DashboardState) -> Speed?
    /// Returns the point to which playback should fast-forward now; nil to play on as usual.
    func shortcut(in state: DashboardState) -> Waypoint?
}

extension ModeBehavior {
    var traits: ModeTraits { ModeTraits() }
    var clusterNames: [String] { [] }

    func action(for key: Key, in state: DashboardState) -> Action? { state.usualAction(for: key) }

    func action(for mouse: Mouse, in state: DashboardState) -> Action? {
        if let action = state.footerAction(at: mouse) { return action }
        let isHelpOpen = state.input.popup.helpBrowser != nil
        return isHelpOpen ? nil : .mouse(mouse)
    }

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? { nil }
    func refusal(of feature: Feature, keys: KeyMap) -> String? { nil }
    func parameters(in state: DashboardState) -> [Parameter] { state.menu.usualParameters }

    func restart(as scenario: Scenario, typed line: String, in state: inout DashboardState) throws
        -> ActionResult
    {
        state.restart(as: scenario, typed: line)
    }

    func keepsRun(after effect: Effect) -> Bool { true }
    func noteCommand(in state: inout DashboardState) {}

    func footer(in state: DashboardState) -> FooterKeys { .usual(in: state) }

    func headerPhrases(_ first: [ScenarioPhrase], isBrief: Bool, in cluster: ClusterState)
        -> [ScenarioPhrase]
    {
        first
    }

    func focus(in run: RunState) -> ValueID? { run.selection.focus }
    func holdsClock(at now: Instant) -> Bool { false }
    func nextStop(in state: DashboardState) -> PlaybackStop? { nil }
    func speed(in state: DashboardState) -> Speed? { nil }
    func shortcut(in state: DashboardState) -> Waypoint? { nil }
}

/// A simulated time that playback must show: a frame ends there, rather than stepping over it.
struct PlaybackStop {
    let instant: Instant
    /// The wall time for which the clock then stands still; nil to continue at once.
    var readingTime: Duration?
}
