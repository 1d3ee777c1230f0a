import Checkers
package import Engine
import Maelstrom
import Workloads

/// Converts the notifications from a run of real nodes into the events of a recording, which the
/// dashboard shows.
///
/// It adds each message's body and outcome, such as "redundant", and reduces each reply to a client
/// to an answer (see `AnswerTranscriber`).
///
/// A node's program may exit on its own. The run reports that as a `Mistake`, and the recording
/// shows it as a kill.
package struct EventTranscriber: Sendable {
    private let workload: any MaelstromWorkload
    private let nodeNames: [String]
    private var answers: AnswerTranscriber
    /// The nodes that have exited. The simulated network takes them for running, so its events
    /// about them must be filtered. A node leaves the set when a fault kills or restarts it.
    private var exitedNodes = NodeSet()
    private var reader: MessageReader

    /// Creates the transcript of a new run, or of the finished run in the log at `path`.
    package init(_ plan: TestPlan, loggedAt path: String? = nil) {
        workload = plan.workload
        nodeNames = plan.nodeNames
        reader = path.map { MessageReader(plan, loggedAt: $0) } ?? MessageReader(plan)
        answers = AnswerTranscriber(workload: plan.workload, nodeCount: plan.nodeNames.count)
    }

    /// Returns the events to record; none if the notification does not affect the recording.
    package mutating func transcribe(_ notification: ProcessRun.Notification) -> [RecordedEvent] {
        // The reader may drop the notification, or add one for each value that a node learns.
        reader.read(notification).compactMap { reading in
            recordedEvent(for: reading.notification, outcome: reading.outcome)
        }
    }

    // MARK: Events

    private mutating func recordedEvent(
        for notification: ProcessRun.Notification, outcome: MessageOutcome?
    ) -> RecordedEvent? {
        switch notification {
        case .event(let entry, let text, let message):
            guard var event = basicEvent(for: entry, message) else { return nil }
            event.shortDescription = summary(of: entry.event, text: text, message)
            event.body = MessageBody(entry.event, text: text, message)
            event.outcome = outcome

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
    /// workloads such as broadcast, whose messages are shown as the values that they carry.
    private func summary(of event: TraceEvent, text: [UInt8]?, _ message: ClientMessage?) -> String?
    {
        if workload.spreadsValues { return nil }

        switch (event, message) {
        case (.invoked, .request(let body, _)?):
            return body.bodySummary
        case (.completed, .reply(let body, _)?) where !workload.hasKeys:
            // With keys, as in logs and registers, the event's answer has the reply's content.
            return body.replySummary
        case (.sent, _):
            guard let text, let body = (try? JSONValue(parsing: text[...]))?.object else {
                return nil
            }
            let isReply = body["in_reply_to"] != nil
            return isReply ? body.replySummary : body.bodySummary
        default:
            return nil
        }
    }

    /// Updates the state, and returns the event with its answer, but without the details of its
    /// message; nil if the event concerns only nodes that have exited.
    private mutating func basicEvent(
        for entry: TimedEvent, _ message: ClientMessage?
    ) -> RecordedEvent? {
        switch entry.event {
        case .invoked(let operation):
            answers.begin(operation, message)
        case .timedOut(let operation), .failed(let operation, _):
            answers.abandon(operation)
        case .completed(let operation):
            return answers.completion(entry, of: operation, message)
        case .learned(let node, _, _) where exitedNodes.contains(node):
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
        // A node that has exited is already down, so it cannot be killed, paused or resumed.
        let notExited = nodes.intersection(exitedNodes.complement(nodeCount: nodeNames.count))

        switch change {
        case .restarted:
            for node in nodes { exitedNodes.remove(node) }
            return RecordedEvent(.nodes(nodes, change), at: instant)
        case .killed:
            // The network now knows that these nodes are down, so they leave `exitedNodes`.
            // A killed node may lose its values, so all values in its next reply count as new.
            for node in nodes {
                exitedNodes.remove(node)
                answers.forgetValues(shownBy: node)
            }
        case .paused, .resumed: break
        }

        if notExited.isEmpty { return nil }
        return RecordedEvent(.nodes(notExited, change), at: instant)
    }

    /// Returns the event for a node's exit; nil for other mistakes, and for a known exit.
    private mutating func exitEvent(for mistake: Mistake) -> RecordedEvent? {
        let isExit = mistake.kind == .ended
        guard isExit, let nodeIndex = nodeNames.firstIndex(of: mistake.node) else {
            return nil
        }
        let node = NodeID(nodeIndex)
        if exitedNodes.contains(node) { return nil }

        exitedNodes.insert(node)
        return RecordedEvent(.nodes(NodeSet([node]), .killed), at: mistake.at)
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
