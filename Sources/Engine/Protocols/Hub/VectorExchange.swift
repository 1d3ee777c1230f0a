/// Anti-entropy for the hub protocol: in each round, a `HubNode` compares version vectors with
/// random peers. A vector summarizes a node's entries, which are values with their origin and
/// sequence number.
///
/// An exchange has up to three messages:
///
///     node ── compare: its vector ──────────────────────────────────────────▶ peer
///     node ◀─ tell: what the node lacks, and a request if the peer lacks any ─ peer
///     node ── tell: what the peer lacks ────────────────────────────────────▶ peer
///
/// None of them names a hub, so values get around a cut or a dead hub without an election.
///
/// A peer that does not reply may still be listening, behind a one-way cut. It gets a push: values
/// that are sent unasked, and need no reply. But it may also be dead for ever, so each peer has a
/// `RepairBudget`, which limits the bytes of values in pushes and in answers to its requests.
///
/// The budget divides the node's entries at its `offeredCount`. The older ones are *offered*: they
/// were pushed to the peer, or it has had the chance to request them. A push carries about 16 kB of
/// the other entries, but repeats only about 1 kB of the offered ones. The count is an estimate
/// that steers pushes, not a record of what has arrived, and may go down as well as up.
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
    /// Each has got one comparison instead.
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

    /// Records an entry that is new in the log.
    mutating func record(_ entry: SequencedValue) { arrivals.append(entry) }

    /// Begins a round: pushes to the peers that have stayed silent, and starts an exchange with
    /// `partners`.
    mutating func begin(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost) {
        round += 1
        refusedPeers = NodeSet()

        var partners = partners
        for peer in timeOutComparisons() {
            push(to: peer, on: &host)

            // A value above 16 kB is pushed only after the peer has missed several comparisons in a
            // row. Compare again now, because it may be long until chance picks this peer again.
            // (The budget needs the host to look up the size of the value.)
            let needsMoreMisses = self[budgetOf: peer].isHoldingBackLargeValue(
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

    /// Ends the comparisons whose deadline has come, and returns their peers.
    private mutating func timeOutComparisons() -> [NodeID] {
        let silentPeers = outstanding.filter { $0.deadline <= round }.map(\.peer)
        outstanding.removeAll { [round] in $0.deadline <= round }

        for peer in silentPeers {
            // A reply that comes after a miss shows a slow peer, and doubles its time-out. But
            // replies do not say which comparison they answer. While a later comparison is still
            // open, the next reply may be a punctual answer to that, so only a miss of the latest
            // can make a reply count as late.
            let isLatest = !outstanding.contains { $0.peer == peer }
            self[budgetOf: peer].recordMiss(isLatest: isLatest)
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
            // A `tell` with values and no request may be a reply, or a push from the peer: the two
            // look alike. Each of the next two steps must guess.
            //
            // 1. Take it for a reply, so that a peer that has replied gets no push. If that is
            // wrong, our push waits until the peer misses another comparison.
            endComparisons(with: peer)

            // 2. Renew the budget only for a sure reply, which shows that the peer can receive.
            // Otherwise, a peer behind a one-way cut could renew it for ever with its pushes.
            let mayBePush = request == nil && !received.isEmpty
            if !mayBePush { self[budgetOf: peer].recordReply(in: round) }

            guard let request else { return }
            let missing = serveRequest(request, of: peer, log: log, on: &host)
            if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
        }
    }

    /// Sends the second message of an exchange that `peer` has begun with its `vector`.
    private mutating func answerComparison(
        _ vector: VersionVector, from peer: NodeID, log: OriginLog, on host: inout some NodeHost
    ) {
        // The peer is asking for all that it lacks, so all entries count as offered. That holds
        // even if the budget refuses the answer: earlier answers then seem not to have arrived, and
        // large pushes over the same link would fare no better.
        self[budgetOf: peer].offeredCount = arrivals.count

        let missing = serveRequest(vector, of: peer, log: log, on: &host)
        host.send(repair: .tell(missing, request: log.request(for: vector)), to: peer)
    }

    /// Ends all outstanding comparisons with `peer`, which has sent a `tell`.
    private mutating func endComparisons(with peer: NodeID) {
        // A `tell` does not say which comparison it answers, so assume the oldest, whose vector
        // offered the least. If it had 40 entries and the node now has 45, the peer could request
        // those 40, and the next push begins with the other 5.
        //
        // This replaces even a higher count, which is safe: a count that is too low only makes a
        // push carry entries that the peer may have already.
        guard let oldest = outstanding.first(where: { $0.peer == peer }) else { return }
        self[budgetOf: peer].offeredCount = oldest.entryCount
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

    /// Sends the vector of `log` to `peer`, and notes in its budget that a reply is due.
    private mutating func compare(
        _ log: OriginLog, with peer: NodeID, on host: inout some NodeHost
    ) {
        self[budgetOf: peer].expectReply(in: round)
        host.send(repair: .compare(log.vector), to: peer)
    }

    private mutating func push(to peer: NodeID, on host: inout some NodeHost) {
        // Pushes repeat the offered entries in rotation. The first repetition is at `firstIndex`,
        // and later pushes go on where the last one stopped. With 100 offered entries and 4 nodes,
        // the nodes begin at 0, 25, 50 and 75, and so together bring the peer all entries sooner.
        let firstIndex = self[budgetOf: peer].offeredCount * id.index / nodeCount
        let entries = self[budgetOf: peer].nextPush(of: arrivals, firstIndex: firstIndex, on: &host)
        if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
    }

    /// The budget of `peer`; a fresh budget if it has none yet.
    private subscript(budgetOf peer: NodeID) -> RepairBudget {
        get { budgets[peer] ?? RepairBudget() }
        set { budgets[peer] = newValue }
    }
}
