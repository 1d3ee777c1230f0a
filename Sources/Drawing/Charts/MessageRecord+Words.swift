package import Engine
import Text

/// A message as an arrow in a `SequenceDiagram`: the lifelines at its two ends, and its label.
///
/// A label consists of the message's *type*, such as `graft`, and its *payload*, the values that it
/// carries or names, such as `{17}`. Either may be missing. Widths are in terminal `columns`.
extension MessageRecord {
    /// True for a client's request and for the reply to it; false for a message between nodes,
    /// which is the only kind that has a `number`.
    var involvesClient: Bool { number == nil }

    package var sender: SequenceDiagram.Participant {
        if case .request = kind { .clients } else { .node(source) }
    }

    package var receiver: SequenceDiagram.Participant {
        if case .reply = kind { .clients } else { .node(destination) }
    }

    /// The words for anything but a plain delivery, such as `cut`; empty if there are none.
    package var remarks: [String] {
        var words: [String] =
            switch fate {
            case .inFlight, .delivered: []
            case .timedOut: ["timed out"]
            case .dropped(.cut): ["cut"]
            case .dropped(.down): ["node down"]
            case .dropped(.lost): [isDroppedByCommand ? "dropped" : "lost"]
            }
        if duplicateCount > 0 { words.append("duplicated") }
        if commandedDelay > .zero { words.append("delayed") }
        return words
    }

    /// Returns the label with the remarks: `{3-4} (lost)`.
    func caption(within columns: Int) -> String {
        let words = remarks + (fate == .inFlight ? ["in flight"] : [])
        return label(within: columns) + (words.isEmpty ? "" : " (\(words.joined(separator: ", ")))")
    }

    /// Returns the type and as many values as fit: `{3-4}`, `graft {17}`, `broadcast_ok`. The type
    /// itself is never shortened.
    package func label(within columns: Int) -> String {
        guard let type else { return payload(within: columns) }
        // Only the message of a real node has a JSON `body`.
        if let summary = body?.shortDescription {
            return Self.label(type: type, summary: summary, within: columns)
        }
        guard showsValues else { return type }

        let typeAndValues = "\(type) \(payload(within: columns - type.displayWidth - 1))"
        return typeAndValues.displayWidth <= columns ? typeAndValues : type
    }

    /// True if the label lists values after the type.
    private var showsValues: Bool {
        if case .reply = kind { return false }
        // In a message that carries the state of a computation, values are incidental.
        if content.purpose() == .computation { return false }
        return content.valueCount > 0 || !namedValues.isEmpty
    }

    /// The values that a control message mentions without carrying them, as `graft {17}` does.
    private var namedValues: [ValueID] { content.controlMessage?.namedValues ?? [] }

    /// Returns the label of a real node's message from the `summary` of its body. A label that is
    /// too long is cut and ends in an ellipsis or, if even that does not fit, is only the type.
    private static func label(type: String, summary: String, within columns: Int) -> String {
        let whole: String
        if summary.hasPrefix(type) {
            whole = summary
        } else if summary == "ok" {
            // A bare acknowledgement adds nothing to a type such as `broadcast_ok`.
            whole = type
        } else {
            whole = "\(type) \(summary)"
        }
        guard whole.displayWidth > columns else { return whole }

        let ellipsis = " …"
        let room = columns - ellipsis.displayWidth
        let start = whole.wrapped(to: room).first ?? type
        return start.displayWidth <= room ? start + ellipsis : type
    }

    /// The type of the message; nil for a simulated message that has nothing but values.
    private var type: String? {
        if let type = body?.type { return type }
        switch kind {
        case .message:
            guard let control = content.controlMessage else { return nil }
            // The protocol's own label, if it has one, is preferred to the bare verb.
            if let label = control.words?.label, !label.isEmpty { return label }
            return control.verb
        case .request(let operation): return operation.action.type
        case .reply where fate == .timedOut: return "no reply"
        case .reply(let operation, let failure):
            return failure == nil ? "\(operation.action.type)_ok" : "error"
        }
    }

    /// Returns the values that a control message names, or else those that the message carries.
    private func payload(within columns: Int) -> String {
        let named = namedValues
        if !named.isEmpty { return named.setNotation(within: columns) }
        return content.payload.text(within: columns)
    }
}

extension Message.Payload {
    /// Returns the values as a set, such as `{2-9}`. A node's whole set reads `all {0-9}`. A
    /// digest, which lists values without delivering them, reads `digest {0-9}`.
    package func text(within columns: Int) -> String {
        func prefixed(_ word: String, _ values: ValueSet) -> String {
            "\(word) \(values.ranges.setNotation(within: columns - word.displayWidth - 1))"
        }
        return switch self {
        case .one(let value): [value].setNotation()
        case .batch(let values), .difference(let values, _): values.setNotation(within: columns)
        case .all(let values): prefixed("all", values)
        case .digest(let values): prefixed("digest", values)
        }
    }
}

extension ClientOperation.Action {
    fileprivate var type: String {
        switch self {
        case .broadcast: "broadcast"
        case .read: "read"
        case .call: "call"
        }
    }
}

extension Instant {
    /// The seconds since the start, to the millisecond: `12.345`.
    package var timestamp: String { sinceStart.inSeconds.fixed(3) }
}
