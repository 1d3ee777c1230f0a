package import Checkers
package import JSON

/// The meaning of a reply for its client, which `MaelstromWorkload.check(_:to:)` finds out.
///
/// A malformed reply gets a remark for the node's author, such as
/// `answered read with a reply without 'messages'`.
package enum ReplyCheck: Sendable {
    /// The reply is well-formed.
    case ok
    /// The node replied with an error. `isDefinite` is true if the operation did not take effect.
    case error(isDefinite: Bool)
    /// The reply has the wrong type or the wrong fields, so the client cannot use it.
    case malformed(ReplyMistake)
}

extension MaelstromWorkload {
    /// Checks the reply to a request of `type` as Maelstrom does: it must have exactly the
    /// fields of its type.
    package func check(_ reply: JSONObject, to type: String) -> ReplyCheck {
        if reply["type"] == "error" {
            let code = reply["code"]?.integer ?? -1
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
    /// The fields that any reply may have.
    private static let commonNames = ["type", "in_reply_to", "msg_id"]

    let requestType: String
    let fields: [MaelstromWorkload.ReplyField]

    private var replyType: String { "\(requestType)_ok" }

    /// Looks for a wrong type, a wrong `msg_id`, a missing or wrong field, and an extra field, in
    /// this order.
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

    /// Returns a remark if a key's list in the reply to Kafka's `poll` begins without integer
    /// offsets; otherwise nil.
    ///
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

/// A kind of value in a reply.
package enum FieldKind: Sendable {
    case anything
    case integer
    /// A list, or null for an empty list.
    case list
    /// The steps of a transaction: a list of lists with a name, a key and a value.
    case steps
    /// An object with a list of messages for each key, each with its offset before it.
    case messages
    /// An object with an integer for each key.
    case offsets

    /// The end of the sentence "The field must be …".
    fileprivate var requirement: String {
        switch self {
        case .anything: "present"
        case .integer: "a whole number"
        case .list: "a list"
        case .steps: "a list of steps such as [\"r\", 7, null]"
        case .messages: "an object with lists such as {\"7\": [[offset, message]]}"
        case .offsets: "an object with offsets such as {\"7\": 12}"
        }
    }

    /// Returns true if the value is of this kind, apart from its elements.
    fileprivate func accepts(_ value: JSONValue) -> Bool {
        switch (self, value) {
        case (.anything, _), (.list, .array), (.list, .null), (.steps, .array): true
        case (.messages, .object), (.offsets, .object): true
        case (.integer, _): value.isWholeNumber
        default: false
        }
    }

    /// An element of a list or an object that has the wrong form.
    fileprivate struct WrongElement {
        /// The element in a remark, such as `the step ["r",7]`.
        let text: String
        let advice: String
    }

    /// Returns the first wrong element of a list or an object; nil if there is none.
    fileprivate func firstWrongElement(in value: JSONValue) -> WrongElement? {
        switch (self, value) {
        case (.steps, .array(let steps)): Self.firstWrongStep(in: steps)
        case (.offsets, .object(let offsets)): Self.firstWrongOffset(in: offsets)
        case (.messages, .object(let lists)): Self.firstWrongMessage(in: lists)
        default: nil
        }
    }

    /// Finds a step such as `["r", 7]`.
    private static func firstWrongStep(in steps: [JSONValue]) -> WrongElement? {
        guard let step = steps.first(where: { !$0.isTransactionStep }) else { return nil }
        return WrongElement(
            text: "the step \(step.excerpt)",
            advice: "Each step is a list of its name, its key and its value: [\"r\", 7, null].")
    }

    /// Finds an offset such as that in `{"7": null}`.
    private static func firstWrongOffset(in offsets: JSONObject) -> WrongElement? {
        guard let offset = offsets.members.first(where: { !$0.value.isWholeNumber }) else {
            return nil
        }
        return WrongElement(
            text: "\(offset.value.summary) for the key \(JSONValue.string(offset.key).summary)",
            advice: "Each offset must be a whole number. Leave out keys without an offset.")
    }

    /// Finds a message such as the second in `{"7": [[0, 3], [1]]}`, or a key without a list.
    private static func firstWrongMessage(in lists: JSONObject) -> WrongElement? {
        guard PolledMessages(.object(lists)) == nil else { return nil }

        // Parse each list alone, and then each of its messages, to find the place that fails.
        func isMalformed(list: JSONValue) -> Bool { PolledMessages(["": list]) == nil }
        guard let list = lists.members.first(where: { isMalformed(list: $0.value) }) else {
            return nil
        }
        let message = list.value.arrayOrEmpty.first { isMalformed(list: [$0]) }
        let culprit = message ?? list.value
        return WrongElement(
            text: "\(culprit.excerpt) for the key \(JSONValue.string(list.key).summary)",
            advice:
                "Each key has a list of pairs [offset, message], whose offsets are whole numbers.")
    }
}

extension JSONValue {
    /// The JSON text, or its start if it is long.
    fileprivate var excerpt: String {
        let maxLength = 60
        let text = description
        guard text.utf8.count > maxLength else { return text }
        return "\(String(text.unicodeScalars.prefix(maxLength))) …"
    }
}
