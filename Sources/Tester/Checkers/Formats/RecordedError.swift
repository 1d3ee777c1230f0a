package import JSON

/// An error that clients received, as recorded in a history.
///
/// The history has only the error's text, from which the properties extract what they can. Typical
/// texts are a name, an error reply of a node, and Maelstrom's complaint about a malformed reply:
///
///     net-timeout
///     indeterminate: throw+: {:code 20, :body {:code 20, :text "no such key"}}
///     … This is malformed because: {:message disallowed-key} See doc/protocol.md …
package struct RecordedError: Sendable {
    /// The kind of request that failed, such as `read`.
    package let function: String
    /// The number of occurrences. `node 3 is gone` and `node 12 is gone` count as the same error.
    package internal(set) var count = 1
    /// The full text of the first occurrence.
    package let text: String

    private static let summaryLength = 120

    /// A short description of the error, without the objects that Maelstrom appends, such as
    /// `error 20, "no such key"`.
    package var summary: String {
        if let body = replyBody, let code = body["code"] {
            guard let explanation = body["text"] else { return "error \(code)" }
            return "error \(code), \(explanation)"
        }

        let words = Self.essentialPart(of: text).split(whereSeparator: \.isWhitespace)
        let line = words.joined(separator: " ")
        return line.count > Self.summaryLength ? "\(line.prefix(Self.summaryLength)) …" : line
    }

    /// Maelstrom's names for the error codes.
    package static let namesByCode = [
        0: "timeout", 1: "node-not-found", 10: "not-supported", 11: "temporarily-unavailable",
        12: "malformed-request", 13: "crash", 14: "abort", 20: "key-does-not-exist",
        21: "key-already-exists", 22: "precondition-failed", 30: "txn-conflict",
    ]

    /// The error code, if a node replied with an error.
    package var code: Int? {
        if let code = replyBody?["code"]?.integer { return code }

        // The text may begin with the code's name instead, as in `abort: later`.
        return Self.namesByCode.first { text.hasPrefix("\($0.value): ") }?.key
    }

    package var isTimeout: Bool {
        text == "net-timeout" || text == "timeout" || text.hasSuffix("Client read timeout")
    }

    /// The request and its reply, if Maelstrom refused the reply; nil for other errors.
    ///
    ///     … the following request: {:type "broadcast"} … but instead received {:message 1} …
    package var rejectedExchange: (request: JSONObject, reply: JSONObject)? {
        guard let request = object(after: "the following request:"),
            let reply = object(after: "but instead received")
        else { return nil }
        return (request, reply)
    }

    /// The body of a node's error reply, from `:body {:code 20, :text "no such key"}`.
    private var replyBody: JSONObject? { object(after: ":body ") }

    /// Returns the mistake that Maelstrom found in a reply, or the whole text of any other error.
    /// Here the mistake is `{:message disallowed-key}`:
    ///
    ///     … This is malformed because: {:message disallowed-key} See doc/protocol.md …
    static func essentialPart(of text: String) -> Substring {
        guard let introduction = text.firstRange(of: "This is malformed because:") else {
            return text[...]
        }
        let rest = text[introduction.upperBound...]
        let end = rest.firstRange(of: "See doc/")?.lowerBound ?? rest.endIndex
        return rest[..<end]
    }

    /// Returns the EDN map that follows the first occurrence of `words` in the text.
    private func object(after words: String) -> JSONObject? {
        guard let start = text.firstRange(of: words)?.upperBound else { return nil }
        var reader = EDNReader(Array(text[start...].utf8))
        return (try? reader.next())?.object
    }
}
