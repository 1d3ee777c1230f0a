package import JSON

/// An error that clients received, as recorded in a history.
package struct RecordedError: Sendable {
    /// The kind of request that failed, such as `read`.
    package let function: String
    /// The number of occurrences, whose texts may differ in their numbers.
    package internal(set) var count = 1
    /// The first text in full.
    package let text: String

    /// A short description of the error, without the objects that Maelstrom appends.
    package var summary: String {
        if let body = object(after: ":body "), let code = body["code"] {
            return "error \(code)" + (body["text"].map { ", \($0)" } ?? "")
        }
        let words = (cause ?? text[...]).split(whereSeparator: \.isWhitespace)
        let line = words.joined(separator: " ")
        return line.count > 120 ? "\(line.prefix(120)) …" : line
    }

    /// Maelstrom's names for the error codes.
    package static let namesByCode = [
        0: "timeout", 1: "node-not-found", 10: "not-supported", 11: "temporarily-unavailable",
        12: "malformed-request", 13: "crash", 14: "abort", 20: "key-does-not-exist",
        21: "key-already-exists", 22: "precondition-failed", 30: "txn-conflict",
    ]

    /// The error code, if a node replied with an error.
    package var code: Int? {
        object(after: ":body ")?["code"]?.integer
            ?? Self.namesByCode.first { text.hasPrefix("\($0.value): ") }?.key
    }

    /// True if the request timed out.
    package var isTimeout: Bool {
        text == "net-timeout" || text == "timeout" || text.hasSuffix("Client read timeout")
    }

    /// The request and its reply, if Maelstrom refused the reply; nil for other errors.
    package var rejectedExchange: (request: JSONObject, reply: JSONObject)? {
        guard let request = object(after: "the following request:"),
            let reply = object(after: "but instead received")
        else { return nil }
        return (request, reply)
    }

    /// The mistake that Maelstrom found in a reply; nil for other errors.
    private var cause: Substring? { Self.cause(in: text) }

    fileprivate static func cause(in text: String) -> Substring? {
        guard let start = text.firstRange(of: "This is malformed because:")?.upperBound else {
            return nil
        }
        let rest = text[start...]
        return rest[..<(rest.firstRange(of: "See doc/")?.lowerBound ?? rest.endIndex)]
    }

    private func object(after words: String) -> JSONObject? {
        guard let start = text.firstRange(of: words)?.upperBound else { return nil }
        var reader = EDNReader(Array(text[start...].utf8))
        return (try? reader.next())?.object
    }
}

/// The errors that clients received. Errors that differ only in numbers are counted together.
package struct RecordedErrors: Sendable {
    private var errors: [RecordedError] = []
    private var indices: [String: Int] = [:]

    package init() {}

    /// The errors, the most frequent first.
    package var ranked: [RecordedError] {
        errors.enumerated().sorted { ($1.element.count, $0.offset) < ($0.element.count, $1.offset) }
            .map(\.element)
    }

    /// Adds the error of an operation, if it has one.
    package mutating func add(_ operation: HistoryOperation) {
        let text: String
        switch operation.error {
        case .null: return
        // Some errors are a name with its explanation.
        case .array(let parts): text = parts.map(\.plainText).joined(separator: ": ")
        case let error: text = error.plainText
        }
        let withoutDigits = (RecordedError.cause(in: text) ?? text[...]).utf8.lazy
            .filter { !(UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
        let key = "\(operation.function) \(String(decoding: Array(withoutDigits), as: UTF8.self))"
        if let index = indices[key] {
            errors[index].count += 1
        } else {
            indices[key] = errors.count
            errors.append(RecordedError(function: operation.function, text: text))
        }
    }
}
