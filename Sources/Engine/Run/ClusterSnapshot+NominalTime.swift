/// The rounding of latencies on the dashboard. Most panes share it, so that the latency shown for
/// one value usually agrees with a histogram that contains that value.
///
/// The network adds jitter, so six hops of 100 ms may be measured as 603 ms. The screen shows the
/// *nominal* time, a whole number of hops: 600 ms. A time is rounded only if all hops take equally
/// long, and the difference is within a tolerance for jitter (`Scenario.timeWithoutJitter`).
///
/// The methods below leave two kinds of times as measured:
///
/// * Those of a run with the cluster and load of challenges 3d and 3e, whose limits on latency
///   include the jitter.
/// * Those of a long path on which the value may have waited, such as for a repair. The tolerance
///   grows with each hop, so on a long path it could hide the wait.
extension ClusterSnapshot {
    private static let maxShortPathHops = 10

    /// Returns a latency as the screen shows it. `settings` are those under which it was measured;
    /// nil for the present settings.
    package func roundedToWholeHops(_ measured: TimeSpan, under settings: Scenario? = nil)
        -> TimeSpan
    {
        let settings = settings ?? scenario
        let nominal = settings.timeWithoutJitter(measured)

        // The number of hops is unknown here, so judge the length of the path by its time.
        let maxShortPathTime = settings.network.latency.mean * Int64(Self.maxShortPathHops)
        let seemsLong = nominal > maxShortPathTime
        return keepsMeasuredTime(isLongPath: seemsLong, under: settings) ? measured : nominal
    }

    /// Returns the time until the latest arrival of a value, as the screen shows it.
    package func nominalDuration(of path: ValueArrivals) -> TimeSpan {
        // On a long path, the jitter can add up to a whole hop, so the time does not tell the
        // number of hops. Round to the number that the path has recorded.
        let hasManyHops = path.lastHopCount > Self.maxShortPathHops
        if hasManyHops, !keepsMeasuredTime(isLongPath: true, under: scenario) {
            return path.nominalDuration(in: scenario)
        }

        let lastArrival = path.arrivals[path.arrivals.count - 1]
        return roundedToWholeHops(lastArrival.at - path.acceptedAt)
    }

    private func keepsMeasuredTime(isLongPath: Bool, under settings: Scenario) -> Bool {
        let isChallenge = ChallengeLimits.areMeant(for: settings)
        return isChallenge || (isLongPath && mayHaveWaited(under: settings))
    }

    /// Returns true if a value may have waited on its way: for a fault to end, or for the protocol
    /// to repair a loss.
    private func mayHaveWaited(under settings: Scenario) -> Bool {
        let hasRepair = settings.broadcastProtocol.repair != nil
        return disturbances.hasFaults || hasRepair
    }
}
