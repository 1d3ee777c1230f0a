import TestSupport
import Testing

@testable import Engine

/// Commands for single messages, and the log that shows their effects.
struct MessageCommandTests {
    /// Returns a run in which `n0` has just broadcast a value on a line of four nodes.
    private func line(_ delivery: NetworkModel.Delivery = .ideal) -> WatchedRun {
        var scenario = Scenario.idle
        (scenario.nodeCount, scenario.topology) = (4, .line)
        scenario.network.latency.meanMilliseconds = 100
        scenario.network.delivery = delivery
        scenario.broadcastProtocol = .flood()
        scenario.broadcastProtocol.antiEntropy = nil
        var run = WatchedRun(scenario)
        run.apply(.broadcast(at: NodeID(0)))
        run.run(until: at(50))
        return run
    }

    private func at(_ milliseconds: Int64) -> Instant { .zero + .milliseconds(milliseconds) }

    private func holderCount(_ run: WatchedRun) -> Int? {
        run.spreads(of: 0..<1).first?.holderCount
    }

    private static let targets: [(MessageCommand.Target, Int)] = [
        (.number(0), 0), (.number(1), 1), (.next(from: NodeID(0), to: NodeID(1)), 0),
        (.next(from: NodeID(2), to: NodeID(3)), 2),
    ]

    @Test(arguments: [NetworkModel.Delivery.ideal, .maelstrom])
    func `A value stops where its message is dropped`(delivery: NetworkModel.Delivery) {
        for (target, number) in Self.targets {
            var run = line(delivery)
            run.apply(.message(MessageCommand(.drop, target)))
            run.run(until: at(2_000))
            #expect(holderCount(run) == number + 1 && run.messageCount == number + 1)
            #expect(run.message(number: number)?.fate == .dropped(.lost))
            #expect(run.message(number: number)?.isDroppedByCommand == true)
            #expect(run.report.scriptResult.unusedCommands.isEmpty)
        }
    }

    @Test func `A delay holds up the value by just that time`() {
        for (target, _) in Self.targets {
            var run = line()
            run.apply(.message(MessageCommand(.delay(.milliseconds(500)), target)))
            run.run(until: at(2_000))
            #expect(run.arrivals(of: ValueID(0))?.arrivals.last?.at == at(800))
        }
    }

    @Test(arguments: [NetworkModel.Delivery.ideal, .maelstrom])
    func `A duplicate arrives too, and brings nothing new`(delivery: NetworkModel.Delivery) {
        for (target, number) in Self.targets {
            var run = line(delivery)
            run.apply(.message(MessageCommand(.duplicate, target)))
            run.run(until: at(2_000))
            #expect(run.messageCount == 3 && run.count(of: .delivery) == 4)
            let record = run.message(number: number)
            #expect(record?.duplicateCount == 1 && record?.newValues == [ValueID(0)])
            #expect(!run.isInFlight(message: number))
        }
    }

    @Test func `A message waits for a paused node, and can be dropped there`() {
        var run = line()
        run.apply(ClusterCommand.strike(.pause(.nodes(.nodes(NodeSet([NodeID(1)]))))))
        run.run(until: at(400))
        #expect(run.message(number: 0)?.waitingSince == at(100))
        var dropped = run
        dropped.apply(.message(MessageCommand(.drop, .number(0))))
        dropped.apply(ClusterCommand.resume(NodeID(1)))
        run.apply(ClusterCommand.resume(NodeID(1)))
        #expect(holderCount(dropped) == 1 && holderCount(run) == 2)
        #expect(run.message(number: 0)?.endedAt == at(400))
    }

    @Test(.needsOptimizedEngine, arguments: NamedScenario.all.indices)
    func `Commands give the same run, however it is stepped or watched`(index: Int) {
        var scenario = NamedScenario.all[index].scenario
        (scenario.seed, scenario.faults) = (UInt64(index), [])
        scenario.workload.rate = 10
        if index.isMultiple(of: 2) { scenario.network.delivery = .ideal }
        var watched = WatchedRun(scenario)
        var fast = SimulatedCluster(scenario, isTraceMeasured: true)
        var random = RandomStream(seed: UInt64(index), purpose: .faults)
        for step in 1...12 {
            let instant = at(Int64(step) * 70)
            while watched.step(until: instant) {}
            watched.run(until: instant)
            fast.run(until: instant)
            let effects: [MessageCommand.Effect] = [.drop, .duplicate, .delay(.milliseconds(30))]
            let number = max(0, watched.messageCount - 12 + random.integer(below: 16))
            let command = ClusterCommand.message(MessageCommand(effects[step % 3], .number(number)))
            watched.apply(command)
            fast.apply(command)
            // The log and the queues agree on what is in flight.
            let logged = watched.messages(.max / 4, from: 0, .inFlight)
            let copies = logged.flatMap { repeatElement($0.number, count: Int($0.copiesInFlight)) }
            #expect(copies == fast.simulation.undeliveredMessages.map(\.message.number).sorted())
        }
        #expect(watched.digest == fast.simulation.trace.digest.value)
    }

    @Test(arguments: [NetworkModel.Delivery.ideal, .maelstrom])
    func `A command that waits for its message changes no other message`(
        delivery: NetworkModel.Delivery
    ) {
        var scenario = Scenario()
        scenario.network.delivery = delivery
        var (plain, waiting) = (WatchedRun(scenario), WatchedRun(scenario))
        waiting.apply(.message(MessageCommand(.drop, .number(.max))))
        plain.run(until: at(500))
        waiting.run(until: at(500))
        #expect(plain.messageCount > 0 && plain.digest == waiting.digest)
    }

    @Test func `The log keeps only the newest messages`() {
        var log = MessageLog()
        let count = 2 * MessageLog.capacity
        for number in 0..<count {
            let message = Message(
                number: number, source: NodeID(0), destination: NodeID(1),
                content: .disseminating(ValueID(number)), sentAt: .zero)
            log.recordSending(of: message, event: number)
        }
        #expect(log.isTruncated && log[number: 0] == nil && log[number: count] == nil)
        #expect(
            log[number: count - MessageLog.capacity]?.eventNumber == count - MessageLog.capacity)
        #expect(log.bytes(notSharedWith: MessageLog()) < 4_000_000)
        #expect(log.bytes(notSharedWith: log) == 0)
    }

    @Test func `The type of a body is that of its outermost object`() {
        let type = { (text: String) in MessageBody(Array(text.utf8)).type }
        #expect(type(#"{"inner":{"type":"a"},"text":"\"type\":\"b","type":"c"}"#) == "c")
        #expect(type(#"{"type":7}"#) == nil && type(#"{"type":"cut\"#) == #"cut\"#)
    }
}
