/// The part of a `SWIMNode` that swaps whole member lists over TCP, in exchanges and rejoins. A
/// stalled node begins neither.
struct PushPuller: Sendable {
    /// A push/pull whose connection has not opened yet. After its last failed attempt, it is never
    /// due again.
    private struct Pending: Sendable {
        let peer: NodeID
        var attempts: ConnectionAttempts
    }

    private var nextExchangeTime = Instant.zero
    /// The distant future if the node never rejoins.
    private var nextRejoinTime = Instant.distantFuture
    private var pendingExchange: Pending?
    private var pendingRejoin: Pending?

    // MARK: Deadlines

    /// Schedules both kinds at random phases. A node that `isJoining` exchanges at once.
    mutating func start(at now: Instant, isJoining: Bool, with gossiper: inout Gossiper) {
        let exchangeInterval = Self.exchangeInterval(of: gossiper)
        nextExchangeTime = isJoining ? now : now + gossiper.random.span(below: exchangeInterval)
        if let interval = gossiper.settings.rejoinInterval {
            // Draw from a copy of the generator. Otherwise merely enabling rejoins would shift all
            // later random numbers, and so change even a run in which no node dies.
            var copy = gossiper.random
            nextRejoinTime = now + copy.span(below: interval)
        }
    }

    private static func exchangeInterval(of gossiper: Gossiper) -> TimeSpan {
        gossiper.gossipSettings.exchangeInterval
            * Int64(MemberlistNode.exchangeIntervalFactor(nodeCount: gossiper.memberList.count))
    }

    /// Returns the earliest deadline. The attempts to connect wait out a stall.
    func nextDeadline(isStalled: Bool) -> Instant {
        var earliest = min(nextExchangeTime, nextRejoinTime)
        if isStalled { return earliest }

        if let pendingExchange {
            earliest = min(earliest, pendingExchange.attempts.nextAttemptTime)
        }
        if let pendingRejoin { earliest = min(earliest, pendingRejoin.attempts.nextAttemptTime) }
        return earliest
    }

    mutating func postponeDeadlines(by gap: TimeSpan) {
        nextExchangeTime = nextExchangeTime + gap
        if nextRejoinTime < .distantFuture { nextRejoinTime = nextRejoinTime + gap }
    }

    // MARK: Connecting

    /// Begins a push/pull with a random live member. Returns true if it now has to connect.
    mutating func beginExchangeIfDue(at now: Instant, with gossiper: inout Gossiper) -> Bool {
        guard nextExchangeTime <= now else { return false }
        nextExchangeTime = now + Self.exchangeInterval(of: gossiper)

        guard !gossiper.isStalled else { return false }
        let peers = gossiper.randomMembers(count: 1) { _, entry in entry.status == .alive }
        guard let peer = peers.first else { return false }

        pendingExchange = Pending(peer: peer, attempts: ConnectionAttempts(startingAt: now))
        return true
    }

    /// Begins a push/pull with a random dead node, with the probability dead / alive. All live
    /// nodes together thus try each dead node about once in an interval. Returns true if it now has
    /// to connect.
    ///
    /// This is how HashiCorp's Serf rejoins. Other users of memberlist send more than we simulate:
    /// Alertmanager tries all dead peers, and Mimir and Loki try all their seed nodes.
    mutating func beginRejoinIfDue(at now: Instant, with gossiper: inout Gossiper) -> Bool {
        guard nextRejoinTime <= now, let interval = gossiper.settings.rejoinInterval else {
            return false
        }
        nextRejoinTime = now + interval

        let dead = gossiper.memberList.updatedEntries.filter { $0.entry.status == .dead }
        guard !gossiper.isStalled, !dead.isEmpty else { return false }

        // Suspects count as alive here.
        let aliveCount = gossiper.nodeCount - dead.count
        guard gossiper.random.integer(below: aliveCount) < dead.count else { return false }

        let peer = dead[gossiper.random.integer(below: dead.count)].node
        pendingRejoin = Pending(peer: peer, attempts: ConnectionAttempts(startingAt: now))
        return true
    }

    /// Makes the attempts that are due, and sends the first half of each push/pull that connects.
    mutating func attemptDueConnections(for gossiper: Gossiper, on host: inout some NodeHost) {
        pendingExchange = attemptIfDue(pendingExchange, for: gossiper, on: &host)
        pendingRejoin = attemptIfDue(pendingRejoin, for: gossiper, on: &host)
    }

    /// Returns what is still pending after the attempt: nil once the connection has opened.
    private func attemptIfDue(
        _ pending: Pending?, for gossiper: Gossiper, on host: inout some NodeHost
    ) -> Pending? {
        guard var pending else { return nil }
        guard pending.attempts.connectIfDue(to: pending.peer, on: &host) else { return pending }
        gossiper.sendState(.pushPull, to: pending.peer, on: &host)
        return nil
    }
}

extension Gossiper {
    /// Sends one half of a push/pull, `.pushPull` or `.pushPullReply`: the member list and, if the
    /// settings ask for it, all values.
    func sendState(_ message: SWIMMessage, to peer: NodeID, on host: inout some NodeHost) {
        // A request asks for a reply, and a repair needs none.
        let kind: Message.Kind = message == .pushPull ? .request : .repair
        let content = Message.Content(
            kind: kind,
            payload: gossipSettings.pushPullCarriesValues ? .all(host.values) : .batch([]),
            controlMessages: [message.encoded(with: memberStates)])
        host.stream(content, to: peer)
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
