import Engine
import Testing

@Suite struct LiveSimulationTests {
    private static func scenario(_ change: (inout Scenario) -> Void = { _ in }) -> Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 3
        scenario.workload.rate = 0
        scenario.workload.timeLimit = .seconds(5)
        scenario.recovery = .seconds(1)
        change(&scenario)
        return scenario
    }

    private static func instant(_ milliseconds: Int64) -> Instant {
        .zero + .milliseconds(milliseconds)
    }

    @Test func aMessageArrivesAfterItsLatencyAndNotBefore() {
        var simulation = LiveSimulation(Self.scenario())
        _ = simulation.advance(to: Self.instant(10))
        let number = simulation.send([], from: NodeID(0), to: NodeID(2))
        #expect(simulation.advance(to: Self.instant(108)).isEmpty)
        #expect(
            simulation.advance(to: Self.instant(110)) == [
                .message(number: number, from: NodeID(0), to: NodeID(2))
            ])
    }

    @Test func aCutStopsMessagesBetweenNodesButNotToServices() {
        let cut = Fault.cut(LinkGroup(from: .everyone, to: .everyone, isMutual: true))
        var simulation = LiveSimulation(
            Self.scenario { $0.faults = [ScheduledFault(cut, from: .zero)] }, serviceCount: 1)
        _ = simulation.advance(to: .zero)
        _ = simulation.send([], from: NodeID(0), to: NodeID(1))
        let asked = simulation.send([], from: NodeID(0), to: NodeID(3))
        let replied = simulation.send([], from: NodeID(3), to: NodeID(0))
        #expect(
            simulation.advance(to: Self.instant(200)) == [
                .message(number: asked, from: NodeID(0), to: NodeID(3)),
                .message(number: replied, from: NodeID(3), to: NodeID(0)),
            ])
    }

    @Test func whoHoldsAValueIsKnownFromItsMessages() {
        var simulation = LiveSimulation(Self.scenario())
        _ = simulation.advance(to: .zero)
        simulation.apply(.broadcast(at: NodeID(0)))
        guard case .request(let operation)? = simulation.advance(to: .zero).first else {
            Issue.record("the request was not delivered")
            return
        }
        let value = [ValueID(0)]
        _ = simulation.send(value, from: NodeID(0), to: NodeID(1))
        _ = simulation.advance(to: Self.instant(100))
        simulation.complete(operation, showing: value)
        let learned = simulation.takeTrace().compactMap { entry -> [NodeID?]? in
            if case .learned(let node, _, let source) = entry.event { [node, source] } else { nil }
        }
        #expect(learned == [[NodeID(0), nil], [NodeID(1), NodeID(0)]])
    }

    @Test func aRunWithoutFinalReadsEndsWithTheLastReply() {
        var simulation = LiveSimulation(
            Self.scenario {
                $0.workload.rate = 1
                $0.workload.requests = [.call(0...9)]
                $0.workload.hasFinalReads = false
            })
        var open: [ClientOperation] = []
        var now = Instant.zero
        while now < Self.instant(5_500) {
            for case .request(let operation) in simulation.advance(to: now) {
                open.append(operation)
            }
            // The last request of all stays without a reply.
            if now < Self.instant(4_000) {
                for operation in open { simulation.complete(operation, showing: []) }
                open = []
            }
            now = now + .milliseconds(1)
        }
        #expect(simulation.phase == (open.isEmpty ? .finished : .recovering))
        for operation in open { simulation.fail(operation, .unclear) }
        #expect(simulation.phase == .finished)
    }

    @Test func clientsBeyondOnePerNodeAskNodesInTurn() {
        var simulation = LiveSimulation(
            Self.scenario {
                $0.workload.rate = 1_000
                $0.workload.clientCount = 6
            })
        let deliveries = simulation.advance(to: Self.instant(1_000))
        let nodes = deliveries.compactMap { delivery -> Int? in
            if case .request(let operation) = delivery { operation.node.index } else { nil }
        }
        #expect(nodes.sorted() == [0, 0, 1, 1, 2, 2])
    }

    @Test func clientsWithoutATimeLimitWaitUntilTheyAreToldToGiveUp() {
        var simulation = LiveSimulation(
            Self.scenario { scenario in
                scenario.workload.rate = 1_000
                scenario.workload.clientCount = 1
            })
        simulation.doClientsTimeOut = false
        guard case .request(let operation)? = simulation.advance(to: Self.instant(100)).first else {
            Issue.record("the request was not delivered")
            return
        }
        #expect(simulation.client(of: operation) == 0)
        #expect(simulation.advance(to: Self.instant(20_000)).isEmpty)
        simulation.timeOut(operation)
        #expect(simulation.takeTrace().last?.event == .timedOut(operation))
        #expect(simulation.client(of: operation) == nil)
    }

    @Test func aClientMayReadOnceMoreAfterItsFinalRead() {
        var simulation = LiveSimulation(Self.scenario())
        var reads: [ClientOperation] = []
        for milliseconds in stride(from: Int64(0), through: 7_000, by: 10) {
            for case .request(let read) in simulation.advance(to: Self.instant(milliseconds)) {
                reads.append(read)
                if reads.count == 1 {
                    simulation.planFinalRead(after: read, delay: .milliseconds(500))
                }
                simulation.complete(read, showing: [])
            }
            if milliseconds == 6_200 { #expect(simulation.phase == .recovering) }
        }
        #expect(simulation.phase == .finished)
        #expect(reads.count == 4)
        #expect(reads.last?.node == reads.first?.node)
    }

    @Test func randomTurnsGiveEachClientTheSameShare() {
        var simulation = LiveSimulation(
            Self.scenario { scenario in
                scenario.workload.rate = 1_000
                scenario.workload.clientCount = 6
                scenario.workload.hasRandomTurns = true
            })
        var counts = Array(repeating: 0, count: 6)
        for milliseconds in Int64(0)..<4_000 {
            for case .request(let operation) in simulation.advance(to: Self.instant(milliseconds)) {
                if let client = simulation.client(of: operation) { counts[client] += 1 }
                simulation.complete(operation, showing: [])
            }
        }
        let mean = counts.reduce(0, +) / counts.count
        #expect(mean > 500 && counts.allSatisfy { abs($0 - mean) < mean / 5 })
    }
}
