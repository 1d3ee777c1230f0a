import SystemPackage

/// A file of whole lines, to which only one program at a time can append.
///
/// For example, a long series of simulations stores one result in each line. To resume, it reads
/// all lines with `next`, removes a last line that a crash left unfinished, and appends the rest.
///
/// Except with `Use.observing`, the file has an advisory lock until the value goes out of scope.
package struct LineFile: ~Copyable, Sendable {
    /// A purpose for which a file is opened.
    package enum Use: Sendable {
        /// Reads the lines. Other programs can read them as well, but cannot append.
        case reading
        /// Reads the lines without a lock, even while another program appends.
        case observing
        /// Reads the lines and appends others. Other programs can only observe the file. A missing
        /// file is created.
        case appending
    }

    private var reader: LineReader
    /// True for a pipe or a device, which may never end.
    private let isStream: Bool

    /// The number of the last line that was read, 0 before the first. Blank lines count.
    package var lineNumber: Int { reader.lineNumber }

    /// Opens the file at `path`; `-` is standard input. Throws if that is impossible or another
    /// program is using it.
    package init(path: String, for use: Use) throws(SystemFailure) {
        reader = try Self.openReader(of: path, for: use)
        isStream = TextFile.mayBlock(path: path)
        // If a machine crashes, the blocks that it had not written yet may be read as zeros.
        reader.blocks.allowsZeros = true
    }

    /// Opens the file with the lock that `use` needs. Standard input is never locked.
    private static func openReader(
        of path: String, for use: Use
    ) throws(SystemFailure) -> LineReader {
        guard path != "-", use != .observing else { return try LineReader(path: path) }

        // A pipe or a device may be read, but not appended to. A directory is always refused.
        if let status = Stat(path: path), use == .appending || status.type == .directory {
            try status.checkIsRegular()
        }

        if use == .reading { return LineReader(try LockedFile(path: path, .readOnly)) }
        return LineReader(try LockedFile(appendingTo: path), isForAppending: true)
    }

    /// Returns true if there is a file of any kind at `path`.
    package static func exists(at path: String) -> Bool {
        Stat(path: path) != nil
    }

    /// Returns the next line that is not blank; nil at the end.
    ///
    /// Throws if a line is too long, unless it ends in the zeros that a crash may leave. Such a
    /// line comes in several parts.
    package mutating func next() throws(SystemFailure) -> LineReader.Line? {
        let line = try reader.nextRecord()
        guard let line, line.end == .tooLong else { return line }

        let endsInZero = line.bytes.last == 0
        guard endsInZero else {
            throw SystemFailure("it has a line of more than \(line.bytes.count >> 20) MiB")
        }
        // The zeros of a stream such as `/dev/zero` may never end.
        guard !isStream else { throw SystemFailure("it is not text") }
        return line
    }

    /// Removes the last line, which has no line break.
    package mutating func remove(unfinished line: LineReader.Line) throws(SystemFailure) {
        try reader.file.truncate(to: reader.file.length - Int64(line.bytes.count))
        reader.lastEnd = .lineBreak  // Only whole lines remain.
    }

    /// Appends `line` and a line break, first terminating the last line if necessary. All lines
    /// must have been read.
    ///
    /// If it throws, the file's length is unchanged. Also throws the errors of `checkUnmodified`.
    package mutating func append(_ line: String) throws(SystemFailure) {
        let isLastLineUnterminated = reader.lastEnd == .endOfFile
        let missingLineBreak = isLastLineUnterminated ? "\n" : ""
        try reader.file.append(Array("\(missingLineBreak)\(line)\n".utf8))
        reader.lastEnd = .lineBreak
    }

    /// Throws if another program has moved, deleted, replaced or resized the file, which must have
    /// been opened for appending.
    package func checkUnmodified() throws(SystemFailure) {
        try reader.file.checkUnmodified()
    }

    /// Flushes the file to disk. Also throws the errors of `checkUnmodified`.
    package func synchronize() throws(SystemFailure) {
        try reader.file.synchronize()
    }
}
