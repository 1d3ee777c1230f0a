import TestSupport
import Testing

@testable import Engine

/// Values piggybacked on probes, and the spread of membership updates.
struct SWIMNodeTests {
    private static func quiet(nodeCount: Int = 32) throws -> Scenario {
        var scenario = try #require(NamedScenario.named("memberlist-lan"))
        scenario.nodeCount = nodeCount
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        scenario.broadcastProtocol.antiEntropy?.interval = .seconds(10_000)
        return scenario
    }

    /// Returns the median time that a value takes to all nodes.
    private static func median(of scenario: Scenario) -> Double {
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(20))
        var times: [Double] = []
        for number in 0..<12 {
            run.apply(.broadcast(at: NodeID(number)))
            run.run(until: run.now + .seconds(300))
            guard let path = run.arrivals(of: ValueID(number)), let last = path.arrivals.last else {
                continue
            }
            times.append((last.at - path.acceptedAt).inSeconds)
        }
        return times.sorted()[times.count / 2]
    }

    /// With a long interval of gossip, the library takes 3.3 s and, without probes, 58 s.
    @Test(.needsOptimizedEngine)
    func `values travel with probes`() throws {
        var scenario = try Self.quiet()
        scenario.broadcastProtocol.batching = .every(.seconds(10), sendsEmpty: false)
        scenario.broadcastProtocol.rule.fanout = 1
        let time = Self.median(of: scenario)
        scenario.broadcastProtocol.rule.runsFailureDetector = false
        let slowTime = Self.median(of: scenario)
        #expect(abs(time - 3.3) < 0.5 && slowTime > 40, "\(time) \(slowTime)")
    }

    @Test func `the order of probes has every node once`() {
        for nodeCount in [1, 2, 3, 8, 25, 1_000] {
            let order = ProbeOrder(nodeCount: nodeCount, key: 7)
            #expect(Set((0..<nodeCount).map { order[$0] }).count == nodeCount)
        }
        let positions = (0..<4_000).map { key in
            (0..<8).first { ProbeOrder(nodeCount: 8, key: UInt64(key))[$0] == NodeID(3) }
        }
        for position in 0..<8 { #expect((400...600).contains(positions.count { $0 == position })) }
    }

    @Test func `a running cluster takes a new interval of gossip`() throws {
        let scenario = try Self.quiet()
        var slow = scenario.broadcastProtocol
        slow.batching = .every(.seconds(1_000), sendsEmpty: false)
        let holders = [scenario.broadcastProtocol, slow].map { spreading in
            var run = WatchedRun(scenario)
            run.run(until: .zero + .seconds(1))
            run.apply(.change(.broadcastProtocol(spreading)))
            run.apply(.broadcast(at: NodeID(0)))
            run.run(until: .zero + .seconds(2))
            return run.spreads(of: 0..<1).first?.holderCount ?? 0
        }
        // Without gossip, only probes carry the value, of which a node has about two a second.
        #expect(holders[0] == 32 && holders[1] < 16, "\(holders)")
    }

    @Test func `every node learns of a death`() throws {
        var run = WatchedRun(try Self.quiet())
        run.run(until: .zero + .seconds(20))
        #expect(run.failureRumor(about: nil, memory: .seconds(3)) == nil)
        run.apply(.strike(.kill(.nodes(.nodes(NodeSet([NodeID(7)]))))))
        let silence = try #require(run.failureRumor(about: nil, memory: .seconds(3)))
        #expect(silence.node == NodeID(7) && silence.accuser == nil)
        run.run(until: .zero + .seconds(25))
        let suspicion = try #require(run.failureRumor(about: nil, memory: .seconds(3)))
        #expect(suspicion.node == NodeID(7) && suspicion.start == .zero + .seconds(20))
        let states = run.snapshot(newest: 0).nodeStates
        #expect(suspicion.liveBelieverCount(.suspect, states) == 31)
        run.run(until: .zero + .seconds(32))
        let death = try #require(run.failureRumor(about: nil, memory: .seconds(10)))
        #expect(death.liveBelieverCount(.dead, states) == 31)
        #expect(try #require(run.memberView(of: NodeID(0))).entries.map(\.node) == [NodeID(7)])
        #expect(run.memberView(of: NodeID(7)) == nil)
        run.run(until: .zero + .seconds(60))
        #expect(run.failureRumor(about: nil, memory: .seconds(3)) == nil)
    }

    @Test func `beliefs are events`() throws {
        var run = WatchedRun(try Self.quiet(nodeCount: 8))
        run.apply(.strike(.kill(.nodes(.nodes(NodeSet([NodeID(7)]))))))
        run.run(until: .zero + .seconds(30))
        let beliefs = run.journal.latest(10, of: [.learnings], about: NodeID(2)).map(\.event)
        #expect(beliefs == [.suspect, .dead].map { .believed(NodeID(2), $0, of: NodeID(7)) })
    }

    @Test func `a node that resumes refutes its death`() throws {
        var run = WatchedRun(try Self.quiet())
        run.run(until: .zero + .seconds(20))
        run.apply(.strike(.pause(.nodes(.nodes(NodeSet([NodeID(7)]))))))
        run.run(until: .zero + .seconds(35))
        run.apply(.resume(NodeID(7)))
        run.run(until: .zero + .seconds(37))
        let news = try #require(run.failureRumor(about: nil, memory: .seconds(10)))
        #expect(news.node == NodeID(7) && news.start == .zero + .seconds(20))
        #expect(news.liveBelieverCount(.alive, run.snapshot(newest: 0).nodeStates) == 31)
    }
}
