/// A node that sends its clients' values directly to all other nodes, and detects losses by
/// comparing version vectors with random peers.
///
/// From time to time, each node starts an exchange, in which it is the asker:
///
///     asker ── compare: the asker's vector ────────────────────────────────────────▶ peer
///     asker ◀─ tell: what the asker lacks, and a request if the peer lacks values ── peer
///     asker ── tell: what the peer lacks ──────────────────────────────────────────▶ peer
///
/// The request is the peer's own vector.
///
/// Without batching, a value costs n-1 messages and one hop, which is the minimum. A comparison
/// that finds no difference is a single message.
///
/// This is "direct mail" with anti-entropy in Demers et al., "Epidemic algorithms for replicated
/// database maintenance", 1987.
struct DirectNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    private var log = OriginLog()
    /// The values of clients that the next `flush` sends.
    private var pending: [SequencedValue] = []

    // A comparison uses old vectors, because a newer value may still be in flight, and a repair
    // would send it twice. The peer's vector must not be newer than the asker's, or the asker would
    // seem to lack the latest values. With an exchange every second, for example:
    //
    //      9.0 s   the peer saves its vector
    //      9.3 s   the asker saves its vector
    //     10.0 s   the peer saves its vector again
    //     10.3 s   the asker sends its vector from 9.3 s (`vectorAtLastExchange`), and the peer
    //              compares that with its own from 9.0 s (`vectorTwoExchangesAgo`)

    /// The node's vector as it was at its last exchange. The next `compare` carries it.
    private var vectorAtLastExchange = VersionVector()
    /// The vector one exchange before that, against which the node checks an asker's vector.
    private var vectorTwoExchangesAgo = VersionVector()

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
    }

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        [PlannedSend(pending.map(\.value), awaiting: event)]
    }

    var estimatedBytes: Int {
        log.estimatedBytes + vectorTwoExchangesAgo.estimatedBytes
            + vectorAtLastExchange.estimatedBytes
    }

    /// Makes this node the origin of `value`, and queues it for all other nodes.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        // A value that the node stored before a restart has a fixed sequence number.
        let storedNumber = host.sequenceNumber(ofStored: value)
        pending.append(log.addOwnValue(value, at: id, now: host.now, storedNumber: storedNumber))
    }

    mutating func flush(on host: inout some NodeHost) {
        if pending.isEmpty { return }
        let content = VectorMessage.tell(pending).content(.dissemination)
        for node in (0..<nodeCount).lazy.map(NodeID.init) where node != id {
            host.send(content, to: node)
        }
        pending = []
    }

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        for peer in peers { host.send(repair: .compare(vectorAtLastExchange), to: peer) }
        vectorTwoExchangesAgo = vectorAtLastExchange
        vectorAtLastExchange = log.vector
        return true
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        switch VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount) {
        case .compare(let askersOldVector):
            let lostByAsker = log.entries(of: vectorTwoExchangesAgo, missingFrom: askersOldVector)

            // The values of the asker's old vector have had an interval to arrive here. If one is
            // still missing, it counts as lost; the request is this node's current vector.
            let request = log.vectorIfLackingEntries(for: askersOldVector)
            answer(lostByAsker, request: request, to: source, on: &host)

        case .tell(let entries, let request):
            for entry in entries where log.insert(entry) {
                _ = host.learn(entry.value, from: source)
            }

            // Send all that the peer lacks, however new. That may repeat a value in flight, but
            // only after the peer has found a loss, and not in every comparison.
            if let request {
                answer(log.entries(missingFrom: request), request: nil, to: source, on: &host)
            }

        case nil:
            // The message is of another protocol or malformed, so its origins are unknown. This
            // node therefore treats the new values as its own, and becomes their origin.
            learnAndTake(values, from: source, on: &host)
        }
    }

    private func answer(
        _ entries: [SequencedValue], request: VersionVector?, to source: NodeID,
        on host: inout some NodeHost
    ) {
        if entries.isEmpty && request == nil { return }
        host.send(repair: .tell(entries, request: request), to: source)
    }
}

extension DisseminationRule {
    /// The rule by which a node sends its clients' values to all other nodes. It uses `DirectNode`
    /// only if anti-entropy compares version vectors; otherwise the nodes need no state of their
    /// own.
    package static let direct = DisseminationRule(
        receivers: .all,
        traits: ProtocolTraits(
            name: "direct", routing: .fixedTopology(.total),
            strategyType: { $0.antiEntropy?.usesVectors == true ? DirectNode.self : nil },
            recovery: .init(carriesOrigins: true),
            wording: .init(summary: "to all nodes, which do not pass it on")))
}
