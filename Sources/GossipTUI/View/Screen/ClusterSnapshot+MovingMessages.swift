import Drawing
import Engine

/// The snapshots for the frames that `ScreenPainter` draws between two full redraws.
///
/// Such a frame shows the nodes and the counts of the last full redraw, at most about 0.1 s ago,
/// but its messages move on. In this file, `self` is the snapshot of that redraw, and `later` is
/// the present snapshot. The frame has two lists of messages to choose from:
///
/// - The *old* messages, those of `self`, agree with the rest of the screen. They lack the messages
///   sent since the redraw, and one that has arrived since then stops at the end of its link.
/// - The *later* messages are up to date, but may contradict the screen. Their number may differ
///   from the count that it shows. And the map lights the holders of one value, the *shown value*,
///   so a later message may bring that value from a node that is not lit yet.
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
        return moved
    }

    /// Returns the old messages of this snapshot, those of `later`, or a mixture of both.
    private func messagesToDraw(at later: ClusterSnapshot, shownValue: ValueID?)
        -> [InFlightMessage]
    {
        // With few messages, the user would see that their count is wrong.
        if hasFewMessages { return messages }

        // The later messages fit the lit nodes unless the value's holders have changed.
        guard let shownValue else { return later.messages }
        let hasAsManyHolders =
            spread(of: shownValue)?.holderCount == later.spread(of: shownValue)?.holderCount
        if hasAsManyHolders { return later.messages }

        // The mixture below has to search every message, which is slow if there are very many.
        // Then use the old list as it is: in such a crowd, nobody sees that new ones are absent.
        if messages.count > Self.maxSearchedMessages { return messages }

        // Only the later messages with the shown value can contradict the lit nodes. So take the
        // messages with that value from the old list, and all others from the later list.
        var mixture = later.messages
        mixture.removeAll { $0.content.carries(shownValue) }
        mixture += messages.filter { $0.content.carries(shownValue) }
        return mixture
    }
}
