import Drawing
import Engine

/// Everything that the screen shows: the user's choices and the latest snapshot of the cluster.
struct DashboardState: Hashable {
    /// The part of the screen that receives keys.
    enum Mode: Hashable {
        case watching
        case help
        case partitionMenu
        case menu
        case commandLine
    }

    enum Playback: Hashable {
        case playing
        case paused
        /// Running as fast as possible to the waypoint of a step or a seek.
        case heading(Waypoint)
    }

    var snapshot: ClusterSnapshot
    var details = RunDetails()
    /// The facts about real nodes; nil for a simulated cluster.
    var realNodes: RealNodes?
    /// True while the opening plays, until a key is pressed.
    var isOpening = false
    /// The progress in the lesson; nil outside of it.
    var lesson: LessonProgress?
    /// The index of the chapter that the lesson opens with.
    var latestChapter = 0
    /// The speed of all chapters; nil to use each chapter's own.
    var lessonSpeed: Speed?
    /// The second cluster; nil if there is no race.
    var race: Race?
    /// The run as a whole, not just the moment on the screen.
    var timeLine = TimeLine()
    var mode = Mode.watching
    /// True for a moment after the key that cuts in halves: a digit then chooses another cut.
    var awaitsCut = false
    /// True if there is a run before this one, to which a key returns.
    var hasFormerRun = false
    var playback = Playback.playing
    /// True if real nodes stop at their first mistake.
    var stopsAtMistake = false
    var commandLine = CommandLine()
    var keys = KeyTable.standard
    /// The search text in the help; nil if there is no search.
    var helpSearch: String?
    /// The selected line of the menu.
    var parameter = Parameter.topology
    /// The number of lines scrolled away.
    var helpOffset = 0
    var detail = Detail.value
    var arrangement = Arrangement.everything
    var stepUnit = StepUnit.wave
    var logFilter = LogFilter()
    /// The number of events when the user began to scroll the log, which then stands still; nil if
    /// the log shows the newest events.
    var logEnd: Int?
    /// The number of events scrolled away, counted from `logEnd`.
    var logOffset = 0
    /// One more than the newest value in the values pane; nil to show the newest there is.
    var valuesEnd: Int?
    /// The value whose path is shown; nil for none.
    var selectedValue: ValueID?
    /// True if the path stays that of `selectedValue`, and does not go on to the value in focus.
    var isValuePinned = false
    /// True if the dashboard gets mouse events. Otherwise the terminal does, so that text can be
    /// copied.
    var usesMouse = true
    /// The node on which the mouse button was pressed; nil while it is up.
    var draggedNode: NodeID?
    /// The press in the cluster's picture that began a drag; nil while the button is up.
    var dragStart: Mouse?
    /// The end of a session that is repeated, where the clock stops once; nil for none.
    var sessionEnd: Instant?
    /// The animation after a change of topology; nil if there is none.
    var morph: Morph?
    var latencyScale = LatencyScale.linear
    /// The best combinations of settings, as far as they are known.
    var front = FrontSearch()
    /// The shortest run that fails like the user's own.
    var shortest = ShortestSearch.idle
    /// The value that the picture of the cluster is about; nil for none.
    var focus: ValueID?
    /// The value that shows the effect of the user's latest command; nil if there is none.
    var answer: Answer?
    /// The cluster before its latest change; nil if there was none.
    var formerCluster: FormerCluster?
    /// The actual speed, if the machine cannot keep up with `speed`; nil if it can.
    var heldSpeed: Double?
    var speed: Speed
    /// The speed when time last moved, for which the picture is made.
    var pictureSpeed: Speed
    /// True once the user has selected a node or acted on it. Before that, no node is marked.
    var marksSelection = false
    /// The node that `b`, `x` and `z` act upon.
    var selectedNode: NodeID
    var glyphs: GlyphSet
    var theme = Theme.terminal
    var hasColor = true
    /// True if the terminal has colours, but not one for each age of news.
    var hasFewColors = false
    var shownTheme: Theme { hasColor ? theme : .monochrome }
    var newsScale: NewsScale {
        shownTheme == .monochrome ? .digits : hasFewColors ? .digitsOnColors : .colors
    }
    /// True if the terminal can show more than ASCII.
    var hasUnicode: Bool
    var columns: Int
    var rows: Int
    /// True if empty batches were on when the user last switched batches off.
    var sendsEmptyBatches = false
    /// The response to the last key, shown for a moment; nil for none.
    var notice: String?

    /// Resets everything that belongs to the previous run. The next one has `nodeCount` nodes.
    mutating func startOver(nodeCount: Int) {
        selectedNode = NodeID(min(selectedNode.index, nodeCount - 1))
        (draggedNode, dragStart) = (nil, nil)
        (valuesEnd, selectedValue, focus) = (nil, nil, nil)
        (logOffset, logEnd) = (0, nil)
        if let node = logFilter.node, node.index >= nodeCount { logFilter.node = nil }
        (morph, sessionEnd, answer, formerCluster) = (nil, nil, nil, nil)
        (race, lesson, isOpening) = (nil, nil, false)
        shortest = .idle
        playback = .playing
        keepPace()
    }

    init(
        snapshot: ClusterSnapshot, speed: Speed = .opening, glyphs: GlyphSet = .braille,
        columns: Int, rows: Int
    ) {
        self.snapshot = snapshot
        (self.speed, pictureSpeed) = (speed, speed)
        self.glyphs = glyphs
        hasUnicode = glyphs != .ascii
        self.columns = columns
        self.rows = rows
        // For a square grid this is the middle.
        selectedNode = NodeID(snapshot.scenario.nodeCount / 2)
    }

    /// The memory limit for a run's measurements, in bytes.
    private static let mostBytes = 600_000_000

    /// The number of values at which the run stops.
    var mostValues: Int {
        Self.mostBytes / WatchedRun.bytesPerValue(nodeCount: snapshot.neighbors.count)
    }

    /// True if the run has as many values as memory allows.
    var isFull: Bool { snapshot.valueCount >= mostValues }

    /// The latest snapshot of the cluster, or those of both clusters of a race.
    var snapshots: [ClusterSnapshot] { race.map { [snapshot, $0.rival] } ?? [snapshot] }

    /// The phase of the run; in a race, of the cluster that is behind.
    var phase: RunPhase {
        snapshot.phase == .finished ? race?.rival.phase ?? .finished : snapshot.phase
    }

    /// The cluster's time; in a race, of the cluster that is ahead.
    var now: Instant { max(snapshot.now, race?.rival.now ?? .zero) }

    /// True if the screen shows an earlier moment than the latest one.
    var isPast: Bool { !timeLine.isLive }

    /// True if the run cannot continue.
    var isOver: Bool { phase == .finished || isFull }

    /// True if no message brings anybody news, in slow motion. Ten pictures a second are enough
    /// then.
    var isCalm: Bool {
        !speed.isReal && realNodes == nil && !snapshots.contains { $0.bringsNews() }
    }

    /// True if the clusters change without a key.
    var isMoving: Bool { playback != .paused && !isOver && !isAsking }
}
