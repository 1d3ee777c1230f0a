/// Anti-entropy for the hub protocol: in each round, a `HubNode` compares version vectors with
/// random peers.
///
/// An exchange has up to three messages:
///
///     node ── compare: its vector ──────────────────────────────────────────▶ peer
///     node ◀─ tell: what the node lacks, and a request if the peer lacks any ─ peer
///     node ── tell: what the peer lacks ────────────────────────────────────▶ peer
///
/// None of them names a hub, so values get around a cut or a dead hub without an election.
///
/// A peer that does not reply in time has *missed* the comparison. It may still be listening,
/// behind a one-way cut, so it gets a *push*: a `tell` with entries that it has not requested. But
/// it may also be dead, so each peer has a `RepairBudget`, which limits pushes and answers.
struct VectorExchange: Sendable {
    /// A vector that was sent to a peer, and awaits its reply.
    private struct Comparison {
        let peer: NodeID
        /// The number of `arrivals` that the vector contains.
        let entryCount: Int
        /// The round at whose start it times out.
        let deadline: Int
    }

    private let id: NodeID
    private let nodeCount: Int
    /// The entries of the node's log, in the order in which it learned them.
    private var arrivals: [SequencedValue]
    private var budgets: [NodeID: RepairBudget] = [:]
    /// The number of rounds that have begun.
    private var round = 0
    /// The comparisons that have neither got a reply nor timed out, oldest first.
    private var outstanding: [Comparison] = []
    /// The peers whose requests were refused in this round, because their budgets are exhausted.
    /// Each has been sent one comparison instead; see `serveRequest`.
    private var refusedPeers = NodeSet()

    init(id: NodeID, nodeCount: Int, log: OriginLog) {
        self.id = id
        self.nodeCount = nodeCount
        // An empty vector lacks all entries.
        arrivals = log.entries(missingFrom: VersionVector())
    }

    var estimatedBytes: Int {
        arrivals.bufferBytes + budgets.capacity * MemoryLayout<RepairBudget>.stride
    }

    mutating func record(_ entry: SequencedValue) { arrivals.append(entry) }

    mutating func beginRound(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost)
    {
        round += 1
        refusedPeers = NodeSet()

        var partners = partners
        for peer in timeOutComparisons() {
            push(to: peer, on: &host)

            // A single lost message should not cost a huge push, so an oversized value is pushed
            // only after several misses in a row. Compare again now, to get those misses sooner.
            let needsMoreMisses = self[budgetOf: peer].pushes.isHoldingBackOversizedValue(
                of: arrivals, on: &host)
            if needsMoreMisses, !partners.contains(peer) { partners.append(peer) }
        }

        for peer in partners {
            let deadline = round + self[budgetOf: peer].timeout.rounds
            outstanding.append(
                Comparison(peer: peer, entryCount: arrivals.count, deadline: deadline))
            compare(log, with: peer, on: &host)
        }
    }

    private mutating func timeOutComparisons() -> [NodeID] {
        let silentPeers = outstanding.filter { $0.deadline <= round }.map(\.peer)
        outstanding.removeAll { [round] in $0.deadline <= round }

        for peer in silentPeers {
            self[budgetOf: peer].pushes.recordMiss()

            // `timeout` follows only the latest comparison with the peer.
            let wasLatestComparison = !outstanding.contains { $0.peer == peer }
            if wasLatestComparison { self[budgetOf: peer].timeout.markReplyOverdue() }
        }
        return silentPeers
    }

    /// Replies to a message, whose entries must be in `log` already.
    mutating func answer(
        _ message: VectorMessage, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        switch message {
        case .compare(let vector):
            answerComparison(vector, from: peer, log: log, on: &host)
        case .tell(let received, let request):
            answerTell(of: received, request: request, from: peer, log: log, on: &host)
        }
    }

    /// Sends the second message of an exchange that `peer` has begun with its `vector`.
    private mutating func answerComparison(
        _ vector: VersionVector, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        // Count all entries as offered, because the `tell` below carries those that the peer lacks.
        // With an exhausted budget it carries none. But then earlier answers seem not to have
        // reached the peer, and pushes would fare no better.
        self[budgetOf: peer].pushes.setOffered(upTo: arrivals.count)

        let missing = serveRequest(vector, of: peer, log: log, on: &host)
        host.send(
            repair: .tell(missing, request: log.vectorIfLackingEntries(for: vector)), to: peer)
    }

    private mutating func answerTell(
        of received: [SequencedValue], request: VersionVector?, from peer: NodeID, log: OriginLog,
        on host: inout some NodeHost
    ) {
        endComparisons(with: peer)

        // Entries without a request may be the peer's own push, which does not show that the peer
        // can receive. Any other `tell` is a reply, and does show it.
        let mayBePush = request == nil && !received.isEmpty
        if !mayBePush { self[budgetOf: peer].recordReply(in: round) }

        guard let request else { return }
        let missing = serveRequest(request, of: peer, log: log, on: &host)
        if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
    }

    /// Ends all outstanding comparisons with `peer`, which has sent a `tell`.
    private mutating func endComparisons(with peer: NodeID) {
        // A `tell` does not say which comparison it answers, so cautiously assume the oldest.
        guard let oldest = outstanding.first(where: { $0.peer == peer }) else { return }

        // Unless the `tell` is a push, the peer has had the chance to request the entries in that
        // vector. Exactly those count as offered.
        self[budgetOf: peer].pushes.setOffered(upTo: oldest.entryCount)
        outstanding.removeAll { $0.peer == peer }
    }

    /// Returns the entries with which to answer a request of `peer`: all that its vector lacks, or
    /// none if its budget is exhausted.
    ///
    /// If the budget is exhausted, this also sends the peer a comparison, at most once per round. A
    /// peer that can receive replies to it, which renews the budget and repeats the request. This
    /// comparison is not listed as `outstanding`, so it has no deadline and causes no push.
    mutating func serveRequest(
        _ vector: VersionVector, of peer: NodeID, log: OriginLog,
        on host: inout some NodeHost
    ) -> [SequencedValue] {
        if let missing = self[budgetOf: peer].nextAnswer(to: vector, from: log, on: &host) {
            return missing
        }

        if !refusedPeers.contains(peer) { compare(log, with: peer, on: &host) }
        refusedPeers.insert(peer)
        return []
    }

    private mutating func compare(
        _ log: OriginLog, with peer: NodeID, on host: inout some NodeHost
    ) {
        self[budgetOf: peer].timeout.expectReply(in: round)
        host.send(repair: .compare(log.vector), to: peer)
    }

    private mutating func push(to peer: NodeID, on host: inout some NodeHost) {
        // Pushes repeat the offered entries in rotation, and each node begins at another place.
        // With 100 offered entries and 4 nodes, they begin at 0, 25, 50 and 75, and so together
        // bring the peer all entries sooner.
        let rotationStart = self[budgetOf: peer].pushes.offeredEntryCount * id.index / nodeCount
        let entries = self[budgetOf: peer].nextPush(
            of: arrivals, rotationStart: rotationStart, on: &host)
        if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
    }

    private subscript(budgetOf peer: NodeID) -> RepairBudget {
        get { budgets[peer] ?? RepairBudget() }
        set { budgets[peer] = newValue }
    }
}
