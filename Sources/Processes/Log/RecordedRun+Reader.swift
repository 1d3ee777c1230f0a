import Engine
public import Maelstrom
import Settings
import Traces
public import Workloads

extension RecordedRun {
    /// Reads a run again from the lines of its log.
    public struct Reader: Sendable {
        /// The run as far as its log has been read.
        public private(set) var record: RecordedRun
        private var trace: TraceReader
        private var differences = ReadDifferences()

        /// Returns true if `line` is the first one of such a log, and not of a simulated run's
        /// trace.
        public static func canRead(_ line: JSONValue) -> Bool { line.value(at: "nodes") != nil }

        /// Creates a reader from the first line of a log. `change` may set other rules for the
        /// verdict.
        public init(
            _ head: JSONValue, judgedBy change: (inout WorkloadOptions) -> Void = { _ in }
        ) throws {
            var plan = try TestPlan(head)
            change(&plan.options)
            record = RecordedRun(plan)
            trace = TraceReader(names: record.plan.addresses, scenario: record.plan.scenario)
        }

        /// Adds the next line. Returns the news in it; nil if there is none, or none that is known
        /// here.
        public mutating func read(_ line: JSONValue) throws -> ProcessRun.News? {
            switch line.value(at: "event") {
            case "mistake", "withdrawn", "forwarded":
                guard let news = ProcessRun.News(line) else { return nil }
                record.record(news)
                return news
            case "end":
                record.readEnd(line)
                record.conclude()
                return nil
            default:
                guard let entry = try trace.entry(line) else { return nil }
                let message = message(of: entry.event, in: line)
                _ = record.record(entry, message)
                return .event(entry, text: text(of: entry.event, in: line), message)
            }
        }

        /// Returns the text of a message that carries no values; nil for other events.
        private func text(of event: TraceEvent, in line: JSONValue) -> [UInt8]? {
            guard case .sent = event, record.plan.workload.valueKeys.isEmpty else { return nil }
            return line.value(at: "body")?.object?.bytes
        }

        /// Returns the message of a client that belongs to an event; nil if there is none.
        private mutating func message(of event: TraceEvent, in line: JSONValue) -> ClientMessage? {
            guard case .object(let body) = line.value(at: "body") else { return nil }
            switch event {
            case .invoked(let operation):
                let count = record.plan.clientCount
                let client = line.value(at: "client")?.integer
                return .request(
                    body,
                    client: client.map { (0..<count).contains($0) ? $0 : operation.node.index })
            case .completed(let operation) where operation.action == .read:
                return differences.restore(body, of: operation.node).map {
                    .values($0.values, key: $0.key, in: body)
                } ?? .reply(body)
            case .completed, .failed: return .reply(body)
            default: return nil
            }
        }
    }
}
