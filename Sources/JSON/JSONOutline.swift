/// The outline of a JSON text that arrives in pieces: the text without its deeply nested values.
/// The tester uses it to read the fields of a long message without parsing all the values in it.
///
///     text      {"src":"n1","body":{"type":"read_ok","messages":[1,2,3]}}
///     depth 2   {"src":"n1","body":{"type":"read_ok","messages":[]}}
///     depth 1   {"src":"n1","body":{}}
///
/// Long strings are truncated too. The outline of a valid text is valid JSON. The omitted parts are
/// not validated: only their brackets and strings are followed, to find where they end.
package struct JSONOutline: Sendable {
    /// The number of bytes after which a string is truncated. A character or an escape that begins
    /// before the limit is kept whole.
    package static let stringLimit = 1_000

    /// The outline so far.
    package private(set) var text: [UInt8] = []

    private let keptLevels: Int
    /// The current nesting level: the number of arrays and objects that have not been closed yet.
    private var level = 0
    private var isAtKeptLevel: Bool { level <= keptLevels }

    // The state of the string that is being read.
    private var isInString = false
    /// The number of bytes left in the current escape sequence.
    private var escapeBytesLeft = 0
    private var stringLength = 0
    private var isTruncated = false

    /// Creates an empty outline, which will keep the outermost `depth` levels of nesting.
    package init(depth: Int) {
        keptLevels = depth
    }

    /// Adds the next piece of the text.
    package mutating func append(_ piece: ArraySlice<UInt8>) {
        var position = piece.startIndex
        while position < piece.endIndex {
            if !isAtKeptLevel, !isInString {
                // Omitted text is skipped in a tight loop. A string in it may contain brackets, so
                // the loop stops there, and `handleByteInString` finds the end of the string.
                position = skipOmittedText(in: piece, from: position)
                if position == piece.endIndex { return }
            }

            if isInString {
                handleByteInString(piece[position])
            } else {
                handleByteOutsideStrings(piece[position])
            }
            position += 1
        }
    }

    /// Skips omitted text, and counts its brackets in `level`. Returns the position of the next
    /// quotation mark or of the bracket that ends the omitted part, or else the end of `piece`.
    private mutating func skipOmittedText(in piece: ArraySlice<UInt8>, from start: Int) -> Int {
        // The loop counts in a local variable, which is stored on return.
        var level = level
        defer { self.level = level }

        for position in start..<piece.endIndex {
            let byte = piece[position]
            // Setting this bit turns `[` into `{` and `]` into `}`, so that one test finds both.
            let asBrace = byte | 0x20
            let isClosing = asBrace == UInt8(ascii: "}")
            // The outermost omitted level is `keptLevels + 1`. Its closing bracket ends the part.
            if byte == UInt8(ascii: "\"") || (isClosing && level == keptLevels + 1) {
                return position
            }
            level += (asBrace == UInt8(ascii: "{") ? 1 : 0) - (isClosing ? 1 : 0)
        }
        return piece.endIndex
    }

    /// Handles a byte between strings. The brackets around an omitted part are kept.
    private mutating func handleByteOutsideStrings(_ byte: UInt8) {
        switch byte {
        case UInt8(ascii: "["), UInt8(ascii: "{"):
            if isAtKeptLevel { text.append(byte) }
            level += 1
        case UInt8(ascii: "]"), UInt8(ascii: "}"):
            level -= 1
            if isAtKeptLevel { text.append(byte) }
        case UInt8(ascii: "\""):
            isInString = true
            stringLength = 0
            if isAtKeptLevel { text.append(byte) }
        default:
            if isAtKeptLevel { text.append(byte) }
        }
    }

    /// Handles a byte of a string, or its closing quotation mark. A string is truncated only where
    /// a character begins: never within an escape or a UTF-8 sequence.
    private mutating func handleByteInString(_ byte: UInt8) {
        if escapeBytesLeft > 0 {
            // An escape has one byte after the backslash. If that byte is `u`, four digits follow.
            escapeBytesLeft = byte == UInt8(ascii: "u") ? 4 : escapeBytesLeft - 1
        } else if byte == UInt8(ascii: "\"") {
            isInString = false
            // The closing quotation mark is kept even if the string was truncated.
            isTruncated = false
        } else {
            if stringLength >= Self.stringLimit, !UTF8.isContinuation(byte) { isTruncated = true }
            if byte == UInt8(ascii: "\\") { escapeBytesLeft = 1 }
        }

        stringLength += 1
        if isAtKeptLevel, !isTruncated { text.append(byte) }
    }
}
