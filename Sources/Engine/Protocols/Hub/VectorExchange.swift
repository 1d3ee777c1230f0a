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
/// The node keeps a `RepairBudget` for each peer. It has three jobs:
///
/// * Time-out. The peer has some rounds to reply to a comparison, or else it has *missed* it. A
///   late reply shows that the peer is merely slow, and doubles the time-out.
/// * Answers. A peer behind a one-way cut may keep requesting values that never reach it. So after
///   16 kB of values, the budget is *exhausted*, and requests get no values. It is *renewed* when
///   the peer shows that it can receive, for example by replying to a comparison.
/// * Pushes. A peer that misses a comparison may still be listening. It gets a *push*: a `tell`
///   with at least one value and no request. The peer may also be dead, so pushes are kept small. A
///   *large* value, one above 16 kB, is pushed only after 8 misses in a row.
///
/// A push has to guess which entries the peer lacks. So the budget divides the node's entries in
/// two. The oldest `offeredEntryCount` entries are *offered*: the peer has had a chance to get them. A
/// push repeats about 1 kB of those, in rotation, and adds up to about 16 kB of the newer entries.
/// Three events set the count:
///
///     event                             offered afterwards
///     this node pushes                  also the entries of that push
///     the peer sends a comparison       all entries
///     the peer replies to a comparison  the entries that this node had when it sent the comparison
///
/// An exchange normally brings the peer all that it lacks, which is why the last two rows count. A
/// wrong count loses no entry; it only changes how soon pushes carry the entry.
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
    mutating func beginRound(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost)
    {
        round += 1
        refusedPeers = NodeSet()

        var partners = partners
        for peer in timeOutComparisons() {
            push(to: peer, on: &host)

            // If a large value is waiting for its 8 misses, compare with this peer again now. It
            // may be long until chance picks the peer as a partner.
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
            // Each miss counts towards the 8 for a large value. If `isLatest`, the budget also
            // marks the peer's reply as overdue, so that it doubles the time-out if it still comes.
            // While a later comparison is open, the next reply may be on time for that one.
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
            // look alike. Any other `tell` is surely a reply.
            //
            // Here, take any `tell` for a reply, so that a peer that has replied gets no push. If
            // that is wrong, our push merely waits until the peer misses another comparison.
            endComparisons(with: peer)

            // `recordReply` can renew the budget, so here a guess will not do. A peer behind a
            // one-way cut receives nothing, but could keep renewing the budget with its pushes.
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
        // All entries count as offered, whether or not the budget is exhausted:
        //
        // * If it is not, the `tell` below has all entries that the peer lacks.
        // * If it is, the `tell` has no entries, because earlier answers seem not to have arrived.
        //   Pushes may not arrive either, and counting the entries as offered keeps them small.
        self[budgetOf: peer].offeredEntryCount = arrivals.count

        let missing = serveRequest(vector, of: peer, log: log, on: &host)
        host.send(
            repair: .tell(missing, request: log.vectorIfLackingEntries(for: vector)), to: peer)
    }

    /// Ends all outstanding comparisons with `peer`, which has sent a `tell`.
    private mutating func endComparisons(with peer: NodeID) {
        // Suppose that this node sent its vector when it had 40 entries, and now has 45. The peer's
        // reply requests whichever of the 40 it lacks, and gets them in the third message. So 40
        // count as offered, and the next push favours the other 5.
        //
        // A `tell` does not say which comparison it answers, so assume the oldest, which gives the
        // lowest count. If the `tell` was really a push, the peer may lack some of the 40. It then
        // gets them from a later exchange, or from the rotation.
        guard let oldest = outstanding.first(where: { $0.peer == peer }) else { return }
        self[budgetOf: peer].offeredEntryCount = oldest.entryCount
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
        // Pushes repeat the offered entries in rotation, and each node begins at another place.
        // With 100 offered entries and 4 nodes, they begin at 0, 25, 50 and 75, and so together
        // bring the peer all entries sooner. Only the budget knows whether its rotation has begun,
        // so it gets `firstIndex` with every push, and ignores it from then on.
        let firstIndex = self[budgetOf: peer].offeredEntryCount * id.index / nodeCount
        let entries = self[budgetOf: peer].nextPush(of: arrivals, firstIndex: firstIndex, on: &host)
        if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
    }

    /// The budget of `peer`; a fresh budget if it has none yet.
    private subscript(budgetOf peer: NodeID) -> RepairBudget {
        get { budgets[peer] ?? RepairBudget() }
        set { budgets[peer] = newValue }
    }
}
