import SystemPackage

/// Reads the lines of a file or a pipe one at a time, except for blank ones.
package struct LineReader: ~Copyable, Sendable {
    /// A line, or a part of a very long line.
    package struct Line: Hashable, Sendable {
        /// The reason why a line ends.
        package enum End: Hashable, Sendable {
            case lineBreak
            /// The file ends without a line break.
            case endOfFile
            /// The line is longer than requested, and the rest comes next.
            case tooLong
        }

        /// The line without its line break.
        package let bytes: [UInt8]
        /// The reason why it ends.
        package let end: End

        /// Creates a line.
        package init(bytes: [UInt8], end: End) {
            self.bytes = bytes
            self.end = end
        }

        /// The line as text.
        package var text: String { String(decoding: bytes, as: UTF8.self) }

        /// The line without the zeros that a crash of the machine may have left at its end.
        package var withoutTrailingZeros: [UInt8] {
            bytes.lastIndex { $0 != 0 }.map { Array(bytes[...$0]) } ?? []
        }

        /// True if there are only spaces and tabs.
        var isBlank: Bool {
            bytes.allSatisfy { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        }
    }

    /// The maximum length of a line in bytes, unless a reader needs less. It is large because the
    /// first line of a trace may contain a latency map.
    ///
    /// Without a limit, an input such as `/dev/zero` would fill the memory.
    package static let maxLineLength = 64 << 20

    private static let lineBreak = UInt8(ascii: "\n")

    /// The number of the last line that was read, 0 before the first. Blank lines count.
    package private(set) var lineNumber = 0
    /// The end of the last line that was read, which may be blank.
    var lastEnd = Line.End.lineBreak
    var file: LockedFile
    var transcoder: UTF8Transcoder
    private var block: [UInt8] = []
    /// The index in `block` at which the next line begins.
    private var position = 0

    /// Opens the file at `path`, without locking it; `-` is standard input.
    package init(path: String) throws(SystemFailure) {
        if path != "-", Stat(path: path)?.type == .directory {
            throw SystemFailure("it is a directory")
        }
        self.init(LockedFile(path: path, descriptor: try FileDescriptor.openInput(path)))
    }

    /// Creates the reader of an open file. For `isExact`, see `UTF8Transcoder`.
    init(_ file: consuming LockedFile, preservesBytes isExact: Bool = false) {
        self.file = file
        transcoder = UTF8Transcoder(preservesBytes: isExact)
    }

    /// Returns the next line that is not blank; nil at the end. If the line has more than `longest`
    /// bytes, returns only its start, which is longer than `longest` as well.
    package mutating func next(
        maxLength longest: Int = Self.maxLineLength
    ) throws(SystemFailure) -> Line? {
        while let line = try nextIncludingBlank(longest: longest) {
            let isPart = lastEnd == .tooLong || line.end == .tooLong
            if lastEnd != .tooLong { lineNumber += 1 }
            lastEnd = line.end
            if isPart || !line.isBlank { return line }
        }
        return nil
    }

    private mutating func nextIncludingBlank(longest: Int) throws(SystemFailure) -> Line? {
        var bytes: [UInt8] = []
        while true {
            if let end = block[position...].firstIndex(of: Self.lineBreak) {
                bytes += block[position..<end]
                position = end + 1
                if bytes.last == UInt8(ascii: "\r") { bytes.removeLast() }
                return Line(bytes: bytes, end: .lineBreak)
            }
            bytes += block[position...]
            position = block.count
            if bytes.count > longest { return Line(bytes: bytes, end: .tooLong) }
            (block, position) = (try transcoder.next(from: file.descriptor), 0)
            guard !block.isEmpty else {
                return bytes.isEmpty ? nil : Line(bytes: bytes, end: .endOfFile)
            }
        }
    }
}
