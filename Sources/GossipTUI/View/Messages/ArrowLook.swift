import Charts
import Drawing
import Engine

/// The glyphs and the style of a message's arrow in a `SequenceChart`. The glyphs tell the fate of
/// the message even without colour:
///
/// ```
/// ━━▶ new values   ──▶ nothing new   ··▷ in flight   ──✗ lost   ──# cut   ──» duplicated
/// ```
struct ArrowLook {
    /// The glyph that is repeated along the shaft.
    var line: Unicode.Scalar = "─"
    var leftHead: Unicode.Scalar = "◀"
    var rightHead: Unicode.Scalar = "▶"
    /// The sign for a message from a node to itself.
    var loop: Unicode.Scalar
    var style: Style
    /// True if the message was lost or cut, so that the arrow ends in a sign for that fate.
    private var isDropped = false

    static let slowStyle = Style.lagging

    /// The kinds of arrows. The raw values are the words of the legend.
    private enum Kind: String, CaseIterable {
        case useful = "new values"
        case nothingNew = "nothing new"
        case inFlight = "in flight"
        case lost
        case cut
        case duplicated
    }

    private init(_ kind: Kind, glyphs: GlyphSet) {
        let isASCII = glyphs == .ascii
        let hasRareSymbols = glyphs == .braille  // The richest glyph set.

        // Begin with the arrow for `nothingNew`.
        loop = hasRareSymbols ? "↺" : "@"
        style = .redundant

        switch kind {
        case .nothingNew: break
        case .useful:
            line = "━"
            style = .useful
        case .inFlight:
            line = isASCII ? "." : "·"
            leftHead = hasRareSymbols ? "◁" : "("
            rightHead = hasRareSymbols ? "▷" : ")"
        case .lost: markAsDropped(with: "✗")
        case .cut: markAsDropped(with: "#")
        case .duplicated:
            leftHead = isASCII ? "2" : "«"
            rightHead = isASCII ? "2" : "»"
            style = .warning
        }
    }

    private mutating func markAsDropped(with sign: Unicode.Scalar) {
        leftHead = sign
        rightHead = sign
        loop = sign
        style = .cut
        isDropped = true
    }

    /// Creates the look of a message. For a message in flight, `role` says what it will bring its
    /// receiver, which decides its colour; nil if that is unknown. A repair has a colour of its own
    /// if it brings new values.
    init(_ record: MessageRecord, role: InFlightMessage.Role?, glyphs: GlyphSet) {
        switch record.fate {
        case .dropped(.cut): self.init(.cut, glyphs: glyphs)
        case .dropped, .timedOut: self.init(.lost, glyphs: glyphs)
        case .inFlight:
            self.init(.inFlight, glyphs: glyphs)
            switch role {
            case .useful: style = .useful
            case .repair: style = .repair
            case .redundant, nil: style = .label
            }
        case .delivered where record.wasUseful:
            self.init(.useful, glyphs: glyphs)
            if record.content.purpose() == .repair { style = .repair }
        case .delivered:
            self.init(.nothingNew, glyphs: glyphs)
            // Some messages, such as those of clients, are neither useful nor redundant.
            if record.outcome != .redundant { style = .plain }
        }

        // A duplicated message keeps its shaft, but gets other heads unless it was dropped.
        guard record.duplicateCount > 0, !isDropped else { return }
        let duplicated = ArrowLook(.duplicated, glyphs: glyphs)
        leftHead = duplicated.leftHead
        rightHead = duplicated.rightHead
        style = duplicated.style
    }

    /// Returns an example of each kind of arrow, with its meaning.
    static func legend(in glyphs: GlyphSet) -> [StyledText] {
        let slow = StyledText("──╮", slowStyle) + .label(" slow")
        return Kind.allCases.map { kind in
            let look = ArrowLook(kind, glyphs: glyphs)
            return .sign(look.line, look.style, count: 2) + .sign(look.rightHead, look.style)
                + .label(" \(kind.rawValue)")
        } + [slow]
    }
}
