package import Engine

/// The options as columns of a CSV table.
///
/// A column keeps its position from version to version, so new columns go at the end. The options
/// are thus in three groups by their age, with columns of measured results (metrics) between them:
///
///     first options | basic metrics | later options | metrics of deliveries | newest options
extension Scenario {
    /// The options that are newer than version 0.4.0, but older than the metrics of deliveries,
    /// oldest first.
    private static let laterOptions = [
        "value-size", "round-trip", "bandwidth", "link-bandwidth", "retransmit-mult", "graft-after",
        "durable", "tcp", "rest", "probe-interval", "probe-timeout", "suspicion-mult",
        "indirect-checks", "lifeguard", "stall", "probes", "rejoin-interval",
        "dead-gossip-time", "until-converged", "round-interval", "rumor-counter", "gossip-peers",
        "strict-rounds", "topology-format", "link-latency", "protocol", "set",
    ]

    /// The options with their values, in three groups: the `firstOptions`, which are those of
    /// version 0.4.0, the `laterOptions`, and all others.
    package var csvColumns: (first: [NamedValue], later: [NamedValue], newest: [NamedValue]) {
        let options = settingValues
        let first = options.filter { Self.firstOptions.contains($0.name) }
        let later = Self.laterOptions.compactMap { name in options.first { $0.name == name } }
        let newest = options.filter {
            !Self.firstOptions.contains($0.name) && !Self.laterOptions.contains($0.name)
        }
        return (first, later, newest)
    }
}
