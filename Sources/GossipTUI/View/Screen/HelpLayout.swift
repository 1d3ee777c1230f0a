import Drawing
import Text

/// The text of the `HelpOverlay` in one to three *strips* side by side, like the columns of a
/// newspaper. The strips may be longer than the screen.
struct HelpLayout {
    typealias Strip = [StyledText]
    /// The lines of one section of the help. A block is never divided between two strips.
    private typealias Block = [StyledText]

    let strips: [Strip]
    let stripWidth: Int

    private static let minStripWidth = 12
    private static let maxStripWidth = 52
    /// The least room inside the frame for two and for three strips.
    private static let minColumnsForTwoStrips = 70
    private static let minColumnsForThreeStrips = 116
    /// The columns between two strips.
    private static let gap = 2
    /// The blank columns inside the frame: one on the left of the strips, and one on the right.
    private static let paddingColumns = 2
    private static let borderColumns = 2
    private static let borderRows = 2

    /// Lays out `sections` for `room`, the inside of the frame; nil if that is too small. Unless
    /// they are the results of a search, the sections must begin with the three *basics*: the main
    /// keys, the nodes and the mouse, and the commands to type.
    init?(_ sections: [HelpOverlay.Section], in room: Rect, areSearchResults: Bool) {
        let stripCount =
            switch room.columns {
            case Self.minColumnsForThreeStrips...: 3
            case Self.minColumnsForTwoStrips...: 2
            default: 1
            }
        let textColumns = room.columns - Self.blankColumns(stripCount: stripCount)
        let width = min(Self.maxStripWidth, textColumns / stripCount)
        guard width >= Self.minStripWidth, room.rows >= 1 else { return nil }

        let blocks: [Block] = sections.map { section in
            [StyledText(section.heading, .title)]
                + HelpOverlay.lines(of: section.entries, width: width)
        }
        stripWidth = width
        strips =
            stripCount > 1 && !areSearchResults
            ? Self.withBasicsOnTop(blocks, over: stripCount)
            : Self.balanced(blocks, over: stripCount)
    }

    var framedHeight: Int { Self.height(of: strips) + Self.borderRows }

    var framedWidth: Int {
        strips.count * stripWidth + Self.blankColumns(stripCount: strips.count) + Self.borderColumns
    }

    private static func blankColumns(stripCount: Int) -> Int {
        (stripCount - 1) * gap + paddingColumns
    }

    /// Returns the first column of a strip, counted from that of the first strip.
    func offset(ofStrip index: Int) -> Int { index * (stripWidth + Self.gap) }

    // MARK: Distributing the blocks

    /// Distributes the blocks over two or three strips, with the basics at the top, where a
    /// beginner sees them first. With three strips:
    ///
    ///     tops:     │ main keys │ nodes and the mouse │ next group of keys │
    ///               │           │ commands to type    │                    │
    ///     bottoms:  │ the remaining blocks, balanced over the strips       │
    private static func withBasicsOnTop(_ blocks: [Block], over stripCount: Int) -> [Strip] {
        var remaining = blocks
        let mainKeys = remaining.removeFirst()
        let nodesAndMouse = remaining.removeFirst()
        let commandsToType = remaining.removeFirst()
        var tops: [Strip] = [mainKeys, joined([nodesAndMouse, commandsToType])]
        if stripCount == 3 { tops.append(remaining.removeFirst()) }

        var bottoms = balanced(remaining, over: stripCount)
        // `balanced` may use fewer strips, but each top needs a bottom.
        while bottoms.count < stripCount { bottoms.append([]) }

        // The bottoms begin in the same row, after a blank line below the longest top.
        let topHeight = height(of: tops) + 1
        return zip(tops, bottoms).map { top, bottom in
            top + Array(repeating: .empty, count: topHeight - top.count) + bottom
        }
    }

    /// Distributes the blocks over the strips, in order, so that the longest strip is as short as
    /// possible. It tries each end of the first strip, and balances the rest recursively.
    private static func balanced(_ blocks: [Block], over stripCount: Int) -> [Strip] {
        guard stripCount > 1, blocks.count > 1 else { return [joined(blocks[...])] }

        let choices = (1..<blocks.count).map { split in
            [joined(blocks[..<split])] + balanced(Array(blocks[split...]), over: stripCount - 1)
        }
        return choices.min { height(of: $0) < height(of: $1) } ?? []
    }

    private static func joined(_ blocks: ArraySlice<Block>) -> Strip {
        Array(blocks.joined(separator: [.empty]))
    }

    private static func height(of strips: [Strip]) -> Int { strips.map(\.count).max() ?? 0 }
}
