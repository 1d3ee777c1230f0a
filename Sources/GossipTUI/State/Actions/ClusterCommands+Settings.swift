import Drawing
import Engine
import Formats

/// The commands and notices for the keys that step through topologies and batch intervals.
///
/// These methods only return commands. `DashboardModel.chooseRun` then decides whether they change
/// the present run, or start a new run with the new setting. It usually starts a new run
///
/// - for either setting, if the run is *judged* (`hasOutcome`): it gets a verdict at its end, which
///   is valid for only one setting;
/// - for a topology, also if the present run cannot show it, for example because it is over.
///
/// Commands normally pass through `request`, but that refuses them once the run is over. So where a
/// run is over and a new one should follow, the methods bypass it, and return `.perform` directly.
extension ClusterCommands {
    /// True if the mode lets the model start a new run to demonstrate a change.
    private var modeAllowsNewRun: Bool { context.mode.traits.demonstratesCommands }

    // MARK: The topology

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        // If the nodes ignore the topology, a new run would only repeat this one, so refuse.
        let wouldStartNewRun = hasOutcome || cluster.isOver
        if snapshot.isTopologyUnused, wouldStartNewRun {
            return .notice("the topology has no effect: the nodes do not use its links")
        }

        let userGraph = exploration.topologies.own
        let next = snapshot.scenario.topology(offset: offset, own: userGraph)
        let commands: [LiveCommand] = [.change(.overlay(next))]
        let words = "topology \(next.title)"

        let restartsEndedRun = cluster.isOver && cluster.realNodes == nil && modeAllowsNewRun
        if restartsEndedRun { return .perform(.commands(commands), notice: words) }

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
        if batchesRestartEndedRun { return .perform(.commands(commands), notice: words) }
        return request(commands, notice: words)
    }

    /// True if the run has finished with a verdict, and another batch interval should get its own
    /// in a new run. False while faults are active, since a new run would drop the user's faults.
    private var batchesRestartEndedRun: Bool {
        let hasVerdict = cluster.phase == .finished && hasOutcome
        return hasVerdict && snapshot.faults.isEmpty && cluster.isSingleSimulation
            && modeAllowsNewRun
    }

    /// Returns the batch interval that follows the protocol's present one; nil for no batches.
    ///
    ///     none ─▶ 50 ms ─▶ 100 ms ─▶ 200 ms ─▶ 500 ms ─▶ 20 ms ─▶ none
    ///
    /// The first press gives 50 ms, the interval in "Efficient Gossip in Distributed Systems", the
    /// article that this project implements. That is why the shortest interval comes last. A
    /// protocol that always batches skips "none".
    private static func nextBatchInterval(of broadcastProtocol: BroadcastProtocol) -> TimeSpan? {
        let ascending: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        guard let present = broadcastProtocol.batching.interval else { return ascending[0] }

        if present == shortest && !broadcastProtocol.traits.sending.alwaysBatches { return nil }
        return ascending.first { $0 > present } ?? shortest
    }
}
