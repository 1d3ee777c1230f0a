import Drawing
import Engine

/// Keeping the screen in step with *real nodes*: programs under test, which run in place of
/// simulated nodes.
///
/// The *tester* is the part of this program that starts those programs, and checks their behaviour.
/// *Paced* nodes run at the speed of the screen, and other real nodes run in real time. The model
/// calls `synchronizeRealNodes()` for each frame.
extension DashboardModel {
    /// Sets the speed of paced nodes to the playback speed, and fetches the new events of real
    /// nodes.
    mutating func synchronizeRealNodes() {
        let isPaced = clusters.first.hasPacedNodes
        // `speedOfNodes` is nil during a step or a seek, which sets no speed.
        if isPaced, let speed = state.run.speedOfNodes {
            clusters.first.realCluster?.run(
                atThousandths: speed, stopAtMistake: state.run.clock.stopsAtMistake)
        }

        // If the screen shows the latest moment, it *follows* the nodes: it moves on to their new
        // events. It can do so if the nodes are paced, or if it plays at least in real time. In
        // slow motion or in a pause, it falls behind nodes that are not paced.
        let isRealTime =
            state.run.clock.playback == .playing && state.run.clock.speed.isAtLeastRealTime
        let mistakes = clusters.first.fetchRealNodeEvents(isFollowing: isPaced || isRealTime)

        // A finished run may need a second attempt. For example, the tester controls the nodes'
        // clocks by tracing their processes, and the tracing itself may have made them fail. In
        // that case `repeated()` starts the programs again, and the screen switches to the new run.
        // In all other frames, it does nothing and returns nil.
        if let (nodes, notice) = clusters.first.nodes?.repeated() {
            clusters = Clusters(ClusterRun(nodes))
            state.run = state.run.forNewRun(nodes.recording.scenario)
            return announce(.long(notice))
        }

        respond(toMistakes: mistakes)
        if !isPaced { limitSpeedToRealTime() }
    }

    /// Announces the first of the new `mistakes` that the tester has found in real nodes, unless
    /// the pane with the verdict is on the screen. Pauses playback if the nodes have stopped at a
    /// mistake.
    private mutating func respond(toMistakes mistakes: [String]) {
        var showsVerdictPane: Bool { ScreenLayout(state).hasFrame(for: .challenge) }
        let mistake = mistakes.isEmpty || showsVerdictPane ? nil : mistakes.first

        let hasStopped = clusters.first.nodes?.hasStopped ?? false
        if hasStopped { state.run.clock.playback = .paused }

        let advice = hasStopped ? RealNodes.adviceAfterStop(state.keys) : nil
        let parts = [mistake, advice].compactMap(\.self)
        if !parts.isEmpty { announce(.long(parts.joined(separator: " · "))) }
    }

    /// Slows playback to real time once it has caught up with running nodes, which it cannot pass.
    private mutating func limitSpeedToRealTime() {
        let hasCaughtUp = clusters.first.hasRunningNodes && !state.run.cluster.isRewound
        let isFasterThanRealTime = state.run.clock.speed.thousandths > Speed.realTime.thousandths
        if hasCaughtUp, isFasterThanRealTime { state.run.clock.speed = .realTime }
    }
}
