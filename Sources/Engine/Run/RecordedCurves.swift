/// The course over time of the metrics that a protocol file (a protocol written in Python) defines,
/// by recording numbers and marking nodes. The dashboard and the NDJSON trace show them.
package struct RecordedCurves: Sendable {
    /// The times of the samples, ascending. The last one is the run's present.
    package let instants: [Instant]
    /// Each metric with its value at each of those times; nil where no node had the number.
    package let curves: [(name: String, values: [Double?])]

    /// Creates the curves of `cluster`; nil if it has kept no samples, or has nothing to show.
    init?(_ cluster: SimulatedCluster) {
        let monitored = cluster.simulation.monitored(cluster.nodes)
        let samples = cluster.simulation.convergence.monitor?.metricSamples(of: monitored) ?? []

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
