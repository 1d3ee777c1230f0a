import Charts
import Drawing
import Engine

/// The glyphs of an arrow, which tell its fate without colour.
struct ArrowLook {
    var line: Unicode.Scalar = "─"
    var left: Unicode.Scalar = "◀"
    var right: Unicode.Scalar = "▶"
    /// The sign for a message from a node to itself.
    var loop: Unicode.Scalar
    var style: Style

    /// The style for the time that a slow message takes: the yellow of a delay.
    static let slowStyle = Style.lagging

    private enum Kind: String, CaseIterable {
        case useful = "new values"
        case plain = "nothing new"
        case inFlight = "in flight"
        case lost
        case cut
        case duplicated
    }

    private init(_ kind: Kind, glyphs: GlyphSet) {
        let isASCII = glyphs == .ascii
        (loop, style) = (glyphs == .braille ? "↺" : "@", .redundant)
        switch kind {
        case .plain: break
        case .useful: (line, style) = ("━", .useful)
        case .inFlight:
            line = isASCII ? "." : "·"
            (left, right) = glyphs == .braille ? ("◁", "▷") : ("(", ")")
        case .lost: (left, right, loop, style) = ("✗", "✗", "✗", .cut)
        case .cut: (left, right, loop, style) = ("#", "#", "#", .cut)
        case .duplicated:
            (left, right) = isASCII ? ("2", "2") : ("«", "»")
            style = .warning
        }
    }

    /// Creates the look of `record`. `role` is its usefulness while it is in flight, if known.
    init(_ record: MessageRecord, role: InFlightMessage.Role?, glyphs: GlyphSet) {
        switch record.fate {
        case .dropped(.cut): self.init(.cut, glyphs: glyphs)
        case .dropped, .timedOut: self.init(.lost, glyphs: glyphs)
        case .inFlight:
            self.init(.inFlight, glyphs: glyphs)
            style = role == .useful ? .useful : role == .repair ? .repair : .label
        case .delivered:
            self.init(record.wasUseful ? .useful : .plain, glyphs: glyphs)
            if !record.wasUseful && record.outcome != .redundant { style = .plain }
            if record.wasUseful && record.content.purpose() == .repair { style = .repair }
        }
        guard record.duplicateCount > 0, style != .cut else { return }
        let twice = ArrowLook(.duplicated, glyphs: glyphs)
        (left, right, style) = (twice.left, twice.right, twice.style)
    }

    /// Returns an example of each kind of arrow, with its meaning.
    static func legend(in glyphs: GlyphSet) -> [StyledText] {
        let slow = StyledText("──╮", slowStyle) + .label(" slow")
        return Kind.allCases.map { kind in
            let look = ArrowLook(kind, glyphs: glyphs)
            return .sign(look.line, look.style, count: 2) + .sign(look.right, look.style)
                + .label(" \(kind.rawValue)")
        } + [slow]
    }
}
