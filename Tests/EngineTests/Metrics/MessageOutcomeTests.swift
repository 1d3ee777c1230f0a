import TestSupport
import Testing

@testable import Engine

/// The outcomes of messages, compared with a count over the trace.
struct MessageOutcomeTests {
    private static let faults: [[Nemesis.Family]] = [
        [], [.partition, .loss], [.duplicate, .kill], Nemesis.Family.allCases,
    ]

    private func numbers(_ counts: OutcomeCounts) -> [Int] {
        MessageOutcome.allCases.map { counts[$0] }
    }

    /// Counts the outcomes by their definitions, from the values that each receiver had.
    private func numbersInTrace(of scenario: Scenario) -> [Int] {
        var held: [NodeID: Set<ValueID>] = [:]
        var outcomes: [Int: MessageOutcome] = [:]
        _ = Experiment(scenario).run(while: { _ in true }) { event, _ in
            switch event {
            case .sent(let message): outcomes[message.number] = .undelivered
            case .delivered(let message) where outcomes[message.number] != .useful:
                let values = message.content.values
                if values.isEmpty {
                    let isBatch = message.content.kind == .dissemination
                    outcomes[message.number] = isBatch ? .empty : .control
                } else {
                    let areKnown = held[message.destination, default: []].isSuperset(of: values)
                    outcomes[message.number] = areKnown ? .redundant : .useful
                }
            case .learned(let node, let value, _): held[node, default: []].insert(value)
            case .nodes(let nodes, .killed): for node in nodes { held[node] = [] }
            default: break
            }
        }
        return MessageOutcome.allCases.map { outcome in outcomes.count { $0.value == outcome } }
    }

    @Test(.needsOptimizedEngine, arguments: DisseminationRule.all, faults)
    func `a report and the dashboard agree with the trace`(
        rule: DisseminationRule, faults: [Nemesis.Family]
    ) {
        for seed: UInt64 in 1...4 {
            var scenario = Scenario().seeded(seed)
            scenario.broadcastProtocol.switchRule(rule)
            scenario.nodeCount = 9
            scenario.workload.rate = 20
            scenario.workload.timeLimit = .seconds(4)
            scenario.recovery = .seconds(2)
            scenario.nemesis.families = faults
            scenario.nemesis.interval = .milliseconds(300)
            if seed.isMultiple(of: 2) { scenario.network.delivery = .ideal }

            let expected = numbersInTrace(of: scenario)
            let traffic = Experiment(scenario).run().traffic
            #expect(numbers(traffic.outcomes) == expected, "seed \(seed)")
            #expect(traffic.outcomes.total == traffic.serverSendCount, "seed \(seed)")

            var run = WatchedRun(scenario)
            run.run(until: .distantFuture)
            let shown = run.snapshot(newest: 1).statistics.traffic.outcomes
            #expect(numbers(shown) == expected, "seed \(seed)")
        }
    }

    @Test(.needsOptimizedEngine)
    func `the article's 16 messages and the grid's 29 have these parts`() {
        let batched = Experiment(NamedScenario.blogHeapBatched.scenario).run().traffic.outcomes
        #expect(numbers(batched) == [13_733, 5_514, 11_431, 5, 111])
        #expect(
            numbers(Experiment(Scenario()).run().traffic.outcomes) == [24_216, 32_288, 0, 0, 0])
    }

    @Test func `a message that a command duplicates counts once in the flood's fast path`() {
        var scenario = Scenario()
        scenario.network.delivery = .ideal
        scenario.workload.timeLimit = .milliseconds(100)
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.run(until: .zero + .milliseconds(99))
        cluster.apply(.message(MessageCommand(.duplicate, .number(0))))
        cluster.run(until: .distantFuture)

        #expect(cluster.report.traffic.duplicateCount == 1)
        #expect(cluster.report.traffic.outcomes == Experiment(scenario).run().traffic.outcomes)
    }

    @Test func `empty batches that are in flight at a change stay in their period`() {
        var scenario = NamedScenario.blogHeapBatched.scenario
        scenario.workload.rate = 0
        var run = WatchedRun(scenario)
        run.run(until: .zero + .milliseconds(500))
        run.apply(.change(.topology(.grid)))
        run.run(until: .zero + .milliseconds(580))

        let outcomes = run.snapshot(newest: 1).statistics.traffic.outcomes
        #expect(outcomes.occurring == [.undelivered])
    }
}
