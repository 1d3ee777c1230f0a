import Drawing
import Engine

/// Plays a run or a race frame by frame for `--print`, without a terminal or a clock.
///
/// Frame n of a recording has the playback time n / rate, and the speed converts that to simulated
/// time: at 10 frames a second and a speed of 0.25, each frame is 25 ms later in the cluster.
struct RunPlayer {
    /// The state with which playback begins.
    let initial: DashboardState

    private var speed: Speed { initial.run.clock.speed }

    /// The largest cluster whose last moments are replayed for a still picture. Larger clusters
    /// would take too long.
    private static let maxReplayedNodeCount = 2_000
    private static let replayStep = TimeSpan.milliseconds(250)
    private static let replayStepCount: Int64 = 10

    /// Returns the screen of `run` as a terminal would show it. The last 2.5 s are replayed, so
    /// that the map follows a value that has been spreading, and not the newest value.
    func screen(following run: ClusterRun) -> Canvas {
        var state = initial
        if run.scenario.nodeCount <= Self.maxReplayedNodeCount {
            var earlier = Clusters(run)
            for stepsBack in (1...Self.replayStepCount).reversed() {
                earlier.seek(to: max(.zero, run.now - Self.replayStep * stepsBack))
                state.updateState(from: &earlier, runningControlWhile: { false })
            }
        }

        state.updateState(from: Clusters(run))
        return render(state)
    }

    /// Calls `body` with each screen from `start` to `last`, at `rate` frames a second, and with
    /// its time in seconds.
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
            now = min(end, .zero + speed.clusterTime(of: .microseconds(elapsedMicroseconds)))
            if now < end { clusters.advance(to: now) } else { clusters = Clusters(last) }

            // The state keeps the value in focus from frame to frame.
            state.updateState(from: &clusters, runningControlWhile: { true })
            body(render(state), Double(elapsedMicroseconds) / 1e6)
            frame += 1
        } while now < end
    }

    /// Plays a race up to `end` or the end of its first lap, at `rate` frames a second, and calls
    /// `body` with each state and its time in seconds. Returns the last state.
    ///
    /// A lap is over when each running node has been the origin of a value.
    func race(
        _ clusters: Clusters, until end: Instant, rate: Int64,
        _ body: (_ state: DashboardState, _ time: Double) -> Void
    ) -> DashboardState {
        var state = initial
        var clusters = clusters
        state.updateState(from: clusters)

        // The race speeds up as it goes, but is always simulated in steps of one frame at its first
        // speed, so that the run stays the same. At twice that speed, a step is half a frame.
        var elapsedFrames = 0.0
        var nextFrame = 0.0
        for step in Int64(0)... {
            let now = min(
                end, .zero + speed.clusterTime(of: .microseconds(step * 1_000_000 / rate)))
            clusters.advance(to: now)
            if let notice = clusters.beginHeat(in: &state) { state.notice.show(notice, at: .now) }
            state.updateState(from: clusters)
            state.run.clock.speed =
                state.run.mode.behavior.speed(in: state) ?? state.run.clock.speed

            let isLast = now == end || !state.run.isMoving
            if elapsedFrames >= nextFrame || isLast {
                body(state, elapsedFrames / Double(rate))
                nextFrame += 1
            }
            if isLast { break }
            elapsedFrames += Double(speed.thousandths) / Double(state.run.clock.speed.thousandths)
        }
        return state
    }
}
