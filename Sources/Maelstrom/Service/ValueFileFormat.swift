import Text

/// The format of the append-only log of a `ValueStore`.
///
///     values of maelstrom-broadcast, format 1
///     83dcefb7 1
///     1ad5be0d 2
///
///     be7f3b4a "three"
///
/// The file begins with `header`. Each value has a line: the CRC-32 of its JSON text in eight
/// hexadecimal digits, a space, and the text. The header and blank lines are *separators*: each
/// begins a *segment*, a group of values. `ValueStore` uses segments to mark a node's restarts.
///
/// A crash may leave the last line incomplete. Such a torn write is dropped. Any other damaged
/// line is an error, because a client may have been told that its value is stored.
enum ValueFileFormat {
    static let header = "values of maelstrom-broadcast, format 1"
    static let lineBreak = UInt8(ascii: "\n")
    private static let checksumLength = 8
    /// The offset of the JSON text in a line: after the checksum and the space.
    private static let textOffset = checksumLength + 1

    /// A file that cannot be read without losing values.
    enum Corruption: Error, Hashable {
        /// The file does not begin with `header`.
        case otherFormat
        /// The line with this number, counted from 1, is corrupt.
        case damaged(line: Int)
    }

    /// Appends the line for the value with this JSON text.
    static func append(_ text: [UInt8], to file: inout [UInt8]) {
        let digits = String(checksum(of: text), radix: 16)
        file += repeatElement(UInt8(ascii: "0"), count: checksumLength - digits.utf8.count)
        file += digits.utf8
        file.append(UInt8(ascii: " "))
        file += text
        file.append(lineBreak)
    }

    // MARK: Reading

    /// The values in a file, and the state needed to append to it.
    struct Contents {
        /// The values, by segment, after an empty segment that stands for the start of the file.
        /// The example at the top gives `[[], [1, 2], ["three"]]`.
        var segments: [[JSONValue]] = [[]]
        /// The length of the valid part, in bytes. Anything after it is a torn write.
        var validLength: Int
        /// The bytes that the file lacks before a value can be appended: the header in a new file,
        /// a line break if the last intact line has none, and otherwise nothing.
        var missingBytes: [UInt8]

        /// The contents of a file that has no header yet.
        static var newFile: Contents {
            Contents(validLength: 0, missingBytes: Array("\(header)\n".utf8))
        }

        fileprivate mutating func add(_ line: Line) {
            switch line {
            case .value(let value): segments[segments.count - 1].append(value)
            case .separator: segments.append([])
            }
        }
    }

    /// An intact line.
    fileprivate enum Line {
        case value(JSONValue)
        /// A blank line or a header. Two files that were concatenated have a second header.
        case separator
    }

    /// Reads a file.
    ///
    /// If the file does not end in a line break, its last line is one of three things:
    ///
    /// 1. Intact, with the right checksum. An editor may have left out the line break. It is kept.
    /// 2. A torn write, which looks like the beginning of a line. It is dropped.
    /// 3. Anything else is damage, and an error.
    static func read(_ file: [UInt8]) throws(Corruption) -> Contents {
        // Ignore zeros at the end: after a power failure, unsynced bytes may read as zeros.
        var end = file.count
        while end > 0, file[end - 1] == 0 { end -= 1 }

        var lines = file[..<end].split(separator: lineBreak, omittingEmptySubsequences: false)
        // The text after the last line break, which is normally empty.
        let tail = lines.removeLast()

        // The header. A file that is empty, or was cut off within the header, counts as new.
        let firstLine = lines.first ?? tail
        guard trimmed(firstLine).elementsEqual(header.utf8) else {
            let endsWithinHeader = lines.isEmpty && header.utf8.starts(with: tail)
            guard endsWithinHeader else { throw .otherFormat }
            return .newFile
        }

        // The complete lines, which must all be intact. The first is the header, a separator.
        var contents = Contents(validLength: end - tail.count, missingBytes: [])
        for (index, bytes) in lines.enumerated() {
            guard let line = parse(bytes) else { throw .damaged(line: index + 1) }
            contents.add(line)
        }
        if tail.isEmpty { return contents }

        if let line = parse(tail) {
            // The line lacks only its line break.
            contents.add(line)
            contents.validLength = end
            contents.missingBytes = [lineBreak]
            return contents
        }

        // A torn write needs no further step, because `validLength` already ends before it.
        guard isTornWrite(tail) else { throw .damaged(line: lines.count + 1) }
        return contents
    }

