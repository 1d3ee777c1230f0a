package import Engine
import Text

/// A message as an arrow in a `SequenceDiagram`: the lifelines at its two ends, and its label.
///
/// A label consists of the message's *type*, such as `graft`, and its *payload*, the values that it
/// carries or names, such as `{17}`. Either may be missing.
extension MessageRecord {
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
        if delay > .zero { words.append("delayed") }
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
        if let words = body?.words { return Self.label(type: type, words: words, within: columns) }

        // Replies, computations and messages without values show only their type.
        if case .reply = kind { return type }
        if content.purpose() == .computation { return type }
        guard content.valueCount > 0 || content.controlMessage?.named.isEmpty == false else {
            return type
        }

        let both = "\(type) \(payload(within: columns - type.columns - 1))"
        return both.columns <= columns ? both : type
    }

    /// Returns the label of a real node's message from the `words` that summarize its body. A label
    /// that is too long is cut, and ends in an ellipsis.
    private static func label(type: String, words: String, within columns: Int) -> String {
        let whole =
            if words.hasPrefix(type) { words } else if words == "ok" { type } else {
                "\(type) \(words)"
            }
        guard whole.columns > columns else { return whole }

        let start = whole.wrapped(to: columns - 2).first ?? type
        return start.columns + 2 <= columns ? "\(start) …" : type
    }

    /// The type of the message; nil for the plain gossip of simulated nodes.
    private var type: String? {
        if let type = body?.type { return type }
        switch kind {
        case .message:
            guard let control = content.controlMessage else { return nil }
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
        if let named = content.controlMessage?.named, !named.isEmpty {
            return named.setNotation(within: columns)
        }
        return content.payload.text(within: columns)
    }
}

extension Message.Payload {
    /// Returns the values as a set, such as `{2-9}`. A word marks a node's whole set, `all {0-9}`,
    /// and a digest, which only names its values.
    package func text(within columns: Int) -> String {
        func text(_ word: String, _ values: ValueSet) -> String {
            "\(word) \(values.ranges.setNotation(within: columns - word.columns - 1))"
        }
        return switch self {
        case .one(let value): [value].setNotation()
        case .batch(let values), .difference(let values, _): values.setNotation(within: columns)
        case .all(let values): text("all", values)
        case .digest(let values): text("digest", values)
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
