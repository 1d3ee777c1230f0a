import Engine
import Histories

/// The messages that the network lost and that their senders never sent again: the commonest reason
/// for lost values.
struct ForgottenMessages: Sendable {
    fileprivate struct Link: Hashable {
        let source: NodeID
        let destination: NodeID
    }

    /// A lost message with that value.
    struct Loss: Sendable {
        let source: NodeID
        let destination: NodeID
        let value: ValueID
        let reason: DropReason
        let at: Instant
    }

    /// Nodes that send more values at a time send all that they know, again and again.
    private static let mostValues = 100

    /// The lost values of each link that were not sent again.
    private var losses: [Link: [ValueID: Loss]] = [:]

    /// Adds an event to the record.
    mutating func record(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .dropped(let message, let reason)
        where message.content.valueCount <= Self.mostValues:
            for value in message.content.values {
                losses[Link(message), default: [:]][value] = Loss(
                    source: message.source, destination: message.destination, value: value,
                    reason: reason, at: instant)
            }
        case .sent(let message) where losses[Link(message)] != nil:
            for value in message.content.values { losses[Link(message)]?[value] = nil }
            if losses[Link(message)]?.isEmpty ?? false { losses[Link(message)] = nil }
        default: break
        }
    }

    /// Returns the first loss because of which a node still lacks `value`, and the number of all
    /// losses because of which nodes lack something; nil if there is none.
    func first(lacking ledger: SpreadLedger, value: Int) -> (loss: Loss, count: Int)? {
        let harmful = losses.values.flatMap(\.values).filter { loss in
            !ledger.holders(of: loss.value).contains(loss.destination)
        }
        let first = harmful.filter { $0.value.index == value }.min {
            ($0.at, $0.value, $0.source) < ($1.at, $1.value, $1.source)
        }
        return first.map { ($0, harmful.count) }
    }
}

extension ForgottenMessages.Link {
    fileprivate init(_ message: Message) {
        self.init(source: message.source, destination: message.destination)
    }
}

extension Story {
    /// Tells how the first lost message made nodes miss values for good.
    init(_ loss: ForgottenMessages.Loss, count: Int, in plan: TestPlan) {
        let (source, destination) = (
            plan.names[loss.source.index], plan.names[loss.destination.index]
        )
        let reason = loss.reason.words(about: "it", to: destination)
        summary = "\(source) sent value \(loss.value) to \(destination) only once"
        lines = [
            "  \(loss.at.seconds)  \(source) sends value \(loss.value) to \(destination): \(reason)",
            "  \(source) never sends it again"
                + (count > 1 ? ", and there are \(count - 1) more such messages" : ""),
        ]
        remedy = "Repeat a message until its reply comes."
        at = loss.at
        nodes = [source]
    }
}
