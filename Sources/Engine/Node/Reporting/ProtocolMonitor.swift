/// The observer of all nodes of one protocol, which describes them as plain data.
///
/// A monitor sees the whole simulated cluster, which no node can, and has no effect on the nodes.
/// Only `state(of:)` has no default. The simulation consults the monitor:
///
/// - for each snapshot that the dashboard shows, and for the report on a run;
/// - for the `links` along which values can travel, if the nodes choose their own;
/// - at the end of each round of gossip, if the protocol has a `ProtocolGoal`;
/// - at the times of its samples, if it keeps any for charts.
protocol ProtocolMonitor: Sendable {
    /// Returns the protocol's part of a snapshot.
    func state(of cluster: MonitoredCluster) -> ProtocolState

    /// Returns the nodes that each node sends to; nil unless the nodes choose their own links.
    func links(in cluster: MonitoredCluster) -> [[NodeID]]?

    /// Returns the protocol's part of a report. By default it has the metrics of `state(of:)`.
    func report(on cluster: MonitoredCluster) -> ProtocolReport

    /// Tests for the protocol's goal at the end of a round. Returns nil if more rounds are needed.
    mutating func endRound(of cluster: MonitoredCluster) -> RunEnding?

    /// Tells the monitor to measure from `now`: the protocol has begun to run, or the user has
    /// broadcast a value by hand.
    mutating func restart(at now: Instant)

    /// The time at which the simulation should next call `sample`. It does so only for the
    /// dashboard and for some traces. A sample is not an event of the simulation, so it does not
    /// change the count of events in a stored session.
    var nextSample: Instant { get }

    /// Keeps the cluster's state for a chart.
    mutating func sample(_ cluster: MonitoredCluster)

    /// Returns the metrics at each sample and at present; empty if no samples are kept.
    func metricSamples(of cluster: MonitoredCluster) -> [MetricSample]
}

extension ProtocolMonitor {
    func links(in cluster: MonitoredCluster) -> [[NodeID]]? { nil }

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        ProtocolReport(metrics: state(of: cluster).metrics)
    }

    mutating func endRound(of cluster: MonitoredCluster) -> RunEnding? { nil }

    mutating func restart(at now: Instant) {}

    var nextSample: Instant { .distantFuture }

    mutating func sample(_ cluster: MonitoredCluster) {}

    func metricSamples(of cluster: MonitoredCluster) -> [MetricSample] { [] }
}

struct MetricSample {
    let instant: Instant
    let metrics: ProtocolMetricValues
}

/// The reason why a run that waits for convergence has ended.
package enum RunEnding: String, Sendable {
    /// All live nodes have the value, or the protocol has met its own goal.
    case converged
    /// No node passes the value on, and some live nodes lack it; or all nodes are down.
    case diedOut = "died-out"
    /// Lasting faults keep some live nodes apart, and the gossip has done all that it can.
    case unreachable
    /// The nodes agree on a wrong result.
    case shifted
    /// The time limit has been reached.
    case limit
}
