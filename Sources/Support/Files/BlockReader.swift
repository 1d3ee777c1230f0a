import SystemPackage
import Text

/// The bytes of an open text file, block by block: decompressed if necessary, and without UTF-8's
/// byte-order mark.
///
/// `TextFile` and `LineReader` read through this type. It refuses a file whose first bytes show
/// that it is no text, so that an endless device such as `/dev/zero` is refused at once.
struct BlockReader: ~Copyable {
    /// The start of a zip archive, `PK\u{3}`. An Excel workbook is such an archive.
    private static let zipMagicNumber: [UInt8] = [0x50, 0x4B, 0x03]
    /// The number of bytes needed to recognize every magic number.
    private static var startLength: Int { 4 }

    /// True if lines will be appended to the file, which therefore must not be compressed.
    private let isForAppending: Bool
    /// True if a file may begin with zeros. After a crash of the machine, the blocks that it had
    /// not written may be read as zeros.
    var allowsZeros = false
    /// True once the start of the file has shown that it is compressed.
    private(set) var isCompressed = false
    private var isAtStart = true
    /// The source of the bytes if the file is compressed.
    private var decompression: Decompression?

    init(isForAppending: Bool = false) {
        self.isForAppending = isForAppending
    }

    /// Returns the next bytes; empty at the end.
    mutating func next(from descriptor: FileDescriptor) throws(SystemFailure) -> [UInt8] {
        guard isAtStart else { return try readBlock(from: descriptor) }
        isAtStart = false

        var start = try readStart(from: descriptor)
        if let program = Decompression.program(for: start) {
            guard !isForAppending else {
                throw SystemFailure("it is compressed, and new lines would not be: decompress it")
            }
            decompression = try Decompression(of: descriptor, by: program, after: start.count)
            isCompressed = true
            start = try readStart(from: descriptor)
        }
        try checkIsText(start)
        return Array(start[...].withoutByteOrderMark)
    }

    private mutating func readBlock(
        from descriptor: FileDescriptor
    ) throws(SystemFailure) -> [UInt8] {
        if let block = try decompression?.next() { return block }
        return try descriptor.readBlock()
    }

    /// Returns at least `startLength` bytes, or the whole file. A pipe may hand over single bytes.
    private mutating func readStart(
        from descriptor: FileDescriptor
    ) throws(SystemFailure) -> [UInt8] {
        var start: [UInt8] = []
        while start.count < Self.startLength {
            let block = try readBlock(from: descriptor)
            if block.isEmpty { break }
            start += block
        }
        return start
    }

    private func checkIsText(_ start: [UInt8]) throws(SystemFailure) {
        guard !start.starts(with: Self.zipMagicNumber) else {
            throw SystemFailure(
                "it is a workbook or a zip archive: save the sheet as CSV, or unpack it")
        }

        // Zeros are valid UTF-8, so decoding would accept `n0` in UTF-16 without a byte-order mark:
        // `6E 00 30 00`.
        let pair = start.prefix(2)
        let isLeftByCrash = allowsZeros && pair.allSatisfy { $0 == 0 }
        guard pair.contains(0), !isLeftByCrash else { return }

        let hasCharacter = pair.contains { $0 >= UInt8(ascii: "\t") }
        throw hasCharacter ? SystemFailure.notUTF8() : SystemFailure("it is not text")
    }
}
