/// The messages of real nodes that have just arrived, for the snapshots of a `RecordedCluster`.
///
/// A message counts as redundant until `markLatestAsUseful` reports that it brought a new value.
struct RecentArrivals: Sendable {
    /// The age after which a message is forgotten, once another message arrives.
    private static let maxAge = TimeSpan.milliseconds(250)
    private static let maxCount = 2_000

    /// The messages, oldest first. It is a slice, so that removing the first takes constant time.
    private(set) var messages: ArraySlice<InFlightMessage> = []

    mutating func add(_ message: Message, at now: Instant) {
        while let first = messages.first,
            first.arrivesAt + Self.maxAge < now || messages.count >= Self.maxCount
        {
            messages.removeFirst()
        }
        messages.append(InFlightMessage(message, role: .redundant, arrivesAt: now))
    }

    /// Records that the latest message brought `node` a new value. Ignored if that message went to
    /// another node.
    mutating func markLatestAsUseful(to node: NodeID) {
        guard let last = messages.indices.last, messages[last].destination == node else { return }
        messages[last].role = .useful
    }
}
