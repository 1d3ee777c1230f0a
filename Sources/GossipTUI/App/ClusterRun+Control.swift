import Engine

extension ClusterRun {
    /// Gives `comparison` its sides, if those come from a control run. That is simulated only while
    /// `shouldContinue` returns true, and continues with the next call.
    mutating func measure(
        _ comparison: inout LatestChange.Comparison?, in snapshot: ClusterSnapshot,
        while shouldContinue: () -> Bool
    ) {
        guard let change = comparison?.controlledChange else { return experiment = nil }

        var running =
            experiment.take().flatMap { $0.change == change ? $0 : nil }
            ?? ControlledExperiment(of: change, in: history)
        let result = running.result(
            for: history, countsMessages: comparison?.kind == .batching, while: shouldContinue)
        experiment = running
        comparison?.result = result

        // Two empty histograms are better than one that is replaced a moment later.
        let awaitsValue =
            (result.isBehind || snapshot.hasActiveClients) && !result.hasOmissions && !result.isFull
            && !snapshot.blocksDeliveries
        guard result.valueCount > 0 || awaitsValue else { return }
        comparison?.sides = LatestChange.Sides(
            before: ComparedPeriod(result.control, of: result),
            since: ComparedPeriod(result.live, of: result))
    }
}
