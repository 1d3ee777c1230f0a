import Engine
import TestSupport

/// The spread of one value in an otherwise idle cluster, until every node holds it, no events are
/// left, or a time limit is reached.
struct SpreadRun {
    /// The times from the start until each node learned the value, ascending. Nodes that never
    /// learned it are left out.
    let learnedAfter: [TimeSpan]
    /// The number of messages sent.
    let messageCount: Int

    /// Creates a run with a broadcast at `origin` in the cluster of `scenario`. It ends after
    /// `limit` at the latest.
    init(_ scenario: Scenario, origin: NodeID = NodeID(0), limit: TimeSpan = .seconds(1_000_000)) {
        var simulator = Simulator(scenario, sink: Learners())
        simulator.apply(.broadcast(at: origin))
        self.init(&simulator, since: .zero, limit: limit)
    }

    /// Creates a run by continuing `simulator`, until `limit` after `start` at the latest.
    init(_ simulator: inout Simulator<Learners>, since start: Instant, limit: TimeSpan) {
        while simulator.sink.instants.count < simulator.scenario.nodeCount,
            let next = simulator.nextInstant, next <= start + limit
        {
            simulator.step()
        }
        learnedAfter = simulator.sink.instants.map { $0 - start }
        messageCount = simulator.sink.messageCount
    }

    /// Returns a cluster without clients, whose nodes exchange values only by `antiEntropy`.
    static func scenario(
        nodeCount: Int = 25, latency: Int, antiEntropy: AntiEntropy, seed: UInt64
    ) -> Scenario {
        var scenario = Scenario.idle
        scenario.nodeCount = nodeCount
        // Links do not matter without dissemination, and a line has the fewest.
        scenario.topology = .line
        scenario.broadcastProtocol = BroadcastProtocol(
            .antiEntropyOnly, antiEntropy: antiEntropy)
        scenario.network.delivery = .ideal
        scenario.network.latency = LatencyModel(meanMilliseconds: latency)
        scenario.seed = seed
        return scenario
    }
}

/// The times at which nodes learned the only value, and the number of messages sent.
struct Learners: TraceSink {
    private(set) var instants: [Instant] = []
    private(set) var messageCount = 0

    mutating func record(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .learned: instants.append(instant)
        case .sent: messageCount += 1
        default: break
        }
    }
}
