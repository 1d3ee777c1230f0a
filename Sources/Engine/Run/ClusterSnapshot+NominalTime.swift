/// The rounding of latencies on the dashboard. The panes share it, so that the latency shown for
/// one value agrees with a histogram that contains that value.
///
/// The network adds jitter, so six hops of 100 ms may be measured as 603 ms. The *nominal* time is
/// the nearest whole number of hops, here 600 ms. `Scenario.nominalTime` does the rounding, and
/// this file decides when to apply it. Two kinds of times stay as measured:
///
/// - Times in a *challenge*, a standard test with limits on the latency. Those limits apply to the
///   measured time, jitter included.
/// - Long times in a run in which values may have waited. The excess over a whole number of hops
///   could then be a real wait rather than jitter.
extension ClusterSnapshot {
    /// The number of hops up to which a path's jitter is too small to be confused with a wait.
    private static let shortPathLength = 10

    /// Returns a latency as the screen shows it. `settings` are those under which it was measured;
    /// nil for the present settings.
    package func nominalTime(_ measured: TimeSpan, under settings: Scenario? = nil) -> TimeSpan {
        let settings = settings ?? scenario
        if isChallenge(settings) { return measured }

        let nominal = settings.nominalTime(measured)
        let timeOfShortPath = settings.network.latency.mean * Int64(Self.shortPathLength)
        if nominal > timeOfShortPath, mayHaveWaited(under: settings) { return measured }
        return nominal
    }

    /// Returns the time until the latest arrival of a value, as the screen shows it.
    package func nominalDuration(of path: ValueArrivals) -> TimeSpan {
        // On a long path, the jitter can add up to a whole hop, so rounding could give one hop too
        // many. `path.nominalDuration` avoids that by using the real number of hops.
        let hasManyHops = path.lastHopCount > Self.shortPathLength
        if hasManyHops, !mayHaveWaited(under: scenario), !isChallenge(scenario) {
            return path.nominalDuration(in: scenario)
        }

        let lastArrival = path.arrivals[path.arrivals.count - 1]
        return nominalTime(lastArrival.at - path.acceptedAt)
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
