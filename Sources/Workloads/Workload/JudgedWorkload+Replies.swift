public import Histories
public import Maelstrom

/// The meaning of a reply for its client.
public enum ReplyCheck: Sendable {
    /// The reply is as it must be.
    case ok
    /// The node replied with an error. `isDefinite` is true if the operation did not take place.
    case error(isDefinite: Bool)
    /// The reply has the wrong type or the wrong fields, so the client cannot use it.
    case malformed(Remark)
}

/// The errors that mean that an operation did not take place, by Maelstrom's numbers.
private let definiteErrors: Set = [1, 10, 11, 12, 14, 20, 21, 22, 30]

extension JudgedWorkload {
    /// Checks the reply to a request of this type as Maelstrom does: it must have exactly the
    /// fields of its type.
    public func check(_ reply: JSONObject, to type: String) -> ReplyCheck {
        if reply["type"] == "error" {
            let code = reply["code"]?.integer ?? -1
            return .error(isDefinite: definiteErrors.contains(code))
        }
        let replyType = "\(type)_ok"
        guard reply["type"] == .string(replyType) else {
            let found = (reply["type"] ?? .null).summary
            return .malformed(
                Remark(
                    "answered \(type) with the type \(found)",
                    advice: "The type of the reply must be \"\(replyType)\"."))
        }
        let common = ["type", "in_reply_to", "msg_id"]
        let replyFields = replies[type] ?? []
        let names = replyFields.map(\.name)
        let wrong = { (name: String, expected: String, value: JSONValue?) in
            let mistake = value.map { "in which '\(name)' is \($0.summary)" } ?? "without '\(name)'"
            return Remark(
                "answered \(type) with a reply \(mistake)",
                advice: "In \(replyType), '\(name)' must be \(expected).")
        }
        if let id = reply["msg_id"], !id.isWholeNumber {
            return .malformed(wrong("msg_id", "a whole number", id))
        }
        for (name, kind) in replyFields {
            guard let value = reply[name] else {
                return .malformed(wrong(name, kind.text, nil))
            }
            if case .messages = kind, let remark = Self.missingOffsets(in: value) {
                return .malformed(remark)
            }
            if !kind.accepts(value) { return .malformed(wrong(name, kind.text, value)) }
        }
        if let extra = reply.members.first(where: { !(common + names).contains($0.key) }) {
            let fields = (["type", "in_reply_to"] + names).joined(separator: ", ")
            let key = JSONValue.string(extra.key).summary
            return .malformed(
                Remark(
                    "answered \(type) with a field too many: \(key)",
                    advice: "\(replyType) has only \(fields). Make a new body for the reply, and "
                        + "do not send the request's fields back."))
        }
        return .ok
    }

    /// Returns a remark if messages have no offsets; nil if they have, or if there are none.
    private static func missingOffsets(in value: JSONValue) -> Remark? {
        for list in value.object?.members ?? [] {
            let key = JSONValue.string(list.key)
            if let offset = list.value.list.lazy.compactMap(\.list.first).first,
                !offset.isWholeNumber
            {
                return Remark(
                    "answered poll with the offset \(offset.summary)",
                    advice: "Offsets must be whole numbers: {\(key): [[0, message], …]}.")
            }
            guard let first = list.value.list.first, first.list.isEmpty else { continue }
            return Remark(
                "answered poll with messages without their offsets: "
                    + "{\(key): [\(first)\(list.value.list.count > 1 ? ", …" : "")]}",
                advice:
                    "Each message must be a pair [offset, message]: {\(key): [[0, \(first)], …]}.")
        }
        return nil
    }
}

extension FieldKind {
    fileprivate var text: String {
        switch self {
        case .anything: "there"
        case .integer: "a whole number"
        case .list: "a list"
        case .steps: "a list of steps such as [\"r\", 7, null]"
        case .messages: "an object with lists such as {\"7\": [[offset, message]]}"
        case .offsets: "an object with offsets such as {\"7\": 12}"
        }
    }

    fileprivate func accepts(_ value: JSONValue) -> Bool {
        switch (self, value) {
        case (.anything, _), (.list, .array), (.list, .null): true
        case (.integer, _): value.isWholeNumber
        case (.steps, .array(let steps)): steps.allSatisfy(\.isStep)
        case (.messages, _): PolledMessages(value) != nil
        case (.offsets, .object(let offsets)):
            offsets.members.allSatisfy { $0.value.isWholeNumber }
        default: false
        }
    }
}
