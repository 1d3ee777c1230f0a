/// Anti-entropy, the article's random gossip: on a timer, a node exchanges its values with a few
/// random nodes.
///
/// The exchanges never stop, so every missing value arrives once a partition has healed. The
/// article uses `push`, which needs no reply.
extension HostedNode {
    /// Starts an exchange with random nodes.
    mutating func exchange(on host: inout some NodeHost) {
        guard let antiEntropy = protocolInUse.antiEntropy else { return }
        if antiEntropy.hasStrictRounds {
            valuesAtRoundStart = host.values
            if antiEntropy.mode == .push && valuesAtRoundStart.isEmpty { return }
        }
        let peers = randomPeers(count: antiEntropy.fanout, among: host.neighbors)
        if !strategy.isEmpty, strategy[0].exchange(with: peers, on: &host) { return }
        let message =
            switch antiEntropy.mode {
            case .push: Message.Content(kind: .repair, payload: .all(host.values))
            case .pull: Message.Content(kind: .request, payload: .batch([]))
            case .pushPull: Message.Content(kind: .request, payload: .all(host.values))
            case .pushPullDigest: Message.Content(kind: .request, payload: .digest(host.values))
            }
        for peer in peers where strategy.first?.mayExchange(with: peer) ?? true {
            host.send(message, to: peer)
        }
    }

    /// Replies to a request that carries `payload`. Call this before storing the values in
    /// `payload`, which the peer already has.
    func answer(
        _ payload: Message.Payload, to peer: NodeID, on host: inout some NodeHost
    ) {
        let isStrict = protocolInUse.antiEntropy?.hasStrictRounds == true
        let values = isStrict ? valuesAtRoundStart : host.values
        switch payload {
        case .one, .batch, .all:
            let answer = Message.Content(kind: .repair, payload: .all(values))
            host.send(answer, to: peer)
        case .digest(let held):
            let wanted = held.subtracting(values)
            let missing = Array(values.subtracting(held))
            if !wanted.isEmpty {
                let difference = Message.Payload.difference(missing, wanted: wanted)
                host.send(Message.Content(kind: .request, payload: difference), to: peer)
            } else if !missing.isEmpty {
                let answer = Message.Content(kind: .repair, payload: .batch(missing))
                host.send(answer, to: peer)
            }
        case .difference(_, let wanted):
            // After a restart the node may hold less than its digest said.
            let found = wanted.filter(host.values.contains)
            guard !found.isEmpty else { return }
            let answer = Message.Content(kind: .repair, payload: .batch(found))
            host.send(answer, to: peer)
        }
    }
}
