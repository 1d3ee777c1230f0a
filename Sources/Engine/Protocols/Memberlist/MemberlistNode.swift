/// A node that gossips values as HashiCorp's memberlist library does, which Consul, Nomad, Mimir
/// and Alertmanager use.
///
/// New values wait in a queue. Every interval, the node picks a few random peers and sends each a
/// packet with as much of the queue as fits, least-sent values first. A value leaves the queue at
/// the retransmit limit, which grows with the logarithm of the cluster size. Nothing detects a lost
/// packet or a missed node: only the push/pull, a periodic exchange of all values, repairs them.
///
/// The periodic push/pull is the anti-entropy that all protocols share, so it is not in this type.
/// `SWIMNode` adds failure detection, and piggybacks values on its probes. Compression is not
/// simulated.
struct MemberlistNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    private var settings: GossipSettings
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
        settings = GossipSettings(broadcastProtocol)
        queue = ValueQueue(retransmitLimit: settings.retransmitLimit(nodeCount: nodeCount))
    }

    /// Returns the factor by which anti-entropy stretches the push/pull interval. It grows by one
    /// each time the cluster doubles beyond 32 nodes: 1 up to 32 nodes, 2 up to 64, 3 up to 128.
    static func exchangeIntervalFactor(nodeCount: Int) -> Int {
        var factor = 1
        var largestCluster = 32
        while largestCluster < nodeCount {
            factor += 1
            largestCluster *= 2
        }
        return factor
    }

    /// Begins a push/pull with a random peer if the node joins a cluster that is already running.
    mutating func start(on host: inout some NodeHost) {
        let joinsRunningCluster = host.now > .zero
        guard joinsRunningCluster else { return }
        for peer in random.peers(count: 1, of: id, nodeCount: nodeCount) {
            host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
        }
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        queue.append(value)
    }

    /// Takes the values of a message that was still in flight at a switch from another protocol.
    /// This node itself sends no control messages.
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
        // `runsFailureDetector` is true for `SWIMNode`, and nil if the rule is not memberlist.
        let isMemberlistWithoutProbes = broadcastProtocol.rule.runsFailureDetector == false
        guard isMemberlistWithoutProbes else { return false }
        settings = GossipSettings(broadcastProtocol)
        queue.retransmitLimit = settings.retransmitLimit(nodeCount: nodeCount)
        return true
    }

    /// Runs the gossip of one interval: sends a packet to each of a few random peers, until the
    /// queue has nothing more to send.
    mutating func flush(on host: inout some NodeHost) {
        if queue.isEmpty { return }

        var peers = random.peers(count: settings.fanout, of: id, nodeCount: nodeCount)
        // Values can reach their limit during this round, so later peers may get fewer of them. The
        // sample is not in random order, so shuffle it to give each peer the same chance.
        random.shuffle(&peers)

        // The room for values is what remains of a packet after an empty batch. A message contains
        // its receiver's name, so measure the batch to the last node, whose name is the longest.
        let emptyBatch = Message.Content(kind: .dissemination, payload: .batch([]))
        let lastNode = NodeID(nodeCount - 1)
        let room = host.packetSize - emptyBatch.wireSize(from: id, to: lastNode)
        for peer in peers {
            let values = queue.takeForPacket(room: room, size: host.valueSize)
            if values.isEmpty { break }
            host.send(Message.Content(kind: .dissemination, payload: .batch(values)), to: peer)
        }

        queue.removeFullyTransmitted()
    }
}

extension NodeHost {
    /// The maximum size of a packet in bytes, which is larger if each has its own TCP connection.
    var packetSize: Int {
        mutating get {
            opensConnections ? MemberlistNode.streamedPacketSize : MemberlistNode.datagramSize
        }
    }
}
