extension RunReport {
    /// The values of the protocol's own metrics.
    package var protocolMetrics: ProtocolMetricValues { epidemic.averaging?.metrics ?? [:] }
}

extension ClusterSnapshot {
    /// The values of the protocol's own metrics.
    package var protocolMetrics: ProtocolMetricValues { averaging?.metrics ?? [:] }
}

extension Averaging {
    fileprivate var metrics: ProtocolMetricValues {
        [.mean: mean, .estimate: limit, .error: latest?.error]
    }
}
