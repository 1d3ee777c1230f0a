import Drawing
import Engine
import Text

/// The one-line form of `LatencyPane`, for a screen that has no room for its histogram.
///
/// ```
///  last node: median 400  max 500 ms  ╭╮ earlier median 400  max 800 ms
/// ```
///
/// The first part normally gives the *propagation* times: those until the last node had a value.
/// The second part appears if the user has rewound the run and changed it. It gives the propagation
/// times of the run as it was before.
extension LatencyPane {
    func summary(within columns: Int) -> StyledText {
        // Programs under test may pass on values that cannot be found in their messages. It is then
        // unknown when those values really arrived.
        guard areTrueLatenciesKnown else { return .faint("true latencies unknown") }
        guard showsDeliveryFigures else { return propagationSummary(within: columns) }

        let deliveryFigures = fittingQuantiles(of: latencies, width: columns)
        return .joining([deliveryFigures, earlierRunFigures], within: columns)
    }

    /// True if the first part gives the times of the *deliveries* instead: those until each single
    /// node had a value. It follows the full pane, which shows their mean once it has no count
    /// such as `12 deliveries under way` to show in its place.
    private var showsDeliveryFigures: Bool {
        showsMean && latencies.count > 0 && outstandingDeliveriesLine == nil
    }

    /// The second part of the line; empty if there is no earlier run. It gives propagation times
    /// even after figures of deliveries, with which they are not comparable.
    private var earlierRunFigures: StyledText {
        guard let earlierRun else { return .empty }
        return Self.earlierRunLegend + quantiles(of: earlierRun.statistics.propagation)
    }

    /// Returns the usual line. A run with the load of Fly.io's challenges adds the *stable* times,
    /// which those tests limit: an estimate of the propagation times from the clients' reads.
    private func propagationSummary(within columns: Int) -> StyledText {
        let propagation = snapshot.statistics.propagation
        guard propagation.count > 0 else {
            return .joining([.faint("no value complete yet"), earlierRunFigures], within: columns)
        }
        let times = quantiles(of: propagation)
        let namedTimes = .label("last node: ") + times
        let lastNode = namedTimes.columns <= columns ? namedTimes : times

        let stable = snapshot.statistics.stable
        let stableFigures =
            isChallengeLoad && stable.count > 0 ? .label("stable ") + quantiles(of: stable) : .empty
        return .joining([lastNode, earlierRunFigures, stableFigures], within: columns)
    }
}
