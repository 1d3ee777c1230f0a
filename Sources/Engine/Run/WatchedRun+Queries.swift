/// The dashboard's questions about single values and nodes, at the present moment of a run.
extension WatchedRun {
    // MARK: Values

    /// A count of the values that nodes have learned: one for each broadcast, and one for each
    /// useful copy.
    package var learnedCount: Int {
        cluster.measurements.traffic.usefulCopies + cluster.measurements.ledger.valueCount
    }

    /// Returns the spread of the values with these numbers, without those that no node has
    /// accepted.
    package func spreads(of values: Range<Int>) -> [ValueSpread] {
        let ledger = cluster.measurements.ledger
        return values.clamped(to: 0..<ledger.valueCount).map(ValueID.init)
            .filter(ledger.isAccepted).map(cluster.spread)
    }

    /// Returns the time that an accepted `value` took to reach every live node; nil until it has.
    package func timeToLastNode(of value: ValueID) -> TimeSpan? {
        cluster.measurements.ledger.entries[value.index].latency
    }

    /// Returns the accepted values as ascending ranges. All values of a range have the same
    /// holders.
    ///
    /// In a simulation, the oldest values that all live nodes hold form the first range, however
    /// many they are. Of the remaining values, only the newest `limit` are included.
    package func heldRanges(limit: Int) -> [HeldRange] { cluster.heldRanges(limit: limit) }

    /// The time of the next value if clients send values at a fixed interval that is long enough to
    /// watch each value; nil if they do not, or have sent the last one.
    package var nextValueTime: Instant? {
        guard currentScenario.workload.hasSlowFixedInterval, phase == .operating else { return nil }
        return (cluster as? SimulatedCluster)?.simulation.operations.nextTime
    }

    /// Returns the arrivals of `value` at the nodes; nil if no node has learned it, or if it is so
    /// old that its arrivals are no longer kept.
    package func arrivals(of value: ValueID) -> ValueArrivals? {
        var arrivals = cluster.watchLog.arrivals[value]
        arrivals?.messageCount = cluster.watchLog.costs.carrierCount(of: value)
        arrivals?.redundantCounts = cluster.watchLog.redundancy[value]
        arrivals?.lateNodes =
            cluster.measurements.lateDeliveryLog?.lateNodes(of: value) ?? NodeSet()
        return arrivals
    }

    /// Returns when and from where `value` will have reached each node, unless the user intervenes.
    /// Returns nil if no node has the value yet, or if its arrivals are too old to be kept.
    ///
    /// A copy of the run continues until all nodes have the value, until no node has learned it for
    /// `patience`, or for about `eventLimit` events. For real nodes, it ends with the recording.
    package func expectedArrivals(of value: ValueID, patience: TimeSpan, eventLimit: Int = 100_000)
        -> ValueArrivals?
    {
        let sliceLength = 100
        var future = self

        for _ in 0..<eventLimit / sliceLength {
            guard let latestArrival = future.cluster.watchLog.arrivals[value]?.arrivals.last?.at
            else { break }
            let hasReachedAll = future.cluster.spread(of: value).holderCount >= scenario.nodeCount
            if hasReachedAll { break }

            let deadline = latestArrival + patience
            var stepCount = 0
            while stepCount < sliceLength, future.step(until: deadline) { stepCount += 1 }
            let hasNoEventBeforeDeadline = stepCount == 0
            if hasNoEventBeforeDeadline { break }
        }
        return future.cluster.watchLog.arrivals[value]
    }

    // MARK: Redundant copies

    /// The largest cluster whose redundant copies are listed. A larger map has no room for them.
    private static let maxNodesWithRedundantCopies = 1_024
    /// The time after its arrival at a node within which a flood has sent a value on.
    private static let maxForwardingTime = TimeSpan.milliseconds(10)

    /// Returns the redundant copies of a value that have arrived so far, oldest first. Anti-entropy
    /// repeats every value for as long as the run lasts, so its copies are left out.
    ///
    /// Nil unless simulated nodes of a small cluster flood the value without batches, validation
    /// time or a bandwidth limit, and the log still has all its messages.
    package func redundantCopies(of value: ValueArrivals) -> [RedundantCopy]? {
        let scenario = currentScenario
        let spreading = scenario.broadcastProtocol
        guard !hasRealNodes, scenario.nodeCount <= Self.maxNodesWithRedundantCopies,
            spreading.rule.floods, spreading.forwardsAtOnce, !scenario.hasSlowSenders
        else { return nil }

        // A full log discards its oldest messages, and is then *truncated*. It is still complete
        // for this value if it has kept all messages from some time before the value's start.
        let log = cluster.watchLog.messages
        let isComplete = log.firstEvent(since: value.acceptedAt) > log.firstFullyKeptEvent
        guard isComplete || !log.isTruncated else { return nil }

        let lastArrival = value.arrivals[value.arrivals.count - 1].at
        var copies: [RedundantCopy] = []
        log.forEach(sentIn: value.acceptedAt...lastArrival + Self.maxForwardingTime) { record in
            guard record.content.kind == .dissemination, record.fate == .delivered,
                record.content.carries(value.value), !record.newValues.contains(value.value)
            else { return }
            copies.append(RedundantCopy(source: record.source, destination: record.destination))
        }
        return copies
    }

    // MARK: Nodes

    /// Returns a node's own account of its state, and of the peers that it has chosen to send to;
    /// nil if it is down or real.
    package func report(of node: NodeID) -> NodeReport? {
        (cluster as? SimulatedCluster)?.report(of: node)
    }

    /// The membership lists of all nodes; nil if they run no failure detector.
    package var membership: MembershipMatrix? { (cluster as? SimulatedCluster)?.membership }

    /// Returns a node's membership view; nil if it runs no failure detector.
    package func memberView(of node: NodeID) -> MemberView? {
        (cluster as? SimulatedCluster)?.memberView(of: node)
    }

    /// Returns a suspicion that some node is dead, as it spreads among the failure detectors; nil
    /// if there is none.
    ///
    /// A suspicion of `favorite` is preferred. Once all nodes agree on a suspicion, it is returned
    /// only for the further time `memory`.
    package func failureRumor(about favorite: NodeID?, memory: TimeSpan) -> FailureRumor? {
        (cluster as? SimulatedCluster)?.failureRumor(about: favorite, memory: memory)
    }

    /// Entry i has the numbers of messages that node i has sent and received. The counts start
    /// again when the topology, protocol, network or rate changes.
    package var loads: [NodeLoad] { cluster.watchLog.loads }
}

/// A message of a flood that has brought a value to a node which had it already.
package struct RedundantCopy: Hashable, Sendable {
    package let source: NodeID
    package let destination: NodeID
}
