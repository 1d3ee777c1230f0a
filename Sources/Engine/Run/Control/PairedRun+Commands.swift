/// The routing of the user's commands to the two sides of a `PairedRun`, which measures the effect
/// of a `change` of settings. The *changed* side gets every command. The *baseline* gets those that
/// leave its old setting in place, such as faults.
///
/// Before the change, both sides get the same commands. From the change on, the baseline gets the
/// `counterpart` of each, if there is one.
extension PairedRun {
    /// Applies `command`, which has `index` in the history of the run.
    mutating func apply(_ command: LiveCommand, at index: Int) {
        changed.apply(command)
        if index < change.commandIndices.lowerBound {
            baseline.apply(command)
            return
        }

        if let counterpart = counterpart(of: command) { baseline.apply(counterpart) }
        expectNewValue()

        // A broadcast only adds a value. The rest concerns commands that alter the cluster.
        if case .broadcast = command { return }

        // The forecast of the costs may take only so much `work`. A long partition wastes that on
        // values that are not compared, and this command may be the one that heals it.
        costForecast.renewWorkAllowance(workSoFar: work)

        let isLastOfChange = index == change.commandIndices.upperBound - 1
        if isLastOfChange {
            synchronizeSides()
            beginRecording()
        }
    }

    /// Returns the command that the baseline gets in place of `command`; nil if it gets none.
    private mutating func counterpart(of command: LiveCommand) -> LiveCommand? {
        switch command {
        // The baseline has no clients of its own. It repeats the requests of the changed side.
        case .broadcast, .change(.rate), .change(.pace): return nil
        // Such a command, like "drop", is meant for a message of the changed side.
        case .message: return nil
        // The baseline keeps the topology and network from before `change`. If the user changes
        // them again, that too becomes part of the difference between the sides.
        case .change(.overlay), .change(.network): return nil
        case .change(.broadcastProtocol): return protocolChangeForBaseline()
        case .change(.nemesis), .partition, .strike, .heal, .healLinks, .restart, .resume:
            return command
        }
    }

    /// Returns the command that updates the baseline's protocol after the changed side has switched
    /// its own; nil if none is needed.
    ///
    /// The baseline keeps its old protocol, with one exception. If the changed side adds
    /// anti-entropy to the same rule of spreading, such as flooding, the baseline adds it too.
    private mutating func protocolChangeForBaseline() -> LiveCommand? {
        let dueProtocol = change.baselineScenario(for: changed.cluster.current).broadcastProtocol
        let isNew = dueProtocol != baseline.cluster.current.broadcastProtocol
        return isNew ? .change(.broadcastProtocol(dueProtocol)) : nil
    }

    /// Withdraws the claims that the forecast is complete and that all values are collected,
    /// because a command may start a value right now.
    private mutating func expectNewValue() {
        costForecast.isComplete = false
        collectedUntil = min(collectedUntil, changed.cluster.now)
    }

    /// Gives the nodes of both sides the same random numbers and aligns their batch timers, so that
    /// the sides do not differ by chance, for example in their choice of peers.
    private mutating func synchronizeSides() {
        let changedCluster = changed.cluster
        baseline.cluster.synchronizeNodes(with: changedCluster)
    }
}
