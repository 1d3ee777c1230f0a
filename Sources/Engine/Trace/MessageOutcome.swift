/// The result of sending a message between nodes. Each message has exactly one outcome.
///
/// The counts of the outcomes show how much of a protocol's traffic is wasted.
package enum MessageOutcome: String, CaseIterable, Sendable {
    /// The message brought its receiver at least one new value.
    case useful
    /// The receiver already had all values of the message.
    case redundant
    /// A batch without values, which some protocols send when their timer finds nothing new.
    case empty
    /// Any other message without values, such as an acknowledgement or a digest.
    case control
    /// The message was dropped, or is still in flight.
    case undelivered
}

package struct OutcomeCounts: Hashable, Sendable {
    // The counters are separate properties, because they change with every message, and an array
    // would put them on the heap.
    private var useful = 0
    private var redundant = 0
    private var empty = 0
    private var control = 0
    private var undelivered = 0

    package init() {}

    package subscript(outcome: MessageOutcome) -> Int {
        switch outcome {
        case .useful: useful
        case .redundant: redundant
        case .empty: empty
        case .control: control
        case .undelivered: undelivered
        }
    }

    package var total: Int { useful + redundant + empty + control + undelivered }

    /// The outcomes that at least one message has, in the order of their declaration.
    package var occurring: [MessageOutcome] { MessageOutcome.allCases.filter { self[$0] > 0 } }

    @inline(__always)
    package mutating func add(_ count: Int, to outcome: MessageOutcome) {
        switch outcome {
        case .useful: useful += count
        case .redundant: redundant += count
        case .empty: empty += count
        case .control: control += count
        case .undelivered: undelivered += count
        }
    }

    @inline(__always)
    mutating func move(_ count: Int = 1, from old: MessageOutcome, to new: MessageOutcome) {
        add(-count, to: old)
        add(count, to: new)
    }

    mutating func subtract(_ part: OutcomeCounts) {
        for outcome in MessageOutcome.allCases { add(-part[outcome], to: outcome) }
    }
}

extension Message.Content {
    /// True for a message that is meant to spread values, but has none.
    package var isEmptyBatch: Bool { kind == .dissemination && valueCount == 0 }

    /// The outcome of the message if it arrives, and its receiver learns nothing from it.
    @inline(__always)
    var outcomeUnlessUseful: MessageOutcome {
        if valueCount > 0 { return .redundant }
        return isEmptyBatch ? .empty : .control
    }
}
