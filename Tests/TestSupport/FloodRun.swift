package import Engine

/// One broadcast in an otherwise idle cluster on an ideal network, run until no events are left.
package struct FloodRun: Sendable {
    /// The time at which each node learned the value, in microseconds; nil for a node that never
    /// did.
    package let learnedAt: [Int64?]
    /// The measurements of the run.
    package let measurements: Measurements

    /// Creates a run with a broadcast at node `origin` of a cluster with `topology`.
    package init(
        _ topology: ClusterTopology, origin: Int, nodeCount: Int = 25, latency: LatencyModel,
        dissemination: DisseminationRule = .flood, seed: UInt64 = 1
    ) {
        var scenario = Scenario.idle
        scenario.nodeCount = nodeCount
        scenario.topology = topology
        scenario.network.delivery = .ideal
        scenario.network.latency = latency
        scenario.broadcastProtocol.rule = dissemination
        scenario.seed = seed
        var simulator = Simulator(scenario, sink: Both(nodeCount: nodeCount))
        simulator.apply(.broadcast(at: NodeID(origin)))
        while simulator.step() {}
        var learnedAt = [Int64?](repeating: nil, count: nodeCount)
        for entry in simulator.sink.trace.entries {
            if case .learned(let node, _, _) = entry.event {
                learnedAt[node.index] = entry.instant.microseconds
            }
        }
        self.learnedAt = learnedAt
        measurements = simulator.sink.measurements
    }
}

/// A trace and the measurements of the same run.
package struct Both: TraceSink {
    package private(set) var trace = RecordedTrace()
    package private(set) var measurements: Measurements

    package init(nodeCount: Int) {
        measurements = Measurements(nodeCount: nodeCount)
    }

    package mutating func record(_ event: TraceEvent, at instant: Instant) {
        trace.record(event, at: instant)
        measurements.record(event, at: instant)
    }
}

extension Scenario {
    /// The default cluster without clients and without a time limit.
    package static var idle: Scenario {
        var scenario = Scenario()
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        return scenario
    }
}

/// A sink that keeps nothing.
package struct NoTrace: TraceSink {
    package init() {}

    package mutating func record(_ event: TraceEvent, at instant: Instant) {}
}

extension Simulator {
    /// Runs to the end. The workload must have a time limit.
    package mutating func runToEnd() {
        precondition(scenario.workload.timeLimit != nil, "a run without a time limit has no end")
        run(until: .distantFuture)
    }
}
