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
/// rest of the canvas, such as its count of the messages in flight.
struct ScreenPainter {
    /// The wall-clock seconds between full redraws: just under 0.1, to allow for jitter.
    private static let fullRedrawInterval = 0.09
    /// The longest wall-clock time between full redraws at the usual frame rate. It exceeds
    /// `fullRedrawInterval`, because a redraw waits for the next frame.
    private static let maxWallTimeBetweenRedraws = TimeSpan.milliseconds(120)

    /// The latest frame, in Unicode; nil if the next frame must be a full redraw.
    private var latest: Canvas?
    /// The state of the latest full redraw. `@Indirect` stores this large value on the heap.
    @Indirect private var fullRedrawState: RunState?
    /// The time of the latest full redraw, in seconds.
    private var fullRedrawTime = 0.0

    /// Forces a full redraw of the next frame.
    mutating func invalidate() { latest = nil }

    /// Returns the picture of `state`; `time` is in seconds.
    mutating func picture(of state: DashboardState, at time: Double) -> Canvas {
        let canvas = partialRedraw(of: state, at: time) ?? fullRedraw(of: state, at: time)
        latest = canvas
        return canvas.shown(with: state.glyphs)
    }

    private mutating func fullRedraw(of state: DashboardState, at time: Double) -> Canvas {
        fullRedrawState = state.run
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
        guard var canvas = latest.take(), let moved = movingOnlyMessages(of: state) else {
            return nil
        }
        let isDrawn = Screen(state: moved).redrawClusters(on: &canvas)
        return isDrawn ? canvas : nil
    }

    /// Returns `state` with the nodes and values of the latest full redraw; nil if there is none,
    /// if its clusters have other links, or if it could not show a short-lived message.
    private func movingOnlyMessages(of state: DashboardState) -> DashboardState? {
        guard let drawn = fullRedrawState else { return nil }
        let old = drawn.cluster.snapshots
        let new = state.run.cluster.snapshots
        guard old.elementsEqual(new, by: { $0.neighbors == $1.neighbors }) else { return nil }

        // The two instants are in simulated time.
        let lastRedraw = drawn.cluster.now
        let nextRedraw =
            lastRedraw + state.run.clock.speed.simulatedSpan(of: Self.maxWallTimeBetweenRedraws)
        if wouldMissMessage(in: new, between: lastRedraw, and: nextRedraw) { return nil }

        let shownValue = drawn.selection.value
        let moved = zip(old, new).map { drawnSnapshot, present in
            drawnSnapshot.withMessagesAdvanced(to: present, shownValue: shownValue)
        }

        // The first snapshot is that of the user's cluster. Any others are its rivals in a race.
        var state = state
        state.run.cluster.snapshot = moved[0]
        state.run.cluster.rivals = Array(moved.dropFirst())
        restoreSharedData(from: drawn, in: &state)
        return state
    }

    /// Resets data that both the map and the panes read. The panes stay as they were `drawn`, and
    /// the map must agree with them.
    private func restoreSharedData(from drawn: RunState, in state: inout DashboardState) {
        state.run.cluster.details = drawn.cluster.details
        state.run.cluster.comparison = drawn.cluster.comparison
        state.run.cluster.demonstration = drawn.cluster.demonstration

        // These decide which value is shown, and how.
        state.run.selection.focus = drawn.selection.focus
        state.run.selection.followedValue = drawn.selection.followedValue
        state.run.views.spread = drawn.views.spread

        // The mode of a race holds its results so far.
        if case .race = state.run.mode, case .race = drawn.mode { state.run.mode = drawn.mode }
    }

    /// Returns true if a message that is now in flight needs a full redraw to be seen at all.
    ///
    /// While the messages are few, a partial redraw shows no new ones. A message that is sent after
    /// one full redraw and arrives before the next would then appear in no frame.
    private func wouldMissMessage(
        in snapshots: [ClusterSnapshot], between lastRedraw: Instant, and nextRedraw: Instant
    ) -> Bool {
        snapshots.contains { present in
            present.hasFewMessages
                && present.messages.contains { $0.sentAt > lastRedraw && $0.arrivesAt < nextRedraw }
        }
    }
}
