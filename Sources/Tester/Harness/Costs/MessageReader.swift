package import Engine
import Maelstrom
import Workloads

/// Finds the values and the outcome of each message between real nodes.
///
/// The report, `explain` and the dashboard all read a run through this type, so that they agree. A
/// run in progress knows only the values under the plan's `valueKeys`. A finished run may also know
/// the fields that `ValueFlow` has inferred.
package struct MessageReader: Sendable {
    /// A notification. If it is about the delivery of a message, it comes with the outcome.
    package typealias Reading = (news: ProcessRun.Notification, outcome: MessageOutcome?)

    private(set) var audit: TrafficAudit
    /// The values that a node has shown although no client or message seemed to give them to it.
    package private(set) var hiddenValues = ValueSet()

    private let names: [String]
    /// Empty if the workload spreads no values.
    private let valueKeys: Set<String>
    private var decoder: FieldDecoder?
    /// The values that each node was given, even before a crash.
    private var given: [ValueSet]

    /// Creates the reader of a run whose values are in `fields` or, without any, in its events.
    init(_ plan: TestPlan, fields: [String] = []) {
        audit = TrafficAudit(plan)
        names = plan.nodeNames
        valueKeys = plan.workload.valueKeys.isEmpty ? [] : plan.valueKeys
        decoder = fields.isEmpty ? nil : FieldDecoder(fields, nodeNames: plan.nodeNames)
        given = Array(repeating: ValueSet(), count: plan.addresses.count)
    }

    /// True if the messages hide their values. A single value does not count, because some JSON
    /// libraries omit the number 0.
    var areValuesOpaque: Bool { hiddenValues.count > 1 }

    /// True if the messages have values, and these explain what the nodes have shown.
    var explainsShownValues: Bool {
        !areValuesOpaque && audit.kinds.contains(where: \.spreadsValues)
    }

    /// Returns true if the messages that seem to carry `value` may not be all that do.
    package func mayHideValue(_ value: ValueID) -> Bool {
        areValuesOpaque || hiddenValues.contains(value)
    }

    /// Reads the next notification, and returns those that take its place.
    @discardableResult
    package mutating func read(_ news: ProcessRun.Notification) -> [Reading] {
        guard !valueKeys.isEmpty else { return [(news, nil)] }
        let decoded = decoder?.decode(news) ?? [news]
        return decoded.map { ($0, record($0)) }
    }

    private mutating func record(_ news: ProcessRun.Notification) -> MessageOutcome? {
        if case .forwarded(let request) = news, let value = request.body.addedValue,
            let node = names.firstIndex(of: request.receiver)
        {
            _ = given[node].insert(value)
        }
        guard case .event(let entry, let text, _) = news, !areValuesOpaque else { return nil }

        switch entry.event {
        case .sent(let message):
            let transfer = TrafficAudit.Transfer(
                link: TrafficAudit.Link(source: message.source, destination: message.destination),
                heading: MessageHeading(text ?? [], valueKeys: valueKeys),
                values: message.content.values, sentAt: entry.instant)
            audit.recordSend(transfer, number: message.number)
        case .delivered(let message): return audit.recordDelivery(message.number, at: entry.instant)
        case .duplicated(let message): audit.recordDuplicate(message.number)
        case .dropped(let message, _): audit.recordDrop(message.number)
        case .nodes(let nodes, .killed): for node in nodes { audit.recordCrash(node) }
        case .invoked(let operation):
            guard case .broadcast(let value) = operation.action else { break }
            _ = given[operation.node.index].insert(value)
        case .learned(let node, let value, from: _?): _ = given[node.index].insert(value)
        case .learned(let node, let value, from: nil):
            if !given[node.index].contains(value) { _ = hiddenValues.insert(value) }
            audit.recordLocalValue(value, to: node, at: entry.instant)
        default: break
        }
        return nil
    }
}
