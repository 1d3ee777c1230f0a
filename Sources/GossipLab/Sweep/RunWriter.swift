import Engine
import Files
import Formats
import Maelstrom
import Search

/// Writes each finished run of a sweep as one line of JSON or CSV, to a file or to standard output.
struct RunWriter: Sendable {
    /// The file of `--output`; nil for standard output.
    let file: SweepFile?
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
        if let file {
            try file.append(line)
        } else if table != nil {
            // A line of CSV is already escaped.
            try StandardOutput.writeRawLine(line)
        } else {
            try StandardOutput.writeJSON(line)
        }
    }
}
