import Drawing
import Engine

/// Starting a new run, for a change that the present run cannot show.
///
/// Most changes are applied to the present run. A single simulated cluster starts again in two
/// cases:
///
/// * The run gets a new topology or batch interval, and is to end in a verdict. Each setting should
///   be judged in a run of its own.
/// * The run cannot take a new topology midway, as `chooseRunForTopology` decides.
///
/// Real nodes get a new topology at once, to show how they cope.
///
/// `perform` first asks `chooseRun`. For a new run, it then calls `prepareNewRun`, which resets the
/// screen's state, and `restart(as:after:)`, which replaces the clusters.
extension DashboardModel {
    enum RunChoice {
        /// The present run continues. `drainedCopy` is nil if the choice did not need a drain.
        case presentRun(drainedCopy: DrainedClusters? = nil)
        case newRun
    }

    func chooseRun(for commands: [ClusterCommand]) -> RunChoice {
        // Some modes, such as a race or a lesson, do not let a change start a new run.
        guard state.run.mode.traits.mayBroadcastOrStartNewRun, state.run.cluster.isSingleSimulation
        else { return .presentRun() }

        let wanted = clusters.first.scenario.applying(commands)
        let difference = ScenarioDifference(from: clusters.first.scenario, to: wanted)

        if difference.changesTopology {
            return restartsForVerdict ? .newRun : chooseRunForTopology()
        }

        // After a rewind, a new batch interval continues the present run from the moment shown.
        guard difference.changesBatches, !state.run.cluster.isRewound else { return .presentRun() }
        return restartsForVerdict ? .newRun : .presentRun()
    }

    private var restartsForVerdict: Bool {
        // A run may be judged as it goes, but have no time limit at which its verdict is final.
        let hasTimeLimit = clusters.first.scenario.workload.timeLimit != nil
        let endsInVerdict = state.getsVerdict && hasTimeLimit
        // A new run would end a fault that the user has started.
        return endsInVerdict && !state.run.cluster.snapshot.hasFaultByCommand
    }

    /// Decides whether the present run can show a new topology, by the first rule that applies.
    private func chooseRunForTopology() -> RunChoice {
        let present = clusters.first.scenario
        if state.run.cluster.isOver { return .newRun }

        // If the protocol does not use the topology, the change cannot disturb any value.
        if state.run.cluster.snapshot.isTopologyUnused { return .presentRun() }

        // The code of a protocol file may have stored its neighbours, and would keep using them.
        if state.run.cluster.snapshot.runsProtocolFile { return .newRun }

        // A run that ends once its value has spread has no second value to show the new topology.
        if present.endsAtConvergence { return .newRun }

        // A flood whose links change midway can miss nodes, but this protocol repairs such losses.
        if present.broadcastProtocol.hasFullLossRepair { return .presentRun() }

        // A large cluster is not run on until its values have arrived, and a copy would be slow.
        if state.run.cluster.snapshot.isTooLargeToDrain { return .newRun }

        // Otherwise the values in flight must arrive first. That can fail, so try it on a copy. The
        // commands may be applied to that copy, so round its time as for any command.
        var trial = clusters
        trial.advanceToRoundedTime(of: state)
        guard let drainedCopy = DrainedClusters(trial) else { return .newRun }
        return .presentRun(drainedCopy: drainedCopy)
    }

    // MARK: Starting the new run

    /// Resets the screen's state for a new run with the settings of `commands`, and says so in
    /// `notice`. Returns the run's scenario, for `restart(as:after:)`.
    mutating func prepareNewRun(for commands: [ClusterCommand], notice: inout Notice) -> Scenario {
        let wanted = clusters.first.scenario.applying(commands)
        let difference = ScenarioDifference(from: clusters.first.scenario, to: wanted)

        let antiEntropy = antiEntropyToSwitchOn(for: commands, leadingTo: wanted)
        let scenario = antiEntropy?.scenario ?? wanted

        if difference.changesTopology, !scenario.broadcastProtocol.usesTopology {
            notice.add("a new run, but the nodes do not use its links")
        } else {
            notice.add(restartsForVerdict ? "a new run, for its own verdict" : "a new run")
        }
        notice.add(antiEntropy?.clause)
        notice.add("\(state.keys.label(for: .run(.returnToPrevious))) goes back")

        let staysPaused = state.run.clock.playback == .paused && !clusters.isOver
        // The user is still exploring the same cluster, so keep, say, the topologies tried so far.
        state.run = state.run.forNewRun(scenario, keepsExploration: true)
        if staysPaused { state.run.clock.playback = .paused }
        return scenario
    }

    /// Starts a new run of `scenario`. If its topology differs from that of the `previous` run, a
    /// value may be broadcast to show the difference.
    mutating func restart(as scenario: Scenario, after previous: RunState) {
        clusters = Clusters(clusters.first.restarted(as: scenario))
        let difference = ScenarioDifference(from: previous.cluster.snapshot.scenario, to: scenario)
        guard difference.changesTopology else { return }

        if difference.replacesTopology {
            startValueForComparison()
        } else {
            repeatShownValue(of: previous, under: scenario.workload)
        }
    }
}
