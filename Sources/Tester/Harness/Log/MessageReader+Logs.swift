import Files
import Formats
import Maelstrom
import Workloads

/// The messages of a run that is stored in a log.
extension MessageReader {
    /// Creates the reader for the log at `path`, with the fields that its last line lists. A pipe
    /// cannot be read ahead, so it has none.
    package init(_ plan: TestPlan, loggedAt path: String) {
        let mayHaveFields =
            !plan.workload.valueKeys.isEmpty && path != "-" && !TextFile.mayBlock(path: path)
        // The caller reads the whole log, and reports what is wrong with it.
        let findings = mayHaveFields ? try? Self.findings(loggedAt: path) : nil
        self.init(plan, fields: findings?.valueFields ?? [])
    }

    private static func findings(loggedAt path: String) throws -> TrafficFindings? {
        var lines = try LineReader(path: path)
        var last: LineReader.Line?
        while let line = try lines.next() { last = line }
        return TrafficFindings(try last?.json?.value(at: "traffic"))
    }

    /// Reads all notifications in the log at `path`.
    mutating func readLog(at path: String) throws {
        var lines = try LineReader(path: path)
        guard let head = try lines.next()?.json else { return }

        var log = try TestRecord.Reader(head)
        while let line = try lines.next()?.json {
            if let news = try log.read(line) { read(news) }
        }
    }
}
