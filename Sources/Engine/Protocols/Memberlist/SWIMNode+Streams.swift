/// Everything that uses TCP: the push/pull exchange, the rejoin, and the fallback ping of a probe.
///
/// In a push/pull, two nodes send each other their whole member lists. A rejoin is a push/pull with
/// a node that was declared dead. `gossip.isLegacy` selects an older model, for replaying old runs.
///
/// Loss affects only the handshake. An open connection delivers everything.
extension SWIMNode {
    /// The time between two exchanges, which is longer in a large cluster.
    var exchangeInterval: TimeSpan {
        gossip.exchangeInterval * Int64(MemberlistNode.exchangeScale(nodeCount: list.count))
    }

    /// Returns true if the node's own push/pull carries the values, so that no other exchange is
    /// needed.
    func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        gossip.exchangesValues
    }

    func mayExchange(with peer: NodeID) -> Bool { gossip.isLegacy || list[peer].status == .alive }

    /// Begins a push/pull with a random live member.
    mutating func beginExchange(on host: inout some NodeHost) {
        guard !isStalled else { return }
        let peers = randomMembers(count: 1) { _, entry in entry.status == .alive }
        guard let peer = peers.first else { return }

        exchange = Exchange(peer: peer, stream: ConnectionAttempts(next: host.now))
        tryStreams(on: &host)
    }

    /// Begins a push/pull with a random dead node, as Serf does: with the probability dead / alive,
    /// so that the cluster tries each dead node about once in an interval.
    ///
    /// This is the slowest variant of rejoining. Alertmanager tries all dead peers, and dskit (the
    /// library of Mimir and Loki) all its seed nodes, so they send more than we simulate.
    mutating func beginRejoin(on host: inout some NodeHost) {
        let dead = list.changed.filter { $0.entry.status == .dead }
        guard !isStalled, !gossip.isLegacy, !dead.isEmpty else { return }

        let aliveCount = nodeCount - dead.count
        guard random.integer(below: aliveCount) < dead.count else { return }

        let peer = dead[random.integer(below: dead.count)].node
        rejoin = Exchange(peer: peer, stream: ConnectionAttempts(next: host.now))
        tryStreams(on: &host)
    }

    /// Makes the connection attempts that are due. Connecting to a probed node counts as an
    /// acknowledgement.
    mutating func tryStreams(on host: inout some NodeHost) {
        if let current = probe, current.stream.next <= host.now {
            if connect(to: current.node, on: &host) {
                probe?.isAcknowledged = true
                probe?.stream.next = .distantFuture
            } else {
                probe?.stream.fail()
            }
        }

        exchange = attempt(exchange, on: &host)
        rejoin = attempt(rejoin, on: &host)
    }

    /// Tries to open an exchange that is due, and sends the first half of its push/pull. Returns
    /// the exchange with its next attempt, or nil once it is open.
    private func attempt(_ exchange: Exchange?, on host: inout some NodeHost) -> Exchange? {
        guard var due = exchange, due.stream.next <= host.now else { return exchange }
        guard connect(to: due.peer, on: &host) else {
            due.stream.fail()
            return due
        }
        sendState(.pushPull, to: due.peer, on: &host)
        return nil
    }

    /// Makes one attempt to open a connection, and returns true if it succeeds.
    private func connect(to peer: NodeID, on host: inout some NodeHost) -> Bool {
        host.canReach(peer) && (gossip.isLegacy || !host.losesHandshake(with: peer))
    }

    /// Sends one half of a push/pull: the list of members and, with `exchangesValues`, all values.
    func sendState(_ message: SWIMMessage, to peer: NodeID, on host: inout some NodeHost) {
        let content = Message.Content(
            kind: message == .pushPull ? .request : .repair,
            payload: gossip.exchangesValues ? .all(host.values) : .batch([]),
            controlMessages: [message.encoded(with: memberStates)])
        if gossip.isLegacy { host.send(content, to: peer) } else { host.stream(content, to: peer) }
    }

    /// The member list, omitting nodes that have been alive from the start. A forgotten node has
    /// incarnation 0.
    var memberStates: [MembershipUpdate] {
        let others = list.changed.map { node, entry in
            MembershipUpdate(
                status: entry.isKnown ? entry.status : .alive, node: node,
                incarnation: entry.isKnown ? entry.incarnation : 0, source: node)
        }
        return others
            + [MembershipUpdate(status: .alive, node: id, incarnation: incarnation, source: id)]
    }

    /// Merges the member list of a peer. A node that the peer has declared dead is only suspected
    /// here.
    mutating func merge(_ memberStates: [MembershipUpdate], on host: inout some NodeHost) {
        // Incarnation 0 stands for a node that the peer has forgotten.
        for update in memberStates where update.incarnation > 0 {
            let isAlive = update.status == .alive
            let claim = isAlive ? update : makeUpdate(.suspect, of: update.node, update.incarnation)
            take(claim, on: &host)
        }

        // The peer omits the nodes that it has always seen as alive. If this node has forgotten
        // such a node, the omission brings it back.
        let forgotten = Array(list.changed.lazy.filter { !$0.entry.isKnown }.map(\.node))
        if forgotten.isEmpty { return }
        let mentioned = NodeSet(memberStates.map(\.node))
        for node in forgotten where !mentioned.contains(node) {
            take(
                MembershipUpdate(status: .alive, node: node, incarnation: 1, source: node),
                on: &host)
        }
    }
}
