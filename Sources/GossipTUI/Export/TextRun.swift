import Charts
import Drawing

/// Characters of one row that share a text element of a `ScreenSVG`:
///
///     <text x="81" y="13" textLength="45">saved</text>
///
/// Some viewers, such as librsvg, ignore both lists of positions and `textLength`, and leave the
/// spacing to the font. So a run holds only what any monospaced font sets in cells: ASCII, or one
/// box-drawing or block character repeated. Every other character has a run of its own.
struct TextRun {
    /// The distance from the top of a cell to the baseline, in pixels.
    private static let baseline = 13
    /// The most blanks between two characters of a run; more would take more bytes than a new run.
    private static let maxGap = 12
    /// A no-break space. Viewers collapse ordinary spaces, except for a single space between two
    /// words.
    private static let fixedSpace: Unicode.Scalar = "\u{A0}"

    /// The characters for box drawing and the block elements.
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
        text.unicodeScalars.append(glyph == " " ? Self.fixedSpace : glyph)
    }

    /// Appends a character that lies after the others and returns true, or returns false if it
    /// cannot join the run. If `skipsBlanks` is true, ASCII text may continue after a few blanks.
    mutating func append(_ glyph: Unicode.Scalar, at place: Point, skipsBlanks: Bool) -> Bool {
        guard place.row == start.row else { return false }

        let gap = place.column - start.column - cellCount
        if firstGlyph.isASCII && glyph.isASCII {
            guard gap == 0 || (skipsBlanks && gap <= Self.maxGap) else { return false }
        } else {
            guard gap == 0, glyph == firstGlyph, Self.boxesAndBlocks.contains(glyph) else {
                return false
            }
        }

        text += gap == 1 ? " " : String(repeating: String(Self.fixedSpace), count: gap)
        text.unicodeScalars.append(glyph == " " ? Self.fixedSpace : glyph)
        cellCount += gap + 1
        return true
    }

    /// The approximate size of the element: its text, and its tags with or without `textLength`.
    var byteCount: Int { text.utf8.count + (cellCount > 1 ? 46 : 29) }

    /// Returns the element. Each of its further `attributes` begins with a space.
    func element(with attributes: String = "") -> String {
        let cell = ScreenSVG.cell
        let x = start.column * cell.width
        let y = start.row * cell.height + Self.baseline
        // `textLength` keeps the grid in a font of another width.
        let length = cellCount > 1 ? #" textLength="\#(cellCount * cell.width)""# : ""
        return #"<text\#(attributes) x="\#(x)" y="\#(y)"\#(length)>\#(text.escapedForXML)</text>"#
    }
}
