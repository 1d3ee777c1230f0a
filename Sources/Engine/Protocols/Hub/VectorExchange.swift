/// Anti-entropy for the hub protocol: a node compares version vectors with random peers.
///
/// An exchange has up to three messages. The node sends its vector, the peer replies with what the
/// node lacks, and the node sends what the peer lacks. None of them names a hub, so values get
/// around a cut or a dead hub without an election.
///
/// A peer that does not reply may still be listening, behind a one-way cut. It gets the article's
/// push, which needs no reply. But it may also be dead for ever, so pushes and answers pass through
/// the peer's `RepairBudget`.
struct VectorExchange: Sendable {
    private let id: NodeID
    private let nodeCount: Int
    /// The entries of the node's log, in the order in which it learned them.
    private var arrivals: [SequencedValue]
    private var budgets: [NodeID: RepairBudget] = [:]
    /// The peers of the latest exchange that have not replied.
    private var silentPeers: [NodeID] = []
    /// The number of `arrivals` at the start of that exchange.
    private var comparedCount = 0
    /// The peers with an exhausted budget that were asked for a reply since then.
    private var probedPeers = NodeSet()

    init(id: NodeID, nodeCount: Int, log: OriginLog) {
        self.id = id
        self.nodeCount = nodeCount
        arrivals = log.entries(missingFrom: VersionVector())
    }

    var estimatedBytes: Int {
        arrivals.bufferBytes + budgets.capacity * MemoryLayout<RepairBudget>.stride
    }

    /// Records an entry that is new in the log.
    mutating func record(_ entry: SequencedValue) { arrivals.append(entry) }

    /// Ends the previous exchange, and starts one with `partners`.
    mutating func begin(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost) {
        for peer in silentPeers { push(to: peer, on: &host) }

        silentPeers = partners
        comparedCount = arrivals.count
        probedPeers = NodeSet()
        for peer in partners { compare(log, with: peer, on: &host) }
    }

    /// Replies to a message, whose entries must be in `log` already.
    mutating func answer(
        _ message: VectorMessage, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        switch message {
        case .compare(let vector):
            // Either the peer gets these entries by asking, or a push would not reach it either.
            self[peer].offeredCount = arrivals.count
            let missing = entries(missingFrom: vector, of: peer, log: log, on: &host)
            host.send(repair: .tell(missing, request: log.request(for: vector)), to: peer)

        case .tell(let received, let request):
            if let index = silentPeers.firstIndex(of: peer) {
                silentPeers.remove(at: index)
                self[peer].offeredCount = comparedCount
            }

            // Any message shows that the peer can send, but only a reply that it can receive.
            let mayBePush = request == nil && !received.isEmpty
            if !mayBePush { self[peer].recordReply() }

            guard let request else { return }
            let missing = entries(missingFrom: request, of: peer, log: log, on: &host)
            if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
        }
    }

    /// Returns the entries with which to answer a request of `peer`: all that its vector lacks, or
    /// none if its budget is exhausted.
    ///
    /// In that case the peer gets a comparison, at most once per exchange. If it can receive, as
    /// after a restart, its reply renews the budget and repeats the request.
    mutating func entries(
        missingFrom vector: VersionVector, of peer: NodeID, log: OriginLog,
        on host: inout some NodeHost
    ) -> [SequencedValue] {
        if let missing = self[peer].nextAnswer(to: vector, from: log, on: &host) { return missing }

        if !probedPeers.contains(peer) { compare(log, with: peer, on: &host) }
        probedPeers.insert(peer)
        return []
    }

    private mutating func compare(
        _ log: OriginLog, with peer: NodeID, on host: inout some NodeHost
    ) {
        self[peer].expectReply()
        host.send(repair: .compare(log.vector), to: peer)
    }

    private mutating func push(to peer: NodeID, on host: inout some NodeHost) {
        // Each node begins elsewhere, so that together they cover the values sooner.
        let firstIndex = self[peer].offeredCount * id.index / nodeCount
        let entries = self[peer].nextPush(of: arrivals, firstIndex: firstIndex, on: &host)
        if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
    }

    private subscript(peer: NodeID) -> RepairBudget {
        get { budgets[peer] ?? RepairBudget() }
        set { budgets[peer] = newValue }
    }
}
