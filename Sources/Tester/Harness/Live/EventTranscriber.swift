import Checkers
package import Engine
import Maelstrom
import Workloads

/// Converts the notifications from a run of real nodes into the events of a recording.
package struct EventTranscriber: Sendable {
    private let workload: any MaelstromWorkload
    private let names: [String]
    /// The number of values that clients have broadcast.
    private var valueCount = 0
    /// The values that replies of each node have shown.
    private var shownValues: [ValueSet]
    /// The pending requests by operation number; only for workloads with keys.
    private var requests: [Int: JSONObject] = [:]
    /// The highest offsets that clients have polled from each node, by key.
    private var polledEnds: [[Int: Int]]
    /// The nodes that exited on their own and were not restarted.
    private var endedNodes = NodeSet()
    private var reader: MessageReader

    /// Creates the transcript of a new run, or of the finished run in the log at `path`.
    package init(_ plan: TestPlan, loggedAt path: String? = nil) {
        workload = plan.workload
        names = plan.nodeNames
        reader = path.map { MessageReader(plan, loggedAt: $0) } ?? MessageReader(plan)
        shownValues = Array(repeating: ValueSet(), count: plan.nodeNames.count)
        polledEnds = Array(repeating: [:], count: plan.nodeNames.count)
    }

    /// Returns the events to record; none if the notification does not affect the recording.
    package mutating func transcribe(_ news: ProcessRun.Notification) -> [RecordedEvent] {
        reader.read(news).compactMap { event($0.news, outcome: $0.outcome) }
    }

    private mutating func event(_ news: ProcessRun.Notification, outcome: MessageOutcome?)
        -> RecordedEvent?
    {
        switch news {
        case .event(let entry, let text, let message):
            var event = event(entry, message)
            event?.shortDescription = words(for: entry.event, text, message)
            event?.body = MessageBody(entry.event, text: text, message)
            event?.outcome = outcome
            event?.hasHiddenValues = !reader.hiddenValues.isEmpty
            event?.areOutcomesKnown = !reader.areValuesOpaque
            return event
        case .mistake(let mistake): return ending(mistake)
        case .counterexample, .withdrawn, .forwarded, .clientMessage: return nil
        }
    }

    /// Returns a summary of an event's message; nil for workloads whose messages are shown as
    /// values.
    private func words(
        for event: RunEvent, _ text: [UInt8]?, _ message: ClientMessage?
    ) -> String? {
        guard workload.valueKeys.isEmpty else { return nil }
        switch (event, message) {
        case (.invoked, .request(let body, _)?): return body.bodySummary
        case (.completed, .reply(let body, _)?) where !workload.hasKeys:
            return body.replySummary
        case (.sent, _):
            guard let text, let body = (try? JSONValue(parsing: text[...]))?.object else {
                return nil
            }
            return body["in_reply_to"] == nil ? body.bodySummary : body.replySummary
        default: return nil
        }
    }

    private mutating func event(
        _ entry: TimedEvent, _ message: ClientMessage?
    ) -> RecordedEvent? {
        var event = entry.event
        var answer: Recording.Answer?
        switch event {
        case .invoked(let operation):
            if case .broadcast = operation.action { valueCount += 1 }
            if workload.hasKeys, case .request(let body, _)? = message {
                requests[operation.number] = body
            }
        case .timedOut(let operation), .failed(let operation, _):
            requests[operation.number] = nil
        // The simulated network does not know that the node has exited.
        case .learned(let node, _, _) where endedNodes.contains(node): return nil
        case .completed(let operation):
            if let request = requests.removeValue(forKey: operation.number) {
                let answer = message?.reply.flatMap {
                    news(in: $0, to: request, of: operation.node)
                }
                return RecordedEvent(event, at: entry.instant, keyedAnswer: answer)
            }
            if case .values(let values, _, _)? = message {
                answer = .values(news(in: values, of: operation.node.index))
            } else {
                answer = message?.reply.flatMap { self.answer($0, to: operation) }
            }
        case .nodes(let nodes, let change):
            let changed = nodes.intersection(endedNodes.complement(nodeCount: names.count))
            if change == .killed || change == .restarted {
                for node in nodes { endedNodes.remove(node) }
            }
            if change == .killed { for node in nodes { shownValues[node.index] = ValueSet() } }
            // A node that has exited is already down, and cannot be paused.
            guard change != .restarted else { break }
            if changed.isEmpty { return nil }
            event = .nodes(changed, change)
        default: break
        }
        return RecordedEvent(event, at: entry.instant, answer: answer)
    }

    /// Returns the event for a node's exit; nil for other mistakes.
    private mutating func ending(_ mistake: Mistake) -> RecordedEvent? {
        guard mistake.kind == .ended, let nodeIndex = names.firstIndex(of: mistake.node) else {
            return nil
        }
        let node = NodeID(nodeIndex)
        if endedNodes.contains(node) { return nil }
        endedNodes.insert(node)
        return RecordedEvent(.nodes(NodeSet([node]), .killed), at: mistake.at)
    }

    private mutating func answer(
        _ reply: JSONObject, to operation: ClientOperation
    ) -> Recording.Answer? {
        if workload.hasKeys { return nil }
        guard !workload.valueKeys.isEmpty else {
            return reply["value"]?.integer.map { .number($0) }
        }
        let node = operation.node.index
        let values = workload.values(shownBy: reply, to: operation.action).valueIDs(
            below: valueCount)
        return .values(values.filter { shownValues[node].insert($0) })
    }

    /// Returns the broadcast values in `values` that the node has not shown before.
    private mutating func news(in values: ValueSet, of node: Int) -> [ValueID] {
        values.subtracting(shownValues[node]).filter {
            $0.index < valueCount && shownValues[node].insert($0)
        }
    }

    /// Returns the new content of a reply about keys. Messages that earlier polls of `node`
    /// returned are omitted, because a restarted client polls them all again.
    private mutating func news(
        in reply: JSONObject, to request: JSONObject, of node: NodeID
    ) -> KeyedAnswer? {
        let answer = workload.keyedAnswer(
            workload.historyValue(of: reply, to: request), to: request.type)
        guard case .messages(let sightings)? = answer else { return answer }
        let news = sightings.filter { sighting in
            if sighting.isNew { return true }
            let end = polledEnds[node.index][sighting.key] ?? -1
            polledEnds[node.index][sighting.key] = max(end, sighting.offset)
            return sighting.offset > end
        }
        return news.isEmpty ? nil : .messages(news)
    }
}

extension TestPlan {
    /// The recording of the run at its start.
    package var initialRecording: Recording {
        Recording(
            scenario: scenario, names: NodeNames(nodeNames, services: Services.addresses),
            hasTopology: workload.hasTopology, hasValues: !workload.valueKeys.isEmpty,
            hasKeys: workload.hasKeys)
    }
}
