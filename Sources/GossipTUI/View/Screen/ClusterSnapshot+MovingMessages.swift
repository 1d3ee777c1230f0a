import Drawing
import Engine

/// The snapshots for the frames that `ScreenPainter` draws between two full redraws.
///
/// Such a frame keeps the nodes and the counts of the last full redraw, at most about 0.1 s ago,
/// but its messages move on. It has two lists of messages to choose from:
///
/// - The *old* messages, those of the last full redraw (`self`), agree with the rest of the screen.
///   One that has arrived since then stops at the end of its link.
/// - The *later* messages are up to date, but may contradict the screen: their number may differ
///   from its count, and one may carry the `shownValue` from a node not yet drawn as its holder.
extension ClusterSnapshot {
    /// The largest number of messages that the eye can compare with their count on the screen.
    private static let maxCountableMessages = 24
    /// The largest number of messages that are searched for the shown value.
    private static let maxSearchedMessages = 2_000

    /// True if the messages are so few that the user would notice a wrong count.
    var hasFewMessages: Bool { messages.count <= Self.maxCountableMessages }

    /// Returns this snapshot with the time of a `later` snapshot, which moves the messages along
    /// their links.
    func withMessagesAdvanced(to later: ClusterSnapshot, shownValue: ValueID?) -> ClusterSnapshot {
        var moved = self
        moved.now = later.now
        moved.messages = messagesToDraw(at: later, shownValue: shownValue)
        // A batch that has left is no longer in its node.
        if !hasFewMessages { moved.queuedValueCounts = later.queuedValueCounts }
        return moved
    }

    private func messagesToDraw(at later: ClusterSnapshot, shownValue: ValueID?)
        -> [InFlightMessage]
    {
        if hasFewMessages { return messages }

        guard let shownValue else { return later.messages }
        let hasAsManyHolders =
            spread(of: shownValue)?.holderCount == later.spread(of: shownValue)?.holderCount
        if hasAsManyHolders { return later.messages }

        // There are too many messages to search in every frame, so keep the old ones.
        if messages.count > Self.maxSearchedMessages { return messages }

        var mixture = later.messages
        mixture.removeAll { $0.content.carries(shownValue) }
        mixture += messages.filter { $0.content.carries(shownValue) }
        return mixture
    }
}
