import ArgumentParser
import Files
import Maelstrom

enum ReportFormat: String, CaseIterable, ExpressibleByArgument {
    case text
    case json
    case ndjson

    static let help: ArgumentHelp =
        "The format of the report: text, indented JSON, or JSON on a single line."

    func write(_ text: @autoclosure () -> String, _ json: @autoclosure () -> JSONValue) throws {
        switch self {
        case .text: try StandardOutput.writeLine(text())
        case .json: try StandardOutput.writeJSON(json().prettyDescription)
        case .ndjson: try StandardOutput.writeJSON(json().description)
        }
    }
}
