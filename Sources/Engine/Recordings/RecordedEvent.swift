/// An entry of a `Recording`. The tester adds the `Details` that it reads from the event's message
/// or reply.
///
/// A recording has many events, and most have no details. To keep events small, the details lie in
/// a box on the heap (`Indirect`), and all events without details share the box `noDetails`.
/// Writing to a shared box allocates a copy, so the initializer and the setters write only if
/// something changes.
package struct RecordedEvent: Hashable, Sendable {
    private struct Details: Hashable, Sendable {
        var answer: Recording.Answer?
        var keyedAnswer: KeyedAnswer?
        var shortDescription: String?
        var body: MessageBody?
    }

    private static let noDetails = Indirect(wrappedValue: Details())
    /// The approximate size of a box of details, without its body and description.
    private static let boxBytes = 200
    /// The size of each broadcast value that a message lists.
    private static let bytesPerValue = 4

    package let instant: Instant
    package let event: TraceEvent
    /// The outcome of a delivered message, as the tester has judged it from the message and its
    /// body.
    package var outcome: MessageOutcome?
    /// True if, by now, some value is *hidden*: a node has got it, although no message to the node
    /// seemed to contain it.
    package var hasHiddenValues = false
    /// False once so many values are hidden that useful messages cannot be told from redundant.
    package var areOutcomesKnown = true
    private var details = Self.noDetails

    package init(
        _ event: TraceEvent, at instant: Instant, answer: Recording.Answer? = nil,
        keyedAnswer: KeyedAnswer? = nil
    ) {
        self.instant = instant
        self.event = event

        guard answer != nil || keyedAnswer != nil else { return }
        details.wrappedValue = Details(answer: answer, keyedAnswer: keyedAnswer)
    }

    /// The new information in a reply about values or a counter; nil if there is none.
    package var answer: Recording.Answer? { details.wrappedValue.answer }

    /// The new information from nodes that keep logs, registers or lists; nil for other nodes.
    package var keyedAnswer: KeyedAnswer? { details.wrappedValue.keyedAnswer }

    /// A short description of the message or request, for the screen; nil if the broadcast values
    /// that it carries say everything about it.
    package var shortDescription: String? {
        get { details.wrappedValue.shortDescription }
        set { if newValue != shortDescription { details.wrappedValue.shortDescription = newValue } }
    }

    /// The body of the message that the event sends; nil for other events.
    package var body: MessageBody? {
        get { details.wrappedValue.body }
        set { if newValue != body { details.wrappedValue.body = newValue } }
    }

    /// The approximate memory of the event, with the heap blocks that it owns.
    var estimatedBytes: Int {
        var bytes = MemoryLayout<Self>.stride
        if case .sent(let message) = event {
            bytes += Self.bytesPerValue * message.content.values.count
        }

        let hasDetails = details != Self.noDetails
        guard hasDetails else { return bytes }
        return bytes + Self.boxBytes + (body?.byteCount ?? 0) + (shortDescription?.utf8.count ?? 0)
    }
}
