import Drawing

/// A word in a large bitmap font of half blocks, readable across a room.
struct LargeText {
    static let rows = 3

    /// The text to draw. The font has capitals, digits, `a` to `e` and some punctuation; other
    /// characters are omitted.
    let text: String

    init(_ text: String) { self.text = text }

    /// The rows of each character; `#` is filled.
    private static let font: [Character: [String]] = [
        "0": ["###", "# #", "# #", "# #", "###"], "1": [" # ", "## ", " # ", " # ", "###"],
        "2": ["###", "  #", "###", "#  ", "###"], "3": ["###", "  #", " ##", "  #", "###"],
        "4": ["# #", "# #", "###", "  #", "  #"], "5": ["###", "#  ", "## ", "  #", "## "],
        "6": ["###", "#  ", "###", "# #", "###"], "7": ["###", "  #", "  #", " # ", " # "],
        "8": ["###", "# #", "###", "# #", "###"], "9": ["###", "# #", "###", "  #", "###"],
        ".": [" ", " ", " ", " ", "#"], ",": [" ", " ", " ", "#", "#"],
        " ": ["  ", "  ", "  ", "  ", "  "], ":": [" ", "#", " ", "#", " "],
        "-": ["  ", "  ", "##", "  ", "  "],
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

    /// Draws the text from the top left cell of `area`.
    func draw(on canvas: inout Canvas, in area: Rect, style: Style) {
        let bitmaps = text.compactMap { Self.font[$0] }
        let dots = (0..<5).map { row in
            bitmaps.map { $0[row] }.joined(separator: " ").map { $0 == "#" }
        }
        for down in 0..<Self.rows {
            for across in dots[0].indices {
                let lower = down < 2 && dots[2 * down + 1][across]
                guard let glyph = Self.half(dots[2 * down][across], lower) else { continue }
                canvas[area.column + across, area.row + down] = Cell(glyph: glyph, style: style)
            }
        }
    }

    /// Returns the block character for two vertically stacked pixels; nil if both are empty.
    private static func half(_ upper: Bool, _ lower: Bool) -> Unicode.Scalar? {
        upper ? (lower ? "█" : "▀") : (lower ? "▄" : nil)
    }
}
