/// Anti-entropy for the hub protocol: a node compares version vectors with random peers.
///
/// An exchange has up to three messages. The node sends its vector, the peer replies with what the
/// node lacks, and the node sends what the peer lacks. None of them names a hub, so values get
/// around a cut or a dead hub without an election.
///
/// A peer that does not reply may still be listening, behind a one-way cut. It gets the article's
/// push, which needs no reply. But it may also be dead for ever, so each push has only the next
/// slice of the values.
struct VectorExchange: Sendable {
    /// The number of bytes of values at which a push ends.
    private static let pushSize = 1_000

    private let id: NodeID
    private let nodeCount: Int
    /// The peers of the latest exchange that have not replied.
    private var silentPeers: [NodeID] = []
    /// The position in the log at which the next push to a peer begins.
    private var cursors: [NodeID: Int] = [:]

    init(id: NodeID, nodeCount: Int) {
        self.id = id
        self.nodeCount = nodeCount
    }

    /// Ends the previous exchange, and starts one with `peers`.
    mutating func begin(with peers: [NodeID], log: OriginLog, on host: inout some NodeHost) {
        for peer in silentPeers { push(log, to: peer, on: &host) }

        silentPeers = peers
        for peer in peers { host.send(repair: .compare(log.vector), to: peer) }
    }

    /// Replies to a message, whose entries must be in `log` already.
    mutating func answer(
        _ message: VectorMessage, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        switch message {
        case .compare(let vector):
            let missing = log.entries(missingFrom: vector)
            host.send(repair: .tell(missing, request: log.request(for: vector)), to: peer)
        case .tell(_, let request):
            silentPeers.removeAll { $0 == peer }
            let missing = request.map { log.entries(missingFrom: $0) } ?? []
            if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
        }
    }

    private mutating func push(_ log: OriginLog, to peer: NodeID, on host: inout some NodeHost) {
        let count = log.count
        guard count > 0 else { return }

        var size = 0
        var takenCount = 0
        func fits(_ value: ValueID) -> Bool {
            guard size < Self.pushSize, takenCount < count else { return false }
            size += host.size(of: value)
            takenCount += 1
            return true
        }

        // Each node begins elsewhere, so that together they cover the values sooner.
        let start = cursors[peer] ?? count * id.index / nodeCount
        let slice = log.entries(after: start, while: fits) + log.entries(after: 0, while: fits)
        cursors[peer] = (start + slice.count) % count
        host.send(repair: .tell(slice), to: peer)
    }
}
