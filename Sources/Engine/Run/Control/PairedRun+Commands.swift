/// The routing of the user's commands to the two sides of a `PairedRun`, which measures the effect
/// of a `change` of settings. The *changed* side gets every command. So does the *baseline* before
/// the change. From then on, it gets only those that leave its old setting in place, like faults.
///
/// After the change, both sides record the deliveries and messages of each broadcast value, and the
/// pair *collects* the finished values for the comparison. The earliest values also give the
/// `costForecast`, a prediction of the messages per value. Commands can alter either.
extension PairedRun {
    /// Applies `command`, which has `index` in the history of the run.
    mutating func apply(_ command: LiveCommand, at index: Int) {
        changed.apply(command)
        let isBeforeChange = index < change.commandIndices.lowerBound
        if isBeforeChange {
            baseline.apply(command)
            return
        }

        if let counterpart = counterpart(of: command) { baseline.apply(counterpart) }
        reopenCollection()

        // A broadcast only adds a value. The rest concerns commands that alter the cluster.
        if case .broadcast = command { return }
        renewForecastAllowance()

        // A change may consist of several commands. The comparison begins after the last.
        let isLastOfChange = index == change.commandIndices.upperBound - 1
        if isLastOfChange {
            synchronizeSides()
            beginRecording()
        }
    }

    // MARK: The baseline's commands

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
    /// `baselineScenario(for:)` decides which protocol the baseline should have. That is its old
    /// one, unless the user has added anti-entropy to the same rule of spreading, such as flooding.
    /// The baseline then gets the anti-entropy too.
    private mutating func protocolChangeForBaseline() -> LiveCommand? {
        let dueProtocol = change.baselineScenario(for: changed.cluster.current).broadcastProtocol
        let isNew = dueProtocol != baseline.cluster.current.broadcastProtocol
        return isNew ? .change(.broadcastProtocol(dueProtocol)) : nil
    }

    // MARK: Effects on the comparison

    /// Notes that there may be new values to collect from now on. A broadcast starts one, and so
    /// may another command, such as one that raises the clients' rate from 0.
    private mutating func reopenCollection() {
        costForecast.isComplete = false
        collectedUntil = min(collectedUntil, changed.cluster.now)
    }

    /// Gives the forecast a fresh allowance of `work`, the simulated events and messages that it
    /// may spend on finding values.
    ///
    /// Values that meet a fault are not compared, so a long partition can use up the allowance for
    /// nothing. Any command that alters the cluster is treated as the possible end of such a fault.
    private mutating func renewForecastAllowance() {
        costForecast.renewWorkAllowance(workSoFar: work)
    }

    /// Gives the running nodes of both sides the same random numbers and aligns their batch timers,
    /// so that the sides differ less by chance, for example in their choice of peers.
    private mutating func synchronizeSides() {
        let changedCluster = changed.cluster
        baseline.cluster.synchronizeNodes(with: changedCluster)
    }
}
