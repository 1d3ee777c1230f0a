import Charts
import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Collects the first messages of a run, and draws them as a sequence diagram for `messages.svg`.
///
/// Messages between nodes, clients' requests, replies and time-outs each count as one message.
struct MessageDiagram {
    /// The number of messages in the picture, which keeps its file below 1 MB.
    static let maxMessages = 500

    /// True if the nodes spread a set of values, as in `broadcast`. In other workloads, each
    /// message is labelled with a summary of its body, such as `write "n" 3`.
    private let hasValues: Bool
    /// The sender, receiver and fate of the first messages. Each record's `eventNumber` is the
    /// index of its body in `bodies`.
    private var log = MessageLog()
    private var bodies: [MessageBody?] = []
    /// The number of messages in the whole run, including those that are not drawn.
    private var messageCount = 0

    init(_ plan: TestPlan) { hasValues = plan.workload.spreadsValues }

    /// `text` is the body of a message between nodes, and `message` is a client's request or the
    /// reply to it.
    mutating func record(_ entry: TimedEvent, text: [UInt8]?, _ message: ClientMessage?) {
        switch entry.event {
        case .sent, .invoked, .completed, .failed, .timedOut:
            messageCount += 1
            guard messageCount <= Self.maxMessages else { return }
            let body = MessageBody(entry.event, text: text, message)
            bodies.append(hasValues ? body : body?.withSummary())
        default:
            // Other events, such as a delivery, may still concern a message in the picture.
            break
        }

        // The log ignores the number unless the event is a new message.
        let indexOfLatestMessage = messageCount - 1
        log.fold(entry.event, number: indexOfLatestMessage, at: entry.instant)
    }

    /// Returns the picture, with a title such as `broadcast, 5 nodes`.
    func svg(of plan: TestPlan) -> String {
        var records = log.records(Self.maxMessages)
        for index in records.indices { records[index].body = bodies[records[index].eventNumber] }

        var diagram = SequenceDiagram(
            title: "\(plan.workload.name), \(plan.nodeNames.count.withNoun("node"))", records,
            names: NodeNames(plan.nodeNames, services: Services.addresses))
        if messageCount > records.count, let last = records.last {
            diagram.omissionNote =
                "The first \(records.count) of \(messageCount.grouped) messages, up to "
                + "\(last.sentAt.timestamp) s. "
                + "'gossip-tui --replay' with this folder shows the others."
        }
        return diagram.svg
    }
}

extension MessageBody {
    /// Creates the body of the message that `event` sends; nil if it sends none.
    init?(_ event: TraceEvent, text: [UInt8]?, _ message: ClientMessage?) {
        if case .sent = event {
            guard let text else { return nil }
            self.init(text)
            return
        }

        switch message {
        case .request(let body, _), .reply(let body, _):
            self.init(body.bytes)
        case .values(let values, let key, var reply):
            // A body is cut off after `maxLength` bytes, and a value with its comma takes at least
            // two, so further values would never be shown.
            let keptValues = values.prefix(Self.maxLength / 2)
            reply[key] = .array(keptValues.map { JSONValue($0.index) })
            self.init(reply.bytes)
        case nil:
            return nil
        }
    }

    /// Returns the body with a summary such as `write "n" 3`, if its text is a whole JSON object.
    fileprivate func withSummary() -> MessageBody {
        let json = try? JSONValue(parsing: ArraySlice(text.utf8))
        var body = self
        body.shortDescription = json?.object?.bodySummary
        return body
    }
}
