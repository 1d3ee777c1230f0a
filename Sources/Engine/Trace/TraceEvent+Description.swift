/// The description of an event in a trace: its name, and the members that a `TraceEventWriter`
/// gets.
extension TraceEvent {
    package var name: String {
        switch self {
        case .sent: "sent"
        case .delivered: "delivered"
        case .dropped: "dropped"
        case .duplicated: "duplicated"
        case .learned: "learned"
        case .believed: "believed"
        case .invoked: "invoked"
        case .completed: "completed"
        case .timedOut: "timed-out"
        case .failed: "failed"
        case .changed: "changed"
        case .cut(let links): links.isEmpty ? "healed" : "partitioned"
        case .impaired: "impaired"
        case .nodes(_, let change): change.rawValue
        case .entered: "entered"
        }
    }

    /// The kind under which a journal keeps the event.
    package var kind: Journal.Kind {
        switch self {
        case .sent, .delivered: .messages
        case .dropped, .duplicated: .losses
        case .learned, .believed: .learnings
        case .invoked, .completed, .timedOut, .failed: .operations
        case .changed: .changes
        case .cut, .impaired, .nodes, .entered: .faults
        }
    }

    /// Writes everything about the event except its name and its time.
    package func writeMembers(to writer: inout some TraceEventWriter) {
        switch self {
        case .sent(let message):
            writer.write("message", message.number)
            writer.write("from", message.source)
            writer.write("to", message.destination)
            message.content.writeMembers(to: &writer)
        case .delivered(let message), .duplicated(let message):
            message.writeReference(to: &writer)
        case .dropped(let message, let reason):
            message.writeReference(to: &writer)
            writer.write("reason", reason.rawValue)
        case .learned(let node, let value, let source):
            writer.write("node", node)
            writer.write("value", value.index)
            writer.write("from", source)
        case .believed(let node, let status, let other):
            writer.write("node", node)
            writer.write("claim", "\(status)")
            writer.write("about", other)
        case .invoked(let operation), .completed(let operation), .timedOut(let operation):
            operation.writeMembers(to: &writer)
        case .failed(let operation, let failure):
            operation.writeMembers(to: &writer)
            writer.write("outcome", failure.rawValue)
        case .changed(let change): writer.write("settings", change)
        case .cut(let links): if !links.isEmpty { writer.write("links", links) }
        case .impaired(let faults): writer.write("faults", faults)
        case .nodes(let nodes, _): writer.write("nodes", nodes)
        case .entered(let phase): writer.write("phase", phase.rawValue)
        }
    }

    /// Returns true if the event involves `node` or the whole cluster.
    package func concerns(_ node: NodeID) -> Bool {
        switch self {
        case .sent(let message), .delivered(let message), .dropped(let message, _),
            .duplicated(let message):
            message.source == node || message.destination == node
        case .learned(let learner, _, let source): learner == node || source == node
        case .believed(let believer, _, let other): believer == node || other == node
        case .invoked(let operation), .completed(let operation), .timedOut(let operation),
            .failed(let operation, _):
            operation.node == node
        case .nodes(let nodes, _): nodes.contains(node)
        case .changed, .cut, .impaired, .entered: true
        }
    }
}

extension ClientOperation {
    fileprivate func writeMembers(to writer: inout some TraceEventWriter) {
        writer.write("operation", number)
        writer.write("node", node)
        switch action {
        case .broadcast(let value):
            writer.write("action", "broadcast")
            writer.write("value", value.index)
        case .read:
            writer.write("action", "read")
            writer.write("value", nil as Int?)
        case .call(let argument):
            writer.write("action", "call")
            writer.write("value", Int(argument))
        }
    }
}

extension Message {
    /// Writes a reference to a message whose content an earlier event has written.
    fileprivate func writeReference(to writer: inout some TraceEventWriter) {
        writer.write("message", number)
        writer.write("from", source)
        writer.write("to", destination)
        writer.write("sent-at-us", Int(sentAt.microseconds))
    }
}

extension Message.Content {
    fileprivate func writeMembers(to writer: inout some TraceEventWriter) {
        writer.write("kind", kind.rawValue)

        switch payload {
        case .one(let value): writer.write("values", CollectionOfOne(value))
        case .all(let values): writer.write("values", values)
        case .batch(let values), .difference(let values, _): writer.write("values", values)
        case .digest: break
        }

        // The content's remaining fields, such as a protocol's control data, become members too.
        for (key, member) in members {
            switch member {
            // A flag, such as `repair` or `pull`, adds nothing to the kind and the other members.
            case .flag: break
            case .text(let text): writer.write(key, text)
            case .values(let values): writer.write(key, values)
            case .list(let values): writer.write(key, values)
            case .numbers(let numbers):
                writer.write(key, numbers.map(\.description).joined(separator: " "))
            }
        }
    }
}
