import Drawing

struct Mouse: Hashable {
    enum Gesture: Hashable {
        case press
        /// A move with the button down.
        case drag
        case release
        case wheelUp
        case wheelDown
    }

    let gesture: Gesture
    /// The cell under the pointer; the top left cell is (0, 0).
    let column: Int
    let row: Int

    var point: Point { Point(column: column, row: row) }
}

/// Decoding the mouse reports that a terminal sends.
///
/// They are in the SGR format, which most terminals support: `Esc [ < button;column;row`, and then
/// `M` for a press or `m` for a release. Columns and rows count from 1, so `Esc [<0;12;3M` is a
/// press of the left button in the dashboard's column 11 and row 2.
extension Mouse {
    /// The sequences that switch three modes of the terminal on and off: reports of the buttons
    /// (1000), reports of drags (1002), and the SGR format (1006).
    static let enableSequence = "\u{1b}[?1000h\u{1b}[?1002h\u{1b}[?1006h"
    static let disableSequence = "\u{1b}[?1006l\u{1b}[?1002l\u{1b}[?1000l"

    /// The input after Esc at the start of a report.
    static let reportPrefix: [CursesScreen.Input] = [.character("["), .character("<")]

    /// The starts of a report in the older X10 format, which a terminal without the SGR format
    /// sends. One byte each follows for the button, the column and the row. It is ignored.
    static let olderReportStarts: [[CursesScreen.Input]] = [
        [.escape, .character("["), .character("M")], [.character("\u{9b}"), .character("M")],
    ]
    static let olderReportBodyLength = 3

    private static let coordinateRange = 1...65_535

    /// Reads a report without Esc and the `reportPrefix`, such as `0;12;3M`. Nil if it is not in
    /// the SGR format, or is about anything but the left button or the wheel.
    init?(report: ArraySlice<CursesScreen.Input>) {
        let fields = String(String.UnicodeScalarView(report.dropLast().compactMap(\.scalar)))
            .split(separator: ";")
        let isRelease = report.last == .character("m")
        let isPress = report.last == .character("M")
        guard isRelease || isPress, fields.count == 3,
            let button = Int(fields[0]), let column = Int(fields[1]), let row = Int(fields[2])
        else { return nil }

        guard Self.coordinateRange.contains(column), Self.coordinateRange.contains(row),
            let gesture = Self.gesture(ofButton: button, isRelease: isRelease)
        else { return nil }
        self.init(gesture: gesture, column: column - 1, row: row - 1)
    }

    /// Returns the gesture for a report's `button` code; nil if the dashboard does not use it.
    ///
    /// The left button is 0, and a move with the button down adds 32. Shift, Alt and Control add to
    /// the code too, so a click with any of them is ignored.
    private static func gesture(ofButton button: Int, isRelease: Bool) -> Gesture? {
        switch button {
        case 0: isRelease ? .release : .press
        case 32: isRelease ? nil : .drag
        case 64: .wheelUp
        case 65: .wheelDown
        default: nil
        }
    }
}
