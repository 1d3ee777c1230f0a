/// A simulated cluster at one instant, as a `ProtocolMonitor` sees it.
///
/// The simulation fills in the first group of fields for each call of the monitor. It adds the
/// other groups only for a report, or for a snapshot that the dashboard shows.
struct MonitoredCluster {
    /// The times from a node's crash or pause until other nodes noticed it.
    struct Detection {
        /// The name of the node that has crashed or paused.
        let name: String
        let timeToFirstSuspicion: TimeSpan
        let timeUntilAllDeclaredDead: TimeSpan
    }

    // MARK: The cluster

    var now: Instant
    let broadcastProtocol: BroadcastProtocol
    /// Entry i is node i. A node that was stopped during a switch of protocols still runs the
    /// former protocol.
    let nodes: [HostedNode]
    let nodeStates: [NodeState]
    /// The length of the protocol's round, or 100 ms if it has none. The simulation tests for
    /// convergence at the end of each.
    let roundLength: TimeSpan
    /// True if the dashboard shows the run, so that a monitor should keep samples for its charts.
    let isObserved: Bool
    /// Returns the messages in flight. O(messages).
    let messagesInFlight: () -> [Message]
    /// The dormant nodes. Durable nodes are not listed, because they start by themselves within
    /// seconds.
    let dormantNodes: NodeSet
    /// Returns the groups of live nodes that can still exchange messages under permanent faults,
    /// such as the two sides of a lasting partition. O(links).
    ///
    /// Returns nil while a fault may still end, and before the first fault. Only a run with
    /// `--until-converged` has permanent faults; any other run always gets nil.
    let permanentComponents: () -> [[NodeID]]?
    /// False if no value has been broadcast, and clients will broadcast none.
    let hasValues: Bool
    /// The number of messages in flight, from the run's measurements; 0 if it takes none.
    let inFlightCount: Int
    let hasTimeLimit: Bool
    /// The nodes that had no time to catch up: the run has no recovery period, and restarted them
    /// only for its final reads.
    let nodesDownUntilFinalReads: NodeSet

    // MARK: For a report

    /// The number of broadcasts, and of messages sent to disseminate them; 0 except in a report.
    var broadcastCount = 0
    var disseminationCount = 0

    // MARK: For a snapshot (otherwise empty, false or nil)

    /// The newest values, which the snapshot itself lists, with their origins and holders; oldest
    /// first.
    var recentValues: [ValueSpread] = []
    /// Returns true if a message is bringing one of the `recentValues` to a node that lacks it, or
    /// is offering or requesting that value. O(messages).
    var isOnItsWay: (ValueID) -> Bool = { _ in false }
    /// The values since the last change of settings, newest first and at most a thousand. They are
    /// computed on demand.
    var spreadsSinceSettingsChange = AnySequence<ValueSpread>([])
    /// True if clients send new values while others are spreading.
    var isUnderLoad = false
    /// Returns the number of messages that have carried a value, alone or in a batch; nil if the
    /// value is too old. Announcements of the value, and messages with a node's whole set, do not
    /// count.
    var copyCount: (ValueID) -> Int? = { _ in nil }
    /// The latest outage that every live node has detected.
    var detection: Detection?

    // MARK: Queries

    /// O(nodes).
    var liveCount: Int { nodeStates.count { $0 != .down } }

    /// The word for a node in results: `live node` if any node is down. O(nodes).
    var nodeNoun: String { nodeStates.contains(.down) ? "live node" : "node" }

    /// Returns the newest of the `spreadsSinceSettingsChange` that have finished spreading: at most
    /// one or, under load, up to 50 for a steadier mean.
    func latestValueOrSampleUnderLoad(where isFinished: @escaping (ValueSpread) -> Bool)
        -> [ValueSpread]
    {
        // A higher count would be slower to follow a change.
        let countUnderLoad = 50
        let count = isUnderLoad ? countUnderLoad : 1
        return Array(spreadsSinceSettingsChange.lazy.filter(isFinished).prefix(count))
    }

    /// Returns the live nodes that run a strategy of this type. O(nodes).
    func liveNodes<Strategy: DisseminationStrategy>(
        running type: Strategy.Type
    ) -> some Sequence<(id: NodeID, strategy: Strategy)> {
        zip(nodes, nodeStates).lazy.compactMap { node, state in
            state == .down ? nil : node.strategy(as: type).map { (id: node.id, strategy: $0) }
        }
    }
}
