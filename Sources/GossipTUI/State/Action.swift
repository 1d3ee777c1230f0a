import Drawing
import Engine
import Lessons

/// A user's request, from a key, a typed command or the mouse.
///
/// `DashboardState.apply` updates the screen at once, and returns the follow-up action for the
/// clusters, which may be slow: `toggleCut` becomes `commands`.
enum Action: Hashable {
    case quit
    /// Closes the open menu, overlay or mode, or returns to the previous run.
    case close

    // MARK: Help, menus and the command line

    case toggleHelp
    /// Scrolls the help by this many lines, down if positive.
    case scrollHelp(Int)
    /// Searches the help for this text; nil ends the search.
    case searchHelp(String?)
    case openPartitionMenu
    case openMenu
    /// Moves the selection in the menu by this many lines.
    case chooseParameter(Int)
    /// Sets the selected parameter to its next value (1) or the previous one (-1).
    case changeParameter(Int)
    /// Opens the command line for the selected parameter.
    case typeParameter
    /// Opens the command line with this text.
    case type(String)
    /// Edits the command line with a key.
    case edit(Key)
    case runLine
    /// A mouse event: a click on a node starts a value there, a drag adds or cuts links.
    case point(Mouse)
    /// Explains that pasted text is ignored outside the command line.
    case refusePaste
    /// Explains that a letter of another keyboard layout does nothing.
    case explainLayout(Character)

    // MARK: The screen

    /// Repaints the terminal, to which another program may have written.
    case redraw
    case toggleMouse
    /// Sets the theme; nil for the next theme.
    case theme(Theme?)
    /// Sets the glyph set; nil for the next set.
    case glyphs(GlyphSet?)
    /// Switches the latency axis between linear and logarithmic.
    case nextLatencyScale
    /// Sets the measure of the latency histogram; nil for the next measure.
    case histogram(LatencyMeasure?)
    case nextView
    case previousView
    /// Opens the view that has this pane, and makes it the main pane.
    case show(PaneKind)
    /// Switches between the map and the statistics.
    case toggleStatistics
    /// Gives the main pane the whole screen if true; nil toggles.
    case zoom(Bool?)
    /// Opens a view with all its panes.
    case open(ViewKind)
    /// Scrolls the log or the values by this many lines, down if positive.
    case scroll(Int)
    /// Shows these events in the log; nil for the next filter.
    case log(LogFilter?)
    case select(Direction)
    case selectNode(NodeID)
    /// Follows the newest value, or stops following.
    case toggleValue
    case follow(ValueID)
    /// Follows the value with the longest latency.
    case slowestValue
    case olderValue
    case newerValue
    /// Filters, selects, alters or exports messages.
    case message(MessageAction)

    // MARK: Time

    case togglePause
    /// Pauses if true, and resumes if false.
    case pause(Bool)
    case faster
    case slower
    case speed(Speed)
    /// Toggles whether real nodes stop at their first mistake.
    case stopAtMistake
    case nextStepUnit
    /// Advances by one step; nil repeats the last step unit.
    case step(StepUnit?)
    case stepBack(StepUnit?)
    /// Seeks by this offset in simulated time.
    case skip(TimeSpan)
    case seek(Instant)
    /// Jumps to the latest moment, and resumes.
    case goLive
    /// Runs to the waypoint as fast as possible.
    case advance(Waypoint)

    // MARK: The cluster

    case nextTopology
    case previousTopology
    case cycleBatchInterval
    /// Partitions the cluster in halves, or heals the partition.
    case toggleCut
    /// Partitions the cluster along a straight line through its picture.
    case cutInHalves
    case partition(PartitionKind)
    case heal
    /// Starts a value at a node; nil for the selected node.
    case broadcast(at: NodeID?)
    /// Kills the selected node, or restarts it if it is down.
    case killOrRestart
    /// Pauses the selected node, or resumes it if it is paused.
    case pauseOrResume
    /// Marks the selected node, or adds or removes the link between it and the marked node.
    case toggleLink
    /// Starts a new run with one more node, which is linked to the selected node.
    case addNode
    /// Starts a new run without the selected node.
    case removeNode
    /// Applies commands, in order.
    case commands([LiveCommand])

    // MARK: Runs

    case again
    case newSeed
    indirect case restart(Scenario)
    /// Starts one cluster, or several side by side.
    case start([Chapter.Scene])
    /// Prompts for a second cluster, or ends the race.
    case toggleRace
    case race([Scenario], names: [String])
    /// Ends the intro.
    case play
    /// Opens the cluster of a thousand nodes.
    case wave
    /// Starts a chapter of the present lesson; nil to open or leave the lesson.
    case lesson(Int?)
    /// Starts the chapter with this index; nil for the chapter at which the user left off.
    indirect case openLesson(Lesson, chapter: Int?)
    /// Shows the list of courses with this selection; nil closes it.
    case showContents(ContentsSelection?)
    case puzzle(PuzzleAction)
    /// Answers the chapter's question with the choice at this index.
    case answer(Int)
    /// Goes to the question, to the answer or to the next chapter.
    case lessonForward
    /// Shows or hides the chapter's further explanation.
    case lessonMore
    /// Shows or hides the keys of the lesson.
    case lessonHelp
    /// Returns to the previous run.
    case popRun
    /// Opens the trade-off pane and searches for the Pareto front, or stops the search.
    case searchFront
    /// Chooses the next combination of the front (1) or the previous one (-1).
    case chooseCombination(Int)
    /// Applies the chosen combination of settings to the cluster.
    case runCombination
    /// Starts or stops shrinking the failure, or shows the minimal run.
    case shrinkRun
    /// Writes a file of this name, or files of all kinds if nil.
    case export(String?)
    /// Writes the topology to a file of this name, or to a new file if nil.
    case saveTopology(String?)
    /// Shows and copies the command that repeats the run.
    case share

    /// True if the action changes the cluster. Applied in the past, it replaces the rest of the
    /// run.
    var changesCluster: Bool {
        switch self {
        case .nextTopology, .previousTopology, .cycleBatchInterval, .toggleCut, .cutInHalves,
            .openPartitionMenu, .partition, .heal, .broadcast, .killOrRestart, .pauseOrResume,
            .toggleLink, .addNode, .removeNode, .commands:
            true
        default: false
        }
    }
}

/// A request that only puzzles have.
enum PuzzleAction: Hashable {
    /// Plays the run again.
    case replay
    case undo
    /// Makes these moves, which are separated by commas.
    case add(String)
    /// Takes back all moves.
    case reset
    /// Explains which moves the puzzle allows.
    case refuse
}
