/// A node that gossips values as HashiCorp's memberlist library does, which Consul, Nomad, Mimir
/// and Alertmanager use.
///
/// New values wait in a queue. Every interval, the node picks a few random peers and sends each a
/// packet with as much of the queue as fits, least-sent values first. A value leaves the queue at
/// the retransmit limit, which grows with the logarithm of the cluster size. Nothing detects a lost
/// packet or a missed node: only the push/pull, a periodic exchange of all values, repairs them.
///
/// `SWIMNode` adds failure detection, and piggybacks values on its probes. Compression is not
/// simulated.
struct MemberlistNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    private var gossip: GossipSettings
    private var random: RandomStream
    private var queue: ValueQueue

    /// The size of a UDP packet in bytes, chosen to fit Ethernet (`UDPBufferSize`).
    static let datagramSize = 1_400
    /// The size of a packet that has its own TCP connection, as in Mimir and Loki.
    static let streamedPacketSize = 10 * 1_024 * 1_024

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        self.random = RandomStream(state: random.next())
        gossip = GossipSettings(broadcastProtocol)
        queue = ValueQueue(retransmitLimit: gossip.retransmitLimit(nodeCount: nodeCount))
    }

    /// Returns the factor that stretches the push/pull interval. It grows by one each time the
    /// cluster doubles beyond 32 nodes.
    static func exchangeScale(nodeCount: Int) -> Int {
        var scale = 1
        var largestCluster = 32
        while largestCluster < nodeCount {
            scale += 1
            largestCluster *= 2
        }
        return scale
    }

    /// Begins a push/pull with a random peer if the node joins a cluster that is already running.
    mutating func start(on host: inout some NodeHost) {
        guard host.now > .zero else { return }
        for peer in random.peers(count: 1, of: id, nodeCount: nodeCount) {
            host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
        }
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        queue.append(value)
    }

    /// Handles a control message left over from the previous protocol.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)
    }

    var unsent: [ValueID] { queue.values }

    var estimatedBytes: Int { queue.estimatedBytes }

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.rule.probes == false else { return false }
        gossip = GossipSettings(broadcastProtocol)
        queue.retransmitLimit = gossip.retransmitLimit(nodeCount: nodeCount)
        return true
    }

    /// Sends a packet to each of a few random peers, until the queue has nothing more to send.
    mutating func flush(on host: inout some NodeHost) {
        if queue.isEmpty { return }

        var peers = random.peers(count: gossip.fanout, of: id, nodeCount: nodeCount)
        // The first peer gets the most values, and the sample is not in random order.
        random.shuffle(&peers)

        // The overhead of a packet is the size of an empty batch to the node with the longest name.
        let emptyBatch = Message.Content(kind: .dissemination, payload: .batch([]))
        let room = host.packetSize - emptyBatch.wireSize(from: id, to: NodeID(nodeCount - 1))
        for peer in peers {
            let values = queue.next(room: room, size: host.valueSize)
            if values.isEmpty { break }
            host.send(Message.Content(kind: .dissemination, payload: .batch(values)), to: peer)
        }
        queue.removeSent()
    }
}

extension NodeHost {
    /// The maximum size of a packet in bytes.
    var packetSize: Int {
        mutating get {
            opensConnections ? MemberlistNode.streamedPacketSize : MemberlistNode.datagramSize
        }
    }
}
