import ArgumentParser
import Files
import JSON

extension JSONValue {
    /// Reads the JSON object at the start of a file, which must have the member `scenario`.
    ///
    /// The file is a session that the dashboard exported, the report on a run, or a trace, which
    /// begins with the line `{"trace":1,"version":"0.14.0","engine":4,"scenario":{…}}`.
    ///
    /// Throws a `SystemFailure` if the file cannot be read, and a `ValidationError` if it does not
    /// begin with such an object.
    init(scenarioFileAt path: String) throws {
        // A trace may be very long, and only its first line is needed.
        let bytes = Array(try TextFile(path: path, needsOnlyFirstObject: true).text.utf8)
        let advice =
            "give a file that the dashboard exported, or one that 'gossip-lab run --format json' "
            + "or 'gossip-lab trace' writes."

        do {
            // A trace is not one JSON value, but its first line is.
            let firstLine = bytes.prefix { $0.ascii != "\n" && $0.ascii != "\r" }
            let valueOfFirstLine = try? JSONValue(parsing: firstLine)
            self = try valueOfFirstLine ?? JSONValue(parsing: bytes[...])
        } catch {
            throw ValidationError("it is not JSON, \(error): \(advice)")
        }

        guard value(at: "scenario") != nil else {
            throw ValidationError("it has no scenario: \(advice)")
        }
    }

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
