import Drawing
import Engine
import Formats

/// The commands and notices for the keys that step through topologies and batch intervals.
///
/// A new setting applies to the present run, or the model starts a new run with it. `request`
/// refuses all commands once the run is over. So where a new run should follow such a run, these
/// methods return their commands directly.
extension ClusterCommands {
    /// True if the mode lets a change start a new run. A race and a lesson do not.
    private var modeAllowsNewRun: Bool { context.mode.traits.mayBroadcastOrStartNewRun }

    // MARK: The topology

    /// Switches to the next (`offset` 1) or the previous (-1) topology that allows this many nodes.
    func switchTopology(by offset: Int, in exploration: Exploration) -> ActionResult {
        // If the nodes ignore the topology, a new run would only repeat this one.
        let needsNewRun = getsVerdict || cluster.isOver
        if snapshot.isTopologyUnused, needsNewRun {
            return .notice("the topology has no effect: the nodes do not use its links")
        }

        let userGraph = exploration.topologies.extraTopologyInCycle
        let next = snapshot.scenario.topology(offset: offset, own: userGraph)
        let commands: [LiveCommand] = [.change(.overlay(next))]
        let words = "topology \(next.title)"

        if topologyRestartsEndedRun { return .perform(.commands(commands), notice: words) }

        let remark = snapshot.isTopologyUnused ? ": the nodes do not use its links" : ""
        return request(commands, notice: words + remark + snapshot.nodeRenamingNote(for: next))
    }

    /// True if a simulation is over, so that only a new run can show another topology.
    private var topologyRestartsEndedRun: Bool {
        cluster.isOver && cluster.realNodes == nil && modeAllowsNewRun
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

    /// True if the run has finished with a verdict. A verdict holds for one batch interval, so the
    /// next interval gets a run of its own. False while a fault is active, because a new run would
    /// drop the user's faults.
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
