/// The results that only a simulation adds to a report, such as why values are missing, what the
/// protocol says of itself, and why the run ended.
///
/// A *run until convergence* (`endsAtConvergence`) spreads one value and ends when the gossip does.
/// Normally only its *live* nodes, those that are not down, must get the value
/// (`convergesOnLiveNodes`). A *partial* run was stopped early, for example by its script.
extension RunReport {
    /// Returns the report with the results that only the simulation of `cluster` knows.
    ///
    /// - Parameters:
    ///   - states: The state of each value, such as in flight or blocked by a fault.
    ///   - measurements: The measurements of the run, if they were collected outside the cluster.
    func addingSimulationResults(
        of cluster: SimulatedCluster, _ states: ValueStates, _ measurements: Measurements? = nil
    ) -> RunReport {
        var report = self
        report.scriptResult = cluster.scriptResult
        report.eventCount = cluster.eventCount

        report.addMissingValues(states, in: cluster)
        report.addProtocolReport(of: cluster)
        report.correctRounds()  // Reads `protocolReport`.
        report.addEnding(of: cluster)  // Reads `missingValues`.
        report.addForcedHealing(of: cluster, measurements)
        return report
    }

    /// Adds the values that are missing, and the facts that may explain why.
    private mutating func addMissingValues(_ states: ValueStates, in cluster: SimulatedCluster) {
        missingValues = states.incompleteCountsByState

        // Choose the example that most clearly shows a failure:
        // 1. A value that the checker calls lost. In a partial run, it may merely be in flight.
        // 2. A stranded value: it has stopped spreading, is blocked, or waits for a repair.
        // 3. Any missing value.
        let lost = isPartial ? nil : workload.lost.first
        let stranded = states.incomplete.first(where: \.state.isStranded)?.value
        let anyMissing = states.incomplete.first?.value
        exampleMissingValue = lost ?? stranded ?? anyMissing

        let hasIncompleteValues = !propagation.incomplete.isEmpty
        hasQueuedValues = hasIncompleteValues && cluster.simulation.hasQueuedValues
        if hasIncompleteValues { timerDueAfterEnd = cluster.timerDueAfterEnd }
    }

    /// Adds what the protocol reports about itself, if it has a monitor that inspects its nodes.
    private mutating func addProtocolReport(of cluster: SimulatedCluster) {
        guard let monitor = cluster.simulation.convergence.monitor else { return }

        var monitored = cluster.simulation.monitoredCluster(cluster.nodes)
        monitored.broadcastCount = traffic.broadcastCount
        monitored.disseminationCount = traffic.serverSendCount - traffic.repairSendCount
        protocolReport = monitor.report(on: monitored)
        protocolReport.name = monitored.broadcastProtocol.rule.name
    }

    /// Corrects `epidemic.rounds` in the two cases where its initial value, the number of gossip
    /// rounds until all live nodes had a value, is not the number of rounds until convergence.
    private mutating func correctRounds() {
        let hasFailedToConverge =
            scenario.convergesOnLiveNodes && !isPartial && !propagation.incomplete.isEmpty
        if hasFailedToConverge {
            // All live nodes may have had the value once, before one of them restarted without it.
            epidemic.rounds = nil
        } else if let progress = protocolReport.progress {
            // A protocol with a goal of its own, such as push-sum, counts the rounds to that goal.
            epidemic.rounds = progress.rounds.map(Double.init)
        }
    }

    /// Adds the reason why a run until convergence has ended.
    private mutating func addEnding(of cluster: SimulatedCluster) {
        guard scenario.endsAtConvergence, !isPartial else { return }
        epidemic.ending = cluster.simulation.convergence.ending ?? endingAtLimit(of: cluster)
    }

    /// Returns the ending of a run until convergence that went on until its time limit. The value
    /// may still have reached all nodes or died out, for example if only redundant copies kept the
    /// run going.
    private func endingAtLimit(of cluster: SimulatedCluster) -> RunEnding {
        let broadcastProtocol = cluster.simulation.currentScenario.broadcastProtocol

        // We can tell the ending only if converging means that all live nodes have the value.
        let hasOwnGoal = broadcastProtocol.traits.goal != nil
        guard scenario.convergesOnLiveNodes, !hasOwnGoal else { return .limit }

        if propagation.completeCount > 0 && propagation.incomplete.isEmpty { return .converged }

        let hasDiedOut =
            !broadcastProtocol.hasFullLossRepair && missingValues.allSatisfy(\.state.hasStopped)
        return hasDiedOut ? .diedOut : .limit
    }

    /// Adds the warning that values may have got through only thanks to *forced healing*: when its
    /// clients stop, a run normally ends the faults that are still active.
    private mutating func addForcedHealing(
        of cluster: SimulatedCluster, _ measurements: Measurements?
    ) {
        guard let healingTime = cluster.simulation.convergence.forcedHealingTime else { return }
        let ledger = (measurements ?? cluster.simulation.measurements).ledger

        // Count all values that were spreading at `healingTime` and reached all live nodes later.
        // The count is 0 if none was overdue (unusually old), since nothing then points to a fault.
        let valueCount = ledger.spreadingCountIfAnyOverdue(at: healingTime)
        if valueCount > 0 { forcedHealing = (instant: healingTime, valueCount: valueCount) }
    }
}

extension SimulatedCluster {
    /// The report on the run so far. The cluster must have been created with `isTraceMeasured`.
    var report: RunReport {
        let states = valueStates
        var report = RunReport(
            on: simulation.measurements,
            workload: simulation.measurements.workload(in: simulation.holdings),
            of: simulation.initialScenario, digest: simulation.digest.value, at: now, in: phase
        ).addingSimulationResults(of: self, states)
        if simulation.isObserved {
            report.valueCost = valueCost(of: report.traffic, since: .zero, states)
        }
        return report
    }
}
