import Charts
import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// The sequence diagram of a run's first messages, for `messages.svg`.
struct MessageDiagram {
    /// The number of messages in the picture, which keeps its file below 1 MB.
    static let maxMessages = 500

    private let hasValues: Bool
    private var log = MessageLog()
    private var bodies: [MessageBody?] = []
    /// The number of all messages, with those of clients.
    private var count = 0

    init(_ plan: TestPlan) { hasValues = !plan.workload.valueKeys.isEmpty }

    mutating func record(_ entry: TimedEvent, text: [UInt8]?, _ message: ClientMessage?) {
        switch entry.event {
        case .sent, .invoked, .completed, .failed, .timedOut:
            count += 1
            guard count <= Self.maxMessages else { return }
            var body = MessageBody(entry.event, text: text, message)
            if !hasValues, let text = body?.text {
                body?.shortDescription =
                    (try? JSONValue(parsing: Array(text.utf8)[...]))?.object?.bodySummary
            }
            bodies.append(body)
        default: break
        }
        log.fold(entry.event, number: count - 1, at: entry.instant)
    }

    func svg(of plan: TestPlan) -> String {
        var records = log.records(Self.maxMessages)
        for index in records.indices { records[index].body = bodies[records[index].eventNumber] }
        var diagram = SequenceDiagram(
            title: "\(plan.workload.name), \(plan.nodeNames.count.withNoun("node"))", records,
            names: NodeNames(plan.nodeNames, services: Services.addresses))
        if count > records.count, let last = records.last {
            diagram.omissionNote =
                "The first \(records.count) of \(count.grouped) messages, up to "
                + "\(last.sentAt.timestamp) s. 'gossip-tui --replay' with this folder shows the others."
        }
        return diagram.svg
    }
}

extension MessageBody {
    /// Creates the body of the message that `event` sends; nil if it sends none.
    init?(_ event: RunEvent, text: [UInt8]?, _ message: ClientMessage?) {
        switch (event, message) {
        case (.sent, _):
            guard let text else { return nil }
            self.init(text)
        case (_, .request(let body, _)?), (_, .reply(let body, _)?):
            self.init(body.bytes)
        case (_, .values(let values, let key, var reply)?):
            // A value takes at least two bytes, so the others would be cut off.
            reply[key] = .array(values.prefix(Self.maxLength / 2).map { JSONValue($0.index) })
            self.init(reply.bytes)
        default: return nil
        }
    }
}
