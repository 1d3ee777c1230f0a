import Engine

/// Forecasts for the spread view, which draws the tree along which a value reaches the nodes.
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

        // There is one forecast for each cluster; a race has several.
        let previous = forecasts
        let clustersWithArrivals = zip(clusters.all, shown.arrivals)
        forecasts = clustersWithArrivals.enumerated().map { index, pair in
            let (cluster, arrivals) = pair
            guard let arrivals else { return nil }

            let known = index < previous.count ? previous[index] : nil
            return Self.forecast(continuing: arrivals, in: cluster.history, reusing: known)
        }
    }

    /// Returns the forecast for the value that has had the `actual` arrivals so far. That is the
    /// `known` forecast if it was made with the same commands, and has come true so far.
    private static func forecast(
        continuing actual: ValueArrivals, in history: RunHistory, reusing known: Forecast?
    ) -> Forecast? {
        let run = history.run
        let commands = Array(history.entries.prefix { $0.moment <= run.moment })
        if let known, known.commands == commands, known.agrees(with: actual) { return known }

        // The last nodes may wait for several rounds of gossip.
        let round = run.currentScenario.broadcastProtocol.roundInterval ?? .zero
        let patience = max(.seconds(3), round * 8)
        return run.expectedArrivals(of: actual.value, patience: patience)
            .map { Forecast(arrivals: $0, commands: commands) }
    }
}
