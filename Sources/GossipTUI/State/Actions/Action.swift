import Drawing
import Engine
import Lessons

/// A user's request, from a key, a typed command or the mouse.
///
///     key ─▶ Action ─▶ DashboardState.apply ─▶ ActionResult: a notice, and an Effect
///
/// `DashboardState.apply` makes the changes that concern only the screen. Work that needs the
/// clusters, a file or time is returned as an `Effect`. Most cases wrap one of the enums below,
/// which group the requests by subject.
enum Action: Hashable {
    case quit
    /// Closes the open popup, clears the selection, or leaves the mode, such as a race.
    case close
    /// A mouse event: a click on a node starts a value there, a drag adds or cuts links.
    case mouse(Mouse)
    case help(HelpAction)
    case menu(MenuAction)
    case input(InputAction)
    case display(DisplayAction)
    case view(ViewAction)
    case selection(SelectionAction)
    case message(MessageAction)
    case time(TimeAction)
    case cluster(ClusterAction)
    case run(RunAction)
    case lesson(LessonAction)
    case puzzle(PuzzleAction)
    case pareto(ParetoAction)
    case output(OutputAction)
}

// MARK: The screen

enum HelpAction: Hashable {
    case toggle
    /// Scrolls by this many lines, down if positive.
    case scroll(Int)
    /// Searches for this text; nil ends the search.
    case search(String?)
}

enum MenuAction: Hashable {
    case open
    /// Moves the selection by this many lines.
    case choose(Int)
    /// Sets the selected parameter to its next value (1) or the previous one (-1).
    case change(Int)
    /// Opens the command line for the selected parameter.
    case typeValue
}

enum InputAction: Hashable {
    /// Opens the command line with this text.
    case openCommandLine(String)
    /// Edits the command line with a key.
    case edit(Key)
    case runLine
    /// Explains that pasted text is ignored outside the command line.
    case refusePaste
    /// Explains that a letter of another keyboard layout does nothing.
    case explainLayout(Character)
}

enum DisplayAction: Hashable {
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
}

enum ViewAction: Hashable {
    case next
    case previous
    /// Opens a view with all its panes.
    case open(ViewKind)
    /// Opens the view that has this pane, and makes it the main pane.
    case show(PaneKind)
    /// Switches between the map and the statistics.
    case toggleStatistics
    /// Switches between the map and the spread.
    case toggleSpread
    /// Opens or closes the pane of the selected node's uplink.
    case toggleUplink
    /// Gives the main pane the whole screen if true; nil toggles.
    case zoom(Bool?)
    /// Scrolls the log or the values by this many lines, down if positive.
    case scroll(Int)
    /// Shows only the events that pass this filter in the log; nil for the next filter.
    case filterLog(LogFilter?)
}

/// A request about the selected node, or about the followed value.
///
/// The map shows the spread of one value at a time, which the dashboard normally chooses. If the
/// user *follows* a value, the map shows that one, and draws the tree of its paths as it spreads.
enum SelectionAction: Hashable {
    /// Selects the next node in this direction.
    case move(Direction)
    case node(NodeID)
    /// Starts or stops following whichever value the dashboard chooses. If it has chosen none,
    /// following starts with the newest value.
    case toggleFollowing
    /// Follows this value, and stays with it when newer values start.
    case follow(ValueID)
    /// Follows the value with the longest latency.
    case slowestValue
    case olderValue
    case newerValue
}

// MARK: The run

enum TimeAction: Hashable {
    case togglePause
    /// Pauses if true, and resumes if false.
    case pause(Bool)
    case faster
    case slower
    case speed(Speed)
    /// Toggles whether real nodes stop at their next mistake.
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
}

/// A request that changes the cluster. If the user has rewound the run, the change replaces
/// everything after the moment shown.
enum ClusterAction: Hashable {
    case nextTopology
    case previousTopology
    case cycleBatchInterval
    /// Partitions the cluster in halves, or heals the partition.
    case togglePartition
    /// Partitions the cluster in halves that keep neighbours together. This replaces the user's
    /// other partitions.
    case cutInHalves
    case openPartitionMenu
    case partition(PartitionKind)
    case heal
    /// Starts a value at a node; nil for the selected node.
    case broadcast(at: NodeID?)
    /// Kills the selected node, or restarts it if it is down.
    case killOrRestart
    /// Pauses the selected node, or resumes it if it is paused.
    case pauseOrResume
    /// Takes the selected node as one end of a link. The second time, it takes the other end, and
    /// adds or removes the link.
    case pickLinkEnd
    /// Starts a new run with one more node, which is linked to the selected node.
    case addNode
    /// Starts a new run without the selected node.
    case removeNode
    case commands([ClusterCommand])
}

enum RunAction: Hashable {
    case again
    case newSeed
    /// Starts a run with other settings.
    indirect case restart(Scenario)
    /// Prompts for other clusters to race against, or ends the race.
    case toggleRace
    /// Runs these clusters side by side.
    case race([Scenario], names: [String])
    case playIntro
    /// Ends the opening animation, and starts the playground.
    case startPlayground
    /// Starts the cluster with which the program opened.
    case reset
    case openThousandNodes
    case returnToPrevious
    /// Starts or stops shrinking (see `ShrinkState`). Once the search has found a minimal run,
    /// shows it.
    case shrink
}

// MARK: Lessons, the search for settings, and files

/// A request about lessons, which the screen calls courses.
enum LessonAction: Hashable {
    /// Starts the chapter with this index in the latest lesson. Nil toggles: it resumes that
    /// lesson, or leaves it if it is on the screen.
    case openChapter(Int?)
    /// Starts a lesson at the chapter with this index; nil for the chapter where the user left off.
    indirect case openLesson(Lesson, chapter: Int?)
    /// Opens a step at its beginning.
    indirect case openStep(LessonStep)
    /// Shows the list of courses with this selection; nil closes it.
    case showContents(ContentsSelection?)
    /// Answers the chapter's question with the choice at this index.
    case answer(Int)
    /// Goes one stage on: from the chapter's text to its question, its answer, and the next step.
    case forward
    /// Goes back within the chapter: from the answer to the question, and then to the text.
    case back
    /// Opens a step that the user goes back to: a chapter at its end, or a puzzle.
    indirect case returnToStep(LessonStep)
    /// Shows or hides the chapter's further explanation.
    case toggleMore
    /// Shows or hides the keys of the lesson.
    case toggleHelp
}

enum PuzzleAction: Hashable {
    /// Plays the run again.
    case replay
    case undo
    /// Makes these moves, which are separated by commas.
    case add(String)
    /// Takes back all moves.
    case reset
    /// Explains which moves the puzzle allows.
    case explainAllowedMoves
}

enum ParetoAction: Hashable {
    /// Opens the trade-off pane and searches for the front, or stops the search.
    case toggleSearch
    /// Chooses the next combination of the front (1) or the previous one (-1).
    case choose(Int)
    /// Applies the chosen combination of settings to the cluster.
    case run
}

/// A request for a file or for the clipboard.
enum OutputAction: Hashable {
    /// Writes a file of this name, or files of all kinds if nil.
    case export(String?)
    /// Writes the topology to a file of this name, or to a new file if nil.
    case saveTopology(String?)
    /// Shows and copies the command that repeats the run.
    case share
}
