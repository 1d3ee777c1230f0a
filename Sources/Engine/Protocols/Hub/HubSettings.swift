/// The settings and constants that both roles of a `HubNode` follow.
struct HubSettings: Sendable {
    /// The time for which a hub waits for other reports after the first one. Spokes also use it as
    /// a safety margin in their timing.
    static let timingMargin = TimeSpan.milliseconds(20)
    /// The number of queued entries that triggers an early send.
    static let earlySendEntryCount = 4_096

    /// The time between two batches of the hub.
    let batchInterval: TimeSpan
    /// True if the nodes also run a `VectorExchange`.
    let hasVectorAntiEntropy: Bool

    init(_ broadcastProtocol: BroadcastProtocol) {
        batchInterval = broadcastProtocol.batching.interval ?? .zero
        hasVectorAntiEntropy = broadcastProtocol.antiEntropy?.usesVectors ?? false
    }

    var heartbeatInterval: TimeSpan { max(.seconds(3), batchInterval * 2) }
}
