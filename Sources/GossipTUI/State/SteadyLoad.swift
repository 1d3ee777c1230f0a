import Drawing
import Engine
import Formats
import Text

/// The load under which the dashboard shows batches: the article's 50 values a second.
///
/// Batching pays only if values keep coming. The opening load of one value at a time becomes bursts
/// of eight when nodes batch, but a burst fits into one or two batches at any interval, so bursts
/// cannot show what a longer interval saves. A new batch interval therefore also switches the
/// steady load on, with a recorded command. The opening load returns when batches are off, or
/// when the cluster no longer suits the steady load.
enum SteadyLoad {
    /// The load with which the dashboard opens.
    private static let opening = Scenario.playground.workload
    private static let steady: Workload = {
        var workload = opening
        workload.pace = .interval(.milliseconds(20))
        return workload
    }()

    /// The largest cluster in which the unoptimized build keeps up with this load and its control
    /// run. A flood sends about one message along each one-way link.
    private static let limit = (nodeCount: 100, oneWayLinkCount: 200)

    /// Returns the pace that the clients should take up when the settings change from `previous` to
    /// `next`; nil if they should go on as they are.
    static func pace(for next: Scenario, after previous: Scenario) -> Workload.Pace? {
        // Stop the steady load once the cluster no longer suits it.
        if next.workload == steady { return suits(next) ? nil : opening.pace }

        // Start it with a new batch interval, but only in place of the opening load.
        let hasNewInterval =
            next.broadcastProtocol.batching.interval != previous.broadcastProtocol.batching.interval
        return next.workload == opening && hasNewInterval && suits(next) ? steady.pace : nil
    }

    /// Returns the clause that announces a change of the clients' `pace`.
    static func clause(announcing pace: Workload.Pace) -> String {
        pace == steady.pace
            ? "clients now send \(steady.valueRateText) values a second"
            : "clients no longer send a steady load"
    }

    /// Returns true if `scenario` has batches to show, and can bear the load.
    private static func suits(_ scenario: Scenario) -> Bool {
        let spreading = scenario.broadcastProtocol
        let hasOptionalBatches =
            spreading.batching != .eager && !spreading.traits.sending.alwaysBatches
        let onlySpreadsValues = spreading.traits.goal == nil && !scenario.keepsMemberLists
        // Python is much slower, and the queues behind a bandwidth limit could grow for ever.
        let hasOtherLimit = scenario.protocolFile != nil || scenario.network.hasBandwidthLimit
        guard hasOptionalBatches, onlySpreadsValues, !hasOtherLimit,
            scenario.nodeCount <= limit.nodeCount
        else { return false }

        let links = scenario.overlay.neighbors(nodeCount: scenario.nodeCount).joined()
        return links.count <= limit.oneWayLinkCount
    }
}

extension Workload {
    /// The values per second, to at most one decimal: `50`, `33.3`.
    var valueRateText: String { ((valueRate * 10).rounded() / 10).grouped }
}
