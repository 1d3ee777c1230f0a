package import Engine
import Text

/// The ends and the words of a message's arrow.
extension MessageRecord {
    package var sender: SequenceDiagram.Participant {
        if case .request = kind { .clients } else { .node(source) }
    }

    package var receiver: SequenceDiagram.Participant {
        if case .reply = kind { .clients } else { .node(destination) }
    }

    /// True if the message has arrived with values, all of which its receiver had.
    package var isRedundant: Bool {
        number != nil && fate == .delivered && !wasUseful && content.valueCount > 0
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

    /// Returns the label with the remarks: `{3 4} (lost)`.
    func caption(within columns: Int) -> String {
        let words = remarks + (fate == .inFlight ? ["in flight"] : [])
        return label(within: columns) + (words.isEmpty ? "" : " (\(words.joined(separator: ", ")))")
    }

    /// Returns the type and as many values as fit: `{3 4}`, `graft {17}`, `broadcast_ok`. The type
    /// itself is never shortened.
    package func label(within columns: Int) -> String {
        guard let type else { return payload(within: columns) }
        if let words = body?.words {
            let whole = words.hasPrefix(type) ? words : words == "ok" ? type : "\(type) \(words)"
            guard whole.columns > columns else { return whole }
            let start = whole.wrapped(to: columns - 2).first ?? type
            return start.columns + 2 <= columns ? "\(start) …" : type
        }
        if case .reply = kind { return type }
        if content.purpose() == .computation { return type }
        guard content.valueCount > 0 || content.controlMessage?.named.isEmpty == false else {
            return type
        }
        let both = "\(type) \(payload(within: columns - type.columns - 1))"
        return both.columns <= columns ? both : type
    }

    /// The type of the message; nil for the plain gossip of simulated nodes.
    private var type: String? {
        if let type = body?.type { return type }
        switch kind {
        case .message:
            let control = content.controlMessage
            return control?.words?.label.flatMap { $0.isEmpty ? nil : $0 } ?? control?.verb
        case .request(let operation): return operation.action.type
        case .reply where fate == .timedOut: return "no reply"
        case .reply(let operation, let failure):
            return failure == nil ? "\(operation.action.type)_ok" : "error"
        }
    }

    private func payload(within columns: Int) -> String {
        if let named = content.controlMessage?.named, !named.isEmpty {
            return named.braced(within: columns)
        }
        switch content.payload {
        case .all(let values): return "all \(values.count.grouped)"
        case .digest(let values): return "digest \(values.count.grouped)"
        case .one, .batch, .difference: return content.values.braced(within: columns)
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

extension [ValueID] {
    /// Returns as many values as fit, at least one, and the number of the others: `{3 4 +12}`.
    package func braced(within columns: Int) -> String {
        var text = "{"
        for (index, value) in enumerated() {
            let next = (index > 0 ? " " : "") + value.description
            let rest = index == count - 1 ? 0 : " +\(count - index - 1)".count
            if index > 0, text.count + next.count + rest + 1 > columns {
                return "\(text) +\(count - index)}"
            }
            text += next
        }
        return text + "}"
    }
}

extension Instant {
    /// The seconds since the start, to the millisecond: `12.345`.
    package var timestamp: String { sinceStart.inSeconds.fixed(3) }
}
