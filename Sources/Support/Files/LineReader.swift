import SystemPackage

/// Reads the lines of a file or a pipe one at a time, except for blank ones.
///
/// For `a\n\nb\r\nc`, `next` returns `a`, `b` and `c`, with the line numbers 1, 3 and 4. The bytes
/// come from a `BlockReader`, and must be UTF-8.
package struct LineReader: ~Copyable, Sendable {
    /// A line, or a part of a very long line.
    package struct Line: Hashable, Sendable {
        package enum End: Hashable, Sendable {
            case lineBreak
            /// The file ends without a line break.
            case endOfFile
            /// The line is longer than requested, and the rest comes next.
            case tooLong
        }

        /// The line without its line break.
        package let bytes: [UInt8]
        package let end: End

        package init(bytes: [UInt8], end: End) {
            self.bytes = bytes
            self.end = end
        }

        package var text: String { String(decoding: bytes, as: UTF8.self) }

        /// The line without the zeros that a crash of the machine may have left at its end.
        package var withoutTrailingZeros: [UInt8] {
            guard let lastNonzero = bytes.lastIndex(where: { $0 != 0 }) else { return [] }
            return Array(bytes[...lastNonzero])
        }

        /// Returns true if the line is UTF-8, apart from a character that is cut in two: between
        /// the parts of a long line, or where a writer was interrupted.
        func isUTF8(continuingLine: Bool) -> Bool {
            var whole = end == .lineBreak ? bytes[...] : bytes[...].throughLastASCIIByte
            if continuingLine { whole = whole.drop { !Unicode.ASCII.isASCII($0) } }
            if String(validating: whole, as: UTF8.self) != nil { return true }

            // `cat` appends the next JSON object directly to a line that was cut off.
            let parts = whole.split(separator: UInt8(ascii: "{"))
            guard whole.first == UInt8(ascii: "{"), let last = parts.last else { return false }
            return (parts.dropLast().map(\.throughLastASCIIByte) + [last])
                .allSatisfy { String(validating: $0, as: UTF8.self) != nil }
        }

        var isBlank: Bool {
            bytes.allSatisfy { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        }
    }

    /// The default for the maximum length of a line, in bytes.
    ///
    /// Without a limit, an input such as `/dev/zero` would fill the memory.
    package static let maxLineLength = 64 << 20
    /// The maximum size in bytes of a JSON object. A stored run may have a million latencies, and
    /// its report the traffic between a million pairs of groups.
    package static let maxObjectLength = 1 << 30

    private static let lineBreak = UInt8(ascii: "\n")

    /// The number of the last line that was read, 0 before the first. Blank lines count.
    package private(set) var lineNumber = 0
    /// The end of the last line that was read, which may be blank.
    var lastEnd = Line.End.lineBreak
    var file: LockedFile
    var blocks: BlockReader
    /// The bytes that `blocks` returned last.
    private var block: [UInt8] = []
    /// The index in `block` at which the next line begins.
    private var position = 0

    /// Opens the file at `path`, without locking it; `-` is standard input.
    package init(path: String) throws(SystemFailure) {
        if path != "-", Stat(path: path)?.type == .directory {
            throw SystemFailure("it is a directory")
        }
        let descriptor = try FileDescriptor.openInput(path)
        self.init(LockedFile(path: path, descriptor: descriptor))
    }

    /// Creates the reader of an open file. With `isForAppending`, a compressed file is refused.
    init(_ file: consuming LockedFile, isForAppending: Bool = false) {
        self.file = file
        blocks = BlockReader(isForAppending: isForAppending)
    }

    /// Returns the next line that is not blank; nil at the end. Throws if it is not UTF-8.
    ///
    /// A line of more than `maxLength` bytes may come in parts. Each part but the last ends with
    /// `.tooLong`, and is itself longer than `maxLength`.
    package mutating func next(
        maxLength: Int = Self.maxLineLength
    ) throws(SystemFailure) -> Line? {
        while let line = try nextIncludingBlank(maxLength: maxLength) {
            let continuesLine = lastEnd == .tooLong
            if !continuesLine { lineNumber += 1 }
            lastEnd = line.end
            guard line.isUTF8(continuingLine: continuesLine) else {
                throw SystemFailure.notUTF8(line: lineNumber)
            }

            // A blank part of a long line is kept, because the other parts may not be blank.
            let isPart = continuesLine || line.end == .tooLong
            if isPart || !line.isBlank { return line }
        }
        return nil
    }

    /// Returns the next line like `next()`, but allows `maxObjectLength` bytes for a line that
    /// begins like a JSON object and does not end in the zeros that a crash may leave.
    package mutating func nextRecord() throws(SystemFailure) -> Line? {
        guard let line = try next() else { return nil }
        guard line.end == .tooLong, line.bytes.starts(with: "{\"".utf8), line.bytes.last != 0,
            let rest = try next(maxLength: Self.maxObjectLength - line.bytes.count)
        else { return line }
        return Line(bytes: line.bytes + rest.bytes, end: rest.end)
    }

    private mutating func nextIncludingBlank(maxLength: Int) throws(SystemFailure) -> Line? {
        var bytes: [UInt8] = []
        while true {
            if let end = block[position...].firstIndex(of: Self.lineBreak) {
                bytes += block[position..<end]
                position = end + 1
                if bytes.last == UInt8(ascii: "\r") { bytes.removeLast() }
                return Line(bytes: bytes, end: .lineBreak)
            }

            // The line goes on beyond this block.
            bytes += block[position...]
            position = block.count
            if bytes.count > maxLength { return Line(bytes: bytes, end: .tooLong) }

            block = try blocks.next(from: file.descriptor)
            position = 0
            guard !block.isEmpty else {
                return bytes.isEmpty ? nil : Line(bytes: bytes, end: .endOfFile)
            }
        }
    }
}

extension ArraySlice<UInt8> {
    /// The bytes up to the last that is ASCII and not zero. Text that was cut off may end in half a
    /// character, and then in the zeros that a crash leaves.
    var throughLastASCIIByte: ArraySlice<UInt8> {
        guard let last = lastIndex(where: { $0 != 0 && Unicode.ASCII.isASCII($0) }) else {
            return []
        }
        return self[...last]
    }
}
