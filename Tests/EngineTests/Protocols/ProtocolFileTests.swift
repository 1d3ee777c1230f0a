import Engine
import Testing

@Suite struct ProtocolFileTests {
    /// Counts its events in its state, and sends each value to a random node after a delay. It
    /// fails at the event with the number `limit`.
    private struct Relay: ProtocolRunner {
        var limit = UInt8.max

        func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
            -> NodeEffects
        {
            let count = (node.state.checkpoint.first ?? 0) &+ 1
            if count == limit { throw ProtocolFailure("too many", in: "relay.py") }
            node.state.checkpoint = [count]
            var effects = NodeEffects()
            effects.appearance = (node.id.index.isMultiple(of: 2) ? "e" : nil, [NodeID(0)])
            switch event {
            case .values(let new, _):
                effects.timers = [.init("send", after: .milliseconds(30), key: new[0].index)]
                effects.printed = ["got \(new[0])"]
            case .timer(let timer):
                let values = [ValueID(timer.key)]
                let peer = NodeID(Int(node.seed % UInt64(node.nodeCount)))
                effects.sends = [.init(ControlMessage("push"), carrying: values, to: peer)]
            case .start, .message, .stop: break
            }
            return effects
        }

        func fields(of node: NodeContext) -> [ProtocolField] {
            [ProtocolField("count", .text("\(node.state.checkpoint[0])"))]
        }

        func report(_ failure: ProtocolFailure, seed: UInt64) {}
    }

    private static func scenario(_ runner: Relay) -> Scenario {
        var scenario = Scenario()
        scenario.workload.timeLimit = .seconds(2)
        let file = ProtocolFile(path: "relay.py", hash: "1", declarations: .init(), runner: runner)
        scenario.broadcastProtocol.switchRule(DisseminationRule(file))
        return scenario
    }

    @Test func rewindingRestoresStatesAndTimers() {
        var history = RunHistory(Self.scenario(Relay()))
        history.advance(to: .zero + .seconds(2))
        let (digest, report) = (history.run.digest, history.run.report(of: NodeID(3)))
        history.seek(to: .zero + .milliseconds(700))
        #expect(history.run.report(of: NodeID(3)) != report)
        history.advance(to: .zero + .seconds(2))
        #expect(history.run.digest == digest)
        #expect(history.run.report(of: NodeID(3)) == report)
    }

    @Test func aSnapshotHasTheMarksAndLinksOfTheNodes() throws {
        var run = WatchedRun(Self.scenario(Relay()))
        run.run(until: .zero + .seconds(1))
        let snapshot = run.snapshot(newest: 1)
        let marking = try #require(snapshot.protocolState.marking(about: nil))
        #expect(marking.mark(of: NodeID(2))?.symbol == "e" && marking.mark(of: NodeID(3)) == nil)
        #expect(snapshot.neighbors == Array(repeating: [NodeID(0)], count: 25))
        #expect(run.printedLines.first?.line.text == "got 0")
    }

    @Test func aFailureEndsTheRunAtItsEvent() throws {
        var run = WatchedRun(Self.scenario(Relay(limit: 3)))
        run.run(until: .zero + .seconds(1))
        let occasion = try #require(run.protocolFailure?.occasion)
        #expect(run.phase == .finished && run.now == occasion.instant)
        #expect(occasion.event.phrase(naming: \.description) == "the timer 'send'")
    }
}
