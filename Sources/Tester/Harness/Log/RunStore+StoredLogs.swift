import Checkers
import Files
import Maelstrom

/// Finds the log of an earlier test run, and tells whether that run has finished.
///
/// The log is the file `log.ndjson` in the run's folder. It has one JSON object per line.
extension RunStore {
    /// Returns the path of the log if `path` is the folder of a run, and otherwise `path` itself.
    package static func logPath(in path: String) -> String {
        let log = "\(path)/log.ndjson"
        return LineFile.exists(at: log) ? log : path
    }

    /// Returns true if the log at `path` belongs to an interrupted or ongoing run. Reads only the
    /// log's first bytes and its end. The log of a finished run has these lines:
    ///
    ///     {"trace":1,…}
    ///     {…,"event":"entered","phase":"finished"}
    ///     {…,"event":"end",…,"failure":null,…}
    package static func isUnfinished(logAt path: String) -> Bool {
        // A file that does not begin like a log belongs to no run.
        let headerStart = #"{"trace":"#.utf8
        let firstBytes = FilePart(of: path, atMost: Int64(headerStart.count)).bytes
        guard firstBytes.elementsEqual(headerStart) else { return false }

        let tailLength: Int64 = 1 << 20
        let tail = FilePart(
            of: path, atMost: tailLength, start: { fileLength in max(0, fileLength - tailLength) })
        let linesFromEnd = tail.bytes.split(separator: UInt8(ascii: "\n")).reversed().lazy.map {
            (try? JSONValue(parsing: $0)) ?? .null
        }
        guard let lastLine = linesFromEnd.first, lastLine.value(at: "event") == "end" else {
            return true
        }

        // A run that could not start or continue, for example because its nodes never got ready,
        // has a failure. It is over, although it need not have entered the phase `finished`.
        if lastLine.value(at: "failure")?.string != nil { return false }

        let lastPhaseChange = linesFromEnd.first { $0.value(at: "event") == "entered" }
        return lastPhaseChange?.value(at: "phase") != "finished"
    }
}
