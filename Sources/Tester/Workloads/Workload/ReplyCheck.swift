package import Checkers
package import JSON

/// The meaning of a reply for its client, which `MaelstromWorkload.check(_:to:)` finds out.
///
/// A malformed reply gets a remark for the node's author, such as
/// `answered read with a reply without 'messages'`.
package enum ReplyCheck: Sendable {
    case ok
    /// The node replied with an error. `isDefinite` is true if its code rules out any effect.
    case error(isDefinite: Bool)
    /// The reply has the wrong type or the wrong fields, so the client cannot use it.
    case malformed(ReplyMistake)
}

extension MaelstromWorkload {
    /// Checks the reply to a request of `type` as Maelstrom does: it must have exactly the
    /// fields of its type.
    package func check(_ reply: JSONObject, to type: String) -> ReplyCheck {
        if reply["type"] == "error" {
            guard let code = reply["code"]?.integer else { return .error(isDefinite: false) }
            return .error(isDefinite: definiteErrorCodes.contains(code))
        }
        let schema = ReplySchema(requestType: type, fields: replyFieldsByType[type] ?? [])
        if let mistake = schema.firstMistake(in: reply) { return .malformed(mistake) }
        return .ok
    }
}

/// Maelstrom's definite error codes, which mean that the operation did not take effect.
private let definiteErrorCodes: Set = [1, 10, 11, 12, 14, 20, 21, 22, 30]

/// The type and the fields that the reply to one type of request must have.
private struct ReplySchema {
    private static let commonNames = ["type", "in_reply_to", "msg_id"]

    let requestType: String
    let fields: [MaelstromWorkload.ReplyField]

    private var replyType: String { "\(requestType)_ok" }

    func firstMistake(in reply: JSONObject) -> ReplyMistake? {
        guard reply["type"] == .string(replyType) else {
            let found = (reply["type"] ?? .null).summary
            return ReplyMistake(
                "answered \(requestType) with the type \(found)",
                advice: "The type of the reply must be \"\(replyType)\".")
        }
        if let id = reply["msg_id"], !id.isWholeNumber {
            return wrongKind(of: id, in: (name: "msg_id", kind: .integer))
        }
        for field in fields {
            if let mistake = mistake(in: field, of: reply) { return mistake }
        }
        return extraField(in: reply)
    }

    private func mistake(
        in field: MaelstromWorkload.ReplyField, of reply: JSONObject
    ) -> ReplyMistake? {
        guard let value = reply[field.name] else {
            return ReplyMistake(
                "answered \(requestType) with a reply without '\(field.name)'",
                advice: advice(on: field))
        }
        // For the messages of a Kafka `poll`, two particular mistakes have remarks of their own.
        // They come first, because the general check of elements would also find them.
        if case .messages = field.kind, let mistake = Self.missingOffsets(in: value) {
            return mistake
        }
        if let element = field.kind.firstWrongElement(in: value) {
            return ReplyMistake(
                "answered \(requestType) with a reply in which '\(field.name)' has \(element.text)",
                advice: element.advice)
        }
        return field.kind.accepts(value) ? nil : wrongKind(of: value, in: field)
    }

    private func wrongKind(
        of value: JSONValue, in field: MaelstromWorkload.ReplyField
    ) -> ReplyMistake {
        ReplyMistake(
            "answered \(requestType) with a reply in which '\(field.name)' is \(value.summary)",
            advice: advice(on: field))
    }

    /// Returns advice such as `In read_ok, 'messages' must be a list.`
    private func advice(on field: MaelstromWorkload.ReplyField) -> String {
        "In \(replyType), '\(field.name)' must be \(field.kind.requirement)."
    }

    private func extraField(in reply: JSONObject) -> ReplyMistake? {
        let names = fields.map(\.name)
        let allowedNames = Self.commonNames + names
        guard let extra = reply.members.first(where: { !allowedNames.contains($0.key) }) else {
            return nil
        }

        let extraName = JSONValue.string(extra.key).summary
        let expected = (["type", "in_reply_to"] + names).joined(separator: ", ")
        return ReplyMistake(
            "answered \(requestType) with an unexpected field: \(extraName)",
            advice: "\(replyType) has only \(expected). Make a new body for the reply, and "
                + "do not send the request's fields back.")
    }

    /// Returns a remark if a list in the reply to `poll` does not begin with a proper offset. Each
    /// key must have a list of pairs `[offset, message]`:
    ///
    ///     {"7": [[0, 3]]}       right, so the result is nil
    ///     {"7": [["0", 3]]}     the first offset is not a whole number
    ///     {"7": [3, 8]}         the first message is not in a pair
    private static func missingOffsets(in value: JSONValue) -> ReplyMistake? {
        for list in value.object?.members ?? [] {
            let key = JSONValue.string(list.key)
            let messages = list.value.arrayOrEmpty

            let firstPair = messages.first { !$0.arrayOrEmpty.isEmpty }
            if let offset = firstPair?.arrayOrEmpty.first, !offset.isWholeNumber {
                return ReplyMistake(
                    "answered poll with the offset \(offset.summary)",
                    advice: "Offsets must be whole numbers: {\(key): [[0, message], …]}.")
            }

            if let first = messages.first, first.arrayOrEmpty.isEmpty {
                let ellipsis = messages.count > 1 ? ", …" : ""
                return ReplyMistake(
                    "answered poll with messages without their offsets: "
                        + "{\(key): [\(first)\(ellipsis)]}",
                    advice: "Each message must be a pair [offset, message]: "
                        + "{\(key): [[0, \(first)], …]}.")
            }
        }
        return nil
    }
}
