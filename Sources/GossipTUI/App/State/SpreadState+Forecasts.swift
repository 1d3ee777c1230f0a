import Engine

extension SpreadState {
    /// The largest cluster in which the shown value is simulated in advance.
    private static let maxForecastNodes = 2_048
    /// A forecast ends when no node has learned the value for this many rounds of gossip, or for
    /// `minPatience` if that is longer. The last nodes may wait several rounds for the value.
    private static let patienceInRounds: Int64 = 8
    private static let minPatience = TimeSpan.seconds(3)

    /// Looks ahead at the tree of the shown value, once for each value and after each command.
    ///
    /// The place of each node in the drawn tree depends on the leaves, so the picture would shift
    /// with every hop. A copy of the run therefore plays ahead, usually to the value's end, and
    /// its tree sets the layout. Large clusters have no forecast, and that of real nodes ends with
    /// the recording so far, so their trees may rearrange as they grow.
    mutating func updateForecasts(from clusters: Clusters, for shown: ShownValue) {
        let nodeCount = shown.cluster.snapshot.nodeStates.count
        guard nodeCount <= Self.maxForecastNodes else { return }

        let previous = forecasts
        let clustersWithArrivals = zip(clusters.all, shown.arrivalsByCluster)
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
        let pastCommands = Array(history.entries.prefix { $0.moment <= run.moment })
        if let known, known.commands == pastCommands, known.agrees(with: actual) { return known }

        let round = run.currentScenario.broadcastProtocol.intervalIfOnlyRounds ?? .zero
        let patience = max(minPatience, round * patienceInRounds)
        return run.expectedArrivals(of: actual.value, patience: patience)
            .map { Forecast(arrivals: $0, commands: pastCommands) }
    }
}
