// This module cannot see the package's own declarations. That it compiles proves that everything
// which the manual shows is public.

import Engine
import Maelstrom

/// The scenarios in the table of `swift-library.md`.
func scenariosOfTable(lists: [[NodeID]]) -> [Scenario?] {
    [
        Scenario(nodeCount: 9, topology: .chords, protocol: .flood()),
        Scenario(topology: .randomRegular(degree: 4), protocol: .flood()),
        Scenario(nodeCount: lists.count, topology: .graph(neighbors: lists), protocol: .flood()),
        Scenario.preset(named: "frontier-3e"),
    ]
}

/// The protocols in the same table.
let protocolsOfTable: [BroadcastProtocol] = [
    .flood(), .ackedFlood(), .infectAndDie(), .direct(), .plumtree(), .gossipSub(), .hub(),
    .memberlist(), .rumor(), .pushSum(),
    .antiEntropyOnly(.init(.push, every: .seconds(1), fanout: 1)),
    .flood(batching: .every(.milliseconds(50), sendsEmpty: false)),
    .flood(antiEntropy: AntiEntropy(.pushPull, every: .seconds(5), fanout: 5)),
    .flood(antiEntropy: .versionVectors(every: .seconds(5), fanout: 5)),
]

/// Steps through a run that switches to `topology`, and returns the topologies in its trace.
func topologiesInTrace(afterSwitchTo topology: ClusterTopology) -> [ClusterTopology] {
    var simulator = Simulator(Scenario(), sink: RecordedTrace())
    simulator.run(until: .zero + .milliseconds(100))
    simulator.apply(.change(.topology(topology)))
    simulator.step()

    var topologies: [ClusterTopology] = []
    for entry in simulator.sink.entries {
        if case .changed(.topology(let changed)) = entry.event { topologies.append(changed) }
    }
    return topologies + [simulator.current.topology, simulator.current.clusterTopology]
}

/// Runs `scenario` at once and step by step, and returns both reports.
func reports(on scenario: Scenario) -> [RunReport] {
    var simulator = Simulator(scenario, sink: Measurements(nodeCount: scenario.nodeCount))
    while simulator.phase != .finished, simulator.step() {}
    return [Experiment(scenario).run(), simulator.report]
}

/// Returns the members of a report that the DocC catalogue lists, as text.
func summary(of report: RunReport) -> String {
    "\(report.isValid) \(report.propagation.completeCount) \(report.workload.lostCount) "
        + "\(report.traffic.serverSendCount) \(report.digest) \(EngineVersion.current.number)"
}

/// Returns the number of nodes that learn the first value.
func reachOfFirstValue(in scenario: Scenario) -> Int {
    Experiment(scenario.seeded(1)).journey(of: ValueID(0)).learnings.count
}

/// Gives a line to a Maelstrom node that has the neighbours of `topology`.
func serve(_ line: String, on topology: ClusterTopology, to output: some ServiceOutput) throws {
    var settings = NodeSettings(broadcastProtocol: .flood(), seed: 1)
    settings.clusterTopology = topology

    var service = BroadcastService(settings: settings, output: output)
    service.receive(Array(line.utf8)[...], at: .zero)
    if let deadline = service.nextDeadline { service.fireTimers(at: deadline) }
    try service.flush()
}
