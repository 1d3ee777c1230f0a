/// The custom metrics of a protocol over time, as one curve for each metric.
///
/// A protocol file can record numbers at its nodes, and mark nodes. The protocol's monitor turns
/// these into metrics, and samples them during the run. The dashboard and the NDJSON trace show the
/// curves.
package struct RecordedCurves: Sendable {
    /// The times of the samples, ascending. The last one is the run's present.
    package let instants: [Instant]
    /// Each metric with its value at each of those times; nil where a sample lacks the metric.
    package let curves: [(name: String, values: [Double?])]

    /// Creates the curves of `cluster`; nil if it has kept no samples, or has nothing to show.
    init?(_ cluster: SimulatedCluster) {
        let monitored = cluster.simulation.monitoredCluster(cluster.nodes)
        guard let monitor = cluster.simulation.convergence.monitor else { return nil }
        let samples = monitor.metricSamples(of: monitored)

        // The metrics of all samples, each once, in order of first appearance.
        var names: [String] = []
        for entry in samples.flatMap(\.metrics.entries) where !names.contains(entry.metric.name) {
            names.append(entry.metric.name)
        }
        if names.isEmpty { return nil }

        instants = samples.map(\.instant)
        curves = names.map { name in (name, samples.map { $0.metrics[name] }) }
    }
}
