import Engine

/// The circumstances that decide which figures `LatencyPane` prints below its histogram.
///
/// The usual line of figures, and three variants of it:
///
/// ```
///  median 300  p95 400  p99 400  max 400 ms
///  median 300  max 400 ms                               isBrief
///  max 400 ms                                           omitsMedian
///  mean 280  median 300  p95 400  p99 400  max 400 ms   measuresDeliveries
/// ```
struct LatencyFigureOptions {
    /// True if the run tests real nodes, and the test has passed or failed them.
    var hasVerdict = false
    /// True for fewer figures, as the pane has them beside the map.
    var isBrief = false
    var isInLesson = false
    /// True to give only the maximum. It is set while a lesson without a steady load waits for an
    /// answer, because the median of its few values could be mistaken for that answer.
    var omitsMedian = false
    /// True if the statistics count per delivery of a value to a node, and not per client
    /// operation. A histogram of deliveries then gets its mean too.
    var measuresDeliveries = false
    /// The progress of the values sent under the present settings; nil once one of them has reached
    /// every node.
    var progressOfFirstValues: ComparedValues?
}

extension LatencyFigureOptions {
    init(_ cluster: ClusterState, _ mode: Mode, in view: ViewKind) {
        let hasNoSteadyLoad = cluster.snapshot.scenario.workload.rate == 0
        hasVerdict = cluster.realNodes?.verdict != nil
        isBrief = view == .map
        isInLesson = mode.traits.isNarrated
        omitsMedian = mode.traits.withholdsAnswer && hasNoSteadyLoad
        measuresDeliveries = cluster.measuresDeliveries
        progressOfFirstValues = cluster.details.firstValues
    }
}
