struct HubSettings: Sendable {
    /// The time for which a hub waits for other reports after the first one. Spokes also use it as
    /// a safety margin in their timing.
    static let timingMargin = TimeSpan.milliseconds(20)
    /// The number of queued entries that triggers an early send.
    static let earlySendEntryCount = 4_096

    let batchInterval: TimeSpan
    let hasVectorAntiEntropy: Bool
    /// True if a client's value is sent to another node before it is acknowledged.
    let handsOff: Bool

    init(_ broadcastProtocol: BroadcastProtocol) {
        batchInterval = broadcastProtocol.batching.interval ?? .zero
        hasVectorAntiEntropy = broadcastProtocol.antiEntropy?.usesVectors ?? false
        handsOff = broadcastProtocol.rule.value(DisseminationRule.handOff)
    }

    var heartbeatInterval: TimeSpan { max(.seconds(3), batchInterval * 2) }
}
