import TestSupport
import Testing

@testable import Engine

/// The exchanges of members over TCP: with the living, with the dead, and under loss.
struct PushPullTests {
    /// Returns five nodes, of which the last is cut off by `fault` from 5 s to 155 s.
    private static func scenario(_ fault: (LinkGroup) -> Fault = Fault.cut) throws -> Scenario {
        var scenario = try #require(NamedScenario.named("memberlist-lan"))
        scenario.nodeCount = 5
        (scenario.workload.rate, scenario.workload.timeLimit) = (0.5, .seconds(200))
        let last = NodeSet([NodeID(4)])
        let links = LinkGroup(
            from: .nodes(last), to: .nodes(last.complement(nodeCount: 5)), isMutual: true)
        scenario.faults = [ScheduledFault(fault(links), from: .seconds(5), to: .seconds(155))]
        return scenario
    }

    private static func staysSplit(_ scenario: Scenario) -> Bool {
        Experiment(scenario).runFailureDetector().falsePositives.contains { $0.duration == nil }
    }

    @Test(.needsOptimizedEngine, arguments: AntiEntropy.Mode.allCases)
    func `values do not cross between nodes that hold each other dead`(
        mode: AntiEntropy.Mode
    ) throws {
        var scenario = try Self.scenario()
        scenario.broadcastProtocol.antiEntropy?.mode = mode
        var crossingCount = 0
        _ = Experiment(scenario).run(while: { _ in true }) { event, now in
            guard case .delivered(let message) = event, now > .zero + .seconds(6) else { return }
            if [message.source, message.destination].contains(NodeID(4)) { crossingCount += 1 }
        }
        #expect(Self.staysSplit(scenario) && crossingCount == 0)
    }

    @Test func `a rejoin brings the members and their values back`() throws {
        var scenario = try Self.scenario()
        #expect(!Experiment(scenario).run().isValid)
        scenario.membership.rejoinInterval = .seconds(30)
        #expect(Experiment(scenario).run().isValid && !Self.staysSplit(scenario))
    }

    @Test func `a rejoin interval changes nothing while nobody is dead`() throws {
        var scenario = try Self.scenario()
        scenario.faults = []
        let digest = Experiment(scenario).run().digest
        scenario.membership.rejoinInterval = .seconds(7)
        #expect(Experiment(scenario).run().digest == digest)
    }

    @Test(.needsOptimizedEngine, arguments: [false, true])
    func `the loss of all packets stops TCP, too`(opensConnections: Bool) throws {
        var scenario = try Self.scenario { .loss($0, share: 1) }
        scenario.network.opensConnections = opensConnections
        #expect(Self.staysSplit(scenario) && !Experiment(scenario).run().isValid)
    }

    @Test func `a push/pull is two messages, and loses neither once it is open`() throws {
        var scenario = try Self.scenario()
        (scenario.faults, scenario.network.loss) = ([], 0.2)
        var verbs: [String] = []
        _ = Experiment(scenario).run(while: { _ in true }) { event, _ in
            switch event {
            case .sent(let message):
                if case .all = message.content.payload {
                    verbs.append(message.content.controlMessage?.verb ?? "none")
                }
            case .dropped(let message, _):
                if case .all = message.content.payload { verbs.append("dropped") }
            default: break
            }
        }
        let count = verbs.count { $0 == SWIMMessage.Verb.pushPull.rawValue }
        #expect(
            count > 20 && verbs.count { $0 == SWIMMessage.Verb.pushPullReply.rawValue } == count)
        #expect(verbs.count == 2 * count)
    }

    @Test(.needsOptimizedEngine, arguments: [2, 120])
    func `the dead get gossip for 30 s, whatever the push/pull interval`(seconds: Int64) throws {
        var scenario = try Self.scenario()
        scenario.workload.rate = 5
        scenario.broadcastProtocol.antiEntropy?.interval = .seconds(seconds)
        var (death, lastGossip) = (Instant.zero, Instant.zero)
        _ = Experiment(scenario).run(while: { _ in true }) { event, now in
            if event == .believed(NodeID(0), .dead, of: NodeID(4)) { death = now }
            guard case .sent(let message) = event else { return }
            if message.source == NodeID(0) && message.destination == NodeID(4) { lastGossip = now }
        }
        #expect((28...30).contains((lastGossip - death).inSeconds))
    }
}
