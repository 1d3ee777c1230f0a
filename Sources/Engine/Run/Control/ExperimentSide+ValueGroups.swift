/// The figures of one side by which `PairedRun` bounds its work, and divides values into *groups*:
/// values that began together, and enter the comparison together.
///
/// They are `mutating` only because an unoptimized build would otherwise copy the cluster.
extension ExperimentSide {
    /// The number of events and messages so far.
    var work: Int {
        mutating get { cluster.simulation.eventCount + cluster.simulation.messageCount }
    }

    /// Returns the time within which values must begin to be in the same group. That is usually
    /// the length of a *burst*, the values that clients send together to give nodes a batch.
    ///
    /// Under a heavy load, the first group is longer. A comparison of only a few values could name
    /// a different winner from frame to frame.
    mutating func valueGroupSpan(isFirstGroup: Bool) -> TimeSpan {
        let workload = cluster.simulation.currentScenario.workload
        let burstLength = ValuePacer.burst.gap * Int64(Workload.burstSize)

        // Under load, values overlap: they come either at random times, or in a stream with a short
        // fixed interval.
        let heavyValuesPerSecond = 10.0
        let isHeavyLoad = workload.mayOverlapValues && workload.valueRate >= heavyValuesPerSecond
        guard isFirstGroup, isHeavyLoad else { return burstLength }

        // Values at random times get a longer span than a stream.
        return workload.sendsAtRandomTimes ? .milliseconds(500) : .milliseconds(200)
    }
}
