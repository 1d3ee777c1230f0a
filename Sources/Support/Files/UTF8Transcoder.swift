import SystemPackage

/// The contents of an open file, transcoded to UTF-8 block by block.
///
///     file ─▶ decompression, if needed ─▶ `pending` ─▶ whole characters in UTF-8
///
/// `TextFile` and `LineReader` read through this type. A byte-order mark is dropped. UTF-16
/// without a mark is recognized if its first character has a zero byte, as ASCII characters do.
/// Invalid UTF-8 is decoded as Windows-1252, which spreadsheets write.
struct UTF8Transcoder: ~Copyable {
    private enum Encoding {
        case utf8
        case utf16BigEndian
        case utf16LittleEndian
    }

    private static let byteOrderMarks: [(bytes: [UInt8], encoding: Encoding)] = [
        ([0xEF, 0xBB, 0xBF], .utf8),
        ([0xFE, 0xFF], .utf16BigEndian),
        ([0xFF, 0xFE], .utf16LittleEndian),
    ]
    /// The start of a zip archive, `PK\u{3}`. An Excel workbook is such an archive.
    private static let zipMagicNumber: [UInt8] = [0x50, 0x4B, 0x03]
    /// The number of bytes needed to recognize every magic number and byte-order mark.
    private static var detectionLength: Int { 4 }

    /// True if the bytes must not be transcoded, because lines will be appended to the file.
    private let preservesBytes: Bool
    /// True if a file that begins with zeros counts as UTF-8, and is not refused. After a crash of
    /// the machine, the blocks that it had not written may be read as zeros.
    var allowsZeros = false
    /// Nil until the start of the text has been read.
    private var encoding: Encoding?
    /// The bytes that were read but not yet returned. Between calls of `next`, they are the start
    /// of a character whose end is in the next block.
    private var pending: [UInt8] = []
    /// The source of the bytes if the file is compressed.
    private var decompression: Decompression?

    init(preservesBytes: Bool = false) {
        self.preservesBytes = preservesBytes
    }

    /// Returns the next bytes; empty at the end.
    mutating func next(from descriptor: FileDescriptor) throws(SystemFailure) -> [UInt8] {
        while true {
            let block = try readBlock(from: descriptor)
            let isAtEnd = block.isEmpty
            pending += block

            if encoding == nil {
                // A pipe may hand over single bytes, too few to tell the format.
                if pending.count < Self.detectionLength && !isAtEnd { continue }

                // A compressed file starts over, and its decompressed bytes tell the encoding.
                if decompression == nil, let program = Decompression.program(for: pending) {
                    try startDecompressing(descriptor, by: program)
                    continue
                }
                encoding = removeByteOrderMark()
                if encoding == nil { encoding = try guessEncoding() }
            }

            // An empty result would mean the end, so read on until a character is complete.
            let text = try removeWholeCharacters(isAtEnd: isAtEnd)
            if !text.isEmpty || isAtEnd { return text }
        }
    }

    private mutating func readBlock(
        from descriptor: FileDescriptor
    ) throws(SystemFailure) -> [UInt8] {
        if let block = try decompression?.next() { return block }
        return try descriptor.readBlock()
    }

    // MARK: The start of the file

    /// Hands the file to `program`, such as `gzip`, which reads the pending bytes again.
    private mutating func startDecompressing(
        _ descriptor: FileDescriptor, by program: String
    ) throws(SystemFailure) {
        guard !preservesBytes else {
            throw SystemFailure("it is compressed, and new lines would not be: decompress it")
        }
        decompression = try Decompression(of: descriptor, by: program, after: pending.count)
        pending = []
    }

    /// Removes the byte-order mark, and returns its encoding; nil if there is no mark.
    private mutating func removeByteOrderMark() -> Encoding? {
        for mark in Self.byteOrderMarks where pending.starts(with: mark.bytes) {
            pending.removeFirst(mark.bytes.count)
            return mark.encoding
        }
        return nil
    }

    /// Returns the encoding of a file without a byte-order mark. Throws if the file is not text.
    ///
    /// The text `n0` begins with the bytes `6E 30` in UTF-8, `00 6E` in big-endian UTF-16, and
    /// `6E 00` in little-endian UTF-16.
    private func guessEncoding() throws(SystemFailure) -> Encoding {
        guard !pending.starts(with: Self.zipMagicNumber) else {
            throw SystemFailure(
                "it is a workbook or a zip archive: save the sheet as CSV, or unpack it")
        }

        guard pending.count >= 2 else { return .utf8 }
        let first = pending[0]
        let second = pending[1]
        if first != 0 && second != 0 { return .utf8 }
        if allowsZeros && first == 0 && second == 0 { return .utf8 }

        // One byte is zero. In UTF-16, the other byte is the first character. Codes below tab, as
        // in `00 01` or `00 00`, do not occur in text.
        let firstCharacter = max(first, second)
        guard firstCharacter >= UInt8(ascii: "\t") else {
            throw SystemFailure("it is not text")
        }
        return first == 0 ? .utf16BigEndian : .utf16LittleEndian
    }

    // MARK: Characters

    /// Removes the complete characters from `pending`, or everything at the end of the file, and
    /// returns them as UTF-8.
    private mutating func removeWholeCharacters(isAtEnd: Bool) throws(SystemFailure) -> [UInt8] {
        if encoding == .utf8 { return removeWholeUTF8(isAtEnd: isAtEnd) }

        guard !preservesBytes else {
            throw SystemFailure("it is UTF-16, and new lines would be UTF-8: save it as UTF-8")
        }
        return removeWholeUTF16(isAtEnd: isAtEnd)
    }

    /// Decodes invalid bytes as Windows-1252, because Excel writes that encoding, and people
    /// concatenate files. If the real encoding is another, the digits and line breaks still
    /// survive.
    private mutating func removeWholeUTF8(isAtEnd: Bool) -> [UInt8] {
        // A character that the block cuts off waits for the next block, or it would seem invalid.
        let unfinishedCount = (isAtEnd || preservesBytes) ? 0 : pending.countOfUnfinishedCharacter
        let unfinished = Array(pending.suffix(unfinishedCount))
        pending.removeLast(unfinishedCount)
        let text = pending
        pending = unfinished

        if preservesBytes { return text }
        let isValid = String(validating: text, as: UTF8.self) != nil
        return isValid ? text : text.utf8WithWindows1252Fallback
    }

    private mutating func removeWholeUTF16(isAtEnd: Bool) -> [UInt8] {
        let highOffset = encoding == .utf16BigEndian ? 0 : 1
        let lowOffset = 1 - highOffset
        var units = stride(from: 0, to: pending.count - 1, by: 2).map { start in
            UInt16(pending[start + highOffset]) << 8 | UInt16(pending[start + lowOffset])
        }

        // The other half of a surrogate pair is in the next block.
        if !isAtEnd, let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }

        pending.removeFirst(isAtEnd ? pending.count : 2 * units.count)
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }
}

extension [UInt8] {
    /// The number of bytes at the end that may be the start of a longer character in UTF-8: 2 for
    /// `61 E2 82`, which lacks the last byte of `€`.
    fileprivate var countOfUnfinishedCharacter: Int {
        // A multi-byte character begins with a lead byte (0xC0 or more), which tells its length.
        guard let leadIndex = suffix(3).lastIndex(where: { $0 >= 0xC0 }) else { return 0 }
        let fullLength =
            switch self[leadIndex] {
            case ..<0xE0: 2
            case ..<0xF0: 3
            default: 4
            }

        let presentLength = count - leadIndex
        return presentLength < fullLength ? presentLength : 0
    }
}
