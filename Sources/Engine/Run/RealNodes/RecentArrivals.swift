/// The messages of real nodes that have just arrived, for the snapshots of a `RecordedCluster`.
///
/// A message counts as redundant until `noteUse` reports that it brought a new value.
struct RecentArrivals: Sendable {
    /// The age after which a message is dropped, once another message arrives.
    private static let span = TimeSpan.milliseconds(250)
    private static let mostMessages = 2_000

    /// The messages, oldest first.
    private(set) var messages: ArraySlice<InFlightMessage> = []

    /// Adds a message that arrives `now`, and drops the messages that are too old or too many.
    mutating func add(_ message: Message, at now: Instant) {
        while let first = messages.first,
            first.arrivesAt + Self.span < now || messages.count >= Self.mostMessages
        {
            messages.removeFirst()
        }
        messages.append(InFlightMessage(message, role: .redundant, arrivesAt: now))
    }

    /// Records that the latest message brought `node` a value.
    mutating func noteUse(by node: NodeID) {
        guard let last = messages.indices.last, messages[last].destination == node else { return }
        messages[last].role = .useful
    }
}
