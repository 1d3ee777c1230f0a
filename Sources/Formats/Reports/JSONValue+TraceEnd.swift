import Files
import JSON

extension JSONValue {
    /// Reads the last line of the trace at `path`, whose first line is `head`.
    ///
    /// Nil for any other file, and for a trace that is cut off or too long to be read whole.
    init?(endOfTraceAt path: String, head: JSONValue) {
        guard head.value(at: "trace") != nil, let file = try? TextFile(path: path) else {
            return nil
        }

        let lineBreak = UInt8(ascii: "\n")
        let lastLine = file.text.utf8.reversed().drop { $0 == lineBreak }.prefix { $0 != lineBreak }
        guard let json = try? JSONValue(parsing: Array(lastLine.reversed())[...]),
            json.value(at: "event") == "end"
        else { return nil }
        self = json
    }
}
