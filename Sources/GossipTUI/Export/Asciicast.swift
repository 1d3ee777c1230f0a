import Drawing
import Files
import Formats
import JSON

/// An encoder of screens for a recording in asciicast format, version 2, which asciinema plays.
///
/// The first line has the size of the screen. Each further line is an event, with its time in
/// seconds: output for the terminal, or a new size.
///
///     {"version":2,"width":80,"height":24,"title":"GossipTUI"}
///     [0.0,"o","\u001b[?25l\u001b[0m\u001b[2J..."]
///     [1.5,"r","100x30"]
///
/// The encoder remembers the previous screen, so that an event usually holds only what has changed.
struct Asciicast {
    /// The start of our own recordings, in which `%` stands for a number.
    static let fileKind = FileKind(
        prefix: #"{"version":2,"width":%,"height":%,"title":"GossipTUI"}"#)

    /// The escape sequences that hide the cursor, reset the colours and clear the screen.
    private static let clearScreen = "\u{1b}[?25l\u{1b}[0m\u{1b}[2J"

    /// The screen that a player shows after the events so far; nil before the first screen.
    private var shown: (canvas: Canvas, theme: Theme)?

    /// Returns the first line of a recording, without its line break.
    static func header(columns: Int, rows: Int) -> String {
        JSONValue.object(
            JSONObject([
                ("version", JSONValue(2)), ("width", JSONValue(columns)),
                ("height", JSONValue(rows)), ("title", "GossipTUI"),
            ])
        ).description
    }

    /// One line of a recording, after the header.
    struct Event: Hashable {
        /// The time in seconds.
        let time: Double
        /// `o` for output, `r` for a new size.
        let kind: String
        /// The output, or the size as in `100x30`.
        let data: String

        /// Returns the line for the event, without its line break. `start` is the beginning of the
        /// recording, in seconds.
        func line(since start: Double = 0) -> String {
            // Players are no more precise than microseconds.
            let seconds = ((time - start) * 1e6).rounded() / 1e6
            return JSONValue.array([JSONValue(seconds), .string(kind), .string(data)]).description
        }
    }

    /// Returns the events that turn the previous screen into `canvas`, and remembers `canvas` for
    /// the next call. There are no events if nothing has changed. `time` is in seconds.
    mutating func events(showing canvas: Canvas, in theme: Theme, at time: Double) -> [Event] {
        let previous = shown?.canvas
        let isSameTheme = shown?.theme == theme
        if isSameTheme, canvas == previous { return [] }
        shown = (canvas, theme)

        var events: [Event] = []
        let isSameSize = previous?.columns == canvas.columns && previous?.rows == canvas.rows
        let isFirstScreen = previous == nil
        if !isFirstScreen && !isSameSize {
            events.append(Event(time: time, kind: "r", data: "\(canvas.columns)x\(canvas.rows)"))
        }

        let output =
            if isSameSize && isSameTheme {
                canvas.output(since: previous, in: theme)
            } else {
                Self.clearScreen + canvas.output(since: nil, in: theme)
            }
        return events + [Event(time: time, kind: "o", data: output)]
    }

    /// Returns the result of `events(showing:in:at:)` as lines, without line breaks. For the first
    /// screen, the header comes before them.
    mutating func lines(showing canvas: Canvas, in theme: Theme, at time: Double) -> [String] {
        let isFirstScreen = shown == nil
        let header = isFirstScreen ? [Self.header(columns: canvas.columns, rows: canvas.rows)] : []
        return header + events(showing: canvas, in: theme, at: time).map { $0.line() }
    }
}
