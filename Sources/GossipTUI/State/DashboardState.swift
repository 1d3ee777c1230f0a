import Drawing
import Engine

/// Everything that the screen shows: the user's choices and the latest snapshot of the cluster.
struct DashboardState: Hashable {
    enum Playback: Hashable {
        case playing
        case paused
        /// Running as fast as possible to the waypoint of a step or a seek.
        case heading(Waypoint)
    }

    /// A drag with the mouse. All members are nil while the button is up.
    struct Drag: Hashable {
        /// The node on which the button was pressed.
        var node: NodeID?
        /// The press, if it was in the cluster's picture.
        var start: Mouse?
        /// The pointer's cell in the picture while it is dragged from a node, and the node there.
        var pointer: Point?
        var target: NodeID?
    }

    var mode = Mode.playground(PlaygroundMode())
    var preferences: Preferences
    var display: Display
    var input = InputState()

    @Indirect var snapshot: ClusterSnapshot
    @Indirect var details = RunDetails()
    @Indirect var fileStatus = ProtocolFileStatus()
    /// The run as a whole, not just the moment on the screen.
    var timeline = Timeline()
    /// True if there is a previous run to return to.
    var hasPreviousRun = false
    var playback = Playback.playing
    var pacing = Pacing.Status.usual
    /// True if real nodes stop at their first mistake.
    var stopsAtMistake = false
    /// The selected line of the menu.
    var parameter = Parameter.topology
    /// The pane that has priority on the screen. It determines the view.
    var mainPane = PaneKind.cluster
    /// True if the main pane has the whole screen.
    var isZoomed = false
    var views = ViewStates()
    /// The value whose path is shown; nil for none.
    var selectedValue: ValueID?
    /// True if the path stays on `selectedValue` instead of following the focus.
    var isValuePinned = false
    @Indirect var drag = Drag()
    /// The node that a key has marked as one end of a link; nil for none.
    var linkStart: NodeID?
    /// The end of a replayed session, where playback pauses once; nil for none.
    var sessionEnd: Instant?
    /// The animation after a change of topology; nil if there is none.
    var transition: LayoutTransition?
    /// The Pareto search and its results so far.
    @Indirect var paretoSearch = ParetoSearch()
    /// The value that the cluster's picture follows; nil for none.
    var focus: ValueID?
    @Indirect var latestChange = LatestChange()
    /// The topologies that the user has tried.
    @Indirect var topologies = TopologyTable()
    /// True if the first fault that loses values switches anti-entropy on; false once the user has
    /// made a choice about anti-entropy.
    var defersAntiEntropy = false
    /// The actual speed, if the machine cannot keep up with `speed`; nil if it can.
    var actualSpeed: Double?
    var speed: Speed
    /// The speed at which time last advanced. The picture is drawn for this speed.
    var pictureSpeed: Speed
    /// True once the user has selected a node or acted on it. Before that, no node is marked.
    var marksSelection = false
    /// The node that `b`, `x` and `z` act upon.
    var selectedNode: NodeID
    /// True if empty batches were on when the user last switched batches off.
    var sendsEmptyBatches = false
    /// The response to the last key, shown for a moment; nil for none.
    var notice: String?

    /// Resets everything that belongs to the previous run. The next one has `nodeCount` nodes.
    mutating func reset(nodeCount: Int) {
        selectedNode = NodeID(min(selectedNode.index, nodeCount - 1))
        drag = Drag()
        linkStart = nil
        selectedValue = nil
        focus = nil
        views.reset(nodeCount: nodeCount)

        latestChange = LatestChange()
        topologies = TopologyTable()
        defersAntiEntropy = false

        mode = .playground(PlaygroundMode(realNodes: realNodes))
        transition = nil
        sessionEnd = nil
        playback = .playing
        keepPace()
    }

    /// Like `reset`, for a variation of the same cluster: it keeps the topologies that were tried,
    /// and the deferral of anti-entropy.
    mutating func resetKeepingChoices(nodeCount: Int) {
        let choices = (topologies, defersAntiEntropy)
        reset(nodeCount: nodeCount)
        (topologies, defersAntiEntropy) = choices
    }

    /// Restores the run of an `earlier` state, keeping everything that is independent of the run.
    mutating func restoreRun(of earlier: DashboardState) {
        let current = self
        self = earlier
        (preferences, display) = (current.preferences, current.display)
        input = current.input
        input.popup = .closed
        paretoSearch = current.paretoSearch
    }

    init(
        snapshot: ClusterSnapshot, speed: Speed = .opening, glyphs: GlyphSet = .braille,
        columns: Int, rows: Int
    ) {
        self.snapshot = snapshot
        self.speed = speed
        pictureSpeed = speed
        preferences = Preferences(glyphs: glyphs)
        display = Display(columns: columns, rows: rows, hasUnicode: glyphs != .ascii)
        // For a square grid this is the middle.
        selectedNode = NodeID(snapshot.scenario.nodeCount / 2)
    }

    /// The current view. Setting it shows all its panes.
    var view: ViewKind {
        get { mainPane.view }
        set { (mainPane, isZoomed) = (newValue.mainPane, false) }
    }

    /// The memory limit for a run's measurements, in bytes.
    private static let maxBytes = 600_000_000

    /// The number of values at which the run stops.
    var maxValues: Int {
        Self.maxBytes / WatchedRun.bytesPerValue(nodeCount: snapshot.neighbors.count)
    }

    /// True if the run has as many values as memory allows.
    var isFull: Bool { snapshot.valueCount >= maxValues }

    /// The latest snapshots of the clusters after the first; empty if there is only one.
    var rivals: [ClusterSnapshot] { mode.behavior.rivals }

    /// The latest snapshots of all clusters.
    var snapshots: [ClusterSnapshot] { [snapshot] + rivals }

    /// The facts about real nodes; nil for simulated clusters.
    var realNodes: RealNodes? { mode.behavior.realNodes }

    /// Returns a snapshot that stands for a cluster of `scenario` until the model has started it.
    func placeholder(for scenario: Scenario) -> ClusterSnapshot {
        var placeholder = snapshot
        placeholder.scenario = scenario
        return placeholder
    }

    /// The phase of the run; in a race, of the cluster that is behind.
    var phase: RunPhase {
        guard snapshot.phase == .finished else { return snapshot.phase }
        return rivals.first { $0.phase != .finished }?.phase ?? .finished
    }

    /// The cluster's time; in a race, of the cluster that is ahead.
    var now: Instant { rivals.reduce(snapshot.now) { max($0, $1.now) } }

    /// True if the screen shows an earlier moment than the latest one.
    var isPast: Bool { !timeline.isLive }

    /// True if the run cannot continue.
    var isOver: Bool { phase == .finished || isFull || fileStatus.failure != nil }

    /// True in slow motion while no useful message is in flight. Ten frames per second are enough
    /// then.
    var isIdle: Bool {
        !speed.isReal && realNodes == nil && pacing != .fastForward
            && !snapshots.contains { $0.valueStates.incomplete.contains(where: \.state.isMoving) }
    }

    /// True if the clusters change without a key.
    var isMoving: Bool { playback != .paused && !isOver && !mode.behavior.holdsClock(in: self) }
}
