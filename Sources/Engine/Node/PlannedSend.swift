/// An event for which a node keeps a value before it sends it.
package struct AwaitedEvent: Hashable, Sendable {
    /// The event after "waits for": `a batch`.
    package let noun: String
    /// True if only a value that dissemination has failed to deliver waits for it.
    package var isRepair = false

    package static let batch = AwaitedEvent(noun: "a batch")
    package static let round = AwaitedEvent(noun: "the next round")
    package static let validation = AwaitedEvent(noun: "validation")
    package static let rejoin = AwaitedEvent(noun: "a rejoin", isRepair: true)
    package static let antiEntropy = AwaitedEvent(noun: "anti-entropy", isRepair: true)
}

/// Values that a node will send, offer or request on a timer, without any further message.
///
/// `ValueSurvey` reads these plans to tell a value that is waiting from a value that has stopped.
struct PlannedSend: Sendable {
    let values: [ValueID]
    /// The only node that can learn them this way; nil if there are several.
    let receiver: NodeID?
    let event: AwaitedEvent
    /// The peers that are left out as things stand, although that may change before the event.
    var skippedPeers: [NodeID] = []

    init(_ values: [ValueID], to receiver: NodeID? = nil, awaiting event: AwaitedEvent) {
        self.values = values
        self.receiver = receiver
        self.event = event
    }
}
