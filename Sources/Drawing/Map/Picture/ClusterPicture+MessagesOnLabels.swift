import Engine

/// The messages on links that have a *label* at the sender in place of a line: `→8` stands for a
/// link to n8.
///
/// Such a message does not cross the picture. The label takes the message's colour, and the
/// message's head replaces the label's arrow. The head appears again at the receiver's *port*, a
/// free cell beside it. Here, n15 sends to n6:
///
/// ```
///  n15 n16        ▶ n6
///  ▶6  →8
/// ```
///
/// An `index` is that of a message in `messages`. The message's `importance` decides the glyph and
/// the colour of its head.
extension ClusterPicture {
    /// Shows `messages[index]` on its label, if it has one, and at its receiver. A *quiet* message
    /// is an unimportant one, which at most colours its label.
    mutating func drawMessageOnLabel(for index: Int, _ importance: ImportanceRank, isQuiet: Bool) {
        let message = messages[index]
        guard message.fate != .cut else { return }

        if let label = plan.label(from: message.source, to: message.destination) {
            lightUp(label, for: index, importance, isQuiet: isQuiet)
        }
        if !isQuiet { markPort(for: index, importance) }
    }

    /// Shows `messages[index]` on `label`, unless an earlier message is already shown there.
    private mutating func lightUp(
        _ label: LinkLabel, for index: Int, _ importance: ImportanceRank, isQuiet: Bool
    ) {
        // The `markCell` is the label's arrow or, in a label without one (`6`), its first cell.
        guard !hasMessage(at: label.markCell) else { return }
        let head = legibleHead(of: messages[index], importance, heading: .right)

        if isQuiet {
            // The path of the value that the user follows matters more than a quiet message.
            let isOnFollowedPath = canvas[label.markCell].style == .tree
            if !isOnFollowedPath { write(label, style: head.style) }
        } else {
            // The largest mark has no highlight of its own when it is selected.
            write(label, style: importance == .selected ? .selected : head.style)
            // The label must still read as "to n6": `→6` may become `▶6`, but not `•6`.
            if label.hasArrow && isArrow(head.glyph) { canvas[label.markCell] = head }
        }

        messageIndexAt.fill(label.area, with: Int32(index))
    }

    /// Draws the head of `messages[index]` at its receiver's port, if the message brings something
    /// new or is selected.
    private mutating func markPort(for index: Int, _ importance: ImportanceRank) {
        let message = messages[index]
        guard message.role != .redundant || message.number == pane.selectedMessageNumber,
            let port = entryPort(of: message.destination), isVacant(port.cell)
        else { return }
        put(legibleHead(of: message, importance, heading: port.heading), at: port.cell, for: index)
    }

    /// Returns the head of a message, adjusted so that it can be seen next to a label or a name.
    private func legibleHead(
        of message: InFlightMessage, _ importance: ImportanceRank, heading: Direction
    ) -> Cell {
        var head = headCell(of: message, importance, heading: heading)
        // A label without a message is usually dim, so a dim head would not stand out.
        let brighterGrey = Style.label
        let isDim = head.style == .redundant || head.style == .faint
        if isDim { head.style = brighterGrey }
        // In ASCII, the head may be a letter, which would look like a part of a name.
        if head.glyph.properties.isAlphabetic { head.glyph = glyphs.arrows[heading.rawValue] }
        return head
    }

    /// Returns true if `glyph` is a solid, hollow or small arrowhead.
    private func isArrow(_ glyph: Unicode.Scalar) -> Bool {
        let arrows = glyphs.arrows
        return Direction.all.contains {
            [glyphs.head($0), glyphs.hollowHead($0), arrows[$0.rawValue]].contains(glyph)
        }
    }
}
