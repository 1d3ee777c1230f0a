import Charts
import Drawing

/// Characters of one row that share a text element of a `ScreenSVG`.
///
/// Some viewers, such as librsvg, ignore both lists of positions and `textLength`, and leave the
/// spacing to the font. So a run holds only what any monospaced font sets in cells: ASCII, or one
/// box-drawing or block character repeated. Every other character has a run of its own.
struct TextRun {
    /// The distance from the top of a cell to the baseline, in pixels.
    private static let baseline = 13
    /// The most blanks between two characters of a run; more would take more bytes than a new run.
    private static let maxGap = 12
    /// Viewers collapse ordinary spaces, except for a single one between two words.
    private static let fixedSpace: Unicode.Scalar = "\u{A0}"

    private let start: Point
    private let first: Unicode.Scalar
    private var text = ""
    private var cellCount = 1

    init(_ glyph: Unicode.Scalar, at place: Point) {
        (start, first) = (place, glyph)
        text.unicodeScalars.append(glyph == " " ? Self.fixedSpace : glyph)
    }

    /// Appends a character that lies after the others, and returns true if it can join the run.
    mutating func append(_ glyph: Unicode.Scalar, at place: Point, skipsBlanks: Bool) -> Bool {
        let gap = place.column - start.column - cellCount
        let isText = first.isASCII && glyph.isASCII
        guard place.row == start.row, gap == 0 || isText && skipsBlanks && gap <= Self.maxGap,
            isText || glyph == first && ("─"..."▟").contains(glyph)
        else { return false }
        text += gap == 1 ? " " : String(repeating: String(Self.fixedSpace), count: gap)
        text.unicodeScalars.append(glyph == " " ? Self.fixedSpace : glyph)
        cellCount += gap + 1
        return true
    }

    /// The approximate size of the element.
    var byteCount: Int { text.utf8.count + (cellCount > 1 ? 46 : 29) }

    /// Returns the element. Each of its further `attributes` begins with a space.
    func element(with attributes: String = "") -> String {
        let cell = ScreenSVG.cell
        let (x, y) = (start.column * cell.width, start.row * cell.height + Self.baseline)
        // This keeps the grid in a font of another width.
        let length = cellCount > 1 ? #" textLength="\#(cellCount * cell.width)""# : ""
        return #"<text\#(attributes) x="\#(x)" y="\#(y)"\#(length)>\#(text.escapedForXML)</text>"#
    }
}
