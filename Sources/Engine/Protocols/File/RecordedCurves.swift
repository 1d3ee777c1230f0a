/// The statistics of the recorded numbers and marks of a protocol file over time.
package struct RecordedCurves: Sendable {
    /// The times of the samples, ascending. The last one is the run's present.
    package let instants: [Instant]
    /// Each metric with its value at each of those times; nil where no node had the number.
    package let curves: [(name: String, values: [Double?])]

    /// Creates the curves of `cluster`; nil if it has kept no samples, or has nothing to show.
    init?(_ cluster: SimulatedCluster) {
        guard let monitor = cluster.simulation.convergence.monitor as? FileMonitor,
            !monitor.history.isEmpty
        else { return nil }
        var censuses = monitor.history.filter { $0.instant < cluster.now }
        censuses.append(NodeCensus(cluster.simulation.monitored(cluster.nodes)))

        let samples = censuses.map(\.metrics)
        var seen = Set<String>()
        let names = samples.flatMap(\.entries).map(\.metric.name).filter {
            seen.insert($0).inserted
        }
        if names.isEmpty { return nil }
        instants = censuses.map(\.instant)
        curves = names.map { name in (name, samples.map { $0[name] }) }
    }
}
