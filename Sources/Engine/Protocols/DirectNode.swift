/// A node that sends its clients' values directly to all other nodes, and detects losses by
/// comparing version vectors with random peers.
///
/// A version vector summarizes the broadcasts that a node has seen. A node sends its vector with
/// `compare`, and the peer replies with `tell`: the values that the vector lacks, and its own
/// vector if it lacks values itself.
///
/// Without batching, a value costs n-1 messages and one hop, which is the minimum. A comparison
/// costs one message per node and interval if nothing is missing. Each node's traffic is
/// proportional to the load from its own clients.
///
/// This is "direct mail" with anti-entropy in Demers et al., "Epidemic algorithms for replicated
/// database maintenance", 1987.
struct DirectNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    private var log = OriginLog()
    /// The values of clients that the next `flush` sends.
    private var pending: [SequencedValue] = []
    /// The version vectors at the last two exchanges, the older first. Values that were known then
    /// are no longer in flight, so comparisons use these vectors rather than the current one.
    private var previousVectors = [VersionVector(), VersionVector()]

    private var vectorTwoExchangesAgo: VersionVector { previousVectors[0] }
    private var vectorAtLastExchange: VersionVector { previousVectors[1] }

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
        previousVectors.reduce(log.estimatedBytes) { $0 + $1.estimatedBytes }
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        let storedNumber = host.sequenceNumber(ofStored: value)
        pending.append(log.write(value, at: id, now: host.now, storedNumber: storedNumber))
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
        previousVectors = [vectorAtLastExchange, log.vector]
        return true
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        switch VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount) {
        case .compare(let vector):
            let entries = log.entries(of: vectorTwoExchangesAgo, missingFrom: vector)
            answer(entries, request: log.request(for: vector), to: source, on: &host)

        case .tell(let entries, let request):
            for entry in entries where log.insert(entry) {
                _ = host.learn(entry.value, from: source)
            }
            if let request {
                answer(log.entries(missingFrom: request), request: nil, to: source, on: &host)
            }

        case nil:
            // The message is from another program, so this node becomes the origin of its values.
            learnAndTake(values, from: source, on: &host)
        }
    }

    /// Sends `entries` and the request for missing values, unless both are empty.
    private func answer(
        _ entries: [SequencedValue], request: VersionVector?, to source: NodeID,
        on host: inout some NodeHost
    ) {
        if entries.isEmpty && request == nil { return }
        host.send(repair: .tell(entries, request: request), to: source)
    }
}

extension DisseminationRule {
    /// The origin sends its values to all other nodes. Only version vectors need a strategy.
    package static let direct = DisseminationRule(
        receivers: .all,
        traits: ProtocolTraits(
            name: "direct", routing: .own(.total),
            strategyType: { $0.antiEntropy?.usesVectors == true ? DirectNode.self : nil },
            recovery: .init(carriesOrigins: true),
            wording: .init(summary: "to all nodes, which do not pass it on")))
}
