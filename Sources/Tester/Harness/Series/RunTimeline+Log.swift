import Checkers
import Engine
import Maelstrom
import Search
import Workloads

/// The timeline of a run of real nodes, built from its log. For a set or a counter, it leaves out
/// *early* reads, which begin before the recovery period.
extension RunTimeline {
    /// The lines of a log that a timeline may show.
    private struct LogContents {
        /// The events of clients, of messages and of faults.
        var steps: [Step] = []
        /// The programs that have exited on their own.
        var exits: [TimelineEntry] = []
        /// The requests, other than reads, that a node has passed on to another address with the
        /// client still named as the sender.
        var forwards: [TimelineEntry] = []
    }

    static func read(_ lines: [JSONValue]) throws -> (record: TestRecord, timeline: RunTimeline) {
        var reader = try TestRecord.Reader(lines.first ?? .null)
        let contents = try readContents(of: lines.dropFirst(), with: &reader)
        let record = reader.record

        // Early reads of a set or a counter are hidden. But if reads are the only requests, they
        // are what the nodes have failed at.
        let isSetOrCounter = record.plan.workload.canRepeatFinalReads
        let hidesReads = isSetOrCounter && contents.steps.contains(where: isRequestOtherThanRead)
        let steps = hidesReads ? withoutEarlyReads(contents.steps) : contents.steps

        // If a value was lost, the timeline is about that value, and omits forwarded requests.
        // Clients number their values from 0, so a negative value gets the ordinary timeline.
        var lostValue: ValueID?
        if let lost = record.verdict.findings.firstLost, lost >= 0 { lostValue = ValueID(lost) }
        let extraEntries = lostValue == nil ? contents.forwards + contents.exits : contents.exits

        let explainingMistake = record.likelyCause.map { (node: $0.node, at: $0.at) }
        let timeline = RunTimeline(
            steps, about: lostValue,
            names: (nodes: record.plan.nodeNames, services: Services.addresses),
            extraEntries: extraEntries, mistake: explainingMistake)
        return (record, timeline)
    }

    private static func readContents(
        of lines: ArraySlice<JSONValue>, with reader: inout TestRecord.Reader
    ) throws -> LogContents {
        var contents = LogContents()
        for line in lines {
            switch try reader.read(line) {
            case .event(let event, text: _, let clientMessage)?:
                // Show the reply if a client got one; otherwise the line's own message, if any.
                let body = clientMessage?.reply ?? line.value(at: "body")?.object
                contents.steps.append(Step(entry: event, body: body.map(Body.init)))
            case .mistake(let mistake)? where mistake.kind == .ended:
                contents.exits.append(TimelineEntry(mistake.at, mistake.clause))
            case .forwarded(let message)? where message.body.type != "read":
                // For example: n1 passes it on to n0: write "n" 3
                let request = message.body.bodySummary
                let text = "\(message.node) passes it on to \(message.receiver): \(request)"
                contents.forwards.append(TimelineEntry(message.at, text))
            default: break
            }
        }
        return contents
    }

    private static func isRequestOtherThanRead(_ step: Step) -> Bool {
        guard case .invoked(let operation) = step.entry.event else { return false }
        return operation.action != .read
    }

    private enum OpenRequest {
        case earlyRead
        case other
    }

    /// Returns the steps without early reads, and without the messages of nodes that are serving
    /// only early reads.
    private static func withoutEarlyReads(_ steps: [Step]) -> [Step] {
        var isBeforeRecovery = true
        // The open requests of each node, by the operation's number.
        var openRequests: [NodeID: [Int: OpenRequest]] = [:]
        var shown: [Step] = []

        for step in steps {
            var isHidden = false
            switch step.entry.event {
            case .entered(.recovering):
                isBeforeRecovery = false
            case .invoked(let operation):
                let isEarlyRead = isBeforeRecovery && operation.action == .read
                openRequests[operation.node, default: [:]][operation.number] =
                    isEarlyRead ? .earlyRead : .other
                isHidden = isEarlyRead
            case .completed(let operation), .failed(let operation, _), .timedOut(let operation):
                let request = openRequests[operation.node]?.removeValue(forKey: operation.number)
                isHidden = request == .earlyRead
            case .sent(let message):
                // Look at the sender's open requests. If the sender has never had a client, as with
                // a service such as `lin-kv`, look at the receiver's.
                let requests =
                    openRequests[message.source] ?? openRequests[message.destination] ?? [:]
                isHidden = !requests.isEmpty && requests.values.allSatisfy { $0 == .earlyRead }
            default: break
            }
            if !isHidden { shown.append(step) }
        }
        return shown
    }
}

extension RunTimeline.Body {
    fileprivate init(_ body: JSONObject) {
        self.init(
            type: body["type"]?.string,
            messageIDs: (own: body["msg_id"]?.integer, request: body["in_reply_to"]?.integer),
            requestSummary: body.bodySummary,
            replySummary: body.replySummary)
    }
}
