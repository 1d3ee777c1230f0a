import Drawing
import Text

/// A result in large digits, with its unit beside the last digit.
///
/// A digit is five pixels wide and seven high, with two pixels in each cell. In a coarser font, 505
/// can look like SOS.
///
/// ```
/// █▀▀▀▀ ▄▀▀▀▄ █▀▀▀▀
/// ▀▀▀▀▄ █   █ ▀▀▀▀▄
/// ▄   █ █   █ ▄   █
///  ▀▀▀   ▀▀▀   ▀▀▀  ms
/// ```
struct LargeNumber {
    /// Digits, commas and a point; other characters are omitted.
    let number: String
    let unit: String
    let glyphs: GlyphSet

    static let rows = 4

    private static let font: [Character: [String]] = [
        "0": ["▄▀▀▀▄", "█   █", "█   █", " ▀▀▀ "], "1": [" ▄█  ", "  █  ", "  █  ", " ▀▀▀ "],
        "2": ["▄▀▀▀▄", "   ▄▀", " ▄▀  ", "▀▀▀▀▀"], "3": ["▄▀▀▀▄", "  ▄▄▀", "▄   █", " ▀▀▀ "],
        "4": ["  ▄█ ", "▄▀ █ ", "▀▀▀█▀", "   ▀ "], "5": ["█▀▀▀▀", "▀▀▀▀▄", "▄   █", " ▀▀▀ "],
        "6": [" ▄▀▀ ", "█▄▄▄ ", "█   █", " ▀▀▀ "], "7": ["▀▀▀▀█", "  ▄▀ ", " █   ", " ▀   "],
        "8": ["▄▀▀▀▄", "▀▄▄▄▀", "█   █", " ▀▀▀ "], "9": ["▄▀▀▀▄", "▀▄▄▄█", "   ▄▀", " ▀▀  "],
        ".": [" ", " ", " ", "▀"], ",": ["  ", "  ", "  ", "▄▀"],
    ]

    private static let asciiFont: [Character: [String]] = [
        "0": [" __ ", #"/  \"#, "|  |", #"\__/"#], "1": ["    ", " /| ", "  | ", " _|_"],
        "2": [" __ ", #"/  \"#, " __/", "/___"], "3": ["___ ", " __)", #"   \"#, #"\__/"#],
        "4": ["    ", " /| ", "/_|_", "  | "], "5": ["____", "|__ ", #"   \"#, #"\__/"#],
        "6": [" __ ", "/__ ", #"|  \"#, #"\__/"#], "7": ["____", "   /", "  / ", " /  "],
        "8": [" __ ", "(__)", #"/  \"#, #"\__/"#], "9": [" __ ", #"/  \"#, #"\__|"#, " __/"],
        ".": [" ", " ", " ", "."], ",": [" ", " ", " ", ","],
    ]

    private func digits(inRow row: Int) -> String {
        let font = glyphs == .ascii ? Self.asciiFont : Self.font
        return number.compactMap { font[$0]?[row] }.joined(separator: " ")
    }

    /// The width with the unit.
    var columns: Int { digits(inRow: 0).displayWidth + (unit.isEmpty ? 0 : 1 + unit.displayWidth) }

    func lines(style: Style) -> [StyledText] {
        (0..<Self.rows).map { row in
            let hasUnit = row == Self.rows - 1 && !unit.isEmpty
            return StyledText(digits(inRow: row), style) + (hasUnit ? .label(" \(unit)") : .empty)
        }
    }
}
