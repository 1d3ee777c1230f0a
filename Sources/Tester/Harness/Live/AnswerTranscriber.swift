import Checkers
import Engine
import Maelstrom
import Workloads

/// Reduces the replies of real nodes to their clients to the *answers* of a recording.
///
/// An answer has only the new content of a reply: if a node's reads return `[0, 1]` and then
/// `[0, 1, 2]`, the second answer is `[2]`. Its form depends on the workload:
///
/// - If it *spreads values* (broadcast, g-set), the answer is a list of values.
/// - If it *has keys* (logs, registers), the answer is a `KeyedAnswer`.
/// - Otherwise, the answer is the reply's number, if it has one, as with a counter.
struct AnswerTranscriber: Sendable {
    private let workload: any MaelstromWorkload
    /// The number of values that clients have broadcast.
    private var valueCount = 0
    /// The values that replies of each node have shown.
    private var shownValues: [ValueSet]
    /// The pending requests by operation number; only for workloads with keys.
    private var pendingRequests: [Int: JSONObject] = [:]
    /// The highest offsets that clients have polled from each node, by key.
    private var highestPolledOffsets: [[Int: Int]]

    init(workload: any MaelstromWorkload, nodeCount: Int) {
        self.workload = workload
        shownValues = Array(repeating: ValueSet(), count: nodeCount)
        highestPolledOffsets = Array(repeating: [:], count: nodeCount)
    }

    /// Notes a client's request.
    mutating func begin(_ operation: ClientOperation, _ message: ClientMessage?) {
        if case .broadcast = operation.action { valueCount += 1 }
        if workload.hasKeys, case .request(let body, _)? = message {
            pendingRequests[operation.number] = body
        }
    }

    /// Forgets a request that has failed or timed out.
    mutating func abandon(_ operation: ClientOperation) { pendingRequests[operation.number] = nil }

    /// Makes all values in the next reply of `node` count as new.
    mutating func forgetValues(shownBy node: NodeID) { shownValues[node.index] = ValueSet() }

    /// Returns the event for a completed operation, with the new content of its reply.
    mutating func completion(
        _ entry: TimedEvent, of operation: ClientOperation, _ message: ClientMessage?
    ) -> RecordedEvent {
        if let request = pendingRequests.removeValue(forKey: operation.number) {
            let answer = message?.reply.flatMap { reply in
                keyedAnswer(in: reply, to: request, from: operation.node)
            }
            return RecordedEvent(entry.event, at: entry.instant, keyedAnswer: answer)
        }

        var answer: Recording.Answer?
        if case .values(let values, _, _)? = message {
            // The list in the reply to a read has already been parsed into a set.
            answer = .values(newlyShown(values, byNodeAt: operation.node.index))
        } else if let reply = message?.reply {
            answer = self.answer(in: reply, to: operation)
        }
        return RecordedEvent(entry.event, at: entry.instant, answer: answer)
    }

    /// Returns the new values in `{"type":"read_ok","messages":[0,1]}` or, if the workload spreads
    /// no values, the number in `{"type":"read_ok","value":7}`.
    private mutating func answer(
        in reply: JSONObject, to operation: ClientOperation
    ) -> Recording.Answer? {
        if workload.hasKeys { return nil }
        if !workload.spreadsValues { return reply["value"]?.integer.map { .number($0) } }

        let listed = workload.values(shownBy: reply, to: operation.action)
        let nodeIndex = operation.node.index
        let newValues = listed.valueIDs(below: valueCount).filter {
            shownValues[nodeIndex].insert($0)
        }
        return .values(newValues)
    }

    /// Returns the broadcast values in `values` that the node has not shown before, and marks them
    /// as shown.
    private mutating func newlyShown(_ values: ValueSet, byNodeAt nodeIndex: Int) -> [ValueID] {
        var newValues: [ValueID] = []
        for value in values.subtracting(shownValues[nodeIndex]) where value.index < valueCount {
            _ = shownValues[nodeIndex].insert(value)
            newValues.append(value)
        }
        return newValues
    }

    /// Returns the new content of a reply about keys. Messages that earlier polls of `node`
    /// returned are omitted, because a restarted client polls them all again.
    private mutating func keyedAnswer(
        in reply: JSONObject, to request: JSONObject, from node: NodeID
    ) -> KeyedAnswer? {
        let result = workload.historyValue(of: reply, to: request)
        let answer = workload.keyedAnswer(result, to: request.type)
        guard case .messages(let sightings)? = answer else { return answer }

        let newSightings = sightings.filter { sighting in
            // A sighting is a message at an offset of a log, from either a send or a poll.
            let isFromSend = sighting.isNew
            if isFromSend { return true }

            let highestOffset = highestPolledOffsets[node.index][sighting.key] ?? -1
            highestPolledOffsets[node.index][sighting.key] = max(highestOffset, sighting.offset)
            return sighting.offset > highestOffset
        }
        return newSightings.isEmpty ? nil : .messages(newSightings)
    }
}
