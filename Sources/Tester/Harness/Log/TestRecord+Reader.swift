import Checkers
import Engine
import Formats
package import Maelstrom
package import Workloads

extension TestRecord {
    /// Reconstructs a run from the lines of its log.
    ///
    /// A log has a header with the plan, a line for each event or mistake, and an end line with the
    /// outcome (see `docs/reference/traces.md`):
    ///
    ///     {"trace":1,…,"nodes":["n0","n1","n2"],…}
    ///     {"at-us":0,"event":"invoked","operation":0,"node":"n0","action":"read",…}
    ///     {"at-us":13983533,"event":"end","event-count":76,…}
    package struct Reader: Sendable {
        /// The run as far as its log has been read.
        package private(set) var record: TestRecord
        private var trace: TraceReader
        private var readDeltas = ReadDeltaCodec()

        /// Returns true if `line` is the header of a test log, and not of a simulation's trace.
        package static func canRead(_ line: JSONValue) -> Bool { line.value(at: "nodes") != nil }

        /// `change` may override the options for the verdict, such as the consistency models.
        package init(
            _ header: JSONValue, judgedBy change: (inout WorkloadOptions) -> Void = { _ in }
        ) throws {
            var plan = try TestPlan(header)
            change(&plan.options)

            record = TestRecord(plan, isReadFromLog: true)
            trace = TraceReader(nodeNames: plan.addresses, scenario: plan.scenario)
        }

        /// Reads the next line into `record`. Returns the event, mistake or forwarded message in
        /// the line; nil for the end line, and for an unknown kind of line.
        package mutating func read(_ line: JSONValue) throws -> ProcessRun.Notification? {
            switch line.value(at: "event") {
            case "mistake", "withdrawn", "forwarded":
                guard let notification = ProcessRun.Notification(line) else { return nil }
                record.record(notification)
                return notification
            case "end":
                record.readEndLine(line)
                return nil
            default:
                guard let entry = try trace.readEvent(line) else { return nil }
                let message = clientMessage(of: entry.event, in: line)
                // `record` returns any mistake in the reply, but the log has a line of its own for
                // that.
                _ = record.record(entry, message)
                return .event(entry, text: text(of: entry.event, in: line), message)
            }
        }

        /// Returns the text of a message between nodes; nil for other events.
        ///
        ///     {…,"event":"sent",…,"body":{"type":"gossip","messages":[0]}}
        private func text(of event: TraceEvent, in line: JSONValue) -> [UInt8]? {
            guard case .sent = event else { return nil }
            return line.value(at: "body")?.object?.bytes
        }

        /// Returns the request or the reply that belongs to an event; nil if there is none.
        ///
        ///     {…,"event":"invoked",…,"client":0,"body":{"type":"read"}}
        ///     {…,"event":"completed",…,"body":{…,"messages":{"added":[4],"removed":[]}}}
        private mutating func clientMessage(
            of event: TraceEvent, in line: JSONValue
        ) -> ClientMessage? {
            guard case .object(let body) = line.value(at: "body") else { return nil }

            switch event {
            case .invoked(let operation):
                // An extra broadcast, which is not part of the workload, has no client.
                guard let client = line.value(at: "client")?.integer else {
                    return .request(body, client: nil)
                }
                // A number that the header does not allow, such as client 7 of 3, is replaced by
                // the number of the node that was asked.
                let isKnownClient = (0..<record.plan.clientCount).contains(client)
                return .request(body, client: isKnownClient ? client : operation.node.index)
            case .completed(let operation) where operation.action == .read:
                // A reply without `added` and `removed` is stored as it was.
                guard let list = readDeltas.decode(body, of: operation.node) else {
                    return .reply(body)
                }
                return .values(list.values, key: list.key, in: body)
            case .completed, .failed:
                return .reply(body)
            default:
                return nil
            }
        }
    }
}
