package import Engine

/// The amount of values that spread at once, which decides what the dashboard's pictures are about.
extension ClusterSnapshot {
    /// The number of values that spread at once from which the eye cannot follow them one by one.
    private static let leastLoad = 4.0
    /// The least time for which a value is taken to spread. On faster links, values do not overlap,
    /// but still replace each other too quickly to be watched.
    private static let leastSpreadingTime = TimeSpan.milliseconds(800)

    /// True if the cluster is *under load*: clients keep sending values so often that several
    /// spread at once. That takes five values a second, or fewer if values are slow.
    ///
    /// It depends only on the settings, so a picture does not change its form with the traffic.
    package var isUnderLoad: Bool {
        let workload = scenario.workload
        let sendsSteadily = workload.sendsAtRandomTimes || workload.valueInterval != nil
        guard sendsSteadily, spreadsValues else { return false }

        let time = max(scenario.expectedPropagationTime(), Self.leastSpreadingTime)
        // A very short run, such as a minimal one, has few values even at a high rate.
        return workload.valueRate * min(time, workload.timeLimit ?? time).inSeconds
            >= Self.leastLoad
    }

    /// True if several values spread at once: under load, or in the bursts that clients send to
    /// nodes with batches.
    package var hasOverlappingValues: Bool {
        let workload = scenario.workload
        let sendsBursts = workload.rate > 0 && workload.pauseAfterSpread != nil && sendsBatches
        return isUnderLoad || (sendsBursts && spreadsValues)
    }

    /// True if clients will broadcast further values.
    package var hasActiveClients: Bool {
        phase == .operating && scenario.workload.rate > 0 && !scenario.endsAtConvergence
    }

    /// True if the workload has values, and the protocol spreads them.
    package var spreadsValues: Bool { hasSpreadingWorkload && protocolState.hasValues }
}
