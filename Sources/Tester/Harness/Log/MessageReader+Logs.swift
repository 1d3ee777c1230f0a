import Files
import Formats
import Maelstrom
import Workloads

/// Lets a `MessageReader` work on the log of a finished run.
///
/// Nodes may carry values in fields that the tester infers only at the end of a run. The last line
/// of the log lists these *value fields*, here the field `seen` of `gossip` messages:
///
///     {…,"event":"end",…,"traffic":{…,"value-fields":["gossip.seen"]}}
extension MessageReader {
    /// Creates the reader for the log at `path`, with the value fields from its last line. A pipe
    /// cannot be read twice, so a log from a pipe gets no value fields.
    package init(_ plan: TestPlan, loggedAt path: String) {
        let hasValues = plan.workload.spreadsValues
        let isStandardInput = path == "-"
        let mayHaveFields = hasValues && !isStandardInput && !TextFile.mayBlock(path: path)

        // Errors are ignored here, because the caller reads the whole log and reports them.
        let findings = mayHaveFields ? try? Self.trafficFindings(loggedAt: path) : nil
        self.init(plan, fields: findings?.valueFields ?? [])
    }

    private static func trafficFindings(loggedAt path: String) throws -> TrafficFindings? {
        var lines = try LineReader(path: path)
        var lastLine: LineReader.Line?
        while let line = try lines.next() { lastLine = line }
        return TrafficFindings(try lastLine?.json?.value(at: "traffic"))
    }

    mutating func readLog(at path: String) throws {
        var lines = try LineReader(path: path)
        guard let header = try lines.next()?.json else { return }

        var log = try TestRecord.Reader(header)
        while let line = try lines.next()?.json {
            if let notification = try log.read(line) { read(notification) }
        }
    }
}
