/// The rounding of latencies on the dashboard. The panes share it, so that the latency shown for
/// one value agrees with a histogram that contains that value.
///
/// The network adds jitter, so six hops of 100 ms may be measured as 603 ms. The *nominal* time is
/// a whole number of hops, here 600 ms. `Scenario.nominalTime` rounds a time only if all hops take
/// equally long, and the difference is within a tolerance for jitter, which grows with each hop.
///
/// On a short path the tolerance is small, so rounding can hide very little. On a long path it
/// could hide a real wait, such as for a repair. So this file decides as follows:
///
///                           no value may have waited    values may have waited
///     up to 10 hops         rounded                     rounded
///     more than 10 hops     rounded                     as measured
///
/// A *challenge* is a standard test with limits on the measured latency, jitter included. Its times
/// always stay as measured.
extension ClusterSnapshot {
    /// The most hops of a short path.
    private static let shortPathLength = 10

    /// Returns a latency as the screen shows it. `settings` are those under which it was measured;
    /// nil for the present settings.
    package func nominalTime(_ measured: TimeSpan, under settings: Scenario? = nil) -> TimeSpan {
        let settings = settings ?? scenario
        if isChallenge(settings) { return measured }

        let nominal = settings.timeWithoutJitter(measured)
        // Only the time is known here, so a path is long if it took longer than 10 hops would.
        let timeOfShortPath = settings.network.latency.mean * Int64(Self.shortPathLength)
        if nominal > timeOfShortPath, mayHaveWaited(under: settings) { return measured }
        return nominal
    }

    /// Returns the time until the latest arrival of a value, as the screen shows it.
    package func nominalDuration(of path: ValueArrivals) -> TimeSpan {
        // `nominalTime` guesses the number of hops from the time. On a long path, the jitter can
        // add up to a whole hop and spoil that guess. Here the true number is known. So a long path
        // that is to be rounded (see the table above) is rounded to its true number of hops.
        let hasManyHops = path.lastHopCount > Self.shortPathLength
        if hasManyHops, !mayHaveWaited(under: scenario), !isChallenge(scenario) {
            return path.nominalDuration(in: scenario)
        }

        // The path is short, or is not to be rounded. `nominalTime` handles both cases.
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
