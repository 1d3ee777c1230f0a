/// Decoding the mouse reports that a terminal sends, for `KeyReader`.
///
/// They are in the SGR format, which all current terminals support: `Esc [ < button;column;row`,
/// and then `M` for a press or `m` for a release. Columns and rows count from 1, so
/// `Esc [<0;12;3M` is a press of the left button in the dashboard's column 11 and row 2.
extension Mouse {
    /// The sequences that switch reports in that format on and off.
    static let enableSequence = "\u{1b}[?1000h\u{1b}[?1002h\u{1b}[?1006h"
    static let disableSequence = "\u{1b}[?1006l\u{1b}[?1002l\u{1b}[?1000l"

    /// The input after Esc at the start of a report.
    static let start: [CursesScreen.Input] = [.character("["), .character("<")]

    /// The valid column and row numbers.
    private static let coordinateRange = 1...65_535

    /// Reads a report without its start; nil unless it is about the left button alone or the wheel,
    /// in the current format.
    init?(report: ArraySlice<CursesScreen.Input>) {
        let numbers = String(String.UnicodeScalarView(report.dropLast().compactMap(\.scalar)))
            .split(separator: ";").map { Int($0) ?? -1 }
        let isUp = report.last == .character("m")
        let isDown = report.last == .character("M")
        guard isUp || isDown, numbers.count == 3 else { return nil }

        let button = numbers[0]
        let column = numbers[1]
        let row = numbers[2]
        guard Self.coordinateRange.contains(column), Self.coordinateRange.contains(row),
            let action = Self.action(ofButton: button, isUp: isUp)
        else { return nil }
        self.init(action: action, column: column - 1, row: row - 1)
    }

    /// Returns the action of a button without modifiers; nil if the button is not used.
    private static func action(ofButton button: Int, isUp: Bool) -> Gesture? {
        switch button {
        case 0: isUp ? .release : .press
        case 32: isUp ? nil : .drag
        case 64: .wheelUp
        case 65: .wheelDown
        default: nil
        }
    }
}
