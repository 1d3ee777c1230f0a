/// The event that a node waits for before it sends a value, such as its next batch. Reports name it
/// to explain why a value is not moving.
package struct AwaitedEvent: Hashable, Sendable {
    /// The words that complete "waits for", such as `a batch`.
    package let noun: String
    /// True if the event is part of a repair: a value waits for it only after ordinary forwarding
    /// has failed to deliver the value.
    package var isRepair = false

    package static let batch = AwaitedEvent(noun: "a batch")
    package static let round = AwaitedEvent(noun: "the next round")
    package static let validation = AwaitedEvent(noun: "validation")
    package static let rejoin = AwaitedEvent(noun: "a rejoin", isRepair: true)
    package static let antiEntropy = AwaitedEvent(noun: "anti-entropy", isRepair: true)
}

/// Values that a node will send, offer or request on a timer, without any further message.
///
/// These plans tell a value that is waiting from a value that has stopped; see `ValueSurvey`.
struct PlannedSend: Sendable {
    let values: [ValueID]
    /// The only node that will get the values; nil if there may be several.
    let receiver: NodeID?
    let event: AwaitedEvent
    /// The peers that would not get the values if the event happened now, but may get them if the
    /// node's state changes first. GossipSub, for example, offers values only to peers outside its
    /// mesh, and the mesh changes.
    var skippedPeers: [NodeID] = []

    init(_ values: [ValueID], to receiver: NodeID? = nil, awaiting event: AwaitedEvent) {
        self.values = values
        self.receiver = receiver
        self.event = event
    }
}
