import Drawing
import Engine

/// Keeping the screen in step with *real nodes*: programs under test, which run in place of
/// simulated nodes.
///
/// The tester may control the programs' clocks. The nodes are then *paced*: they slow down and
/// pause with playback. Other real nodes run in real time. A *mistake* is wrong behaviour that the
/// tester has found in a node.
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
        let screenKeepsUp = isPaced || playsAtLeastRealTime
        let mistakes = clusters.first.fetchRealNodeEvents(isFollowing: screenKeepsUp)

        // A finished run is repeated if its verdict is in doubt. For example, the control of the
        // clocks (through `ptrace`) can itself make a correct program fail.
        if let (rerun, notice) = clusters.first.restartNodesIfVerdictIsInDoubt() {
            show(rerun, notice: notice)
            return
        }
        respond(toMistakes: mistakes)
        if !isPaced { limitSpeedToRealTime() }
    }

    /// Passes the playback speed on to the nodes, except during a step or a seek, which has none.
    private mutating func setSpeedOfPacedNodes() {
        guard let speed = state.run.speedOfNodes else { return }
        clusters.first.realCluster?.setSpeed(
            thousandthsOfRealTime: speed, stopAtMistake: state.run.clock.stopsAtMistake)
    }

    /// Replaces the run on the screen with `rerun`. The `notice` tells the user why.
    private mutating func show(_ rerun: any RealRun, notice: String) {
        clusters = Clusters(ClusterRun(rerun))
        state.run = state.run.forNewRun(rerun.recording.scenario)
        announce(.long(notice))
    }

    /// Announces the first of the nodes' new `mistakes`, unless the pane with the verdict is on the
    /// screen. Pauses playback if the nodes have stopped at a mistake.
    private mutating func respond(toMistakes mistakes: [String]) {
        var showsVerdictPane: Bool { ScreenLayout(state).hasFrame(for: .challenge) }
        let mistake = mistakes.isEmpty || showsVerdictPane ? nil : mistakes.first

        let hasStopped = clusters.first.hasJustStoppedAtMistake
        if hasStopped { state.run.clock.playback = .paused }

        let advice = hasStopped ? RealNodes.adviceAfterStop(state.keys) : nil
        let parts = [mistake, advice].compactMap(\.self)
        if !parts.isEmpty { announce(.long(parts.joined(separator: " · "))) }
    }

    /// Slows playback to real time once it has caught up with running nodes, which it cannot pass.
    private mutating func limitSpeedToRealTime() {
        let hasCaughtUp = clusters.first.hasRunningPrograms && !state.run.cluster.isRewound
        let isFasterThanRealTime = state.run.clock.speed.thousandths > Speed.realTime.thousandths
        if hasCaughtUp, isFasterThanRealTime { state.run.clock.speed = .realTime }
    }
}
