package import Engine
import Maelstrom
import Workloads

/// Finds the values and the outcome of each message between real nodes, such as "useful" or
/// "redundant".
///
/// The report, `explain` and the dashboard all read a run through this type, so that they agree. A
/// run in progress knows only the values under the plan's `valueKeys`. A finished run may also know
/// the fields that `ValueFlow` has inferred, such as `gossip.seen`; a `FieldDecoder` then rewrites
/// the events with the values in those fields.
///
/// A real node cannot be inspected, but it *shows* that it has a value by sending it, or by listing
/// it in a reply. A value is *hidden* if a node shows it although no client or message seemed to
/// give it to that node, for example because messages carry it under an unknown key.
package struct MessageReader: Sendable {
    /// A notification. If it is about the delivery of a message, it comes with the outcome.
    package typealias Reading = (news: ProcessRun.Notification, outcome: MessageOutcome?)

    private(set) var audit: TrafficAudit
    /// The values that are hidden at some node.
    package private(set) var hiddenValues = ValueSet()

    private let nodeNames: [String]
    /// Empty if the workload spreads no values.
    private let valueKeys: Set<String>
    /// Nil unless the values are in inferred fields.
    private var decoder: FieldDecoder?
    /// The values that each node was given, even before a crash.
    private var givenValues: [ValueSet]

    /// Creates the reader of a run whose values are in `fields` or, without any, in its events.
    init(_ plan: TestPlan, fields: [String] = []) {
        audit = TrafficAudit(plan)
        nodeNames = plan.nodeNames
        // The plan may have keys from `--value-keys`, even if the workload has no values.
        valueKeys = plan.workload.spreadsValues ? plan.valueKeys : []
        decoder = fields.isEmpty ? nil : FieldDecoder(fields, nodeNames: plan.nodeNames)
        givenValues = Array(repeating: ValueSet(), count: plan.addresses.count)
    }

    /// True if the messages hide their values. One hidden value is not enough: some JSON libraries
    /// omit the number 0, which hides just that value.
    var areValuesOpaque: Bool { hiddenValues.count > 1 }

    /// True if the messages have values, and these explain what the nodes have shown.
    var explainsShownValues: Bool {
        !areValuesOpaque && audit.kinds.contains(where: \.spreadsValues)
    }

    /// Returns true if the messages that seem to carry `value` may not be all that do.
    package func mayHideValue(_ value: ValueID) -> Bool {
        areValuesOpaque || hiddenValues.contains(value)
    }

    /// Reads the next notification, and returns it with its outcome. The `decoder`, if there is
    /// one, may drop it, or add a notification for each value that a node learns.
    @discardableResult
    package mutating func read(_ news: ProcessRun.Notification) -> [Reading] {
        guard !valueKeys.isEmpty else { return [(news, nil)] }

        let decoded = decoder?.decode(news) ?? [news]
        return decoded.map { notification in (news: notification, outcome: record(notification)) }
    }

    /// Returns the outcome of a message if `news` reports its delivery.
    private mutating func record(_ news: ProcessRun.Notification) -> MessageOutcome? {
        switch news {
        case .forwarded(let request):
            // A node has passed a client's request on, which gives its value to the receiver.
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

    /// Records an event, with the JSON `text` of its message. Returns the outcome of a delivery.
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
            // A message has brought the value.
            _ = givenValues[node.index].insert(value)
        case .learned(let node, let value, from: nil):
            // The value has no sender: it is from a client, or the node has just shown it.
            if !givenValues[node.index].contains(value) { _ = hiddenValues.insert(value) }
            audit.recordLocalValue(value, to: node, at: entry.instant)
        case .nodes(let nodes, .killed):
            for node in nodes { audit.recordCrash(node) }

        default: break
        }
        return nil
    }
}
