import Drawing
import Engine

/// Plays a run or a race frame by frame for `--print`, without a terminal or a clock.
///
/// Frame n of a recording has the playback time n / rate, and the speed converts that to simulated
/// time: at 10 frames a second and a speed of 0.25, each frame is 25 ms later in the cluster.
///
/// The control run of a `Comparison` must catch up before a state is drawn.
struct RunPlayer {
    let initial: DashboardState

    private var initialSpeed: Speed { initial.run.clock.speed }

    /// The largest cluster whose last moments are replayed for a still picture. Larger clusters
    /// would take too long.
    private static let maxReplayedNodeCount = 2_000
    private static let replayStep = TimeSpan.milliseconds(250)
    private static let replayStepCount: Int64 = 10

    // MARK: A single run

    /// Returns the screen of `run` as a terminal would show it.
    ///
    /// The map stays with one value from frame to frame while that value spreads, so its choice
    /// depends on earlier frames. Unless the cluster is large, the state therefore first sees the
    /// last 2.5 s of the run, in steps.
    func screen(following run: ClusterRun) -> Canvas {
        var state = initial
        if run.scenario.nodeCount <= Self.maxReplayedNodeCount {
            var earlier = Clusters(run)
            for stepsBack in (1...Self.replayStepCount).reversed() {
                earlier.seek(to: max(.zero, run.now - Self.replayStep * stepsBack))
                // This state is not drawn, so it needs no control run.
                state.updateState(from: &earlier, runningControlWhile: { false })
            }
        }

        state.updateState(from: Clusters(run))
        return render(state)
    }

    /// Calls `body` with each screen of a run, at `rate` frames a second, and with its time in
    /// seconds. `start` is the run at time 0, and `last` is the same run at the final screen.
    func forEachScreen(
        from start: ClusterRun, to last: ClusterRun, rate: Int64,
        _ body: (_ screen: Canvas, _ time: Double) -> Void
    ) {
        let end = last.now
        var clusters = Clusters(start)
        var state = initial
        var frame: Int64 = 0
        var now = Instant.zero
        repeat {
            let elapsedMicroseconds = frame * 1_000_000 / rate
            now = min(end, simulatedTime(ofFrame: frame, rate: rate))
            if now < end {
                clusters.advance(to: now)
            } else {
                // Several events may have the time `end`, and `last` may have run only some of
                // them. So the final screen shows `last` itself.
                clusters = Clusters(last)
            }

            state.updateState(from: &clusters, runningControlWhile: { true })
            body(render(state), Double(elapsedMicroseconds) / 1e6)
            frame += 1
        } while now < end
    }

    // MARK: A race

    /// Plays a race up to `end` or until it pauses, at `rate` frames a second, and calls `body`
    /// with each state and its time in seconds. Returns the last state.
    ///
    /// The race may speed up as it goes. So that the run does not depend on that, it is simulated
    /// in equal *steps*, each as long as a frame at the initial speed. At a higher speed, a step
    /// takes less than a frame of the recording, and not every step is passed to `body`:
    ///
    ///     step             0    1    2    3    4    5    6
    ///     speed            1x   1x   2x   2x   2x   2x   2x
    ///     elapsedFrames    0    1    2    2.5  3    3.5  4
    ///     passed to body   yes  yes  yes  no   yes  no   yes
    func race(
        _ clusters: Clusters, until end: Instant, rate: Int64,
        _ body: (_ state: DashboardState, _ time: Double) -> Void
    ) -> DashboardState {
        var state = initial
        var clusters = clusters
        state.updateState(from: clusters)

        // The position in the recording, in frames, and the number of frames passed to `body`.
        var elapsedFrames = 0.0
        var shownFrameCount = 0
        for step in Int64(0)... {
            let now = min(end, simulatedTime(ofFrame: step, rate: rate))
            advanceRace(&clusters, &state, to: now)

            let hasStopped = !state.run.isClockRunning
            let isLast = now == end || hasStopped
            let isFrameDue = elapsedFrames >= Double(shownFrameCount)
            if isFrameDue || isLast {
                body(state, elapsedFrames / Double(rate))
                shownFrameCount += 1
            }
            if isLast { break }

            // At twice the initial speed, for example, the next step takes half a frame.
            let currentSpeed = state.run.clock.speed
            elapsedFrames += Double(initialSpeed.thousandths) / Double(currentSpeed.thousandths)
        }
        return state
    }

    /// Simulates a race up to `now`, starts its next value if that is due, and updates `state`,
    /// including its speed.
    private func advanceRace(
        _ clusters: inout Clusters, _ state: inout DashboardState, to now: Instant
    ) {
        clusters.advance(to: now)
        if let notice = clusters.beginHeatIfDue(in: &state) { state.notice.show(notice, at: .now) }
        state.updateState(from: clusters)
        if let automaticSpeed = state.run.mode.behavior.speed(in: state) {
            state.run.clock.speed = automaticSpeed
        }
    }

    private func simulatedTime(ofFrame frame: Int64, rate: Int64) -> Instant {
        .zero + initialSpeed.simulatedSpan(of: .microseconds(frame * 1_000_000 / rate))
    }
}
