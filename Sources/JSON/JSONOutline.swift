/// The outline of a JSON text that arrives in pieces: the text without its deeply nested values.
/// The tester uses it to read the fields of a long message without parsing all the values in it.
///
///     text      {"src":"n1","body":{"type":"read_ok","messages":[1,2,3]}}
///     depth 2   {"src":"n1","body":{"type":"read_ok","messages":[]}}
///     depth 1   {"src":"n1","body":{}}
///
/// Long strings are truncated too. The outline of a valid text is valid. Omitted parts are only
/// checked for balanced brackets.
package struct JSONOutline: Sendable {
    /// The maximum length of a string, in bytes. A character at the limit is kept whole.
    package static let stringLimit = 1_000

    /// The outline so far.
    package private(set) var text: [UInt8] = []

    /// The number of levels whose values are kept. The text is copied while `level <= depth`.
    private let depth: Int
    /// The number of open arrays and objects.
    private var level = 0
    private var isInString = false
    /// The number of bytes left in the current escape sequence.
    private var escapeBytesLeft = 0
    /// The number of bytes of the string so far.
    private var stringLength = 0
    /// True if the rest of the string is left out.
    private var isTruncated = false

    /// Creates the outline of an empty text.
    package init(depth: Int) {
        self.depth = depth
    }

    /// Adds the next piece of the text.
    package mutating func append(_ piece: ArraySlice<UInt8>) {
        var position = piece.startIndex
        while position < piece.endIndex {
            if level > depth, !isInString {
                // The fast path, which covers nearly all of a long text.
                position = skipOmittedText(in: piece, from: position)
                if position == piece.endIndex { return }
            }

            if isInString {
                appendToString(piece[position])
            } else {
                appendOutsideStrings(piece[position])
            }
            position += 1
        }
    }

    /// Skips omitted text, and counts its brackets in `level`. Returns the position of the next
    /// quotation mark or of the bracket that ends the omitted part, or else the end of `piece`.
    private mutating func skipOmittedText(in piece: ArraySlice<UInt8>, from start: Int) -> Int {
        var level = level
        defer { self.level = level }

        for position in start..<piece.endIndex {
            let byte = piece[position]
            // Setting this bit turns `[` into `{` and `]` into `}`, so that one test finds both.
            let asBrace = byte | 0x20
            let isClosing = asBrace == UInt8(ascii: "}")
            if byte == UInt8(ascii: "\"") || (isClosing && level == depth + 1) { return position }
            level += (asBrace == UInt8(ascii: "{") ? 1 : 0) - (isClosing ? 1 : 0)
        }
        return piece.endIndex
    }

    /// Handles a byte between strings. The brackets around an omitted part are kept.
    private mutating func appendOutsideStrings(_ byte: UInt8) {
        switch byte {
        case UInt8(ascii: "["), UInt8(ascii: "{"):
            if level <= depth { text.append(byte) }
            level += 1
        case UInt8(ascii: "]"), UInt8(ascii: "}"):
            level -= 1
            if level <= depth { text.append(byte) }
        case UInt8(ascii: "\""):
            isInString = true
            stringLength = 0
            fallthrough
        default:
            if level <= depth { text.append(byte) }
        }
    }

    /// Handles a byte of a string, or its closing quotation mark. A string is truncated only where
    /// a character begins: never within an escape or a UTF-8 sequence.
    private mutating func appendToString(_ byte: UInt8) {
        if escapeBytesLeft > 0 {
            // The escape \u has four digits.
            escapeBytesLeft = byte == UInt8(ascii: "u") ? 4 : escapeBytesLeft - 1
        } else if byte == UInt8(ascii: "\"") {
            isInString = false
            isTruncated = false
        } else {
            if stringLength >= Self.stringLimit, !UTF8.isContinuation(byte) { isTruncated = true }
            if byte == UInt8(ascii: "\\") { escapeBytesLeft = 1 }
        }

        stringLength += 1
        if level <= depth, !isTruncated { text.append(byte) }
    }
}
