/// The one rounding of the times on a screen, so that a value and a histogram agree.
extension ClusterSnapshot {
    /// The number of hops up to which their jitter is too small to hide a wait.
    private static let shortPathLength = 10

    /// Returns a latency as the screen shows it, by the rule of `Scenario.nominalTime`.
    ///
    /// A challenge counts the jitter, so its times stay as measured. So does a long time that may
    /// include the wait for a repair. `settings` are those under which it was measured; nil for the
    /// present settings.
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
        return nominalTime(path.arrivals[path.arrivals.count - 1].at - path.acceptedAt)
    }

    private func mayHaveWaited(under settings: Scenario) -> Bool {
        disturbances.hasFaults || settings.broadcastProtocol.repair != nil
    }
}
