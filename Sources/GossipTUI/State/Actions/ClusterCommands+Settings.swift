import Drawing
import Engine
import Formats

/// The commands and notices for the keys that step through topologies and batch intervals.
///
/// `request` refuses commands once the run is over. For these two settings, however, the model can
/// start a new run instead (see `DashboardModel.chooseRun`). Where that is wanted, the methods
/// below bypass `request`, and return the commands directly.
extension ClusterCommands {
    /// True if the mode lets the model start a new run to demonstrate a change.
    private var modeAllowsNewRun: Bool { context.mode.traits.demonstratesCommands }

    // MARK: The topology

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        // If the run gets a verdict or is over, another topology usually means a new run. With
        // nodes that ignore the topology, that run would only repeat this one.
        if snapshot.isTopologyUnused, hasOutcome || cluster.isOver {
            return .notice("the topology has no effect: the nodes do not use its links")
        }

        let userGraph = exploration.topologies.own
        let next = snapshot.scenario.topology(offset: offset, own: userGraph)
        let commands: [LiveCommand] = [.change(.overlay(next))]
        let words = "topology \(next.title)"

        let wantsNewRun = cluster.isOver && cluster.realNodes == nil && modeAllowsNewRun
        if wantsNewRun { return .perform(.commands(commands), notice: words) }

        let remark = snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""
        return request(commands, notice: words + remark + snapshot.renamingNote(for: next))
    }

    // MARK: The batch interval

    /// Switches to the next batch interval, in the order of `nextBatchInterval(of:)`.
    func cycleBatchInterval(in exploration: inout Exploration) -> ActionResult {
        // The user's protocol file may do its own batching.
        let fileSettings = snapshot.scenario.protocolFile?.declarations?.settings ?? []
        if let setting = fileSettings.first(where: { $0.name == "batch_interval" }) {
            return .notice(
                "the file has its own batches: change them with :set \(setting.name)=0.1")
        }
        if let inactiveReason = Parameter.batchInterval.inactiveReason(in: snapshot.scenario) {
            return .notice("batches have no effect: \(inactiveReason)")
        }

        var next = snapshot.scenario.broadcastProtocol
        let interval = Self.nextBatchInterval(of: next)

        // `.eager`, which means no batches, has no place for the option to send empty batches. So
        // `exploration` remembers that option until the cycle returns to batches.
        if case .every(_, let sendsEmpty) = next.batching {
            exploration.sendsEmptyBatches = sendsEmpty
        }

        let words: String
        if let interval {
            next.batching = .every(interval, sendsEmpty: exploration.sendsEmptyBatches)
            words = "a batch every \(interval.spaced)"
        } else {
            next.batching = .eager
            words = "no batching: values are sent at once"
        }
        let commands: [LiveCommand] = [.change(.broadcastProtocol(next))]
        if wantsNewVerdict { return .perform(.commands(commands), notice: words) }
        return request(commands, notice: words)
    }

    /// True if the run has finished with a verdict, and another batch interval should get its own
    /// in a new run. False while faults are active.
    private var wantsNewVerdict: Bool {
        let hasVerdict = cluster.phase == .finished && hasOutcome
        return hasVerdict && snapshot.faults.isEmpty && cluster.isSingleSimulation
            && modeAllowsNewRun
    }

    /// Returns the batch interval that follows the protocol's present one; nil for no batches.
    ///
    ///     none ─▶ 50 ms ─▶ 100 ms ─▶ 200 ms ─▶ 500 ms ─▶ 20 ms ─▶ none
    ///
    /// The cycle begins with the 50 ms of the article that the project follows, so the shortest
    /// interval comes last. A protocol that always batches skips "none".
    private static func nextBatchInterval(of broadcastProtocol: BroadcastProtocol) -> TimeSpan? {
        let ascending: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        guard let present = broadcastProtocol.batching.interval else { return ascending[0] }

        if present == shortest && !broadcastProtocol.traits.sending.alwaysBatches { return nil }
        return ascending.first { $0 > present } ?? shortest
    }
}
