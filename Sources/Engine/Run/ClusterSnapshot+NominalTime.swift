/// The rounding of latencies on the dashboard. The panes share it, so that the latency shown for
/// one value agrees with a histogram that contains that value.
///
/// The network adds jitter, so six hops of 100 ms may be measured as 603 ms. The screen shows the
/// *nominal* time, a whole number of hops: 600 ms. A time is rounded only if all hops take equally
/// long, and the difference is within a tolerance for jitter (`Scenario.timeWithoutJitter`).
///
/// Two kinds of times always stay as measured:
///
/// * Those of a *challenge*, a standard test whose limits on latency include the jitter.
/// * Those of a long path on which the value may have waited, such as for a repair. The tolerance
///   grows with each hop, so on a long path it could hide the wait.
extension ClusterSnapshot {
    /// A path with more hops than this is long.
    private static let maxShortPathHops = 10

    /// Returns a latency as the screen shows it. `settings` are those under which it was measured;
    /// nil for the present settings.
    package func roundedToWholeHops(_ measured: TimeSpan, under settings: Scenario? = nil)
        -> TimeSpan
    {
        let settings = settings ?? scenario
        if isChallenge(settings) { return measured }

        let nominal = settings.timeWithoutJitter(measured)
        let maxShortPathTime = settings.network.latency.mean * Int64(Self.maxShortPathHops)
        let isLongPath = nominal > maxShortPathTime
        if isLongPath, mayHaveWaited(under: settings) { return measured }
        return nominal
    }

    /// Returns the time until the latest arrival of a value, as the screen shows it.
    package func nominalDuration(of path: ValueArrivals) -> TimeSpan {
        // `roundedToWholeHops` guesses the number of hops from the time. On a long path, the jitter can
        // add up to a whole hop and spoil that guess, so round to the path's true number of hops.
        let isLongPath = path.lastHopCount > Self.maxShortPathHops
        if isLongPath, !mayHaveWaited(under: scenario), !isChallenge(scenario) {
            return path.nominalDuration(in: scenario)
        }

        let lastArrival = path.arrivals[path.arrivals.count - 1]
        return roundedToWholeHops(lastArrival.at - path.acceptedAt)
    }

    /// Returns true if `settings` have the cluster and the load of a challenge.
    private func isChallenge(_ settings: Scenario) -> Bool {
        ChallengeLimits.areMeant(for: settings)
    }

    /// Returns true if a value may have waited on its way: for a fault to end, or for the protocol
    /// to repair a loss.
    private func mayHaveWaited(under settings: Scenario) -> Bool {
        let hasRepair = settings.broadcastProtocol.repair != nil
        return disturbances.hasFaults || hasRepair
    }
}
