/// A command that drops, duplicates or delays a single message between simulated nodes.
///
/// Users give it to see how a protocol copes with one particular loss or reordering. If its message
/// has not been sent yet, the simulation keeps the command until then.
public struct MessageCommand: Hashable, Sendable {
    package enum Effect: Hashable, Sendable {
        case drop
        /// A copy follows the message after the link's mean latency, but at least 1 ms.
        case duplicate
        /// The message arrives this much later.
        case delay(TimeSpan)
    }

    package enum Target: Hashable, Sendable {
        /// The message with this number, in flight or not sent yet.
        case number(Int)
        /// The oldest message in flight between two nodes or, if there is none, the next one sent.
        case next(from: NodeID, to: NodeID)
    }

    package let effect: Effect
    package let target: Target

    package init(_ effect: Effect, _ target: Target) {
        self.effect = effect
        self.target = target
    }

    /// The number of the message; nil if the command names a link.
    package var number: Int? { if case .number(let number) = target { number } else { nil } }

    /// Returns true if `message` has the target's number, or travels over the target's link.
    func applies(to message: QueuedMessage) -> Bool {
        switch target {
        case .number(let number): message.number == number
        case .next(let source, let destination):
            message.source == source && message.destination == destination
        }
    }
}
