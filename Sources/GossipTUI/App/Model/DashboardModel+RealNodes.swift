import Drawing
import Engine

/// Keeping the screen in step with *real nodes*: programs under test, which run in place of
/// simulated nodes.
///
/// *Paced* nodes run at the speed of the screen. Other real nodes run in real time.
extension DashboardModel {
    /// Sets the speed of paced nodes, and fetches the new events of real nodes. Call it once for
    /// each frame.
    mutating func synchronizeRealNodes() {
        let isPaced = clusters.first.hasPacedNodes
        if isPaced { setSpeedOfPacedNodes() }

        // In slow motion or in a pause, the screen falls behind nodes that are not paced.
        let screenClock = state.run.clock
        let playsAtLeastRealTime =
            screenClock.playback == .playing && screenClock.speed.isAtLeastRealTime
        let keepsUp = isPaced || playsAtLeastRealTime
        let mistakes = clusters.first.fetchRealNodeEvents(isFollowing: keepsUp)

        if switchToRerunIfDue() { return }
        respond(toMistakes: mistakes)
        if !isPaced { limitSpeedToRealTime() }
    }

    /// Passes the playback speed on to the nodes, except during a step or a seek, which has none.
    private mutating func setSpeedOfPacedNodes() {
        guard let speed = state.run.speedOfNodes else { return }
        clusters.first.realCluster?.run(
            atThousandths: speed, stopAtMistake: state.run.clock.stopsAtMistake)
    }

    /// Starts the programs again and shows their new run, if the finished run cannot be judged, as
    /// when the control of their clocks may have made them fail. Returns true if it has done so.
    private mutating func switchToRerunIfDue() -> Bool {
        guard let (rerun, notice) = clusters.first.nodes?.repeated() else { return false }

        clusters = Clusters(ClusterRun(rerun))
        state.run = state.run.forNewRun(rerun.recording.scenario)
        announce(.long(notice))
        return true
    }

    /// Announces the first of the nodes' new `mistakes`, unless the pane with the verdict is on the
    /// screen. Pauses playback if the nodes have stopped at a mistake.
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