    /// Reads a line such as `83dcefb7 1`, without its line break; nil if the line is damaged.
    private static func parse(_ bytes: ArraySlice<UInt8>) -> Line? {
        let line = trimmed(bytes)
        if line.isEmpty || line.elementsEqual(header.utf8) { return .separator }

        // The checksum is right if writing `text` again gives the same line.
        let text = line.dropFirst(textOffset)
        var rewritten: [UInt8] = []
        append(Array(text), to: &rewritten)
        rewritten.removeLast()  // The line break.
        guard line.elementsEqual(rewritten) else { return nil }

        guard let value = try? JSONValue(parsing: text) else { return nil }
        return .value(value)
    }

    /// Returns `line` without what editors add: a byte-order mark, blanks and carriage returns.
    private static func trimmed(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let text = line.withoutByteOrderMark
        let blanks = Array(" \t\r".utf8)
        guard let last = text.lastIndex(where: { !blanks.contains($0) }) else { return [] }
        return text[...last].drop { blanks.contains($0) }
    }

    /// Returns true if `tail`, which is not an intact line, may be the beginning of one, such as
    /// `be7f` or `be7f3b4a "thr`.
    private static func isTornWrite(_ tail: ArraySlice<UInt8>) -> Bool {
        guard beginsWithChecksum(tail) else { return false }

        // An intact line plus one byte, such as `83dcefb7 1x`, was written in full, and then its
        // line break was damaged. Its value may have been acknowledged, and must not be dropped.
        if case .value? = parse(tail.dropLast()) { return false }

        return mayBeCutOff(tail.dropFirst(textOffset))
    }

    /// Returns true if `tail`, as far as it goes, has the digits of a checksum and then a space.
    private static func beginsWithChecksum(_ tail: ArraySlice<UInt8>) -> Bool {
        let digits = tail.prefix(checksumLength)
        guard digits.allSatisfy({ Character(Unicode.Scalar($0)).isHexDigit }) else { return false }
        guard let next = tail.dropFirst(checksumLength).first else { return true }
        return next == UInt8(ascii: " ")
    }

    /// Returns true if `text` may be an incomplete value. Valid JSON is complete, unless it is a
    /// number: `12` may be the start of `123`.
    private static func mayBeCutOff(_ text: ArraySlice<UInt8>) -> Bool {
        guard let value = try? JSONValue(parsing: text) else { return true }
        return if case .number = value { true } else { false }
    }

    // MARK: Checksum

    /// Returns the CRC-32 of `bytes`, as in zip files.
    static func checksum(of bytes: [UInt8]) -> UInt32 {
        var remainder = UInt32.max
        for byte in bytes {
            let index = UInt8(truncatingIfNeeded: remainder) ^ byte
            remainder = (remainder >> 8) ^ remainders[Int(index)]
        }
        return ~remainder
    }

    /// The generator polynomial of CRC-32, with its bits in reverse order.
    private static let polynomial: UInt32 = 0xEDB8_8320

    /// The CRC lookup table: the remainder of each byte.
    private static let remainders: [UInt32] = (0..<256).map { (byte: UInt32) in
        var remainder = byte
        for _ in 0..<8 {
            let isLowestBitSet = remainder & 1 == 1
            remainder >>= 1
            if isLowestBitSet { remainder ^= polynomial }
        }
        return remainder
    }
}
