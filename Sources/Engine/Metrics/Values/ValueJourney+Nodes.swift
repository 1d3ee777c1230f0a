/// The recording of what happens to nodes in the journey of one value: they learn the value, and
/// they pause, resume, crash and restart.
///
/// A *carrier* is a message with the value. A `Learning` is the event in which a node gets the
/// value. Its *parent* is the learning by which the carrier's sender had got it.
///
/// Learnings and crashes also go to `checker`, which judges whether the clients' reads have shown
/// the value when they should.
extension ValueJourney {
    /// The state of one node.
    struct NodeRecord: Sendable {
        /// The index in `learnings` of the node's latest learning; nil if it has none.
        var latestLearningIndex: Int?
        /// The number of carriers in flight to the node, duplicates included.
        var underWayCount = 0
        /// The first message, with or without the value, of the latest instant at which messages
        /// reached the node; nil before any has. See `forerunner(of:at:)`.
        var possibleForerunner: MessageArrival?
    }

    /// The arrival of a message at a node.
    struct MessageArrival: Sendable {
        let at: Instant
        let number: Int
        let source: NodeID
    }

    /// Returns false for a service that real nodes call, such as the key-value store `lin-kv`.
    /// Services are numbered after the nodes. They hold no values, and have no `NodeRecord`.
    @inline(__always)
    func isNode(_ address: NodeID) -> Bool { address.index < nodes.count }

    // MARK: Learning the value

    /// Records that `node` has learned the value: from the node `source` or, if that is nil, from
    /// a client.
    mutating func recordLearning(at node: NodeID, from source: NodeID?) {
        // In the trace, a learning follows the arrival of the carrier that caused it.
        let isFromClient = source == nil
        let carrier = isFromClient ? nil : latestCarrier
        let parent = carrier.flatMap { learningIndex(of: $0.source, asOf: $0.sentAt) }
        let learning = Learning(
            node: node, at: now, carrier: carrier, parent: parent,
            hop: parent.map { learnings[$0].hop + 1 } ?? 0,
            behind: forerunner(of: carrier, at: node))
        nodes[node.index].latestLearningIndex = learnings.count
        learnings.append(learning)

        if carrier != nil { carriers.usefulCount += 1 }
        checker.learn(at: node)
        heldCount += 1

        // The curve of the number of holders over time begins with the first learning.
        if curve == nil {
            let clock = scenario.flatMap { RoundClock($0.broadcastProtocol) }
            curve = SpreadCurve(start: now, clock: clock)
        }
        extendCurve()
        if heldCount == liveCount { recordCompletion(byLearning: learnings.count - 1) }
    }

    /// Returns the index of the last learning of `node` at or before `instant`. A node has several
    /// learnings if it loses the value in a crash and learns it again.
    private func learningIndex(of node: NodeID, asOf instant: Instant) -> Int? {
        guard isNode(node), let latest = nodes[node.index].latestLearningIndex else { return nil }
        if learnings[latest].at <= instant { return latest }
        return learnings[..<latest].lastIndex { $0.node == node && $0.at <= instant }
    }

    /// Returns the message behind which the value may have waited at `node`; nil if there is none.
    /// The value came in `carrier` or, if that is nil, in a client's request.
    ///
    /// In Maelstrom's network, each receiver has one queue. A slow message at its head holds up the
    /// messages and requests behind it, and they all arrive at one instant. So the suspect is the
    /// first message that reached `node` at this instant, unless that is the carrier itself.
    private func forerunner(of carrier: Carrier?, at node: NodeID) -> Forerunner? {
        guard let first = nodes[node.index].possibleForerunner, first.at == now else { return nil }
        if let carrier, carrier.number == first.number { return nil }

        // A clog is a fault that adds a delay to a link.
        let delay = clogs.delay(ofMessage: first.number, from: first.source, to: node)
        return Forerunner(source: first.source, delay: delay)
    }

    // MARK: Outages

    /// Records that nodes have crashed, paused, resumed or restarted.
    ///
    /// `outages` forgets an outage that ends before the broadcast, as it does not overlap the
    /// value's journey.
    mutating func recordChange(_ change: NodeChange, of changed: NodeSet) {
        switch change {
        case .killed: crash(changed)
        case .paused: outages.begin(changed, .paused, at: now, keepsPast: hasBeenBroadcast)
        case .resumed: outages.end(changed, at: now, keepsPast: hasBeenBroadcast)
        case .restarted:
            liveCount += changed.count
            extendCurve()
            outages.end(changed, at: now, keepsPast: hasBeenBroadcast)
        }
    }

    /// Records that nodes crashed and lost the value.
    private mutating func crash(_ crashed: NodeSet) {
        outages.begin(crashed, .down, at: now, keepsPast: hasBeenBroadcast)

        // Tell the checker before the nodes forget the value, because it may ask who holds it.
        checker.crash(crashed, holders: findHolders)

        liveCount -= crashed.count
        for node in crashed where isHeld(by: node) {
            if let index = nodes[node.index].latestLearningIndex {
                learnings[index].forgottenAt = now
            }
            heldCount -= 1
        }
        extendCurve()

        // The crashed nodes may have been the last ones that lacked the value.
        if heldCount == liveCount && heldCount > 0 { recordCompletion(byCrashOf: crashed) }
    }

    // MARK: Progress

    /// Adds the present numbers of holders and of live nodes to the curve of the spread.
    private mutating func extendCurve() {
        curve?.record(informedCount: heldCount, liveCount: liveCount, at: now)
    }

    /// Records that every live node holds the value, unless that has happened before.
    private mutating func recordCompletion(
        byLearning learning: Int? = nil, byCrashOf crashed: NodeSet = NodeSet()
    ) {
        guard completion == nil else { return }
        completion = Completion(
            at: now, learning: learning, crashed: crashed, downNodes: outages.downNodes)
    }
}
