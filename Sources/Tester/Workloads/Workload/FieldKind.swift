import Checkers
import JSON

/// The form that a field of a node's reply must have, such as a list for `messages` in `read_ok`.
///
/// A value is checked in two parts: `accepts` looks at its outer type, and `firstWrongElement` at
/// its contents. The texts become parts of a remark for the node's author.
package enum FieldKind: Sendable {
    case anything
    case integer
    /// A list, or null for an empty list.
    case list
    /// The steps of a transaction: each with a name, a key and a value: `[["r", 7, null]]`.
    case steps
    /// The messages of Kafka's log for each key, as pairs `[offset, message]`: `{"7": [[0, 3]]}`.
    case messages
    /// An offset for each key: `{"7": 12}`.
    case offsets

    /// The end of the sentence "The field must be …".
    var requirement: String {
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
    func accepts(_ value: JSONValue) -> Bool {
        switch (self, value) {
        case (.anything, _), (.list, .array), (.list, .null), (.steps, .array): true
        case (.messages, .object), (.offsets, .object): true
        case (.integer, _): value.isWholeNumber
        default: false
        }
    }

    struct WrongElement {
        /// The element in a remark, such as `the step ["r",7]`.
        let text: String
        let advice: String
    }

    func firstWrongElement(in value: JSONValue) -> WrongElement? {
        switch (self, value) {
        case (.steps, .array(let steps)): Self.firstWrongStep(in: steps)
        case (.offsets, .object(let offsets)): Self.firstWrongOffset(in: offsets)
        case (.messages, .object(let lists)): Self.firstWrongMessage(in: lists)
        default: nil
        }
    }

    /// Finds a step that is not a read, a write or an append of three parts, such as `["r", 7]`.
    private static func firstWrongStep(in steps: [JSONValue]) -> WrongElement? {
        guard let step = steps.first(where: { !$0.isTransactionStep }) else { return nil }
        return WrongElement(
            text: "the step \(step.excerpt)",
            advice: "Each step is a list of its name, its key and its value: [\"r\", 7, null].")
    }

    /// Finds an offset that is not a whole number, such as the null in `{"7": null}`.
    private static func firstWrongOffset(in offsets: JSONObject) -> WrongElement? {
        guard let offset = offsets.members.first(where: { !$0.value.isWholeNumber }) else {
            return nil
        }
        return WrongElement(
            text: "\(offset.value.summary) for the key \(JSONValue.string(offset.key).summary)",
            advice: "Each offset must be a whole number. Leave out keys without an offset.")
    }

    /// Finds a message that is not a pair with a whole offset, such as `[1]` in
    /// `{"7": [[0, 3], [1]]}`. Also finds a key without a list, as in `{"7": 3}`.
    private static func firstWrongMessage(in lists: JSONObject) -> WrongElement? {
        let isWellFormed = PolledMessages(.object(lists)) != nil
        if isWellFormed { return nil }

        // To find the part, parse each list alone, under an arbitrary key, and then each message.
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
