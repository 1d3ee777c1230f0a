import Drawing
import Engine

/// Draws the screen frame by frame. The whole screen is redrawn about ten times a second: that is
/// enough for reading, and the panes take most of the drawing time. In between, only the messages
/// move, so that the nodes, the caption and the panes always show the same instant.
struct ScreenPainter {
    /// The time between full redraws in seconds. It is just under 0.1 to allow for jitter.
    private static let fullRedrawInterval = 0.09
    /// The time until the next full redraw at the usual frame rate.
    private static let longestWait = TimeSpan.milliseconds(120)

    /// The latest frame, in Unicode; nil if the next frame must be a full redraw.
    private var latest: Canvas?
    /// The state of the latest full redraw.
    @Indirect private var fullRedrawState: RunState?
    /// The time of the latest full redraw, in seconds.
    private var fullRedrawTime = 0.0

    /// Forces a full redraw of the next frame.
    mutating func invalidate() { latest = nil }

    /// Returns the picture of `state`; `time` is in seconds.
    mutating func picture(of state: DashboardState, at time: Double) -> Canvas {
        // A still screen is always redrawn in full. `take()` avoids a copy of the canvas.
        let mayMoveOnlyMessages =
            state.run.isMoving && time - fullRedrawTime < Self.fullRedrawInterval
        if mayMoveOnlyMessages, var canvas = latest.take(),
            let moved = movingOnlyMessages(of: state)
        {
            let isDrawn = Screen(state: moved).drawMotion(on: &canvas)
            if isDrawn {
                latest = canvas
                return canvas.shown(with: state.glyphs)
            }
        }

        let canvas = Screen(state: state).drawing
        latest = canvas
        fullRedrawState = state.run
        fullRedrawTime = time
        return canvas.shown(with: state.glyphs)
    }

    /// Returns `state` with the nodes and values of the latest full redraw; nil if there is none,
    /// if its clusters have other links, or if a message would never be drawn.
    private func movingOnlyMessages(of state: DashboardState) -> DashboardState? {
        guard let drawn = fullRedrawState else { return nil }
        let old = drawn.cluster.snapshots
        let new = state.run.cluster.snapshots
        guard old.elementsEqual(new, by: { $0.neighbors == $1.neighbors }) else { return nil }

        // While there are few messages, no new message appears between two full redraws. One that
        // is sent and arrives between them would never be seen.
        let nextRedraw = drawn.cluster.now + state.run.clock.speed.clusterTime(of: Self.longestWait)
        let wouldMissMessage = new.contains {
            $0.hasMessage(after: drawn.cluster.now, before: nextRedraw)
        }
        guard !wouldMissMessage else { return nil }

        let moved = zip(old, new).map { $0.movingMessages(to: $1, focus: drawn.selection.value) }
        var state = state
        state.run.cluster.snapshot = moved[0]
        state.run.cluster.rivals = Array(moved.dropFirst())

        // The picture must agree with the panes, which stay as they were drawn.
        state.run.cluster.details = drawn.cluster.details
        state.run.cluster.comparison = drawn.cluster.comparison
        state.run.cluster.demonstration = drawn.cluster.demonstration
        state.run.selection.focus = drawn.selection.focus
        state.run.selection.followedValue = drawn.selection.followedValue
        state.run.views.spread = drawn.views.spread
        if case .race = state.run.mode, case .race = drawn.mode { state.run.mode = drawn.mode }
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

    /// Returns this snapshot with the time of a later snapshot, and with those of its messages that
    /// agree with the nodes and counts on the screen. The first rule that applies decides:
    ///
    /// 1. If the messages are few enough to be counted, they stay the same, and only move on.
    /// 2. If the number of nodes that hold the value in focus is the same, all messages are
    ///    replaced.
    /// 3. Otherwise the messages with that value stay, so that one that has delivered it waits at
    ///    its receiver. The others are replaced, unless there are too many to sort out.
    fileprivate func movingMessages(to later: ClusterSnapshot, focus: ValueID?) -> ClusterSnapshot {
        var moved = self
        moved.now = later.now
        guard messages.count > Self.maxCountableMessages else { return moved }

        guard let focus, spread(of: focus)?.holderCount != later.spread(of: focus)?.holderCount
        else {
            moved.messages = later.messages
            return moved
        }

        // Among so many, nobody misses the newest, and sorting them out would take long.
        guard messages.count <= Self.maxExchangedMessages else { return moved }
        moved.messages = later.messages
        moved.messages.removeAll { $0.content.carries(focus) }
        moved.messages += messages.filter { $0.content.carries(focus) }
        return moved
    }
}
