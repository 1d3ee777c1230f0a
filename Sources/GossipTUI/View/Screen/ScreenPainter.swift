import Drawing
import Engine

/// Draws the screen frame by frame. The whole screen is redrawn about ten times a second: that is
/// enough for reading, and the panes take most of the drawing time. In between, only the messages
/// move, so that the nodes, the caption and the panes always show the same instant.
struct ScreenPainter {
    /// The time between full redraws in seconds. It is just under 0.1 to allow for jitter.
    private static let interval = 0.09
    /// The time until the next full redraw at the usual frame rate.
    private static let longestWait = TimeSpan.milliseconds(120)

    /// The latest frame, in Unicode; nil if the next frame must be a full redraw.
    private var latest: Canvas?
    /// The state of the latest full redraw.
    @Indirect private var whole: RunState?
    /// The time of the latest full redraw, in seconds.
    private var wholeTime = 0.0

    /// Forces a full redraw of the next frame.
    mutating func invalidate() { latest = nil }

    /// Returns the picture of `state`; `time` is in seconds.
    mutating func picture(of state: DashboardState, at time: Double) -> Canvas {
        // A still screen is always redrawn in full. `take()` avoids a copy of the canvas.
        if state.run.isMoving, time - wholeTime < Self.interval, var canvas = latest.take(),
            let moved = movingOnlyMessages(of: state), Screen(state: moved).drawMotion(on: &canvas)
        {
            latest = canvas
            return canvas.shown(with: state.glyphs)
        }
        let canvas = Screen(state: state).drawing
        latest = canvas
        whole = state.run
        wholeTime = time
        return canvas.shown(with: state.glyphs)
    }

    /// Returns `state` with the nodes and values of the latest full redraw; nil if there is none,
    /// if its clusters have other links, or if a message would never be drawn.
    private func movingOnlyMessages(of state: DashboardState) -> DashboardState? {
        guard let whole else { return nil }
        let old = whole.cluster.snapshots
        let new = state.run.cluster.snapshots
        guard old.elementsEqual(new, by: { $0.neighbors == $1.neighbors }) else { return nil }

        // Few messages stay as they are until the next full redraw, which must not miss one.
        let nextRedraw = whole.cluster.now + state.run.clock.speed.clusterTime(of: Self.longestWait)
        guard !new.contains(where: { $0.hasMessage(after: whole.cluster.now, before: nextRedraw) })
        else { return nil }

        let moved = zip(old, new).map { $0.movingMessages(to: $1, focus: whole.selection.value) }
        var state = state
        state.run.cluster.snapshot = moved[0]
        state.run.cluster.rivals = Array(moved.dropFirst())
        state.run.cluster.details = whole.cluster.details
        state.run.cluster.comparison = whole.cluster.comparison
        state.run.cluster.demonstration = whole.cluster.demonstration
        state.run.selection.focus = whole.selection.focus
        state.run.selection.followedValue = whole.selection.followedValue
        state.run.views.spread = whole.views.spread
        if case .race = state.run.mode, case .race = whole.mode { state.run.mode = whole.mode }
        return state
    }
}

extension ClusterSnapshot {
    /// The largest number of messages that the eye can compare with their count on the screen.
    private static let maxCountableMessages = 24
    /// The largest number of messages among which those with the value in focus are kept apart.
    private static let maxExchangedMessages = 2_000

    /// Returns true if there are few messages in flight, and one of them is sent after `start` and
    /// arrives before `end`.
    fileprivate func hasMessage(after start: Instant, before end: Instant) -> Bool {
        messages.count <= Self.maxCountableMessages
            && messages.contains { $0.sentAt > start && $0.arrivesAt < end }
    }

    /// Returns this snapshot with the time and the messages of a later snapshot, as far as they
    /// agree with the rest. A message that has delivered the value in focus waits at its receiver.
    fileprivate func movingMessages(to later: ClusterSnapshot, focus: ValueID?) -> ClusterSnapshot {
        var moved = self
        moved.now = later.now
        guard messages.count > Self.maxCountableMessages else { return moved }
        moved.messages = later.messages
        if let focus, spread(of: focus)?.holderCount != later.spread(of: focus)?.holderCount {
            // Among so many, nobody misses the newest, and sorting them out would take long.
            guard messages.count <= Self.maxExchangedMessages else {
                moved.messages = messages
                return moved
            }
            moved.messages.removeAll { $0.content.carries(focus) }
            moved.messages += messages.filter { $0.content.carries(focus) }
        }
        return moved
    }
}
