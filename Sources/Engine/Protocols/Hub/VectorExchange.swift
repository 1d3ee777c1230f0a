/// Anti-entropy for the hub protocol: a node compares version vectors with random peers.
///
/// An exchange has up to three messages. The node sends its vector, the peer replies with what the
/// node lacks, and the node sends what the peer lacks. None of them names a hub, so values get
/// around a cut or a dead hub without an election.
///
/// A peer that does not reply may still be listening, behind a one-way cut. It gets the article's
/// push, which needs no reply. But it may also be dead for ever, so it gets each value once, and
/// after that only a small slice of the values at a time.
struct VectorExchange: Sendable {
    /// The bytes of new values at which a push ends.
    private static let newBytesPerPush = 16_000
    /// The mean bytes of the values that a push repeats.
    private static let repeatedBytesPerPush = 1_000

    private struct Peer: Sendable {
        /// The number of `arrivals` that it has, or that were sent to it.
        var offeredCount = 0
        /// The index of the arrival to repeat next; nil before the first.
        var cursor: Int?
        /// The bytes that may still be repeated; negative after a large value.
        var credit = 0
        /// The fingerprint of its vector when it last lacked values.
        var fingerprint: Int?
    }

    private let id: NodeID
    private let nodeCount: Int
    /// The entries of the node's log, in the order in which it learned them.
    private var arrivals: [SequencedValue]
    private var peers: [NodeID: Peer] = [:]
    /// The peers of the latest exchange that have not replied.
    private var silentPeers: [NodeID] = []
    /// The number of `arrivals` at the start of that exchange.
    private var comparedCount = 0

    init(id: NodeID, nodeCount: Int, log: OriginLog) {
        self.id = id
        self.nodeCount = nodeCount
        arrivals = log.entries(missingFrom: VersionVector())
    }

    var estimatedBytes: Int { arrivals.bufferBytes + peers.capacity * MemoryLayout<Peer>.stride }

    /// Records an entry that is new in the log.
    mutating func record(_ entry: SequencedValue) { arrivals.append(entry) }

    /// Ends the previous exchange, and starts one with `partners`.
    mutating func begin(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost) {
        for peer in silentPeers {
            let entries = nextPush(to: peer, on: &host)
            if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
        }

        silentPeers = partners
        comparedCount = arrivals.count
        for peer in partners { host.send(repair: .compare(log.vector), to: peer) }
    }

    /// Replies to a message, whose entries must be in `log` already.
    mutating func answer(
        _ message: VectorMessage, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        switch message {
        case .compare(let vector):
            let missing = entries(missingFrom: vector, of: peer, log: log, on: &host)
            host.send(repair: .tell(missing, request: log.request(for: vector)), to: peer)
        case .tell(_, let request):
            if let index = silentPeers.firstIndex(of: peer) {
                silentPeers.remove(at: index)
                peers[peer, default: Peer()].offeredCount = comparedCount
            }
            let missing = request.map { log.entries(missingFrom: $0) } ?? []
            if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
        }
    }

    /// Returns the entries for the reply to a comparison.
    private mutating func entries(
        missingFrom vector: VersionVector, of peer: NodeID, log: OriginLog,
        on host: inout some NodeHost
    ) -> [SequencedValue] {
        let missing = log.entries(missingFrom: vector)
        guard peers[peer]?.fingerprint == vector.fingerprint else {
            peers[peer, default: Peer()].offeredCount = arrivals.count
            peers[peer]?.fingerprint = missing.isEmpty ? nil : vector.fingerprint
            return missing
        }

        // The previous reply had no effect, so the link may be cut. The peer gets the rest once its
        // vector changes, or once it replies to a comparison of this node.
        var bytes = 0
        return missing.prefix { entry in
            bytes += host.size(of: entry.value)
            return bytes <= Self.repeatedBytesPerPush
        }
    }

    /// Returns the entries for a peer that may not get them.
    private mutating func nextPush(to node: NodeID, on host: inout some NodeHost)
        -> [SequencedValue]
    {
        var peer = peers[node] ?? Peer()
        var entries: [SequencedValue] = []

        peer.credit = min(0, peer.credit) + Self.repeatedBytesPerPush
        while peer.credit > 0, entries.count < peer.offeredCount {
            // Each node begins elsewhere, so that together they cover the values sooner.
            let cursor = peer.cursor ?? peer.offeredCount * id.index / nodeCount
            let index = cursor % peer.offeredCount
            entries.append(arrivals[index])
            peer.credit -= host.size(of: arrivals[index].value)
            peer.cursor = index + 1
        }

        var newBytes = 0
        while newBytes < Self.newBytesPerPush, peer.offeredCount < arrivals.count {
            entries.append(arrivals[peer.offeredCount])
            newBytes += host.size(of: arrivals[peer.offeredCount].value)
            peer.offeredCount += 1
        }

        peers[node] = peer
        // In this order, the sequence numbers have the shortest encoding.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }
}
