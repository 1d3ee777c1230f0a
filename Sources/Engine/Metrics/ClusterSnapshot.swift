/// The visible state of a running cluster at one instant. It does not change as the run continues.
///
/// The dashboard draws from snapshots, which look the same for a simulated cluster and for real
/// nodes. The initializer takes the basic facts; the cluster then sets the other properties that
/// apply to it.
package struct ClusterSnapshot: Hashable, Sendable {
    /// The simulated time of the snapshot.
    package var now: Instant
    /// The phase of the run.
    package var phase: RunPhase
    /// The scenario, with the current topology, protocol, network, rate and nemesis.
    package var scenario: Scenario
    /// Entry i holds the nodes that node i sends to.
    package var neighbors: [[NodeID]]
    package var blockedLinks: BlockedLinks
    /// Entry i is the side of the partition that node i is on; all zeros without a partition.
    package var sides: [Int]
    /// Entry i is the state of node i: running, paused or down.
    package var nodeStates: [NodeState]
    /// The live nodes that miss a value: a fault has kept it from them, or it has stopped spreading
    /// or waits for a repair. Once the run has finished, any value that they lack counts.
    package var outdatedNodes: NodeSet
    /// The active faults, in the order in which they began. A fault that strikes random nodes names
    /// the nodes that were chosen.
    package var faults: [Fault]
    /// True if `ClusterCommand.heal` would end a fault. That command does not end every link fault.
    package var isHealable: Bool
    /// True if a command, and not a schedule or the nemesis, began one of the active faults. It is
    /// set only for a simulated cluster.
    package var hasFaultByCommand = false
    /// The number of values broadcast since the start.
    package var valueCount: Int
    /// The spread of the newest accepted values, oldest first.
    package var recentValues: [ValueSpread]
    /// The messages in flight between nodes, soonest arrival first. If there are more than
    /// `mostMessages`, only about that many are listed: for a simulated cluster a sample, evenly
    /// spaced by message number, and for real nodes the oldest.
    package var messages: [InFlightMessage]
    /// The number of messages in flight that are not in `messages`.
    package var omittedMessageCount: Int
    /// The statistics since topology, protocol, network or rate last changed.
    package var statistics: RunFigures
    /// The reasons why live nodes lack values; set by `setValueStates(_:)`.
    package private(set) var valueStates = ValueStates()
    /// The kinds of changes and faults that have occurred so far.
    package var disturbances = Disturbances()
    /// The names of the nodes.
    package var names = NodeNames()
    /// The topology that real nodes or a protocol file use in place of the topology that they were
    /// given; nil if there is none, or if it is not recognized.
    package var observedTopology: ClusterTopology?
    /// True if real nodes have sent messages over links that their topology does not have, or if a
    /// protocol file never reads its neighbours.
    package var ignoresTopology = false
    /// The spread of a value that the user follows, and that is too old for `recentValues`.
    package var followedOlderValue: ValueSpread?
    /// The latest messages that have arrived at real nodes, from about a quarter of a second.
    package var arrivedMessages: [InFlightMessage] = []
    /// The services that real nodes have called, such as the key-value store `lin-kv`.
    package var services: [UsedService] = []
    /// Messages between real nodes and services, in flight or arrived a moment ago.
    package var serviceMessages: [InFlightMessage] = []
    /// The answers of real nodes to their clients, for a workload that spreads no values, such as a
    /// counter. Nil for a simulated cluster, and also for real nodes that spread values, such as
    /// broadcast nodes.
    package var answers: NodeAnswers?
    /// True if the workload spreads values from node to node, as the broadcast workload does.
    package var hasSpreadingWorkload: Bool { answers == nil }
    /// True if real nodes have passed on a *hidden* value: one that cannot be recognized in their
    /// messages. Only reads then show its arrival, so the true latencies are unknown.
    package var hasHiddenValues = false
    /// False if more than one value is hidden. Useful and redundant messages then look alike.
    package var areOutcomesKnown = true

    /// Entry i is the number of values that wait at node i for the next batch; empty if nodes send
    /// values at once, and in large clusters.
    package var queuedValueCounts: [Int] = []

    /// The protocol's description of its own state, as marks on the map, metrics and charts; empty
    /// for real nodes.
    package var protocolState = ProtocolState()

    /// The number of live nodes that other nodes have declared dead.
    package var declaredDeadCount = 0
    /// True if the end of the scenario's script has stopped the run before it was over.
    package var endsEarly = false

    package var protocolMetrics: ProtocolMetricValues { protocolState.metrics }

    package var topology: ClusterTopology { observedTopology ?? scenario.topology }

    /// The approximate maximum number of messages in a snapshot. More could not be distinguished on
    /// screen, and would take time.
    package static let mostMessages = 50_000

    /// Creates a snapshot. By default every node runs and no fault is active.
    package init(
        now: Instant, phase: RunPhase, scenario: Scenario, neighbors: [[NodeID]],
        blockedLinks: BlockedLinks = .none, sides: [Int], valueCount: Int,
        recentValues: [ValueSpread] = [], messages: [InFlightMessage] = [],
        omittedMessageCount: Int = 0,
        figures: RunFigures = RunFigures(), nodeStates: [NodeState]? = nil,
        outdatedNodes: NodeSet = NodeSet(), faults: [Fault] = [], isHealable: Bool = false
    ) {
        self.now = now
        self.phase = phase
        self.scenario = scenario
        self.neighbors = neighbors
        self.blockedLinks = blockedLinks
        self.sides = sides
        self.valueCount = valueCount
        self.recentValues = recentValues
        self.messages = messages
        self.omittedMessageCount = omittedMessageCount
        statistics = figures
        self.nodeStates = nodeStates ?? Array(repeating: .running, count: neighbors.count)
        self.outdatedNodes = outdatedNodes
        self.faults = faults
        self.isHealable = isHealable
    }

    package var downNodes: NodeSet {
        NodeSet(nodeStates.indices.filter { nodeStates[$0] == .down }.map(NodeID.init))
    }

    /// Sets the states of values, with their `missingNodes` and the `outdatedNodes`. For a value
    /// that still spreads, `nodesKeptFrom` returns the nodes that a fault has kept it from.
    package mutating func setValueStates(
        _ states: ValueStates, nodesKeptFrom: (ValueID) -> NodeSet = { _ in NodeSet() }
    ) {
        valueStates = states
        outdatedNodes = NodeSet()
        lazy var live = downNodes.complement(nodeCount: nodeStates.count)

        for (index, entry) in states.incomplete.enumerated() {
            // Once the run has finished, no value will spread further, so all count as stranded.
            let isStranded = entry.state.isStranded || phase == .finished
            let candidates = isStranded ? live : nodesKeptFrom(entry.value)
            guard !candidates.isEmpty else { continue }

            let missingNodes = candidates.subtracting(entry.holders)
            valueStates.incomplete[index].missingNodes = missingNodes
            outdatedNodes = outdatedNodes.union(missingNodes)
        }
    }

    /// Returns the deliveries that have not happened, of the values with the numbers `values`.
    /// O(incomplete values).
    package func backlog(of values: Range<Int>) -> Backlog {
        let liveCount = nodeStates.count { $0 != .down }
        var backlog = Backlog()
        for entry in valueStates.incomplete where values.contains(entry.value.index) {
            backlog.add(entry, liveCount: liveCount, isRunOver: phase == .finished)
        }
        return backlog
    }

    /// True if a fault is in the way of values: a blocked link, a paused node or a crashed node.
    ///
    /// A paused node always counts, because it is live and values must still reach it. A crashed
    /// node needs no values, so it counts only if it keeps one from other nodes.
    package var hasBlockingFault: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }

    // MARK: Messages in flight

    /// A limit on the work of `role`: for a message with several values, only this many of the
    /// newest incomplete values are tried.
    private static let mostSearchedValues = 1_000

    /// Sets `messages` to the `transfers`, soonest arrival first, each with its role and its fate.
    /// The roles depend on `valueStates`, so call `setValueStates(_:)` first.
    mutating func setMessagesInFlight(_ transfers: [Transfer], _ ledger: SpreadLedger) {
        let incomplete = valueStates.incomplete.suffix(Self.mostSearchedValues)

        // Sort small keys instead of whole messages, which is cheaper. Ties go by message number.
        var keys = transfers.enumerated().map { index, transfer in
            (arrivesAt: transfer.arrivesAt, number: transfer.message.number, index: index)
        }
        keys.sort {
            $0.arrivesAt == $1.arrivesAt ? $0.number < $1.number : $0.arrivesAt < $1.arrivesAt
        }

        messages = keys.map { key in
            let transfer = transfers[key.index]
            return InFlightMessage(
                transfer.message, role: role(of: transfer.message, incomplete, in: ledger),
                arrivesAt: transfer.arrivesAt, fate: fate(of: transfer))
        }
    }

    private func fate(of transfer: Transfer) -> InFlightMessage.Fate {
        let message = transfer.message
        let willBeCut =
            transfer.canBeCut
            && blockedLinks.contains(from: message.source, to: message.destination)
        if willBeCut { return .cut }

        switch nodeStates[message.destination.index] {
        case .running: return .arrives
        case .paused: return .waits
        case .down: return .lost
        }
    }

    private func role(
        of message: Message, _ incomplete: ArraySlice<ValueStates.Entry>, in ledger: SpreadLedger
    ) -> InFlightMessage.Role {
        let bringsNewValue: Bool
        if case .one(let value) = message.content.payload {
            bringsNewValue = !ledger.holders(of: value).contains(message.destination)
        } else {
            // The message may carry a node's whole set, so try the incomplete values, not its own.
            bringsNewValue = incomplete.contains {
                !$0.holders.contains(message.destination) && message.content.carries($0.value)
            }
        }
        guard bringsNewValue else { return .redundant }

        let purpose = message.content.purpose(under: scenario.broadcastProtocol.rule)
        return purpose == .repair ? .repair : .useful
    }
}
