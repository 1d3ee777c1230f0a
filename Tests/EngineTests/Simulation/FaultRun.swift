import TestSupport

@testable import Engine

/// A cluster with scheduled faults, and parts of its trace as short texts.
struct FaultRun {
    var simulator: Simulator<Both>

    /// Creates a line of `nodeCount` nodes with `faults`, without clients, on an ideal network with
    /// 100 ms of latency. `adapt` can change the scenario.
    init(nodeCount: Int, _ faults: [ScheduledFault], _ adapt: (inout Scenario) -> Void = { _ in }) {
        var scenario = Scenario.idle
        scenario.nodeCount = nodeCount
        scenario.topology = .line
        scenario.network.delivery = .ideal
        scenario.faults = faults
        adapt(&scenario)
        simulator = Simulator(scenario, sink: Both(nodeCount: scenario.nodeCount))
    }

    var traffic: TrafficCounts { simulator.sink.measurements.traffic }
    var ledger: SpreadLedger { simulator.sink.measurements.ledger }

    mutating func run(untilMilliseconds milliseconds: Int64) {
        simulator.run(until: Instant(microseconds: milliseconds * 1_000))
    }

    /// Broadcasts a value at each of `times`, in milliseconds and ascending.
    mutating func broadcast(at node: Int, times: [Int64]) {
        for time in times {
            run(untilMilliseconds: time)
            simulator.apply(.broadcast(at: NodeID(node)))
        }
    }

    /// Runs to `milliseconds` and returns the states of all nodes.
    mutating func states(atMilliseconds milliseconds: Int64) -> [NodeState] {
        run(untilMilliseconds: milliseconds)
        return simulator.nodeStates
    }

    /// Returns the texts that `describe` makes of the events, each after its time in milliseconds.
    /// Events for which it returns nil are left out.
    func timeline(_ describe: (TraceEvent) -> String?) -> [String] {
        simulator.sink.trace.entries.compactMap { entry in
            describe(entry.event).map { "\(entry.instant.microseconds / 1_000) \($0)" }
        }
    }

    /// Returns the values that `node` learned, each after its time in milliseconds.
    func learnings(of node: Int) -> [String] {
        timeline { event in
            guard case .learned(NodeID(node), let value, _) = event else { return nil }
            return "\(value)"
        }
    }

    /// The crashes, restarts, pauses and resumes, each after its time in milliseconds.
    var outages: [String] {
        timeline { event in
            switch event {
            case .nodes(let nodes, let change): "\(change) \(NodeGroup.nodes(nodes))"
            default: nil
            }
        }
    }

    /// Returns the links of the messages dropped for `reason`, each after its time in milliseconds.
    func drops(_ reason: DropReason) -> [String] {
        timeline { event in
            guard case .dropped(let message, reason) = event else { return nil }
            return "\(message.source)>\(message.destination)"
        }
    }
}

extension ScheduledFault {
    /// Creates a fault that lasts from `start` to `end`, in milliseconds; nil for no end.
    init(_ fault: Fault, _ start: Int64, _ end: Int64?) {
        self.init(fault, from: .milliseconds(start), to: end.map(TimeSpan.milliseconds))
    }
}

extension SpreadLedger {
    /// Returns the values that `node` holds.
    func values(at node: NodeID) -> ValueSet {
        ValueSet((0..<valueCount).map(ValueID.init).filter { holders(of: $0).contains(node) })
    }
}
