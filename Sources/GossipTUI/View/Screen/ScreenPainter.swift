import Drawing
import Engine

/// Draws the screen frame by frame. The whole screen is redrawn about ten times a second: that is
/// enough for reading, and the panes take most of the drawing time. In between, only the messages
/// move, so that the nodes, the caption and the panes always show the same instant.
///
///     frames     F  m  m  m  m  F  m  m  m  m  F      F: a full redraw, of the present state
///                └─ about 0.1 s ┘                     m: the same canvas, with the messages moved
struct ScreenPainter {
    /// The time between full redraws in seconds. It is just under 0.1 to allow for jitter.
    private static let fullRedrawInterval = 0.09
    /// The longest time between full redraws at the usual frame rate. It exceeds the interval,
    /// because a redraw waits for the next frame.
    private static let longestWait = TimeSpan.milliseconds(120)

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
        // While the simulated time stands still, each frame is a full redraw. `take()` moves the
        // canvas out of `latest`, so that drawing on it does not copy it.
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

        // While there are few messages, the frames between full redraws show no new messages (see
        // `movingMessages`). A message that is sent after one full redraw and arrives before the
        // next would never be seen, so it forces a full redraw now.
        let nextRedraw = drawn.cluster.now + state.run.clock.speed.clusterTime(of: Self.longestWait)
        let wouldMissMessage = new.contains {
            $0.hasFewMessages
                && $0.hasMessage(sentAfter: drawn.cluster.now, arrivingBefore: nextRedraw)
        }
        guard !wouldMissMessage else { return nil }

        // The first snapshot is that of the user's cluster. Any others are its rivals in a race.
        let moved = zip(old, new).map { drawnSnapshot, present in
            drawnSnapshot.movingMessages(to: present, shownValue: drawn.selection.value)
        }
        var state = state
        state.run.cluster.snapshot = moved[0]
        state.run.cluster.rivals = Array(moved.dropFirst())

        // The panes stay as they were drawn, and the picture must agree with them. So restore the
        // measurements, and the choice of the value on the map, whether the dashboard has made it
        // (`focus`) or the user (`followedValue`).
        state.run.cluster.details = drawn.cluster.details
        state.run.cluster.comparison = drawn.cluster.comparison
        state.run.cluster.demonstration = drawn.cluster.demonstration
        state.run.selection.focus = drawn.selection.focus
        state.run.selection.followedValue = drawn.selection.followedValue
        state.run.views.spread = drawn.views.spread
        // The mode of a race holds its results so far.
        if case .race = state.run.mode, case .race = drawn.mode { state.run.mode = drawn.mode }
        return state
    }
}

extension ClusterSnapshot {
    /// The largest number of messages that the eye can compare with their count on the screen.
    private static let maxCountableMessages = 24
    /// The largest number of messages that `movingMessages` searches for the shown value.
    private static let maxSearchedMessages = 2_000

    /// True if the user could count the messages in flight.
    fileprivate var hasFewMessages: Bool { messages.count <= Self.maxCountableMessages }

    fileprivate func hasMessage(sentAfter start: Instant, arrivingBefore end: Instant) -> Bool {
        messages.contains { $0.sentAt > start && $0.arrivesAt < end }
    }

    /// Returns this snapshot with the time of a `later` snapshot, which moves its messages along
    /// their links. It also takes over the later messages, as far as they agree with the nodes and
    /// the counts that stay on the screen. `shownValue` is the value whose holders the map lights.
    fileprivate func movingMessages(to later: ClusterSnapshot, shownValue: ValueID?)
        -> ClusterSnapshot
    {
        var moved = self
        moved.now = later.now

        // 1. Few messages stay the same, or the user would see that their count is wrong.
        if hasFewMessages { return moved }

        // 2. If the shown value has as many holders as before, the later messages fit the nodes.
        guard let shownValue,
            spread(of: shownValue)?.holderCount != later.spread(of: shownValue)?.holderCount
        else {
            moved.messages = later.messages
            return moved
        }

        // 3. Searching very many messages would take long, and nobody misses the newest of them.
        guard messages.count <= Self.maxSearchedMessages else { return moved }

        // 4. The value has reached nodes that are not lit yet. Keep the old messages with that
        // value, so that they wait at those nodes until the next full redraw. Replace the others.
        moved.messages = later.messages
        moved.messages.removeAll { $0.content.carries(shownValue) }
        moved.messages += messages.filter { $0.content.carries(shownValue) }
        return moved
    }
}
