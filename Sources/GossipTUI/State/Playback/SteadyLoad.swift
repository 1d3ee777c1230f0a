import Drawing
import Engine
import Formats
import Text

/// The load under which the dashboard shows batches: the article's steady 50 values a second.
///
/// The dashboard opens with clients that send one value at a time or, if nodes batch, bursts of
/// eight values. That *opening load* cannot show what a longer batch interval saves, because a
/// burst lasts only 35 ms. An interval longer than that pays only if values keep coming.
///
/// So when the user chooses a new batch interval, the dashboard may replace the opening load with
/// the steady load, by a recorded command. The opening load returns when batches are off, or when
/// the cluster no longer `suits` the steady load. A pace that the user has chosen is left alone.
enum SteadyLoad {
    private static let opening = Scenario.interactiveDefault.workload
    private static let steady: Workload = {
        var workload = opening
        workload.pace = .interval(.milliseconds(20))
        return workload
    }()

    /// The largest cluster that gets this load, which limits the work of simulating it. The links
    /// count because a flood sends about one message along each one-way link.
    private static let limit = (nodeCount: 100, oneWayLinkCount: 200)

    /// Returns the pace that the clients should take up when the settings change from `previous` to
    /// `next`; nil if they should go on as they are.
    static func pace(for next: Scenario, after previous: Scenario) -> Workload.Pace? {
        if next.workload == steady { return suits(next) ? nil : opening.pace }

        let hasNewInterval =
            next.broadcastProtocol.batching.interval != previous.broadcastProtocol.batching.interval
        return next.workload == opening && hasNewInterval && suits(next) ? steady.pace : nil
    }

    static func clause(announcing pace: Workload.Pace) -> String {
        pace == steady.pace
            ? "clients now send \(steady.valueRateText) values a second"
            : "clients no longer send a steady load"
    }

    /// Returns true if `scenario` has batches to show, and can bear the load.
    private static func suits(_ scenario: Scenario) -> Bool {
        let broadcastProtocol = scenario.broadcastProtocol
        let hasOptionalBatches =
            broadcastProtocol.batching != .eager && !broadcastProtocol.traits.sending.alwaysBatches
        // Some protocols work towards a goal instead of spreading values, or detect failures too.
        let onlySpreadsValues = broadcastProtocol.traits.goal == nil && !scenario.usesMemberlist

        // A protocol file is much slower than the built-in protocols. Behind a bandwidth limit, the
        // queues could grow for ever under this load.
        let runsPython = scenario.protocolFile != nil
        let mayBeOverloaded = runsPython || scenario.network.hasBandwidthLimit
        guard hasOptionalBatches, onlySpreadsValues, !mayBeOverloaded,
            scenario.nodeCount <= limit.nodeCount
        else { return false }

        let oneWayLinks = scenario.topology.neighbors(nodeCount: scenario.nodeCount).joined()
        return oneWayLinks.count <= limit.oneWayLinkCount
    }
}

extension Workload {
    /// The values per second, to at most one decimal: `50`, `33.3`.
    var valueRateText: String { ((valueRate * 10).rounded() / 10).grouped }
}
