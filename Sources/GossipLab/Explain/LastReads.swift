import Engine
import Harness
import Maelstrom
import Workloads

/// The last read of each real node, and whether it contained a given value.
///
/// A node may drop a value that it was sent, so only reads show what it holds.
struct LastReads {
    private struct Read {
        let askedAt: Instant
        let isShown: Bool
    }

    private let value: ValueID
    /// The last read of each node; nil if there was none.
    private var reads: [Read?]
    /// The invocation times of the pending reads, by operation number.
    private var open: [Int: Instant] = [:]
    /// The latest message with the value to each node.
    private var carriers: [NodeID: (source: NodeID, sentAt: Instant)] = [:]

    /// Creates the reads of a run at its start.
    init(of value: ValueID, nodeCount: Int) {
        self.value = value
        reads = Array(repeating: nil, count: nodeCount)
    }

    /// Adds an event of the run with the message that belongs to it.
    mutating func record(
        _ entry: TimedEvent, _ message: ClientMessage?, in run: TestPlan
    ) {
        switch entry.event {
        case .invoked(let operation) where operation.action == .read:
            open[operation.number] = entry.instant
        case .completed(let operation):
            guard let askedAt = open.removeValue(forKey: operation.number), let message else {
                return
            }
            reads[operation.node.index] = Read(
                askedAt: askedAt, isShown: isShown(by: message, in: run))
        case .sent(let message) where message.content.carries(value):
            carriers[message.destination] = (message.source, entry.instant)
        case .timedOut(let operation), .failed(let operation, _):
            open[operation.number] = nil
        default: break
        }
    }

    private func isShown(by message: ClientMessage, in run: TestPlan) -> Bool {
        if case .values(let values, _, _) = message { return values.contains(value) }
        return run.workload.values(shownBy: message.reply ?? JSONObject(), to: .read)
            .contains(JSONValue(value.index))
    }

    private func nodes(whereShown isShown: Bool) -> [NodeID] {
        reads.indices.filter { reads[$0]?.isShown == isShown }.map(NodeID.init)
    }

    /// Returns the facts about nodes that were sent the value, as `journey` records, but did not
    /// show it.
    func failureFacts(in journey: ValueJourney) -> [Fact] {
        let lacking = nodes(whereShown: false)
        let late = lacking.filter { isLate(at: $0, journey) }
        let forgetful = lacking.filter { journey.isHeld(by: $0) && !late.contains($0) }
        var facts: [Fact] = []
        if !forgetful.isEmpty {
            facts.append(
                Fact(
                    "not kept",
                    "\(forgetful.names()) got value \(value), but did not show it in the last "
                        + "read: the program did not store it, or removed it"))
        }
        if !late.isEmpty {
            facts.append(
                Fact(
                    "too late",
                    "value \(value) came to \(late.names()) after the last read was asked"
                        + cause(of: late)))
        }
        return facts
    }

    /// Returns the doubts and the cause in the test's own report, if a last read lacks the value.
    func findings(of record: TestRecord) -> [Fact] {
        guard !nodes(whereShown: false).isEmpty else { return [] }

        var facts: [Fact] = []
        let judgement = record.judgement
        if let caution = judgement.busyMachineWarning { facts.append(Fact("caution", caution)) }
        if let cause = judgement.mistakes.first(where: \.kind.isDecisive) {
            facts.append(Fact("cause", "\(cause.sentence) \(cause.adviceLine)"))
        }
        return facts
    }

    /// The nodes that showed the value, and those that did not.
    var summary: Fact {
        let groups = [
            ("showed it", nodes(whereShown: true)), ("did not", nodes(whereShown: false)),
        ]
        let texts = groups.filter { !$0.1.isEmpty }.map { "\($0.1.names()) \($0.0)" }
        return Fact(
            "last reads", texts.isEmpty ? "no read succeeded" : texts.joined(separator: ", "))
    }

    /// Returns true if the value reached `node` after its last read was invoked, or was still in
    /// flight when the run ended.
    private func isLate(at node: NodeID, _ journey: ValueJourney) -> Bool {
        guard let read = reads[node.index], journey.phase == .finished else { return false }
        guard journey.isHeld(by: node) else {
            return journey.absences.contains { $0.node == node && $0.underWayCount > 0 }
        }
        return journey.learnings.last { $0.node == node }.map { $0.at >= read.askedAt } ?? false
    }

    /// Returns the reason why nodes got the value so late, if it was sent after the last reads;
    /// empty otherwise.
    private func cause(of late: [NodeID]) -> String {
        let carrier = late.lazy.compactMap { carriers[$0] }.first { carrier in
            reads[carrier.source.index].map { $0.askedAt <= carrier.sentAt } ?? false
        }
        guard let carrier else { return "" }
        return ", because \(carrier.source) sent it only when it was read itself"
    }
}
