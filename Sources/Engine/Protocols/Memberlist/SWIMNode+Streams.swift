/// The two uses of TCP by a SWIM node:
///
/// * In a *push/pull*, two nodes send each other their whole member lists. It is called an
///   *exchange* if the peer is alive, and a *rejoin* if the peer was declared dead. A node that is
///   stalled (paused while its timers keep running) begins neither.
/// * A *probe* checks whether a member is alive. If the member does not acknowledge the UDP ping in
///   time, the node also tries to connect to it over TCP.
///
/// Packet loss can make an attempt to connect fail, but an open connection delivers everything.
/// `gossipSettings.isLegacy` selects an older model, which is kept for replaying old runs.
extension SWIMNode {
    /// The time between two exchanges, which is longer in a large cluster.
    var exchangeInterval: TimeSpan {
        gossipSettings.exchangeInterval
            * Int64(MemberlistNode.exchangeIntervalFactor(nodeCount: memberList.count))
    }

    /// Begins a push/pull with a random live member.
    mutating func beginExchange(on host: inout some NodeHost) {
        guard !isStalled else { return }
        let peers = randomMembers(count: 1) { _, entry in entry.status == .alive }
        guard let peer = peers.first else { return }

        pendingExchange = PendingPushPull(
            peer: peer, connectionAttempts: ConnectionAttempts(nextAttemptTime: host.now))
        attemptDueConnections(on: &host)
    }

    /// Begins a push/pull with a random dead node, with the probability dead / alive. All live
    /// nodes together thus try each dead node about once in an interval.
    ///
    /// This is how HashiCorp's Serf rejoins. Other users of memberlist send more than we simulate:
    /// Alertmanager tries all dead peers, and Mimir and Loki try all their seed nodes.
    mutating func beginRejoin(on host: inout some NodeHost) {
        let dead = memberList.updatedEntries.filter { $0.entry.status == .dead }
        guard !isStalled, !gossipSettings.isLegacy, !dead.isEmpty else { return }

        // Suspects count as alive here.
        let aliveCount = nodeCount - dead.count
        guard random.integer(below: aliveCount) < dead.count else { return }

        let peer = dead[random.integer(below: dead.count)].node
        pendingRejoin = PendingPushPull(
            peer: peer, connectionAttempts: ConnectionAttempts(nextAttemptTime: host.now))
        attemptDueConnections(on: &host)
    }

    /// Makes the connection attempts that are due. Connecting to a probed node counts as an
    /// acknowledgement.
    mutating func attemptDueConnections(on host: inout some NodeHost) {
        if let current = probe, current.connectionAttempts.nextAttemptTime <= host.now {
            if connect(to: current.target, on: &host) {
                probe?.isAcknowledged = true
                probe?.connectionAttempts.nextAttemptTime = .distantFuture
            } else {
                probe?.connectionAttempts.recordFailure()
            }
        }

        pendingExchange = attemptIfDue(pendingExchange, on: &host)
        pendingRejoin = attemptIfDue(pendingRejoin, on: &host)
    }

    /// Tries to connect for a push/pull that is due, and sends its first half. Returns what is
    /// still pending: nil once the connection has opened. After its last failed attempt, a
    /// push/pull is never due again.
    private func attemptIfDue(
        _ pending: PendingPushPull?, on host: inout some NodeHost
    ) -> PendingPushPull? {
        guard var due = pending, due.connectionAttempts.nextAttemptTime <= host.now else {
            return pending
        }
        guard connect(to: due.peer, on: &host) else {
            due.connectionAttempts.recordFailure()
            return due
        }
        sendState(.pushPull, to: due.peer, on: &host)
        return nil
    }

    /// Makes one attempt to open a connection, and returns true if it succeeds.
    private func connect(to peer: NodeID, on host: inout some NodeHost) -> Bool {
        guard host.canReach(peer) else { return false }
        // The legacy model never loses a handshake.
        return gossipSettings.isLegacy || !host.losesHandshake(with: peer)
    }

    /// Sends one half of a push/pull, `.pushPull` or `.pushPullReply`: the member list and, if the
    /// settings ask for it, all values.
    func sendState(_ message: SWIMMessage, to peer: NodeID, on host: inout some NodeHost) {
        // A request asks for a reply, and a repair needs none.
        let kind: Message.Kind = message == .pushPull ? .request : .repair
        let content = Message.Content(
            kind: kind,
            payload: gossipSettings.pushPullCarriesValues ? .all(host.values) : .batch([]),
            controlMessages: [message.encoded(with: memberStates)])

        // The legacy model sends an ordinary message, which can be lost.
        if gossipSettings.isLegacy {
            host.send(content, to: peer)
        } else {
            host.stream(content, to: peer)
        }
    }

    /// The member list as a push/pull carries it: this node, and the nodes about which it has
    /// accepted an update. The omitted nodes have been alive from the start.
    ///
    /// A dead node that this node has forgotten gets a placeholder. If it were omitted, a peer that
    /// has also forgotten it would bring it back as alive.
    private var memberStates: [MembershipUpdate] {
        let others = memberList.updatedEntries.map { node, entry -> MembershipUpdate in
            let isForgotten = !entry.isKnown
            if isForgotten { return .placeholder(for: node) }
            return .memberState(of: node, entry.status, incarnation: entry.incarnation)
        }
        return others + [.memberState(of: id, .alive, incarnation: incarnation)]
    }

    /// Merges the member list of a peer. A node that the peer has declared dead is only suspected
    /// here, which leaves it time to refute the claim.
    mutating func merge(_ memberStates: [MembershipUpdate], on host: inout some NodeHost) {
        for update in memberStates where !update.isPlaceholder {
            let isAlive = update.status == .alive
            let claim = isAlive ? update : makeUpdate(.suspect, of: update.node, update.incarnation)
            apply(claim, on: &host)
        }
        restoreForgottenNodes(omittedFrom: memberStates, on: &host)
    }

    /// Brings back, with its initial incarnation, each forgotten node that a peer's list omits:
    /// the peer has always seen that node as alive.
    private mutating func restoreForgottenNodes(
        omittedFrom memberStates: [MembershipUpdate], on host: inout some NodeHost
    ) {
        let forgotten = Array(
            memberList.updatedEntries.lazy.filter { !$0.entry.isKnown }.map(\.node))
        if forgotten.isEmpty { return }
        let mentioned = NodeSet(memberStates.map(\.node))
        for node in forgotten where !mentioned.contains(node) {
            let initialState = MembershipUpdate.memberState(
                of: node, .alive, incarnation: MembershipUpdate.initialIncarnation)
            apply(initialState, on: &host)
        }
    }
}

/// The items of the member list in a push/pull.
extension MembershipUpdate {
    /// The incarnation (version of the claims about a node) with which every node starts.
    fileprivate static let initialIncarnation = 1

    /// True if the item only names a node, and claims nothing about it.
    fileprivate var isPlaceholder: Bool { incarnation < Self.initialIncarnation }

    /// Returns an item that only names `node`. The receiver ignores its status.
    fileprivate static func placeholder(for node: NodeID) -> Self {
        memberState(of: node, .alive, incarnation: initialIncarnation - 1)
    }

    /// Returns the item for `node`. Its `source` is a filler: a source matters only in a suspicion,
    /// and `merge` makes the receiver the source of those.
    fileprivate static func memberState(of node: NodeID, _ status: MemberStatus, incarnation: Int)
        -> Self
    {
        MembershipUpdate(status: status, node: node, incarnation: incarnation, source: node)
    }
}
