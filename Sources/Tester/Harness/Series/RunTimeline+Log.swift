import Checkers
import Engine
import Maelstrom
import Search
import Workloads

extension RunTimeline {
    /// Reads the record and the timeline of a run of real nodes from the lines of its log.
    static func read(_ lines: [JSONValue]) throws -> (record: TestRecord, timeline: RunTimeline) {
        var reader = try TestRecord.Reader(lines.first ?? .null)
        var (steps, ends, forwards) = ([Step](), [TimelineEntry](), [TimelineEntry]())
        for line in lines.dropFirst() {
            switch try reader.read(line) {
            case .event(let entry, _, let message)?:
                let body = message?.reply ?? line.value(at: "body")?.object
                steps.append(Step(entry: entry, body: body.map(Body.init)))
            case .mistake(let mistake)? where mistake.kind == .ended:
                ends.append(TimelineEntry(mistake.at, mistake.clause))
            case .forwarded(let message)? where message.body.type != "read":
                let words =
                    "\(message.node) passes it on to \(message.receiver): \(message.body.bodySummary)"
                forwards.append(TimelineEntry(message.at, words))
            default: break
            }
        }
        let record = reader.record
        let lost = record.verdict.findings.firstLost.flatMap { $0 >= 0 ? ValueID($0) : nil }
        // If reads are the only requests, they are what the nodes have failed at.
        let hidesReads =
            record.plan.workload.canRepeatFinalReads
            && steps.contains {
                if case .invoked(let call) = $0.entry.event { call.action != .read } else { false }
            }
        let timeline = RunTimeline(
            hidesReads ? withoutEarlyReads(steps) : steps, about: lost,
            names: (record.plan.nodeNames, Services.addresses),
            extraEntries: lost == nil ? forwards + ends : ends,
            mistake: record.likelyCause.map { ($0.node, $0.at) })
        return (record, timeline)
    }

    /// Returns the steps without non-final reads, and without the messages of nodes that are
    /// serving only such reads.
    private static func withoutEarlyReads(_ steps: [Step]) -> [Step] {
        var isEarly = true
        /// The open requests of each node; true for reads.
        var open: [NodeID: [Int: Bool]] = [:]
        return steps.filter { step in
            switch step.entry.event {
            case .entered(.recovering): isEarly = false
            case .invoked(let operation):
                let isRead = isEarly && operation.action == .read
                open[operation.node, default: [:]][operation.number] = isRead
                return !isRead
            case .completed(let operation), .failed(let operation, _), .timedOut(let operation):
                return open[operation.node]?.removeValue(forKey: operation.number) != true
            case .sent(let message):
                let requests = open[message.source] ?? open[message.destination] ?? [:]
                return requests.isEmpty || requests.values.contains(false)
            default: break
            }
            return true
        }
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
