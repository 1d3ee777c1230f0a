/// Draws horizontal bars of characters on one scale, for the charts of a text report.
///
/// On a scale up to 10, with a width of 10 and a limit of 5, the value 8 is `█████│▒▒  `.
struct Bar {
    private struct Glyphs {
        static let unicode = Glyphs(withinLimit: "█", beyondLimit: "▒", limitLine: "│")
        static let ascii = Glyphs(withinLimit: "#", beyondLimit: "+", limitLine: "|")

        let withinLimit: Character
        let beyondLimit: Character
        let limitLine: Character
    }

    private let glyphs: Glyphs
    private let width: Int
    /// The value at which a bar fills the whole `width`. It is kept above zero, as it is a divisor.
    private let highest: Double
    private let limit: Double?

    init(upTo highest: Double, width: Int, limit: Double? = nil, isUTF8: Bool) {
        glyphs = isUTF8 ? .unicode : .ascii
        self.width = width
        self.highest = max(highest, 1e-9)
        self.limit = limit
    }

    /// Returns the bar for `value`, padded to the full width.
    func text(_ value: Double) -> String {
        let length = columnCount(for: value)
        let limitColumn = limit.map(columnCount(for:))
        return String((0..<width).map { glyph(at: $0, length: length, limitColumn: limitColumn) })
    }

    private func glyph(at column: Int, length: Int, limitColumn: Int?) -> Character {
        if column == limitColumn { return glyphs.limitLine }
        if column >= length { return " " }
        if let limitColumn, column > limitColumn { return glyphs.beyondLimit }
        return glyphs.withinLimit
    }

    private func columnCount(for value: Double) -> Int {
        // The user may give any limit, even -1e300. Clamping keeps the conversion to `Int` safe. A
        // negative column is left of the bar, so the whole bar is beyond the limit.
        let share = max(-1, min(1, value / highest))
        return Int((share * Double(width)).rounded())
    }
}
