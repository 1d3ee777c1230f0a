/// Random gossip, or anti-entropy: on a timer, a node exchanges its values with a few random nodes.
///
/// The exchanges never stop, so they can supply missing values after a partition has healed. In the
/// article's mode, `push`, the node sends all its values, and needs no reply. In `pull` and
/// `pushPull`, the peer replies with all of its own.
///
/// The mode `pushPullDigest` transfers only the values that are missing. It begins with a digest,
/// which names a node's values without carrying them. If the node holds 1 and 2, and the peer holds
/// 2 and 3:
///
///     node ── digest: I hold 1 and 2 ─────────────────▶ peer
///     node ◀─ difference: here is 3, and I want 1 ───── peer
///     node ── batch: here is 1 ───────────────────────▶ peer
struct RandomGossip: Sendable {
    /// Nil if the node has no anti-entropy.
    private var ticker: Ticker?
    /// With the setting `hasStrictRounds`, the node's values when the present round began. Replies
    /// use these, so that they do not pass on a value in the round in which it arrived.
    private var valuesAtRoundStart = ValueSet()

    /// Begins a round, and returns its random peers; nil if the node skips the round.
    mutating func beginRound(
        under settings: BroadcastProtocol, using sampler: inout PeerSampler,
        on host: inout some NodeHost
    ) -> [NodeID]? {
        guard let antiEntropy = settings.antiEntropy else { return nil }
        if antiEntropy.hasStrictRounds, !beginStrictRound(antiEntropy.mode, on: &host) {
            return nil
        }

        return sampler.randomPeers(
            count: antiEntropy.fanout, under: settings, among: host.neighbors)
    }

    /// Sends the first message of an exchange to each peer.
    func exchange(with peers: [NodeID], mode: AntiEntropy.Mode, on host: inout some NodeHost) {
        let message =
            switch mode {
            case .push: Message.Content(kind: .repair, payload: .all(host.values))
            // The other modes ask for a reply, which `answer` gives.
            case .pull: Message.Content(kind: .request, payload: .batch([]))
            case .pushPull: Message.Content(kind: .request, payload: .all(host.values))
            case .pushPullDigest: Message.Content(kind: .request, payload: .digest(host.values))
            }

        for peer in peers { host.send(message, to: peer) }
    }

    // MARK: Timer

    /// Sets the timer for the first round, or cancels it if the protocol has no anti-entropy.
    mutating func startTimer(
        under settings: BroadcastProtocol, using sampler: inout PeerSampler,
        on host: inout some NodeHost
    ) {
        if let clock = settings.antiEntropy?.clock,
            let interval = settings.exchangeInterval(nodeCount: sampler.nodeCount)
        {
            ticker = Ticker(every: interval, clock: clock, start: host.now, random: &sampler.random)
        } else {
            ticker = nil
        }
        host.set(NodeTimer.antiEntropy.rawValue, at: ticker?.deadline)
    }

    /// Sets the timer for the next round.
    mutating func rearmTimer(using sampler: inout PeerSampler, on host: inout some NodeHost) {
        ticker?.rearm(.antiEntropy, random: &sampler.random, on: &host)
    }
}

/// The parts that a plain push does not need: replies and strict rounds.
extension RandomGossip {
    /// Replies to a request that carries `payload`. The caller stores the values in `payload` only
    /// afterwards, so that the reply leaves out those that are new to this node.
    func answer(
        _ payload: Message.Payload, to peer: NodeID, under settings: BroadcastProtocol,
        on host: inout some NodeHost
    ) {
        let isStrict = settings.antiEntropy?.hasStrictRounds == true
        let values = isStrict ? valuesAtRoundStart : host.values

        switch payload {
        case .one, .batch, .all:
            host.send(Message.Content(kind: .repair, payload: .all(values)), to: peer)

        case .digest(let heldByPeer):
            let missingHere = heldByPeer.subtracting(values)
            let missingAtPeer = Array(values.subtracting(heldByPeer))
            if !missingHere.isEmpty {
                let difference = Message.Payload.difference(missingAtPeer, wanted: missingHere)
                host.send(Message.Content(kind: .request, payload: difference), to: peer)
            } else if !missingAtPeer.isEmpty {
                host.send(Message.Content(kind: .repair, payload: .batch(missingAtPeer)), to: peer)
            }

        case .difference(_, let wantedByPeer):
            // The peer has chosen from this node's digest, which listed `host.values` even in a
            // strict round. If the node has restarted since then, it may no longer hold them all.
            let found = wantedByPeer.filter(host.values.contains)
            guard !found.isEmpty else { return }
            host.send(Message.Content(kind: .repair, payload: .batch(found)), to: peer)
        }
    }

    /// Fixes the values for this round's replies, so that a value travels one hop per round.
    /// Returns false if the node would push, and has nothing to push.
    private mutating func beginStrictRound(
        _ mode: AntiEntropy.Mode, on host: inout some NodeHost
    ) -> Bool {
        valuesAtRoundStart = host.values
        return mode != .push || !valuesAtRoundStart.isEmpty
    }
}
