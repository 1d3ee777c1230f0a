import Checkers
package import Engine
import Maelstrom
import Workloads

/// Converts the notifications from a run of real nodes into the events of a recording, which the
/// dashboard shows.
///
/// It adds each message's body and outcome, and turns a node's exit into a `killed` event. A reply
/// to a client becomes an *answer* with only its new content: if a node's reads return `[0, 1]` and
/// then `[0, 1, 2]`, the second answer is `[2]`.
///
/// The form of an answer depends on the workload:
///
/// - If it *spreads values* (broadcast, g-set), the answer is a list of values.
/// - If it *has keys* (logs, registers), the answer is a `KeyedAnswer`.
/// - Otherwise, the answer is the reply's number, if it has one, as with a counter.
package struct EventTranscriber: Sendable {
    private let workload: any MaelstromWorkload
    private let nodeNames: [String]
    /// The number of values that clients have broadcast.
    private var valueCount = 0
    /// The values that replies of each node have shown.
    private var shownValues: [ValueSet]
    /// The pending requests by operation number; only for workloads with keys.
    private var pendingRequests: [Int: JSONObject] = [:]
    /// The highest offsets that clients have polled from each node, by key.
    private var highestPolledOffsets: [[Int: Int]]
    /// The nodes that exited on their own, and that no fault has killed or restarted since.
    private var exitedNodes = NodeSet()
    private var reader: MessageReader

    /// Creates the transcript of a new run, or of the finished run in the log at `path`.
    package init(_ plan: TestPlan, loggedAt path: String? = nil) {
        workload = plan.workload
        nodeNames = plan.nodeNames
        reader = path.map { MessageReader(plan, loggedAt: $0) } ?? MessageReader(plan)
        shownValues = Array(repeating: ValueSet(), count: plan.nodeNames.count)
        highestPolledOffsets = Array(repeating: [:], count: plan.nodeNames.count)
    }

    /// Returns the events to record; none if the notification does not affect the recording.
    package mutating func transcribe(_ news: ProcessRun.Notification) -> [RecordedEvent] {
        reader.read(news).compactMap { recordedEvent(for: $0) }
    }

    // MARK: Events

    private mutating func recordedEvent(for reading: MessageReader.Reading) -> RecordedEvent? {
        switch reading.news {
        case .event(let entry, let text, let message):
            guard var event = convert(entry, message) else { return nil }
            event.shortDescription = summary(of: entry.event, text: text, message)
            event.body = MessageBody(entry.event, text: text, message)
            event.outcome = reading.outcome
            event.hasHiddenValues = !reader.hiddenValues.isEmpty
            event.areOutcomesKnown = !reader.areValuesOpaque
            return event
        case .mistake(let mistake):
            return exitEvent(for: mistake)
        case .counterexample, .withdrawn, .forwarded, .clientMessage:
            return nil
        }
    }

    /// Returns a summary of an event's message, such as `write "n" 3` or `error 20`; nil for
    /// workloads whose messages are shown as values.
    private func summary(of event: RunEvent, text: [UInt8]?, _ message: ClientMessage?) -> String? {
        if workload.spreadsValues { return nil }

        switch (event, message) {
        case (.invoked, .request(let body, _)?):
            return body.bodySummary
        case (.completed, .reply(let body, _)?) where !workload.hasKeys:
            return body.replySummary
        case (.sent, _):
            guard let text, let body = (try? JSONValue(parsing: text[...]))?.object else {
                return nil
            }
            return body["in_reply_to"] == nil ? body.bodySummary : body.replySummary
        default:
            return nil
        }
    }

    /// Updates the state, and returns the event with its answer; nil if the event concerns only
    /// nodes that have exited.
    private mutating func convert(_ entry: TimedEvent, _ message: ClientMessage?) -> RecordedEvent?
    {
        switch entry.event {
        case .invoked(let operation):
            if case .broadcast = operation.action { valueCount += 1 }
            if workload.hasKeys, case .request(let body, _)? = message {
                pendingRequests[operation.number] = body
            }
        case .timedOut(let operation), .failed(let operation, _):
            pendingRequests[operation.number] = nil
        case .completed(let operation):
            return completion(entry, of: operation, message)
        case .learned(let node, _, _) where exitedNodes.contains(node):
            // The simulated network does not know that the node has exited.
            return nil
        case .nodes(let nodes, let change):
            return faultEvent(change, of: nodes, at: entry.instant)
        default: break
        }
        return RecordedEvent(entry.event, at: entry.instant)
    }

    // MARK: Faults and exits

    /// Returns the event for a fault, without the nodes that it cannot affect; nil if none is left.
    private mutating func faultEvent(
        _ change: NodeChange, of nodes: NodeSet, at instant: Instant
    ) -> RecordedEvent? {
        // A node that has exited is already down, and cannot be paused.
        let notExited = nodes.intersection(exitedNodes.complement(nodeCount: nodeNames.count))

        switch change {
        case .restarted:
            // A restart affects all nodes, also those that have exited.
            for node in nodes { exitedNodes.remove(node) }
            return RecordedEvent(.nodes(nodes, change), at: instant)
        case .killed:
            // From now on, the nodes count as killed, and all values in their replies are new.
            for node in nodes {
                exitedNodes.remove(node)
                shownValues[node.index] = ValueSet()
            }
        default: break
        }

        if notExited.isEmpty { return nil }
        return RecordedEvent(.nodes(notExited, change), at: instant)
    }

    /// Returns the event for a node's exit; nil for other mistakes.
    private mutating func exitEvent(for mistake: Mistake) -> RecordedEvent? {
        guard mistake.kind == .ended, let nodeIndex = nodeNames.firstIndex(of: mistake.node) else {
            return nil
        }
        let node = NodeID(nodeIndex)
        if exitedNodes.contains(node) { return nil }

        exitedNodes.insert(node)
        return RecordedEvent(.nodes(NodeSet([node]), .killed), at: mistake.at)
    }

    // MARK: Answers

    /// Returns the event for a completed operation, with the new content of its reply.
    private mutating func completion(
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

extension TestPlan {
    /// The recording of the run at its start.
    package var initialRecording: Recording {
        Recording(
            scenario: scenario, names: NodeNames(nodeNames, services: Services.addresses),
            hasTopology: workload.hasTopology, hasValues: workload.spreadsValues,
            hasKeys: workload.hasKeys)
    }
}
