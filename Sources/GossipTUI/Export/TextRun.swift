import Charts
import Drawing

/// Characters of one row that share a text element of a `ScreenSVG`:
///
///     <text x="81" y="13" textLength="45">saved</text>
///
/// Each character must land in its own cell of the screen's grid. SVG can enforce that with
/// `textLength`, or with a position for each character, but some viewers, such as librsvg, ignore
/// both and leave the spacing to the font. So a run holds only characters that are usually one cell
/// wide in a monospaced font: ASCII, or one box-drawing or block character repeated. Every other
/// character has a run of its own.
struct TextRun {
    /// The distance from the top of a cell to the baseline, in pixels.
    private static let baseline = 13
    /// The most blanks between two characters of a run; more would take more bytes than a new run.
    private static let maxGap = 12
    /// The usual character for a blank. Viewers drop ordinary spaces at the ends of a text and
    /// collapse several into one, so an ordinary space is used only for a gap of one cell.
    private static let noBreakSpace: Unicode.Scalar = "\u{A0}"

    private static let boxesAndBlocks: ClosedRange<Unicode.Scalar> = "─"..."▟"

    /// The cell of the first character.
    private let start: Point
    private let firstGlyph: Unicode.Scalar
    private var text = ""
    /// The width of the run in cells, including the blanks within it.
    private var cellCount = 1

    init(_ glyph: Unicode.Scalar, at place: Point) {
        start = place
        firstGlyph = glyph
        text.unicodeScalars.append(glyph == " " ? Self.noBreakSpace : glyph)
    }

    /// Appends a character and returns true, or returns false if it cannot join the run. Characters
    /// must come in reading order. If `allowsGap` is true, ASCII text may continue after a few
    /// blank cells.
    mutating func append(_ glyph: Unicode.Scalar, at place: Point, allowsGap: Bool) -> Bool {
        guard place.row == start.row else { return false }

        let gap = place.column - start.column - cellCount
        let canJoin =
            if firstGlyph.isASCII && glyph.isASCII {
                gap == 0 || (allowsGap && gap <= Self.maxGap)
            } else {
                gap == 0 && glyph == firstGlyph && Self.boxesAndBlocks.contains(glyph)
            }
        guard canJoin else { return false }

        text += gap == 1 ? " " : String(repeating: String(Self.noBreakSpace), count: gap)
        text.unicodeScalars.append(glyph == " " ? Self.noBreakSpace : glyph)
        cellCount += gap + 1
        return true
    }

    /// True if the element states its width, which keeps several characters on the grid in a font
    /// of another width.
    private var hasTextLength: Bool { cellCount > 1 }

    /// The approximate size of the element.
    var byteCount: Int {
        let tagBytes = 29
        let textLengthBytes = 17
        return text.utf8.count + tagBytes + (hasTextLength ? textLengthBytes : 0)
    }

    /// Returns the element. Each of its further `attributes` begins with a space.
    func element(with attributes: String = "") -> String {
        let cell = ScreenSVG.cellSize
        let x = start.column * cell.width
        let y = start.row * cell.height + Self.baseline
        let length = hasTextLength ? #" textLength="\#(cellCount * cell.width)""# : ""
        return #"<text\#(attributes) x="\#(x)" y="\#(y)"\#(length)>\#(text.escapedForXML)</text>"#
    }
}
