/// Anti-entropy for the hub protocol: in each round, a `HubNode` compares version vectors with
/// random peers. A vector summarizes a node's entries, which are values with their origin and
/// sequence number.
///
/// An exchange has up to three messages. The node sends its vector, the peer replies with what the
/// node lacks, and the node sends what the peer lacks. None of them names a hub, so values get
/// around a cut or a dead hub without an election.
///
/// A peer that does not reply may still be listening, behind a one-way cut. It gets a push: values
/// that are sent unasked, and need no reply. But it may also be dead for ever, so pushes and
/// answers pass through the peer's `RepairBudget`.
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
    /// The peers with an exhausted budget that were asked for a reply in this round.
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

    /// Begins a round: pushes to the peers that have stayed silent, and starts an exchange with
    /// `partners`.
    mutating func begin(with partners: [NodeID], log: OriginLog, on host: inout some NodeHost) {
        round += 1
        probedPeers = NodeSet()

        var partners = partners
        for peer in timeOutComparisons() {
            push(to: peer, on: &host)
            // A large value is pushed only after several misses in a row. Ask again now, because it
            // may be long until this peer is drawn again.
            if self[peer].withholdsValue(of: arrivals, on: &host), !partners.contains(peer) {
                partners.append(peer)
            }
        }

        for peer in partners {
            let deadline = round + self[peer].timeout.rounds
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
            let isLatest = !outstanding.contains { $0.peer == peer }
            self[peer].recordMiss(isLatest: isLatest)
        }
        return silentPeers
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
            // A reply does not say which comparison it answers. Assume the oldest, whose vector
            // offered the peer the fewest entries.
            if let oldest = outstanding.first(where: { $0.peer == peer }) {
                self[peer].offeredCount = oldest.entryCount
                outstanding.removeAll { $0.peer == peer }
            }

            // Only a reply proves that the peer can receive. A push of the peer's own does not.
            let mayBePush = request == nil && !received.isEmpty
            if !mayBePush { self[peer].recordReply(in: round) }

            guard let request else { return }
            let missing = entries(missingFrom: request, of: peer, log: log, on: &host)
            if !missing.isEmpty { host.send(repair: .tell(missing), to: peer) }
        }
    }

    /// Returns the entries with which to answer a request of `peer`: all that its vector lacks, or
    /// none if its budget is exhausted.
    ///
    /// In that case the peer gets a comparison, at most once per round. If it can receive, as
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
        self[peer].expectReply(in: round)
        host.send(repair: .compare(log.vector), to: peer)
    }

    private mutating func push(to peer: NodeID, on host: inout some NodeHost) {
        // Each node begins elsewhere, so that together they cover the values sooner.
        let firstIndex = self[peer].offeredCount * id.index / nodeCount
        let entries = self[peer].nextPush(of: arrivals, firstIndex: firstIndex, on: &host)
        if !entries.isEmpty { host.send(repair: .tell(entries), to: peer) }
    }

    /// The budget of `peer`.
    private subscript(peer: NodeID) -> RepairBudget {
        get { budgets[peer] ?? RepairBudget() }
        set { budgets[peer] = newValue }
    }
}
