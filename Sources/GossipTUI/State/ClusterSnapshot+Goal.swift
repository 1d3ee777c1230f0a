import Engine

extension ClusterSnapshot {
    /// The protocol's own goal; nil if it spreads values.
    var averaging: ProtocolGoal? { scenario.broadcastProtocol.traits.goal }
}
