import ArgumentParser
import Files
import Maelstrom

/// An output format of a report.
enum ReportFormat: String, CaseIterable, ExpressibleByArgument {
    case text
    case json
    case ndjson

    /// The help for the option that selects a format.
    static let help: ArgumentHelp =
        "The format of the report: text, indented JSON, or JSON on a single line."

    /// Writes a report to standard output, as `text` or as `json`.
    func write(_ text: @autoclosure () -> String, _ json: @autoclosure () -> JSONValue) throws {
        switch self {
        case .text: try StandardOutput.writeLine(text())
        case .json: try StandardOutput.writeJSON(json().prettyDescription)
        case .ndjson: try StandardOutput.writeJSON(json().description)
        }
    }
}
