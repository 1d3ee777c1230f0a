import Drawing
import Engine
import Text

/// The picture of a close-up: its values with a message each, and then in their real batches.
///
/// ```
/// the last 10 values from n0 to n1
/// unbatched • • • • • • • • • •   10 messages
/// 50 ms     [•••] [••] • [••••]    4 messages
/// ```
extension LinkCloseUp {
    /// Returns the three lines; none if they do not fit into `columns`.
    func lines(in snapshot: ClusterSnapshot, glyphs: GlyphSet, within columns: Int) -> [StyledText]
    {
        let count = sizes.reduce(0, +)
        let dot = ClusterGlyphs(glyphs).useful
        let singles = [StyledText](repeating: .sign(dot, .label), count: count)
        let batches = sizes.map { size -> StyledText in
            let dots = StyledText.sign(dot, size == 1 ? .message : .batch, count: size)
            return size == 1 ? dots : StyledText("[", .batch) + dots + StyledText("]", .batch)
        }

        let interval = snapshot.scenario.broadcastProtocol.batching.interval?.spaced ?? ""
        let rows = [("unbatched", singles), (interval, batches)].map { name, messages in
            Self.line(named: name, of: messages, within: columns)
        }
        let link = "from \(snapshot.names[source]) to \(snapshot.names[destination])"
        let values = count == 1 ? "value" : "\(count) values"
        let heading = StyledText("close-up: ", .title) + .label("the last \(values) \(link)")

        let lines = [heading] + rows
        return lines.allSatisfy { $0.columns <= columns } ? lines : []
    }

    private static func line(named name: String, of messages: [StyledText], within columns: Int)
        -> StyledText
    {
        let label = StyledText.label(name).padded(to: "unbatched ".count)
        let count =
            StyledText.metric("\(messages.count)".rightAligned(to: 3))
            + .label(messages.count == 1 ? " message " : " messages")
        let room = columns - label.columns - count.columns

        // Without gaps, the widest case is two values in each batch. The line always allows for
        // that, so that it does not come and go.
        let spaced = StyledText.joining(messages, by: " ")
        let picture = spaced.columns <= room ? spaced : .joining(messages, by: "")
        return label + picture.padded(to: max(room, 2 * valueCount)) + count
    }
}
