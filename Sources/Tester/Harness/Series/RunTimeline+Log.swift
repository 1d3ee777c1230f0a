import Checkers
import Engine
import Maelstrom
import Search
import Workloads

/// The timeline of a run of real nodes, which a minimal run shows as one event per line.
///
/// It is built from the run's log, and leaves out reads that would only distract.
extension RunTimeline {
    /// Reads the record and the timeline of a run of real nodes from the lines of its log.
    static func read(_ lines: [JSONValue]) throws -> (record: TestRecord, timeline: RunTimeline) {
        var reader = try TestRecord.Reader(lines.first ?? .null)
        var steps: [Step] = []
        var exits: [TimelineEntry] = []
        var forwards: [TimelineEntry] = []
        for line in lines.dropFirst() {
            switch try reader.read(line) {
            case .event(let entry, _, let message)?:
                let body = message?.reply ?? line.value(at: "body")?.object
                steps.append(Step(entry: entry, body: body.map(Body.init)))
            case .mistake(let mistake)? where mistake.kind == .ended:
                exits.append(TimelineEntry(mistake.at, mistake.clause))
            case .forwarded(let message)? where message.body.type != "read":
                // For example: n1 passes it on to n0: write "n" 3
                let request = message.body.bodySummary
                let text = "\(message.node) passes it on to \(message.receiver): \(request)"
                forwards.append(TimelineEntry(message.at, text))
            default: break
            }
        }
        let record = reader.record

        // Early reads of a set or a counter are hidden. But if reads are the only requests, they
        // are what the nodes have failed at.
        let isSetOrCounter = record.plan.workload.canRepeatFinalReads
        let hidesReads = isSetOrCounter && steps.contains(where: isRequestOtherThanRead)

        // If a value was lost, the timeline is about that value, and omits forwarded requests.
        var lostValue: ValueID?
        if let lost = record.verdict.findings.firstLost, lost >= 0 { lostValue = ValueID(lost) }
        let extraEntries = lostValue == nil ? forwards + exits : exits

        let timeline = RunTimeline(
            hidesReads ? withoutEarlyReads(steps) : steps, about: lostValue,
            names: (record.plan.nodeNames, Services.addresses), extraEntries: extraEntries,
            mistake: record.likelyCause.map { ($0.node, $0.at) })
        return (record, timeline)
    }

    private static func isRequestOtherThanRead(_ step: Step) -> Bool {
        guard case .invoked(let operation) = step.entry.event else { return false }
        return operation.action != .read
    }

    private enum OpenRequest {
        case earlyRead
        case other
    }

    /// Returns the steps without *early* reads, which begin before the recovery period, and without
    /// the messages of nodes that are serving only such reads.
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
                // If the sender has had no requests, like a service, the receiver decides.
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
            messageIDs: (body["msg_id"]?.integer, body["in_reply_to"]?.integer),
            requestSummary: body.bodySummary,
            replySummary: body.replySummary)
    }
}
