import Checkers
import Maelstrom

/// Short summaries of message bodies for reports, without `msg_id` and `in_reply_to`.
///
/// The body `{"type":"write","msg_id":7,"key":"n","value":3}` becomes `write "n" 3`.
extension JSONObject {
    private static var maxFieldLength: Int { 60 }

    /// The type with the values of the other fields, such as `write "n" 3` or
    /// `cas "n" from 3 to 5`.
    var bodySummary: String {
        let type = self["type"]?.string ?? "a message"
        if type == "cas", let key = self["key"], let old = self["from"], let new = self["to"] {
            return "cas \(key) from \(old) to \(new)"
        }
        return ([type] + fieldTexts).joined(separator: " ")
    }

    /// The content of a reply, such as `3` or `error 20`; `ok` if it has none.
    var replySummary: String {
        if self["type"] == "error" { return bodySummary }
        return fieldTexts.isEmpty ? "ok" : fieldTexts.joined(separator: " ")
    }

    private var fieldTexts: [String] {
        let content = members.filter { !Self.isReserved($0.key) }
        return content.map { field in
            let text = Self.text(of: field.value)
            return text.count > Self.maxFieldLength ? text.prefix(Self.maxFieldLength) + "…" : text
        }
    }

    /// Returns a value as JSON, except for the steps of a transaction: `[["r",9,1],["w",8,2]]`
    /// becomes `r 9 1, w 8 2`.
    private static func text(of value: JSONValue) -> String {
        // Any list of lists that each begin with a string is taken for a transaction.
        let steps = value.arrayOrEmpty
        let looksLikeTransaction =
            !steps.isEmpty && steps.allSatisfy { $0.arrayOrEmpty.first?.string != nil }
        guard looksLikeTransaction else { return "\(value)" }

        let stepTexts = steps.map { $0.arrayOrEmpty.map(\.plainText).joined(separator: " ") }
        return stepTexts.joined(separator: ", ")
    }
}

// MARK: - Keys that are not content

extension JSONObject {
    /// Returns true for a key that Maelstrom defines for all bodies.
    static func isReserved(_ key: String) -> Bool { key == "type" || isMessageID(key) }

    static func isMessageID(_ key: String) -> Bool { key == "msg_id" || key == "in_reply_to" }
}
