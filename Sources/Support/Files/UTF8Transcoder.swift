import SystemPackage

/// The contents of an open file, transcoded to UTF-8 block by block.
///
/// Everything that the programs read passes through here. A byte-order mark is dropped. UTF-16
/// without a mark is recognized by its first character, which is always ASCII. Invalid UTF-8 is
/// decoded as Windows-1252, which spreadsheets write. Compressed files are decompressed.
struct UTF8Transcoder: ~Copyable {
    private enum Encoding {
        case utf8
        case utf16BigEndian
        case utf16LittleEndian
    }

    /// True if the bytes must not be transcoded, because the file will be modified.
    private let isExact: Bool
    /// True if a file that begins with zeros counts as UTF-8, and is not refused.
    var allowsZeros = false
    /// The encoding; nil before the first block.
    private var encoding: Encoding?
    /// The start of a character, whose end is in the next block.
    private var rest: [UInt8] = []
    private var decompression: Decompression?

    init(preservesBytes isExact: Bool = false) {
        self.isExact = isExact
    }

    /// Returns the next bytes; empty at the end.
    mutating func next(from descriptor: FileDescriptor) throws(SystemFailure) -> [UInt8] {
        while true {
            let block =
                if let block = try decompression?.next() { block } else {
                    try descriptor.readBlock()
                }
            rest += block
            // A pipe may hand over single bytes.
            if encoding == nil && rest.count < 4 && !block.isEmpty { continue }
            if encoding == nil && decompression == nil,
                let program = Decompression.program(for: rest)
            {
                try decompress(descriptor, by: program)
                continue
            }
            if encoding == nil { encoding = try removeByteOrderMark() }
            guard encoding == .utf8 || !isExact else {
                throw SystemFailure("it is UTF-16, and new lines would be UTF-8: save it as UTF-8")
            }
            let text =
                encoding == .utf8
                ? removeWholeUTF8(isAtEnd: block.isEmpty) : removeWholeUTF16(isAtEnd: block.isEmpty)
            if !text.isEmpty || block.isEmpty { return text }
        }
    }

    private mutating func decompress(
        _ descriptor: FileDescriptor, by program: String
    ) throws(SystemFailure) {
        guard !isExact else {
            throw SystemFailure("it is compressed, and new lines would not be: decompress it")
        }
        decompression = try Decompression(of: descriptor, by: program, after: rest.count)
        rest = []
    }

    /// Removes the byte-order mark from the start of the file, and returns the encoding. Throws if
    /// the file is not text.
    private mutating func removeByteOrderMark() throws(SystemFailure) -> Encoding {
        let marks: [([UInt8], Encoding)] = [
            ([0xEF, 0xBB, 0xBF], .utf8), ([0xFE, 0xFF], .utf16BigEndian),
            ([0xFF, 0xFE], .utf16LittleEndian),
        ]
        if let (mark, encoding) = marks.first(where: { rest.starts(with: $0.0) }) {
            rest.removeFirst(mark.count)
            return encoding
        }
        guard !rest.starts(with: [0x50, 0x4B, 0x03]) else {
            throw SystemFailure(
                "it is a workbook or a zip archive: save the sheet as CSV, or unpack it")
        }
        guard rest.count > 1, rest[..<2].contains(0) else { return .utf8 }
        if allowsZeros, rest.starts(with: [0, 0]) { return .utf8 }
        // The other byte is a letter or a blank.
        guard max(rest[0], rest[1]) >= UInt8(ascii: "\t") else {
            throw SystemFailure("it is not text")
        }
        return rest[0] == 0 ? .utf16BigEndian : .utf16LittleEndian
    }

    // MARK: Characters

    /// Removes and returns the complete UTF-8 characters, or everything at the end of the file.
    ///
    /// Invalid bytes are decoded as Windows-1252, because Excel writes that encoding, and people
    /// concatenate files. In other encodings, at least the numbers and line breaks survive.
    private mutating func removeWholeUTF8(isAtEnd: Bool) -> [UInt8] {
        let count = isAtEnd || isExact ? 0 : rest.countOfUnfinishedCharacter
        var text = Array(rest.suffix(count))
        rest.removeLast(count)
        swap(&rest, &text)
        return isExact || String(validating: text, as: UTF8.self) != nil
            ? text : text.decodedFromWindows1252
    }

    /// Removes the complete UTF-16 characters, or everything at the end of the file, and returns
    /// them as UTF-8.
    private mutating func removeWholeUTF16(isAtEnd: Bool) -> [UInt8] {
        let high = encoding == .utf16BigEndian ? 0 : 1
        var units = stride(from: 0, to: rest.count - 1, by: 2).map {
            UInt16(rest[$0 + high]) << 8 | UInt16(rest[$0 + 1 - high])
        }
        if !isAtEnd, let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
        rest.removeFirst(isAtEnd ? rest.count : 2 * units.count)
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }
}

extension [UInt8] {
    /// The number of bytes at the end that may be the start of a longer character in UTF-8.
    fileprivate var countOfUnfinishedCharacter: Int {
        guard let start = suffix(3).lastIndex(where: { $0 >= 0xC0 }) else { return 0 }
        let count = self[start] < 0xE0 ? 2 : self[start] < 0xF0 ? 3 : 4
        return count > self.count - start ? self.count - start : 0
    }

    /// The text as UTF-8, with every invalid byte decoded as Windows-1252.
    package var decodedFromWindows1252: [UInt8] {
        var text: [UInt8] = []
        var (bytes, offset) = (makeIterator(), 0)
        var parser = Unicode.UTF8.ForwardParser()
        while true {
            switch parser.parseScalar(from: &bytes) {
            case .valid(let character):
                text += character
                offset += character.count
            case .error(let length):
                for byte in self[offset..<offset + length] {
                    text += Self.windows1252[Int(byte)].utf8
                }
                offset += length
            case .emptyInput: return text
            }
        }
    }

    /// The characters of Windows-1252, by byte. From 0xA0 on, they match Unicode's code points.
    private static let windows1252: [String] =
        (0..<0x80).map { String(Unicode.Scalar(UInt8($0))) }
        + "€\u{FFFD}‚ƒ„…†‡ˆ‰Š‹Œ\u{FFFD}Ž\u{FFFD}\u{FFFD}‘’“”•–—˜™š›œ\u{FFFD}žŸ".map(String.init)
        + (0xA0...0xFF).map { String(Unicode.Scalar(UInt8($0))) }
}
