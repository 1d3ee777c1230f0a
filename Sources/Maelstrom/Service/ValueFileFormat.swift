/// The format of the append-only log in which a durable node keeps the values of its clients.
///
/// The first line is `firstLine`. Every other line is a value: the CRC-32 of its JSON text in eight
/// hexadecimal digits, a space, and the text. Blank lines divide the values into segments.
enum ValueFileFormat {
    static let firstLine = "values of maelstrom-broadcast, format 1"

    /// A file that cannot be read without losing values.
    enum Corruption: Error, Hashable {
        case otherFormat
        /// The line with this number, counted from 1, is corrupt.
        case wrong(line: Int)
    }

    /// Appends the line for the value with this JSON text.
    static func append(_ text: [UInt8], to file: inout [UInt8]) {
        let digits = String(checksum(of: text), radix: 16)
        file += repeatElement(UInt8(ascii: "0"), count: 8 - digits.utf8.count)
        file += digits.utf8
        file.append(UInt8(ascii: " "))
        file += text
        file.append(lineBreak)
    }

    /// The values in a file, and the state needed to append to it.
    struct Contents {
        /// The values, by segment. The last segment is empty unless a value ends the file.
        var segments: [[JSONValue]] = [[]]
        /// The length of the valid part, in bytes. Anything after it is a torn write.
        var length = 0
        /// The bytes that must come before the next line.
        var missing = Array("\(firstLine)\n".utf8)

        /// Adds the value of a line or, if the line has none, begins a new segment.
        fileprivate mutating func add(_ values: [JSONValue]) {
            if values.isEmpty {
                segments.append([])
            } else {
                segments[segments.count - 1] += values
            }
        }
    }

    /// Reads a file.
    ///
    /// The last line may lack its line break, because an editor or a copy left it out. It counts as
    /// a torn write only if its checksum is wrong too, and it is a possible prefix of a line.
    static func read(_ file: [UInt8]) throws(Corruption) -> Contents {
        // After a power failure, bytes that were not synced may read as zeros.
        let end = file.lastIndex { $0 != 0 }.map { $0 + 1 } ?? 0
        var lines = file[..<end].split(separator: lineBreak, omittingEmptySubsequences: false)
        let rest = lines.removeLast()
        guard trimmed(lines.first ?? rest).elementsEqual(firstLine.utf8) else {
            guard lines.isEmpty, firstLine.utf8.starts(with: rest) else { throw .otherFormat }
            return Contents()
        }
        var contents = Contents(length: end - rest.count, missing: [])
        for (index, line) in lines.enumerated() {
            guard let values = values(in: line) else { throw .wrong(line: index + 1) }
            contents.add(values)
        }
        if let values = values(in: rest) {
            if !rest.isEmpty { contents.add(values) }
            contents.length = end
            contents.missing = rest.isEmpty ? [] : [lineBreak]
        } else if !isStart(rest) {
            throw .wrong(line: lines.count + 1)
        }
        return contents
    }

    static let lineBreak = UInt8(ascii: "\n")

    /// Returns the value in a line without its line break; nil if the line is damaged.
    ///
    /// Blank lines have no value. Neither has a header line, of which concatenated files have
    /// several.
    private static func values(in line: ArraySlice<UInt8>) -> [JSONValue]? {
        let line = trimmed(line)
        if line.isEmpty || line.elementsEqual(firstLine.utf8) { return [] }
        let text = line.dropFirst(9)
        var expected: [UInt8] = []
        append(Array(text), to: &expected)
        guard line.elementsEqual(expected.dropLast()) else { return nil }
        return (try? JSONValue(parsing: text)).map { [$0] }
    }

    /// Returns `line` without what editors add: a byte-order mark, blanks and carriage returns.
    private static func trimmed(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let text = line.starts(with: byteOrderMark) ? line.dropFirst(byteOrderMark.count) : line
        let blanks = Array(" \t\r".utf8)
        guard let last = text.lastIndex(where: { !blanks.contains($0) }) else { return [] }
        return text[...last].drop { blanks.contains($0) }
    }

    /// Returns true if `rest`, whose checksum is wrong, is a possible prefix of a line.
    private static func isStart(_ rest: ArraySlice<UInt8>) -> Bool {
        let digits = rest.prefix(8)
        guard digits.allSatisfy({ Character(Unicode.Scalar($0)).isHexDigit }),
            rest.count <= 8 || rest[digits.endIndex] == UInt8(ascii: " ")
        else { return false }
        // The line is complete, and only its line break is damaged.
        if values(in: rest.dropLast())?.isEmpty == false { return false }
        // A prefix of a number may be a valid number. That is not true of any other JSON value.
        return switch try? JSONValue(parsing: rest.dropFirst(9)) {
        case nil, .number: true
        default: false
        }
    }

    // MARK: Checksum

    /// Returns the CRC-32 of `bytes`, as in zip files.
    static func checksum(of bytes: [UInt8]) -> UInt32 {
        ~bytes.reduce(~0) { rest, byte in
            rest >> 8 ^ remainders[Int(UInt8(truncatingIfNeeded: rest) ^ byte)]
        }
    }

    /// The CRC lookup table: the remainder of each byte.
    private static let remainders: [UInt32] = (0..<256).map { byte in
        (0..<8).reduce(byte) { rest, _ in rest & 1 == 1 ? rest >> 1 ^ 0xEDB8_8320 : rest >> 1 }
    }
}
