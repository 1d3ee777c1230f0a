import Drawing
import Engine
import Formats

/// The commands and notices for the keys that step through topologies and batch intervals.
///
/// These methods return commands, and may note the user's choice in the `Exploration`, which keeps
/// track of what the user has tried. `DashboardModel.chooseRun` later decides whether the commands
/// change the present run or start a new one.
///
/// `request` refuses commands once the run is over. Where a new run can follow, the methods let
/// their commands through with `requestAfterEnd` instead.
extension ClusterCommands {
    // MARK: The topology

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        // The model may start a new run for the topology if this run is over, or is to be judged
        // against a challenge. That is pointless for a topology that the nodes ignore.
        let modelMayRestart = getsVerdict || cluster.isOver
        if snapshot.isTopologyUnused, modelMayRestart {
            return .notice("the topology has no effect: the nodes do not use its links")
        }

        // The key steps through the built-in topologies, and one that the user has loaded or
        // edited.
        let userTopology = exploration.topologies.extraTopologyInCycle
        let next = snapshot.scenario.topology(offset: offset, own: userTopology)
        let commands: [ClusterCommand] = [.change(.topology(next))]
        let words = "topology \(next.title)"

        if acceptsTopologyAfterEnd { return requestAfterEnd(commands, notice: words) }

        let remark = snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""
        return request(commands, notice: words + remark + snapshot.nodeRenamingNote(for: next))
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

        // Switching batches off forgets the option `sendsEmpty`, so `exploration` remembers it.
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
        let commands: [ClusterCommand] = [.change(.broadcastProtocol(next))]
        if acceptsBatchesAfterEnd { return requestAfterEnd(commands, notice: words) }
        return request(commands, notice: words)
    }

    /// Returns the batch interval that follows the protocol's present one; nil for no batches.
    ///
    ///     none ─▶ 50 ms ─▶ 100 ms ─▶ 200 ms ─▶ 500 ms ─▶ 20 ms ─▶ none
    ///
    /// The first press gives 50 ms, the interval in the article. That is why the shortest interval
    /// comes last. A protocol that always batches skips "none".
    private static func nextBatchInterval(of broadcastProtocol: BroadcastProtocol) -> TimeSpan? {
        let ascending: [TimeSpan] = [50, 100, 200, 500].map { .milliseconds($0) }
        let shortest = TimeSpan.milliseconds(20)
        guard let present = broadcastProtocol.batching.interval else { return ascending[0] }

        if present == shortest && !broadcastProtocol.traits.sending.alwaysBatches { return nil }
        return ascending.first { $0 > present } ?? shortest
    }

    // MARK: Changing a run that has ended

    /// Returns `commands` with their `notice`, without the checks of `request`.
    private func requestAfterEnd(_ commands: [ClusterCommand], notice: String) -> ActionResult {
        .perform(.commands(commands), notice: notice)
    }

    private var acceptsTopologyAfterEnd: Bool { canRestart && cluster.isOver }

    /// True if the run has finished with a verdict, and a new run can follow it. No fault may be
    /// active, because a new run would drop the user's faults.
    private var acceptsBatchesAfterEnd: Bool {
        let hasFinalVerdict = getsVerdict && cluster.phase == .finished
        let isOnlyCluster = cluster.rivals.isEmpty
        return canRestart && hasFinalVerdict && isOnlyCluster && snapshot.faults.isEmpty
    }

    /// True if the nodes are simulated, and the mode allows a new run. Races and lessons do not.
    private var canRestart: Bool {
        cluster.realNodes == nil && context.mode.traits.mayBroadcastOrStartNewRun
    }
}
