import Engine
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// A test's log file, such as `store/latest/log.ndjson`, from which the results can be recomputed.
///
/// Each line is a JSON value: first a description of the test, and then the run's notifications.
/// Open the log, `read` it, and then take the results from `record`.
struct TestLog: ~Copyable {
    private var reader: TestRecord.Reader
    private var lines: NumberedLines

    /// The run as far as the log has been read.
    var record: TestRecord { reader.record }

    /// `json` is the first line. `change` may override the rules for the verdict.
    init(
        _ json: JSONValue, followedBy lines: consuming NumberedLines,
        judgedBy change: (inout WorkloadOptions) -> Void = { _ in }
    ) throws(InputFailure) {
        do {
            reader = try TestRecord.Reader(json, judgedBy: change)
        } catch {
            throw lines.failure("\(error)", advice: Self.advice)
        }
        self.lines = lines
    }

    /// `path` may be a run's folder. Returns nil if there is no log.
    static func opened(
        at path: String, judgedBy change: (inout WorkloadOptions) -> Void = { _ in }
    ) throws(InputFailure) -> TestLog? {
        // A pipe can be read only once, so leave it to the readers of other formats.
        guard path != "-", !TextFile.mayBlock(path: path) else { return nil }

        guard var lines = try? NumberedLines(path: RunStore.logPath(in: path)),
            let firstLine = try? lines.next(maxLength: maxFirstLineBytes)
        else { return nil }

        guard let json = try? JSONValue(parsing: firstLine.bytes[...]),
            TestRecord.Reader.canRead(json)
        else { return nil }
        return try TestLog(json, followedBy: lines, judgedBy: change)
    }

    private static let maxFirstLineBytes = 1 << 20
    private static let advice = "give the log of a run of 'gossip-lab test' as it was written"

    /// Reads all events through a `MessageReader`, which finds the values in the nodes' messages,
    /// and returns that reader.
    ///
    /// `take` gets each event, the client's request or reply if the event has one, and for a
    /// delivery its outcome, such as useful or redundant.
    mutating func readValues(
        showing progress: ProgressLine,
        _ take: (TimedEvent, ClientMessage?, MessageOutcome?) -> Void
    ) throws(InputFailure) -> MessageReader {
        var messages = MessageReader(record.plan, loggedAt: lines.path)
        try read(showing: progress) { notification in
            for (decoded, outcome) in messages.read(notification) {
                guard case .event(let event, _, let clientMessage) = decoded else { continue }
                take(event, clientMessage, outcome)
            }
        }
        return messages
    }

    /// Passes each notification to `take`, and stops on Ctrl-C. A truncated log is read as far as
    /// it goes.
    mutating func read(
        showing progress: ProgressLine,
        _ take: (ProcessRun.Notification) -> Void = { _ in }
    ) throws(InputFailure) {
        while let line = try lines.next() {
            do {
                // A line has no JSON if the file was cut off within it.
                guard let json = try line.json else { return }
                if let notification = try reader.read(json) { take(notification) }
                guard progress.update(showing: { "line \(lines.lineNumber)" }) else { return }
            } catch {
                throw lines.failure("\(error)", advice: Self.advice)
            }
        }
    }
}
