/// Random gossip, or anti-entropy: on a timer, a node exchanges its values with a few random nodes.
///
/// The exchanges never stop, so every missing value arrives once a partition has healed. The
/// article uses `push`: the node sends all its values, and needs no reply.
struct RandomGossip: Sendable {
    /// Nil if the node has no anti-entropy.
    private var ticker: Ticker?
    /// The values that replies use in strict rounds, where a value makes one hop a round.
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
            // The variants ask for a reply, which `answer` gives.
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
        ticker = settings.antiEntropy.map {
            let interval = settings.exchangeInterval(nodeCount: sampler.nodeCount) ?? $0.interval
            return Ticker(
                every: interval, clock: $0.clock, start: host.now, random: &sampler.random)
        }
        host.set(NodeTimer.antiEntropy.rawValue, at: ticker?.deadline)
    }

    /// Sets the timer for the next round.
    mutating func rearmTimer(using sampler: inout PeerSampler, on host: inout some NodeHost) {
        ticker?.rearm(.antiEntropy, random: &sampler.random, on: &host)
    }
}

/// The variants that the article does not need: pulls, digests and strict rounds.
extension RandomGossip {
    /// Replies to a request that carries `payload`. Call this before storing the values in
    /// `payload`, which the peer already has.
    func answer(
        _ payload: Message.Payload, to peer: NodeID, under settings: BroadcastProtocol,
        on host: inout some NodeHost
    ) {
        let isStrict = settings.antiEntropy?.hasStrictRounds == true
        let values = isStrict ? valuesAtRoundStart : host.values

        switch payload {
        case .one, .batch, .all:
            host.send(Message.Content(kind: .repair, payload: .all(values)), to: peer)

        case .digest(let held):
            let wanted = held.subtracting(values)
            let missing = Array(values.subtracting(held))
            if !wanted.isEmpty {
                let difference = Message.Payload.difference(missing, wanted: wanted)
                host.send(Message.Content(kind: .request, payload: difference), to: peer)
            } else if !missing.isEmpty {
                host.send(Message.Content(kind: .repair, payload: .batch(missing)), to: peer)
            }

        case .difference(_, let wanted):
            // After a restart the node may hold less than its digest said.
            let found = wanted.filter(host.values.contains)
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
