import Drawing
import Engine
import Formats

/// The commands and notices for the keys that step through topologies and batch intervals.
///
/// These methods return commands. The model later applies them to the present run, or starts a new
/// run with them (`DashboardModel.chooseRun`).
///
/// Commands normally pass through `request`, which refuses them once the run is *over*: it has
/// finished, or has stopped early, as at a mistake in a protocol file. But these two keys should
/// then start a new run. So they bypass `request`, and return `.perform`, in these cases:
///
/// * A topology: whenever a simulation is over.
/// * A batch interval: if a single simulation has finished with a verdict, and no fault is active.
///   A verdict is valid for only one setting, so the new interval gets a run of its own.
///
/// Both cases need a mode that allows a new run. A race and a lesson do not.
extension ClusterCommands {
    /// True if the mode lets the model start a new run to demonstrate a change.
    private var modeAllowsNewRun: Bool { context.mode.traits.demonstratesCommands }

    // MARK: The topology

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        // A run that gets a verdict (`getsVerdict`) or is over would normally restart for a new
        // topology. If the nodes ignore the topology, that would only repeat the run, so refuse.
        // The refusal is true in any mode, and for real nodes too, so it need not test for those.
        let wouldStartNewRun = getsVerdict || cluster.isOver
        if snapshot.isTopologyUnused, wouldStartNewRun {
            return .notice("the topology has no effect: the nodes do not use its links")
        }

        let userGraph = exploration.topologies.loadedOrEditedGraph
        let next = snapshot.scenario.topology(offset: offset, own: userGraph)
        let commands: [LiveCommand] = [.change(.overlay(next))]
        let words = "topology \(next.title)"

        // `renamingNote` is about nodes that keep running, so a new run does not need it.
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
    /// in a new run. A run that has stopped early does not count.
    ///
    /// A new run drops the user's faults. For a topology, the model accepts that once the run is
    /// over, because nothing else could show the topology. For an interval, it starts a new run
    /// only for the verdict, and not while the user's faults are active. So this is false while any
    /// fault is active.
    private var batchesRestartEndedRun: Bool {
        let hasVerdict = cluster.phase == .finished && getsVerdict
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
