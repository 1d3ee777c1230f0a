import Drawing
import Engine

/// The snapshots for the frames that `ScreenPainter` draws between two full redraws.
///
/// Such a frame shows the nodes and the counts of the last full redraw, but its messages move on.
/// The present messages could contradict that older picture in two ways: their number could differ
/// from the count on the screen, and a message could bring a value from a node that is not yet lit
/// as its holder. So the frame keeps some or all of the old messages, at their present positions.
extension ClusterSnapshot {
    /// The largest number of messages that the eye can compare with their count on the screen.
    private static let maxCountableMessages = 24
    /// The largest number of messages that are searched for the shown value.
    private static let maxSearchedMessages = 2_000

    private var hasCountableMessages: Bool { messages.count <= Self.maxCountableMessages }

    /// Returns this snapshot with the time of a `later` snapshot, which moves the messages along
    /// their links. `shownValue` is the value whose holders the map lights.
    func movingMessages(to later: ClusterSnapshot, shownValue: ValueID?) -> ClusterSnapshot {
        var moved = self
        moved.now = later.now
        moved.messages = messagesToDraw(at: later, shownValue: shownValue)
        return moved
    }

    /// Returns the old messages of this snapshot, those of `later`, or a mixture of both.
    private func messagesToDraw(at later: ClusterSnapshot, shownValue: ValueID?)
        -> [InFlightMessage]
    {
        // With few messages, the user would see that their count is wrong.
        if hasCountableMessages { return messages }

        // The later messages fit the lit nodes unless the value's holders have changed.
        guard let shownValue else { return later.messages }
        let hasAsManyHolders =
            spread(of: shownValue)?.holderCount == later.spread(of: shownValue)?.holderCount
        if hasAsManyHolders { return later.messages }

        // Searching very many messages would take long, and nobody misses the newest of them.
        if messages.count > Self.maxSearchedMessages { return messages }

        // The value has reached nodes that are not lit yet. Keep the old messages with that value,
        // so that they wait at those nodes until the next full redraw. Replace the others.
        var mixture = later.messages
        mixture.removeAll { $0.content.carries(shownValue) }
        mixture += messages.filter { $0.content.carries(shownValue) }
        return mixture
    }

    /// Returns true if this snapshot has a message that would never be drawn. While there are few
    /// messages, only full redraws show new ones, so a flight between two of them would be missed.
    func wouldMissMessage(betweenRedrawsAt last: Instant, and next: Instant) -> Bool {
        hasCountableMessages && messages.contains { $0.sentAt > last && $0.arrivesAt < next }
    }
}
