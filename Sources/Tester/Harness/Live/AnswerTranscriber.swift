import Checkers
import Engine
import Maelstrom
import Workloads

/// Reduces the replies of real nodes to their clients to the *answers* of a recording.
///
/// An answer has only the new content of a reply: if a node's reads return `[0, 1]` and then
/// `[0, 1, 2]`, the second answer is `[2]`. Its form depends on the workload:
///
/// - If it *spreads values* (broadcast, g-set), the answer is a list of values. Clients number the
///   values from 0, and adding one to a g-set counts as a broadcast too.
/// - If it *has keys*, the answer is a `KeyedAnswer`: messages in Kafka-style logs, or the reads
///   and writes of registers or lists.
/// - Otherwise, the answer is the reply's number, if it has one, as with a counter.
struct AnswerTranscriber: Sendable {
    private let workload: any MaelstromWorkload
    /// The number of values that clients have broadcast. Other numbers in a reply are ignored.
    private var valueCount = 0
    private var shownValues: [ValueSet]
    /// The pending requests by operation number; only for workloads with keys.
    private var pendingRequests: [Int: JSONObject] = [:]
    /// The highest offset that clients have polled, by node index and then by the log's key.
    private var highestPolledOffsets: [[Int: Int]]

    init(workload: any MaelstromWorkload, nodeCount: Int) {
        self.workload = workload
        shownValues = Array(repeating: ValueSet(), count: nodeCount)
        highestPolledOffsets = Array(repeating: [:], count: nodeCount)
    }

    mutating func begin(_ operation: ClientOperation, _ message: ClientMessage?) {
        if case .broadcast = operation.action { valueCount += 1 }
        if workload.hasKeys, case .request(let body, _)? = message {
            pendingRequests[operation.number] = body
        }
    }

    mutating func abandon(_ operation: ClientOperation) { pendingRequests[operation.number] = nil }

    /// Makes all values in the next reply of `node` count as new.
    mutating func forgetValues(shownBy node: NodeID) { shownValues[node.index] = ValueSet() }

    /// Returns the event to record for a completed operation: `entry`, which reports the
    /// completion, with the new content of the reply in `message`.
    mutating func completion(
        _ entry: TimedEvent, of operation: ClientOperation, _ message: ClientMessage?
    ) -> RecordedEvent {
        // With keys, the meaning of a reply depends on its request.
        if let request = pendingRequests.removeValue(forKey: operation.number) {
            let answer = message?.reply.flatMap { reply in
                keyedAnswer(in: reply, to: request, from: operation.node)
            }
            return RecordedEvent(entry.event, at: entry.instant, keyedAnswer: answer)
        }

        var answer: Recording.Answer?
        if case .values(let values, _, _)? = message {
            // The reply to a read, if the parser has already turned its list into a compact set.
            let nodeIndex = operation.node.index
            let unseenValues = values.subtracting(shownValues[nodeIndex])
            answer = .values(markAsShown(unseenValues, byNodeAt: nodeIndex))
        } else if let reply = message?.reply {
            // A reply that is still plain JSON, which may be that of a read too.
            answer = self.answer(in: reply, to: operation)
        }
        return RecordedEvent(entry.event, at: entry.instant, answer: answer)
    }

    /// Returns the new values in `{"type":"read_ok","messages":[0,1]}` or, if the workload spreads
    /// no values, the number in `{"type":"read_ok","value":7}`. The reply to a broadcast shows the
    /// value that was broadcast.
    private mutating func answer(
        in reply: JSONObject, to operation: ClientOperation
    ) -> Recording.Answer? {
        // A reply about keys gets here only if its request is unknown, and then has no answer.
        if workload.hasKeys { return nil }
        if !workload.spreadsValues { return reply["value"]?.integer.map { .number($0) } }

        let values = workload.values(shownBy: reply, to: operation.action)
        let valueIDs = values.valueIDs(below: valueCount)
        return .values(markAsShown(valueIDs, byNodeAt: operation.node.index))
    }

    /// Marks the broadcast values among `values` as shown by the node, and returns those that the
    /// node had not shown before.
    private mutating func markAsShown(
        _ values: some Sequence<ValueID>, byNodeAt nodeIndex: Int
    ) -> [ValueID] {
        var newValues: [ValueID] = []
        for value in values where value.index < valueCount {
            let isNew = shownValues[nodeIndex].insert(value)
            if isNew { newValues.append(value) }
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

        let keptSightings = sightings.filter { sighting in
            // Keep every send. `isNew` means that the node has just assigned the offset.
            let isFromSend = sighting.isNew
            if isFromSend { return true }

            // Keep a polled message only if it lies beyond all earlier polls of this node and log.
            // Offsets start at 0, so -1 stands for a log that has not been polled.
            let highestOffset = highestPolledOffsets[node.index][sighting.key] ?? -1
            highestPolledOffsets[node.index][sighting.key] = max(highestOffset, sighting.offset)
            return sighting.offset > highestOffset
        }
        return keptSightings.isEmpty ? nil : .messages(keptSightings)
    }
}
