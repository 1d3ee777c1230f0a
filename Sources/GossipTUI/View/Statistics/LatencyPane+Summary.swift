import Drawing
import Engine
import Text

/// The one-line form of `LatencyPane`, for a screen that has no room for its histogram.
///
/// The line normally gives the *propagation* times, those until the last node had a value. If the
/// full pane shows the mean of the *deliveries* (the times until each single node had it), the line
/// repeats those figures instead.
///
/// If the user has rewound the run and changed it, the figures of the earlier run follow. These are
/// propagation times in both cases, so they are not comparable with figures of deliveries.
extension LatencyPane {
    func summary(within columns: Int) -> StyledText {
        guard areTrueLatenciesKnown else { return .faint("true latencies unknown") }
        let earlier =
            earlierRun.map { Self.earlierRunLegend + quantiles(of: $0.statistics.propagation) }
            ?? .empty

        guard hasMeanOfDeliveries else { return lastNodeSummary(earlier: earlier, within: columns) }
        let deliveries = fittingQuantiles(of: latencies, width: columns)
        return .joining([deliveries, earlier], within: columns)
    }

    /// True if the full pane shows the mean of the deliveries. While the first values are still
    /// spreading, it shows a line such as `12 deliveries pending` instead.
    private var hasMeanOfDeliveries: Bool {
        showsMean && latencies.count > 0 && outstandingDeliveriesLine == nil
    }

    /// Returns the times until the last node had a value, followed by the figures of the `earlier`
    /// run. A run with the load of Fly.io's challenges adds the *stable* times, which those
    /// challenges limit: an estimate of the same times from the clients' reads.
    private func lastNodeSummary(earlier: StyledText, within columns: Int) -> StyledText {
        let propagation = snapshot.statistics.propagation
        guard propagation.count > 0 else {
            return .joining([.faint("no value complete yet"), earlier], within: columns)
        }
        let times = quantiles(of: propagation)
        let namedTimes = .label("last node: ") + times
        let lastNode = namedTimes.columns <= columns ? namedTimes : times

        let stable = snapshot.statistics.stable
        let estimate =
            isChallengeLoad && stable.count > 0 ? .label("stable ") + quantiles(of: stable) : .empty
        return .joining([lastNode, earlier, estimate], within: columns)
    }
}
