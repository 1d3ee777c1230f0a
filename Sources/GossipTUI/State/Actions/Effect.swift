import Engine
import Formats
import Lessons
import Search

/// The work that an action leaves to `DashboardModel`, because it needs a file, time or the running
/// clusters, of which `DashboardState` has only snapshots.
enum Effect: Hashable {
    case quit

    // MARK: The clusters

    /// Jumps to a moment that has already been simulated.
    case seek(Instant)
    case step(StepUnit)
    case stepBack(StepUnit)
    /// Simulates as fast as possible, up to the time or the event of the waypoint.
    case advance(Waypoint)
    case commands([ClusterCommand])
    case message(MessageEffect)
    /// Removes from the charts the run as it went before the user rewound and changed something.
    case discardEarlierRun
    /// Takes the comparison of a change off the screen.
    case closeComparison(ChangeID)

    // MARK: Other runs

    /// Starts a variation of the present run, such as one with another seed or topology.
    indirect case restart(Scenario)
    /// Starts an unrelated cluster, as at the program's start. Unlike `restart`, it is not compared
    /// with the present run.
    indirect case open(Scenario)
    /// Starts one cluster, or several side by side.
    case start([Chapter.Scene])
    /// Repeats the run with other protocol files. Entry i is the new file of cluster i, or nil if
    /// that cluster stays as it is.
    case replay([ProtocolFile?])
    /// Continues with the first cluster of a race.
    case endRace
    /// Starts a chapter, or the puzzle after it. With `atAnswer`, a chapter opens at its end.
    indirect case openLesson(LessonStep, atAnswer: Bool = false)
    case puzzle(PuzzleAction)
    /// Plays the result of shrinking.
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

    /// Returns true if the effect replaces the run of `cluster`, and the user could return to that
    /// run. A new run of real nodes ends their previous run for good.
    func canBeUndone(in cluster: ClusterState) -> Bool {
        let isSimulated = cluster.realNodes == nil
        return switch self {
        case .showMinimalRun: true
        case .restart, .open, .start, .replay, .openLesson: isSimulated
        // A command at a moment to which the user has rewound replaces the rest of the run.
        case .commands: isSimulated && cluster.isRewound
        case .quit, .seek, .step, .stepBack, .advance, .message, .discardEarlierRun,
            .closeComparison,
            .endRace, .puzzle, .popRun, .export, .saveTopology, .share:
            false
        }
    }
}

/// The work on individual messages in the sequence diagram. It is left to the model, because the
/// state does not hold all messages of the run.
enum MessageEffect: Hashable {
    /// Fetches the messages that pass a new filter.
    case fetch
    /// Moves the selection by this many rows of the diagram.
    case move(Int)
    /// Selects the message that the event with this number sent.
    case selectEvent(Int)
    case selectNumber(Int)
    /// Drops, duplicates or delays a message.
    case alter(MessageCommand)
    /// Writes the diagram to a file of this name, or to a file of each format if nil.
    case export(String?)
}
