import Engine

extension SpreadState {
    /// The largest cluster in which the shown value is simulated in advance.
    private static let maxForecastNodes = 2_048

    /// Looks ahead at the tree of the shown value, once for each value and after each command.
    ///
    /// The layout of a tidy tree depends on its leaves, so it would shift with every hop. A copy of
    /// the run therefore plays the value to its end, and the finished tree sets the layout. Large
    /// clusters and running programs have no such forecast, so their trees rearrange as they grow.
    mutating func updateForecasts(from clusters: Clusters, for shown: ShownValue) {
        guard shown.cluster.snapshot.nodeStates.count <= Self.maxForecastNodes else { return }

        let previous = forecasts
        forecasts = zip(clusters.all, shown.arrivals).enumerated().map { side, cluster in
            guard let actual = cluster.1 else { return nil }
            let (run, entries) = (cluster.0.history.run, cluster.0.history.entries)
            let commands = Array(entries.prefix { $0.moment <= run.moment })
            if side < previous.count, let known = previous[side], known.commands == commands,
                known.agrees(with: actual)
            {
                return known
            }

            // The last nodes may wait for several rounds of gossip.
            let round = run.currentScenario.broadcastProtocol.roundInterval ?? .zero
            return run.expectedArrivals(of: actual.value, patience: max(.seconds(3), round * 8))
                .map { Forecast(arrivals: $0, commands: commands) }
        }
    }
}
