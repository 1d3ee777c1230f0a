/// The JSON body of a message that a real node has sent or received, such as
/// `{"type":"broadcast","message":7}`. It is kept so that a user can inspect the message.
package struct MessageBody: Hashable, Sendable {
    /// The maximum number of bytes that are kept. The whole body is in the run's log.
    package static let maxLength = 2_048

    private let bytes: [UInt8]
    /// True if the body was longer than `maxLength`.
    package let isTruncated: Bool
    /// A summary for display, such as `write "n" 3`; nil if the message's type and the values that
    /// it carries are enough to describe it.
    package var shortDescription: String?

    /// Creates a body from the compact JSON text of an object.
    package init(_ text: [UInt8], words: String? = nil) {
        isTruncated = text.count > Self.maxLength
        bytes = isTruncated ? Array(text.prefix(Self.maxLength)) : text
        self.shortDescription = words
    }

    var byteCount: Int { bytes.count }

    /// The JSON text, which is incomplete if the body `isTruncated`.
    package var text: String { String(decoding: bytes, as: UTF8.self) }

    /// The value of the body's field `type`, such as `broadcast`; nil if it is missing or not a
    /// string. Escape sequences are not decoded.
    ///
    /// The bytes are scanned and not parsed, so a truncated body works too, if it includes `type`.
    package var type: String? {
        // The bytes before the value: "type":" with no spaces, since the text is compact.
        let typePrefix = Array(#""type":""#.utf8)
        var index = 0
        // The number of open objects and arrays. The body's own members are at depth 1.
        var depth = 0

        while index < bytes.count {
            switch bytes[index] {
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= 1
            case UInt8(ascii: "\""):
                if depth == 1, bytes[index...].starts(with: typePrefix) {
                    let start = index + typePrefix.count
                    return String(decoding: bytes[start..<endOfString(from: start)], as: UTF8.self)
                }
                // Skip any other string, since brackets inside it do not count.
                index = endOfString(from: index + 1)
            default: break
            }
            index += 1
        }
        return nil
    }

    /// Returns the index of the quotation mark that closes the string whose content begins at
    /// `start`; `bytes.count` if there is none.
    private func endOfString(from start: Int) -> Int {
        var index = start
        while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
            let beginsEscape = bytes[index] == UInt8(ascii: "\\")
            index += beginsEscape ? 2 : 1
        }
        return min(index, bytes.count)
    }
}
