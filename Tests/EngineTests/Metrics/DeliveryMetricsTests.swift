import TestSupport
import Testing

@testable import Engine

/// Latencies per delivery, duplicates and traffic by kind, compared with a count over the trace.
struct DeliveryMetricsTests {
    private static func scenario(_ rule: DisseminationRule, crashes: Bool) -> Scenario {
        var scenario = Scenario()
        scenario.broadcastProtocol.switchRule(rule)
        (scenario.nodeCount, scenario.network.delivery) = (12, .ideal)
        (scenario.workload.rate, scenario.workload.valueSize) = (10, 500)
        (scenario.workload.timeLimit, scenario.recovery) = (.seconds(3), .seconds(2))
        if crashes {
            let kill = Fault.kill(.nodes(.nodes(NodeSet([NodeID(5)]))))
            scenario.faults = [ScheduledFault(kill, from: .seconds(1), to: .milliseconds(1_100))]
        }
        return scenario
    }

    @Test(.needsOptimizedEngine, arguments: DisseminationRule.all, [false, true])
    func `a report agrees with its trace`(rule: DisseminationRule, crashes: Bool) {
        let scenario = Self.scenario(rule, crashes: crashes)
        var (starts, latencies): ([ValueID: Instant], [Double]) = ([:], [])
        var (bytes, copyCount, reached): ([String: Int], Int, Set<[Int]>) = ([:], 0, [])
        _ = Experiment(scenario).run(while: { _ in true }) { event, instant in
            switch event {
            case .sent(let message):
                let content = message.content
                let plain = content.kind == .dissemination ? "push" : "anti-entropy"
                bytes[content.controlMessage?.verb.lowercased() ?? plain, default: 0] +=
                    content.wireSize(from: message.source, to: message.destination)
                    + 500 * content.valueCount
            case .delivered(let message): copyCount += message.content.valueCount
            case .learned(let node, let value, let source):
                if source != nil { copyCount -= 1 }
                guard reached.insert([node.index, value.index]).inserted else { return }
                guard let start = starts[value] else { return starts[value] = instant }
                latencies.append((instant - start).inMilliseconds)
            default: break
            }
        }
        let report = Experiment(scenario).run()
        let kinds = report.traffic.byKind
        #expect(Dictionary(uniqueKeysWithValues: kinds.map { ($0.kind, $0.byteCount) }) == bytes)
        #expect(kinds.map(\.messageCount).reduce(0, +) == report.traffic.serverSendCount)
        let pairCount = Double(12 * report.traffic.broadcastCount)
        #expect(Metric.duplicatesPerNode.value(in: report) == Double(copyCount) / pairCount)
        #expect(report.deliveryLatencies.count == latencies.count)
        guard !latencies.isEmpty else { return }
        let mean = latencies.reduce(0, +) / Double(latencies.count)
        #expect(abs((Metric.meanDeliveryLatency.value(in: report) ?? 0) - mean) < 1e-6)
        for entry in Quantiles(sorted: latencies.sorted()).entries {
            let value = Metric.deliveryLatency(entry.share).value(in: report) ?? 0
            #expect(abs(value - entry.value) <= 0.008 * entry.value)
        }
    }

    /// A copy takes 100 ms, so the first crash comes before it and the second after it.
    @Test(arguments: [(50, true), (150, false)])
    func `a delivery after a restart counts unless the node had the value before`(
        crashTime: Int64, counts: Bool
    ) {
        var scenario = Self.scenario(.gossipSub(), crashes: false)
        (scenario.nodeCount, scenario.topology) = (2, .total)
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        let kill = Fault.kill(.nodes(.nodes(NodeSet([NodeID(1)]))))
        scenario.faults = [
            ScheduledFault(kill, from: .milliseconds(crashTime), to: .milliseconds(500))
        ]
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(5))
        let arrivals = run.arrivals(of: ValueID(0))?.arrivals ?? []
        #expect(arrivals.count == (counts ? 2 : 3) && run.report.deliveryLatencies.count == 1)
        let latency = Metric.meanDeliveryLatency.value(in: run.report) ?? 0
        #expect(counts ? latency > 500 : latency == 100)
    }

    @Test func `a report covers the whole run, and a snapshot the part since the last change`() {
        var scenario = Self.scenario(.flood, crashes: false)
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .milliseconds(150))
        run.apply(ClusterCommand.change(.topology(.total)))
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(1))
        let duplicates: Double = 11 * 10 / 12
        #expect(run.report.deliveryLatencies.count == 22)
        // The late deliveries of the first value count in the period of its broadcast.
        #expect(run.stretches.map(\.statistics.deliveryLatencies.count) == [11, 11])
        #expect(run.snapshot(newest: 0)[.duplicatesPerNode] == duplicates)
    }

    @Test func `a value that is spreading does not lower the duplicates on the screen`() {
        var scenario = Self.scenario(.flood, crashes: false)
        (scenario.workload.rate, scenario.workload.timeLimit, scenario.topology) = (0, nil, .total)
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .seconds(1))
        let settled = run.snapshot(newest: 0)[.duplicatesPerNode]
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        #expect(run.snapshot(newest: 0)[.duplicatesPerNode] != settled)
        #expect(run.snapshot(newest: 0)[.settledDuplicates] == settled)
    }
}
