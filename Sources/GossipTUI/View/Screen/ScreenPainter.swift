import Drawing
import Engine

/// Draws the screen frame by frame. The whole screen is redrawn about ten times a second: that is
/// enough for reading, and the panes take most of the drawing time. In between, only the messages
/// move, so that the nodes, the caption and the panes always show the same instant.
///
///     frames     F  m  m  m  m  F  m  m  m  m  F      F: a full redraw, of the present state
///                └─ about 0.1 s ┘                     m: the same canvas, with the messages moved
///
/// A frame `m` is a *partial redraw*. It leaves out new messages that would visibly contradict the
/// rest of the canvas, such as its count of the messages in flight. It thus combines two states:
/// the *drawn* state of the last `F`, and the messages of the *present* state.
struct ScreenPainter {
    /// The wall-clock seconds between full redraws: just under 0.1, to allow for jitter.
    private static let fullRedrawInterval = 0.09
    /// The longest wall-clock time between full redraws at the usual frame rate. It exceeds
    /// `fullRedrawInterval`, because a redraw waits for the next frame.
    private static let maxWallTimeBetweenRedraws = TimeSpan.milliseconds(120)

    /// The latest frame, in Unicode; nil if the next frame must be a full redraw.
    private var latest: Canvas?
    /// The state that the latest full redraw shows.
    @Indirect private var drawnState: RunState?
    /// The time of the latest full redraw, in seconds.
    private var fullRedrawTime = 0.0

    mutating func invalidate() { latest = nil }

    /// Returns the picture of `state`; `time` is in seconds.
    mutating func picture(of state: DashboardState, at time: Double) -> Canvas {
        let canvas = partialRedraw(of: state, at: time) ?? fullRedraw(of: state, at: time)
        latest = canvas
        return canvas.shown(with: state.glyphs)
    }

    private mutating func fullRedraw(of state: DashboardState, at time: Double) -> Canvas {
        drawnState = state.run
        fullRedrawTime = time
        return Screen(state: state).unicodeCanvas
    }

    /// Returns the latest frame with its messages moved; nil if a full redraw is needed.
    private mutating func partialRedraw(of state: DashboardState, at time: Double) -> Canvas? {
        // While the simulated time stands still, each frame is a full redraw.
        guard state.run.isClockRunning, time - fullRedrawTime < Self.fullRedrawInterval else {
            return nil
        }

        // `take()` moves the canvas out of `latest`, so that drawing on it does not copy it.
        guard var canvas = latest.take(), let drawn = drawnState,
            hasSameLinks(drawn, state.run), !wouldMissMessage(of: state.run, after: drawn)
        else { return nil }

        let combined = combining(drawn, withMessagesOf: state)
        let didRedraw = Screen(state: combined).redrawClusters(on: &canvas)
        return didRedraw ? canvas : nil
    }

    // MARK: Conditions for a partial redraw

    private func hasSameLinks(_ drawn: RunState, _ present: RunState) -> Bool {
        drawn.cluster.snapshots.elementsEqual(present.cluster.snapshots) {
            $0.neighbors == $1.neighbors
        }
    }

    /// Returns true if a message that is now in flight needs a full redraw to be seen at all.
    ///
    /// While the messages are few, a partial redraw shows no new ones. A message that is sent after
    /// one full redraw and arrives before the next would then appear in no frame.
    private func wouldMissMessage(of present: RunState, after drawn: RunState) -> Bool {
        // The two instants are in simulated time.
        let lastRedraw = drawn.cluster.now
        let nextRedraw =
            lastRedraw + present.clock.speed.simulatedSpan(of: Self.maxWallTimeBetweenRedraws)
        return present.cluster.snapshots.contains { snapshot in
            snapshot.hasFewMessages
                && snapshot.messages.contains {
                    $0.sentAt > lastRedraw && $0.arrivesAt < nextRedraw
                }
        }
    }

    // MARK: The state of a partial redraw

    /// Returns a state with the nodes and values of `drawn`, and the messages of `present`.
    private func combining(_ drawn: RunState, withMessagesOf present: DashboardState)
        -> DashboardState
    {
        let shownValue = drawn.selection.valueOnMap
        let snapshots = zip(drawn.cluster.snapshots, present.run.cluster.snapshots).map {
            drawnSnapshot, presentSnapshot in
            drawnSnapshot.withMessagesAdvanced(to: presentSnapshot, shownValue: shownValue)
        }

        var combined = present
        combined.run.cluster.snapshot = snapshots[0]
        combined.run.cluster.rivals = Array(snapshots.dropFirst())
        restoreSharedData(from: drawn, in: &combined)
        return combined
    }

    /// Resets data that both the map and the panes read. The panes stay as they were `drawn`, and
    /// the map must agree with them.
    private func restoreSharedData(from drawn: RunState, in state: inout DashboardState) {
        state.run.cluster.details = drawn.cluster.details

        state.run.cluster.comparison = drawn.cluster.comparison
        state.run.cluster.demonstration = drawn.cluster.demonstration

        // These decide which value is shown, and how.
        state.run.selection.focus = drawn.selection.focus
        state.run.selection.isFocusOnMap = drawn.selection.isFocusOnMap
        state.run.selection.followedValue = drawn.selection.followedValue
        state.run.views.spread = drawn.views.spread

        // The mode of a race holds its results so far.
        if case .race = state.run.mode, case .race = drawn.mode { state.run.mode = drawn.mode }
    }
}
