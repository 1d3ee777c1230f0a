import Engine
import Files
import Formats
import Maelstrom
import Search
import Text

/// Writes each finished run of a sweep as a line of JSON or CSV, to `--output` or standard output.
struct RunWriter: Sendable {
    enum Destination {
        case file(SweepFile)
        case stream(DirectOutput)
        case standardOutput
    }

    let destination: Destination
    /// The columns of the CSV; nil for JSON.
    let table: RunTable?
    let job: @Sendable (Int) -> SweepJob

    func writeHeader() throws {
        if let table { try write(line: table.header) }
    }

    func write(_ results: RunPool.Results, ofRunAt index: Int) throws {
        let (report, outcome) = results
        if let table {
            try write(line: table.row(of: report.scenario, outcome))
        } else {
            try write(line: job(index).line(of: report, outcome).description)
        }
    }

    private func write(line: String) throws {
        // A stream may be a terminal. A line of CSV is already escaped.
        var escaped: String { table == nil ? line.withUnicodeEscapes : line }
        switch destination {
        case .file(let file): try file.append(line)
        case .stream(let stream): try stream.write(Array("\(escaped)\n".utf8))
        case .standardOutput: try StandardOutput.writeRawLine(escaped)
        }
    }
}
