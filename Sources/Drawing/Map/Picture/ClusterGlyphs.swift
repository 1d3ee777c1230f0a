package import Engine

/// The symbols of the cluster's map, for the picture itself and for the legends that explain it.
///
/// Terminals differ in the characters that they can show, so each symbol has three forms, one for
/// each `GlyphSet`: `pick(braille, blocks, ascii)`.
///
/// A message in flight is drawn as a head, often with a tail, such as `·•▶`.
package struct ClusterGlyphs {
    private let glyphs: GlyphSet

    package init(_ glyphs: GlyphSet) { self.glyphs = glyphs }

    /// The symbols for a node too small for its name, without and with the value in focus.
    var emptyNode: Unicode.Scalar { pick("○", "○", "o") }
    package var fullNode: Unicode.Scalar { pick("●", "█", "@") }
    package var down: Unicode.Scalar { pick("⊗", "!", "!") }
    package var paused: Unicode.Scalar { pick("‖", "║", "\"") }
    /// A value that a node lacks.
    package var missingValue: Unicode.Scalar { pick("·", "·", ".") }
    /// A value that a real node has received, but not yet returned in a read.
    package var presumedValue: Unicode.Scalar { pick("□", "o", "o") }
    /// A real node that made a mistake.
    package var mistake: Unicode.Scalar { pick("!", "?", "?") }
    /// A useful message with one value.
    package var useful: Unicode.Scalar { pick("•", "•", "*") }
    /// A dot that stands out among the small ones, `·`, in the picture of a very large cluster.
    var boldDot: Unicode.Scalar { useful }
    /// A redundant message in lists and charts. The map itself uses `redundantHead`.
    package var redundant: Unicode.Scalar { pick("◦", "·", ".") }
    package var repair: Unicode.Scalar { pick("◆", "♦", "+") }
    /// A message that steers the protocol, and carries no values.
    package var control: Unicode.Scalar { pick("▫", ",", ",") }
    /// The middle of a link that a partition blocks.
    package var cut: Unicode.Scalar { pick("╳", "X", "X") }
    /// A link that loses, duplicates or delays messages.
    package var loss: Unicode.Scalar { pick("%", "%", "$") }
    package var duplication: Unicode.Scalar { pick("\"", "\"", "D") }
    package var clog: Unicode.Scalar { pick("≈", "≈", "~") }
    /// The mark on a link where the network has just lost a message.
    package var lost: Unicode.Scalar { pick("✗", "×", "x") }
    /// The head of a redundant message on the map. Unlike `redundant`, it differs from `tail` in
    /// every glyph set.
    package var redundantHead: Unicode.Scalar { pick("◦", "°", "o") }
    /// The tail of a message, and the thicker part of a long tail.
    package var tail: Unicode.Scalar { pick("·", "·", ".") }
    package var thickTail: Unicode.Scalar { pick("•", "·", ":") }
    /// The arrowheads of links, indexed by `Direction.rawValue`: right, down, left, up.
    package var arrows: [Unicode.Scalar] {
        switch glyphs {
        case .braille: ["▸", "▾", "◂", "▴"]
        case .blocks: ["►", "▼", "◄", "▲"]
        case .ascii: [">", "v", "<", "^"]
        }
    }

    var smallRightArrow: Unicode.Scalar { arrows[Direction.right.rawValue] }

    private static let heads = Array("▶▼◀▲".unicodeScalars)
    private static let hollowHeads = Array("▷▽◁△".unicodeScalars)

    /// Returns the head of an important message, such as one that delivers the value in focus. With
    /// braille, it is a large triangle. The other sets have only one size of arrows, which the
    /// links already use, so there the head is a sign without a direction.
    package func head(_ heading: Direction) -> Unicode.Scalar {
        pick(Self.heads[heading.rawValue], "☼", "@")
    }

    /// Returns the head of a redundant message with the value in focus.
    package func hollowHead(_ heading: Direction) -> Unicode.Scalar {
        glyphs == .braille ? Self.hollowHeads[heading.rawValue] : redundantHead
    }

    /// The heads of two such messages in one cell, back to back.
    package var twoHollowHeads: Unicode.Scalar { pick("◇", "°", "o") }

    /// Returns the largest arrowhead of the set.
    package func largeArrow(_ heading: Direction) -> Unicode.Scalar {
        glyphs == .braille ? head(heading) : arrows[heading.rawValue]
    }

    package func pick(
        _ braille: Unicode.Scalar, _ blocks: Unicode.Scalar, _ ascii: Unicode.Scalar
    ) -> Unicode.Scalar {
        switch glyphs {
        case .braille: braille
        case .blocks: blocks
        case .ascii: ascii
        }
    }
}

extension NodeState {
    /// The symbol of a node in this state; nil if the node runs.
    package func sign(in glyphs: ClusterGlyphs) -> Cell? {
        switch self {
        case .running: nil
        case .paused: Cell(glyph: glyphs.paused, style: .paused)
        case .down: Cell(glyph: glyphs.down, style: .crashed)
        }
    }
}

extension Fault {
    /// Returns the symbol of links that lose, duplicate or delay messages; nil for other faults.
    func sign(in glyphs: ClusterGlyphs) -> Unicode.Scalar? {
        switch self {
        case .loss: glyphs.loss
        case .duplication: glyphs.duplication
        case .clog: glyphs.clog
        case .partition, .cut, .kill, .pause: nil
        }
    }
}

extension InFlightMessage {
    /// Returns the message's symbol: the size of a useful one, control, redundant or repair.
    package func sign(in glyphs: ClusterGlyphs) -> Cell {
        switch role {
        case .useful:
            Cell(
                glyph: MessageMark(valueCount: max(1, content.valueCount)).glyph(in: glyphs),
                style: .useful)
        case .redundant where content.isControl: Cell(glyph: glyphs.control, style: .label)
        case .redundant: Cell(glyph: glyphs.redundant, style: .redundant)
        case .repair: Cell(glyph: glyphs.repair, style: .repair)
        }
    }
}

extension Message.Content {
    /// True for a message that only steers the protocol, such as IHAVE or a ping.
    var isControl: Bool { controlMessage != nil && valueCount == 0 && purpose() == .control }
}

extension InFlightMessage.Fate {
    /// Returns the symbol of the obstacle that stops a message (a paused receiver, a receiver that
    /// is down, or a cut link), and a word for the outcome; nil if the message arrives.
    package func dropReason(in glyphs: ClusterGlyphs) -> (sign: Cell, word: String)? {
        switch self {
        case .arrives: nil
        case .waits: (Cell(glyph: glyphs.paused, style: .paused), "paused")
        case .lost: (Cell(glyph: glyphs.down, style: .crashed), "lost")
        case .cut: (Cell(glyph: glyphs.cut, style: .cut), "cut")
        }
    }
}
