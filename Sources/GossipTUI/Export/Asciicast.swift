import Drawing
import Files
import Formats
import JSON

/// A recording in asciicast format, version 2: a line of JSON with the size of the screen, then one
/// line for each change, with its time and the output for the terminal.
struct Asciicast {
    static let kind = FileKind(start: #"{"version":2,"width":%,"height":%,"title":"GossipTUI"}"#)

    /// The current picture of the player; nil before the first one.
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

    struct Event: Hashable {
        let time: Double
        /// `o` for output, `r` for a new size.
        let kind: String
        let data: String

        /// Returns the line for the event, without its line break. `start` is the beginning of the
        /// recording, in seconds.
        func line(since start: Double = 0) -> String {
            // Players are no more precise than microseconds.
            let seconds = ((time - start) * 1e6).rounded() / 1e6
            return JSONValue.array([JSONValue(seconds), .string(kind), .string(data)]).description
        }
    }

    /// Returns the events that make the player show `canvas`; empty if it does already. `time` is
    /// in seconds.
    mutating func events(showing canvas: Canvas, in theme: Theme, at time: Double) -> [Event] {
        let before = shown?.canvas
        let previous = shown?.theme == theme ? before : nil
        guard canvas != previous else { return [] }
        shown = (canvas, theme)
        var events: [Event] = []
        let isSameSize = before?.columns == canvas.columns && before?.rows == canvas.rows
        if before != nil && !isSameSize {
            events.append(Event(time: time, kind: "r", data: "\(canvas.columns)x\(canvas.rows)"))
        }
        let kept = isSameSize ? previous : nil
        let start = kept == nil ? "\u{1b}[?25l\u{1b}[0m\u{1b}[2J" : ""
        let output = canvas.output(since: kept, in: theme)
        return events + [Event(time: time, kind: "o", data: start + output)]
    }

    /// Returns the same as lines without line breaks; for the first screen, after the header.
    mutating func lines(showing canvas: Canvas, in theme: Theme, at time: Double) -> [String] {
        let header = shown == nil ? [Self.header(columns: canvas.columns, rows: canvas.rows)] : []
        return header + events(showing: canvas, in: theme, at: time).map { $0.line() }
    }
}
