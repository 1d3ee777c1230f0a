import Drawing

/// A word in a large bitmap font of half blocks, readable across a room. The dashboard uses it for
/// outcomes and scores on a projector.
///
/// A character is five pixels high. A cell holds two pixels, one above the other, so the text takes
/// three rows. These are the pixels of `HA`, and the cells that show them:
///
/// ```
/// # #  ###      █ █ █▀█
/// # #  # #      █▀█ █▀█
/// ###  ###  →   ▀ ▀ ▀ ▀
/// # #  # #
/// # #  # #
/// ```
struct LargeText {
    static let rows = 3
    private static let pixelRows = 5
    static let minWindow = (columns: 110, rows: 36)

    /// The text to draw. The font has capitals, digits, `a` to `e` and some punctuation; other
    /// characters are omitted.
    let text: String

    init(_ text: String) { self.text = text }

    /// The rows of pixels of each character; `#` is filled.
    private static let font: [Character: [String]] = [
        "0": ["###", "# #", "# #", "# #", "###"], "1": [" # ", "## ", " # ", " # ", "###"],
        "2": ["###", "  #", "###", "#  ", "###"], "3": ["###", "  #", " ##", "  #", "###"],
        "4": ["# #", "# #", "###", "  #", "  #"], "5": ["###", "#  ", "## ", "  #", "## "],
        "6": ["###", "#  ", "###", "# #", "###"], "7": ["###", "  #", "  #", " # ", " # "],
        "8": ["###", "# #", "###", "# #", "###"], "9": ["###", "# #", "###", "  #", "###"],
        ".": [" ", " ", " ", " ", "#"], ",": [" ", " ", " ", "#", "#"],
        " ": ["  ", "  ", "  ", "  ", "  "], ":": [" ", "#", " ", "#", " "],
        "-": ["  ", "  ", "##", "  ", "  "], "?": ["###", "  #", " ##", "   ", " # "],
        "%": ["# #", "  #", " # ", "#  ", "# #"], "'": ["#", "#", " ", " ", " "],
        "\"": ["# #", "# #", "   ", "   ", "   "],
        "B": ["## ", "# #", "## ", "# #", "## "], "F": ["###", "#  ", "## ", "#  ", "#  "],
        "H": ["# #", "# #", "###", "# #", "# #"], "J": ["  #", "  #", "  #", "# #", "###"],
        "Q": ["###", "# #", "# #", "###", "  #"], "X": ["# #", "# #", " # ", "# #", "# #"],
        "Y": ["# #", "# #", " # ", " # ", " # "], "Z": ["###", "  #", " # ", "#  ", "###"],
        "A": ["###", "# #", "###", "# #", "# #"], "C": ["###", "#  ", "#  ", "#  ", "###"],
        "D": ["## ", "# #", "# #", "# #", "## "], "E": ["###", "#  ", "## ", "#  ", "###"],
        "G": ["####", "#   ", "# ##", "#  #", "####"], "I": ["#", "#", "#", "#", "#"],
        "K": ["# #", "# #", "## ", "# #", "# #"], "L": ["#  ", "#  ", "#  ", "#  ", "###"],
        "M": ["#   #", "## ##", "# # #", "#   #", "#   #"],
        "N": ["#  #", "## #", "# ##", "#  #", "#  #"], "O": ["###", "# #", "# #", "# #", "###"],
        "P": ["###", "# #", "###", "#  ", "#  "], "R": ["## ", "# #", "## ", "# #", "# #"],
        "S": ["###", "#  ", "###", "  #", "###"], "T": ["###", " # ", " # ", " # ", " # "],
        "U": ["# #", "# #", "# #", "# #", "###"], "V": ["# #", "# #", "# #", "# #", " # "],
        "W": ["#   #", "#   #", "# # #", "## ##", "#   #"],
        "a": ["   ", "## ", " ##", "# #", "###"], "b": ["#  ", "#  ", "###", "# #", "###"],
        "c": ["   ", "   ", "###", "#  ", "###"], "d": ["  #", "  #", "###", "# #", "###"],
        "e": [" ##", "# #", "###", "#  ", " ##"],
    ]

    var columns: Int {
        let widths = text.compactMap { Self.font[$0]?.first?.count }
        let gapCount = widths.count - 1
        return widths.reduce(0, +) + gapCount
    }

    /// Returns `text` in capitals, wrapped to `columns`. Returns nil if it needs more than
    /// `lineCount` lines, has a word wider than `columns`, or has a character that the font lacks.
    static func lines(of text: String, columns: Int, atMost lineCount: Int) -> [LargeText]? {
        var lines: [LargeText] = []
        for word in text.uppercased().split(whereSeparator: \.isWhitespace) {
            guard word.allSatisfy({ font[$0] != nil }) else { return nil }

            let extended = lines.last.map { LargeText("\($0.text) \(word)") }
            if let extended, extended.columns <= columns {
                lines[lines.count - 1] = extended
            } else {
                lines.append(LargeText(String(word)))
            }
        }
        let hasOverlongWord = lines.contains { $0.columns > columns }
        guard lines.count <= lineCount, !hasOverlongWord else { return nil }
        return lines
    }

    func drawCentered(on canvas: inout Canvas, in area: Rect, style: Style) {
        let margin = max(0, area.columns - columns) / 2
        draw(on: &canvas, in: area.droppingColumns(margin), style: style)
    }

    /// Draws the text from the top left cell of `area`.
    func draw(on canvas: inout Canvas, in area: Rect, style: Style) {
        // `pixels[row][column]` is true if that pixel of the whole text is filled.
        let bitmaps = text.compactMap { Self.font[$0] }
        let pixels: [[Bool]] = (0..<Self.pixelRows).map { row in
            bitmaps.map { $0[row] }.joined(separator: " ").map { $0 == "#" }
        }

        for row in 0..<Self.rows {
            // The last row of cells has only upper pixels.
            let hasLowerPixels = 2 * row + 1 < Self.pixelRows
            for column in pixels[0].indices {
                let upper = pixels[2 * row][column]
                let lower = hasLowerPixels && pixels[2 * row + 1][column]
                guard let glyph = Self.block(upper: upper, lower: lower) else { continue }
                canvas[area.column + column, area.row + row] = Cell(glyph: glyph, style: style)
            }
        }
    }

    private static func block(upper: Bool, lower: Bool) -> Unicode.Scalar? {
        switch (upper, lower) {
        case (true, true): "█"
        case (true, false): "▀"
        case (false, true): "▄"
        case (false, false): nil
        }
    }

    static func fits(_ state: DashboardState) -> Bool {
        state.columns >= minWindow.columns && state.rows >= minWindow.rows && state.glyphs != .ascii
    }

    static func isOn(in state: DashboardState) -> Bool {
        state.preferences.isForProjector && fits(state)
    }
}
