import Engine
import Maelstrom
import Workloads

/// The audit of a run in progress, which knows only the values under the plan's `valueKeys`.
struct LiveAudit: Sendable {
    private(set) var audit: TrafficAudit
    /// True if a node has shown a value that neither a client nor a message seemed to give it.
    private(set) var hasHiddenValues = false

    private let names: [String]
    private let valueKeys: Set<String>
    /// The values that each node was given, even before a crash.
    private var given: [ValueSet]

    /// Creates the audit of a new run; nil if its workload spreads no values.
    init?(_ plan: TestPlan) {
        guard !plan.workload.valueKeys.isEmpty else { return nil }
        audit = TrafficAudit(plan)
        names = plan.names
        valueKeys = plan.valueKeys
        given = Array(repeating: ValueSet(), count: plan.addresses.count)
    }

    /// True if the messages have values, and these explain all that the nodes have shown.
    var isReliable: Bool { !hasHiddenValues && audit.kinds.contains(where: \.spreadsValues) }

    /// Adds a notification. If it is about the delivery of a message, returns that message's
    /// outcome.
    @discardableResult
    mutating func record(_ news: ProcessRun.Notification) -> MessageOutcome? {
        if case .forwarded(let request) = news, let value = request.body.addedValue,
            let node = names.firstIndex(of: request.receiver)
        {
            _ = given[node].insert(value)
        }
        guard case .event(let entry, let text, _) = news, !hasHiddenValues else { return nil }

        switch entry.event {
        case .sent(let message):
            let transfer = TrafficAudit.Transfer(
                link: TrafficAudit.Link(source: message.source, destination: message.destination),
                heading: MessageHeading(text ?? [], valueKeys: valueKeys),
                values: message.content.values, sentAt: entry.instant)
            audit.send(transfer, number: message.number)
        case .delivered(let message): return audit.deliver(message.number, at: entry.instant)
        case .duplicated(let message): audit.duplicate(message.number)
        case .dropped(let message, _): audit.drop(message.number)
        case .nodes(let nodes, .killed): for node in nodes { audit.kill(node) }
        case .invoked(let operation):
            guard case .broadcast(let value) = operation.action else { break }
            _ = given[operation.node.index].insert(value)
        case .learned(let node, let value, from: _?): _ = given[node.index].insert(value)
        case .learned(let node, let value, from: nil):
            hasHiddenValues = !given[node.index].contains(value)
            audit.give(value, to: node)
        default: break
        }
        return nil
    }
}
