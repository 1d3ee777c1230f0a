package import Engine
import Maelstrom
import Workloads

/// Finds the values and the outcome of each message between real nodes, such as "useful" or
/// "redundant".
///
/// The report, `explain` and the dashboard all read a run through this type, so that they agree.
///
/// A run in progress finds the values only under known JSON keys, such as `messages`. After the
/// run, a search may find them in other fields. A `FieldDecoder` then rewrites the events with the
/// values in those fields.
///
/// A real node cannot be inspected, but it *shows* that it has a value by sending it, or by listing
/// it in a reply. A value is *hidden* if a node shows it although no client or message seemed to
/// give it to that node, for example because messages carry it under an unknown key.
package struct MessageReader: Sendable {
    /// A notification. If it is about the delivery of a message, it comes with the outcome.
    package typealias Reading = (notification: ProcessRun.Notification, outcome: MessageOutcome?)

    private(set) var audit: TrafficAudit
    private(set) var stopwatch: PropagationTimes.Stopwatch
    package private(set) var hiddenValues = ValueSet()

    private let nodeNames: [String]
    /// The known keys for values; empty if the workload has no values to spread.
    private let valueKeys: Set<String>
    /// Nil unless a search has found the values in other fields.
    private var decoder: FieldDecoder?
    /// The values that clients or messages have given to each node. A crash does not clear them.
    private var givenValues: [ValueSet]

    /// Creates a reader. Without `fields`, it takes the values of each message from its event.
    init(_ plan: TestPlan, fields: [String] = []) {
        audit = TrafficAudit(plan)
        stopwatch = PropagationTimes.Stopwatch(nodeCount: plan.nodeNames.count)
        nodeNames = plan.nodeNames
        // The plan may have keys from `--value-keys`, even if the workload has no values.
        valueKeys = plan.workload.spreadsValues ? plan.valueKeys : []
        decoder = fields.isEmpty ? nil : FieldDecoder(fields, nodeNames: plan.nodeNames)
        givenValues = Array(repeating: ValueSet(), count: plan.addresses.count)
    }

    /// True if the values in messages cannot be read, so that no outcome is known. One hidden value
    /// does not prove this: a JSON library that omits `"message":0` hides only the value 0.
    var areValuesOpaque: Bool { hiddenValues.count > 1 }

    /// True if some kind of message carries values, and these explain what the nodes have shown.
    var explainsShownValues: Bool {
        !areValuesOpaque && audit.kinds.contains(where: \.spreadsValues)
    }

    /// Returns true if some message may have carried `value` unnoticed.
    package func mayHideValue(_ value: ValueID) -> Bool {
        areValuesOpaque || hiddenValues.contains(value)
    }

    /// Reads the next notification, and returns it with its outcome. The `decoder`, if there is
    /// one, may drop it, or add a notification for each value that a node learns.
    @discardableResult
    package mutating func read(_ notification: ProcessRun.Notification) -> [Reading] {
        guard !valueKeys.isEmpty else { return [(notification, outcome: nil)] }

        let decoded = decoder?.decode(notification) ?? [notification]
        return decoded.map { (notification: $0, outcome: record($0)) }
    }

    private mutating func record(_ notification: ProcessRun.Notification) -> MessageOutcome? {
        switch notification {
        case .forwarded(let request):
            // A node has passed on a client's request, such as `{"type":"broadcast","message":3}`.
            // That gives the value 3 to the receiver.
            if let value = request.body.addedValue,
                let nodeIndex = nodeNames.firstIndex(of: request.receiver)
            {
                _ = givenValues[nodeIndex].insert(value)
            }
            return nil
        case .event(let entry, let text, _):
            return areValuesOpaque ? nil : recordEvent(entry, text: text)
        default:
            return nil
        }
    }

    private mutating func recordEvent(_ entry: TimedEvent, text: [UInt8]?) -> MessageOutcome? {
        switch entry.event {
        // Messages between nodes.
        case .sent(let message):
            let transfer = TrafficAudit.Transfer(
                link: TrafficAudit.Link(source: message.source, destination: message.destination),
                heading: MessageHeading(text ?? [], valueKeys: valueKeys),
                values: message.content.values, sentAt: entry.instant)
            audit.recordSend(transfer, number: message.number)
        case .delivered(let message):
            return audit.recordDelivery(message.number, at: entry.instant)
        case .duplicated(let message):
            audit.recordDuplicate(message.number)
        case .dropped(let message, _):
            audit.recordDrop(message.number)

        // The values that nodes get and lose.
        case .invoked(let operation):
            if case .broadcast(let value) = operation.action {
                _ = givenValues[operation.node.index].insert(value)
            }
        case .learned(let node, let value, from: .some):
            _ = givenValues[node.index].insert(value)
            stopwatch.recordDelivery(of: value, to: node, time: entry.instant)
        case .learned(let node, let value, from: nil):
            // The value has no sender: it is from a client, or the node has just shown it.
            let isHidden = !givenValues[node.index].contains(value)
            if isHidden { _ = hiddenValues.insert(value) }
            audit.recordLocalValue(value, to: node, at: entry.instant)
            stopwatch.recordLocalValue(value, at: node, time: entry.instant)
        case .nodes(let nodes, .killed):
            for node in nodes { audit.recordCrash(node) }

        default: break
        }
        return nil
    }
}
