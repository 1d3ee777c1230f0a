import Engine
import Formats
import Lessons
import Search

/// The work that an action leaves to the model, because it needs the clusters, a file or time.
///
/// `DashboardState` has only snapshots of the clusters. So it returns an effect in its
/// `ActionResult`, and `DashboardModel`, which owns the running clusters, performs it.
enum Effect: Hashable {
    case quit

    // MARK: The clusters

    /// Shows a moment of the part of the run that has been simulated.
    case seek(Instant)
    case step(StepUnit)
    case stepBack(StepUnit)
    /// Runs to the waypoint as fast as possible.
    case advance(Waypoint)
    /// Applies commands, in order.
    case commands([LiveCommand])
    case message(MessageEffect)
    /// Removes the earlier run from the charts, which show it after a change in the past has
    /// replaced it.
    case hideEarlierRun
    /// Takes the comparison of a change off the screen.
    case closeComparison(ChangeID)

    // MARK: Other runs

    indirect case restart(Scenario)
    /// Starts a cluster as the program does, without a comparison with the present run.
    indirect case open(Scenario)
    /// Starts one cluster, or several side by side.
    case start([Chapter.Scene])
    /// Repeats the run of each cluster with its protocol file from this list; nil for no change.
    case replay([ProtocolFile?])
    /// Continues with the first cluster of a race.
    case endRace
    /// Starts a chapter, or the puzzle after it. With `atAnswer`, a chapter opens at its end.
    indirect case openLesson(LessonStep, atAnswer: Bool = false)
    case puzzle(PuzzleAction)
    /// Plays the small failing run that shrinking has found.
    indirect case showMinimalRun(MinimalRun)
    /// Returns to the previous run, and then performs the action there, if one is given.
    case popRun(then: RunAction? = nil)

    // MARK: Files and the clipboard

    /// Writes a file of this name, or files of all kinds if nil.
    case export(String?)
    /// Writes the topology to a file of this name, or to a new file if nil.
    case saveTopology(String?)
    /// Shows and copies this command, or the command that repeats the run if nil.
    case share(String?)

    /// Returns true if the effect replaces the run of `cluster`, and the user could return to that.
    /// A new run of real nodes ends the previous run for good.
    func canBeUndone(in cluster: ClusterState) -> Bool {
        switch self {
        case .showMinimalRun: true
        case .restart, .open, .start, .replay, .openLesson: cluster.realNodes == nil
        // A command in the past replaces the rest of the run.
        case .commands: cluster.realNodes == nil && cluster.isPast
        case .quit, .seek, .step, .stepBack, .advance, .message, .hideEarlierRun, .closeComparison,
            .endRace, .puzzle, .popRun, .export, .saveTopology, .share:
            false
        }
    }
}

/// The work on the single messages of the sequence diagram. Only the model has all messages.
enum MessageEffect: Hashable {
    /// Fetches the messages that pass a new filter.
    case fetch
    /// Moves the selection by this many rows of the diagram.
    case move(Int)
    /// Selects the message that this event sent.
    case selectEvent(Int)
    case selectNumber(Int)
    /// Drops, duplicates or delays a message.
    case alter(MessageCommand)
    /// Writes the diagram to a file; nil for files of both kinds.
    case export(String?)
}
