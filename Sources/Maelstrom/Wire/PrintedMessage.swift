/// A message that a node printed, read as Maelstrom reads it.
///
///     {"src":"n0","dest":"c1","body":{"type":"broadcast_ok","in_reply_to":1}}
///
/// Maelstrom is strict about the envelope (the outer object), which must have `src`, `dest` and
/// `body`, may have `id`, and must have no other key. The body's keys are not checked here.
package struct PrintedMessage: Sendable {
    /// The address of the sender, as the node gave it.
    package let source: String
    package let destination: String
    /// The content of the message; empty if the line has `"body":null`.
    package let body: JSONObject
    /// True if the line continues after the message. Maelstrom ignores that rest.
    package let hasTrailingText: Bool

    private static let envelopeKeys = ["src", "dest", "body", "id"]

    /// Reads the message from a line without its line break.
    package init(parsing line: ArraySlice<UInt8>) throws(PrintedLineError) {
        let (value, rest) = try Self.firstValue(in: line)
        guard case .object(let envelope) = value else {
            throw .malformed("it is \(value.summary), not an object")
        }

        source = try Self.address("src", in: envelope)
        destination = try Self.address("dest", in: envelope)
        switch envelope["body"] {
        case .object(let body): self.body = body
        case .null: body = JSONObject()
        case nil: throw .malformed("'body' is missing")
        case let other?: throw .malformed("'body' is \(other.summary), not an object")
        }

        if let id = envelope["id"], !id.isWholeNumber {
            throw .malformed("'id' is \(id.summary), not a whole number")
        }
        if let other = envelope.members.first(where: { !Self.envelopeKeys.contains($0.key) }) {
            let key = JSONValue.string(other.key).summary
            throw .malformed("\(key) stands beside 'body', and belongs inside it")
        }

        hasTrailingText = !rest.isEmpty
    }

    private static func firstValue(
        in line: ArraySlice<UInt8>
    ) throws(PrintedLineError) -> (value: JSONValue, rest: ArraySlice<UInt8>) {
        let isBlank = line.allSatisfy {
            $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") || $0 == UInt8(ascii: "\r")
        }
        if isBlank { throw .blank }

        do throws(JSONSyntaxError) {
            return try firstValueReplacingInvalidUTF8(in: line)
        } catch {
            throw .notJSON(error)
        }
    }

    /// Parses `line` as it is. If that fails and the line has invalid UTF-8, it tries again with
    /// those bytes replaced by U+FFFD, which is how Java, and so Maelstrom, reads them.
    private static func firstValueReplacingInvalidUTF8(
        in line: ArraySlice<UInt8>
    ) throws(JSONSyntaxError) -> (value: JSONValue, rest: ArraySlice<UInt8>) {
        do throws(JSONSyntaxError) {
            return try JSONValue.first(in: line)
        } catch {
            let repaired = String(decoding: line, as: UTF8.self).utf8
            if repaired.elementsEqual(line) { throw error }
            return try JSONValue.first(in: Array(repaired)[...])
        }
    }

    private static func address(
        _ key: String, in envelope: JSONObject
    ) throws(PrintedLineError) -> String {
        switch envelope[key] {
        case .string(let name): return name
        case nil: throw .malformed("'\(key)' is missing")
        case let other?: throw .malformed("'\(key)' is \(other.summary), not a string")
        }
    }

    /// Returns a line for the opposite direction, in which the tester delivers a message to a node.
    /// `number` becomes the `id`, and `body` is JSON text.
    ///
    ///     {"id":4,"src":"c1","dest":"n0","body":{"type":"read","msg_id":2}}
    package static func line(
        number: Int, from source: String, to destination: String, body: [UInt8]
    ) -> [UInt8] {
        var line = Array("{\"id\":\(number),\"src\":".utf8)
        // The 64 bytes are an estimate for the two names and the remaining keys.
        line.reserveCapacity(line.count + body.count + 64)
        JSONValue.string(source).write(into: &line)
        line += ",\"dest\":".utf8
        JSONValue.string(destination).write(into: &line)
        line += ",\"body\":".utf8
        line += body
        line += "}\n".utf8
        return line
    }
}

package enum PrintedLineError: Error, Hashable, Sendable {
    case blank
    case notJSON(JSONSyntaxError)
    /// The line is JSON, but not a valid message. The text says what is wrong.
    case malformed(String)
}
