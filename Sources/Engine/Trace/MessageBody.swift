/// The JSON body of a message that a real node (a program under test) has sent, such as
/// `{"type":"broadcast","message":7}`. It is kept so that a user can inspect the message.
package struct MessageBody: Hashable, Sendable {
    /// The number of bytes that are kept of a body. The run's log has all of them.
    package static let maxLength = 2_048

    private let bytes: [UInt8]
    /// True if the body was longer than `maxLength`.
    package let isTruncated: Bool
    /// A short description; nil if the type and the values describe the message.
    package var words: String?

    /// Creates a body from the compact JSON text of an object.
    package init(_ text: [UInt8], words: String? = nil) {
        isTruncated = text.count > Self.maxLength
        bytes = isTruncated ? Array(text.prefix(Self.maxLength)) : text
        self.words = words
    }

    /// The number of bytes that are kept.
    var byteCount: Int { bytes.count }

    /// The JSON text, which is incomplete if the body `isTruncated`.
    package var text: String { String(decoding: bytes, as: UTF8.self) }

    /// The body's member `type`, with any escapes as they are written; nil if it is missing or not
    /// a string.
    ///
    /// The bytes are scanned and not parsed, so this also works for a truncated body.
    package var type: String? {
        // The text is compact, so there is no space around the colon.
        let key = Array(#""type":""#.utf8)
        var index = 0
        // The number of open objects and arrays. The body's own members are at depth 1.
        var depth = 0

        while index < bytes.count {
            switch bytes[index] {
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= 1
            case UInt8(ascii: "\""):
                if depth == 1, bytes[index...].starts(with: key) {
                    let start = index + key.count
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
