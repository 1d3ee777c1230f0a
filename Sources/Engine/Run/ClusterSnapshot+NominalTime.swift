/// The rounding of latencies on the dashboard. All panes use it, so that the time of a value agrees
/// with a histogram that contains it.
///
/// The network adds jitter, so six hops of 100 ms may be measured as 603 ms. The *nominal* time is
/// the nearest whole number of hops, here 600 ms.
extension ClusterSnapshot {
    /// The number of hops up to which a path's jitter is too small to be confused with a wait.
    private static let shortPathLength = 10

    /// Returns a latency as the screen shows it, by the rule of `Scenario.nominalTime`. `settings`
    /// are those under which it was measured; nil for the present settings.
    ///
    /// Two kinds of times stay as measured: those in a challenge, whose limits count the jitter,
    /// and long times that may include the wait for a repair.
    package func nominalTime(_ measured: TimeSpan, under settings: Scenario? = nil) -> TimeSpan {
        let settings = settings ?? scenario
        guard !ChallengeLimits.areMeant(for: settings) else { return measured }

        let nominal = settings.nominalTime(measured)
        let isShort = nominal <= settings.network.latency.mean * Int64(Self.shortPathLength)
        return isShort || !mayHaveWaited(under: settings) ? nominal : measured
    }

    /// Returns the time until the latest arrival of a value, as the screen shows it.
    package func nominalDuration(of path: ValueArrivals) -> TimeSpan {
        // The jitter of a long path can add up to a hop, so there its hops are counted.
        if path.lastHopCount > Self.shortPathLength, !mayHaveWaited(under: scenario),
            !ChallengeLimits.areMeant(for: scenario)
        {
            return path.nominalDuration(in: scenario)
        }

        let lastArrival = path.arrivals[path.arrivals.count - 1]
        return nominalTime(lastArrival.at - path.acceptedAt)
    }

    /// Returns true if a value may have waited on its way, because of a fault or for a repair.
    private func mayHaveWaited(under settings: Scenario) -> Bool {
        disturbances.hasFaults || settings.broadcastProtocol.repair != nil
    }
}
