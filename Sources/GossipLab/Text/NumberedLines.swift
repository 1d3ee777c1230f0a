import Files
import Formats

/// The lines of a file that is replayed, and errors about them.
struct NumberedLines: ~Copyable {
    /// The advice for files that cannot be replayed.
    static let wrongFileAdvice =
        "give a file that 'gossip-lab trace', 'gossip-lab run --format json', a sweep into an .ndjson "
        + "file or an export of gossip-tui into a .json file wrote"

    /// The file's name, `-` for standard input.
    let path: String
    /// The number of the last line that was read, 0 before the first.
    var lineNumber: Int { reader.lineNumber }
    private var reader: LineReader

    /// Opens the file at `path`.
    init(path: String) throws(InputFailure) {
        do {
            reader = try LineReader(path: path)
        } catch {
            throw Self.unreadable(path, error)
        }
        self.path = path
    }

    /// Returns the next line, or the start of one that is longer than `longest` bytes; nil at the
    /// end.
    mutating func next(maxLength longest: Int) throws(InputFailure) -> LineReader.Line? {
        do {
            return try reader.next(maxLength: longest)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Returns the next line; nil at the end. Throws if it is too long for any of our formats.
    mutating func next() throws(InputFailure) -> LineReader.Line? {
        let line = try next(maxLength: LineReader.maxLineLength)
        guard line?.end != .tooLong else {
            throw failure(
                "it has more than \(LineReader.maxLineLength >> 20) MiB",
                advice: Self.wrongFileAdvice)
        }
        return line
    }

    /// Returns the first line, or the whole file if that line is only `{`.
    mutating func readFirstEntry() throws(InputFailure) -> LineReader.Line {
        guard let line = try next() else {
            throw InputFailure("'\(path)' is empty: \(Self.wrongFileAdvice).")
        }
        guard line.bytes == [UInt8(ascii: "{")] else { return line }
        var (bytes, end) = (line.bytes, line.end)
        while bytes.count < LineReader.maxLineLength, let more = try next() {
            bytes.append(UInt8(ascii: "\n"))
            bytes += more.bytes
            end = more.end
        }
        return LineReader.Line(bytes: bytes, end: end)
    }

    private static func unreadable(_ path: String, _ failure: SystemFailure) -> InputFailure {
        InputFailure("'\(path)' cannot be read: \(failure): \(wrongFileAdvice).")
    }

    // MARK: Errors about a line

    /// Returns an error about `line`, by default the last line read.
    func failure(_ reason: String, line: Int? = nil, advice: String) -> InputFailure {
        InputFailure("'\(path)', line \(line ?? lineNumber): \(reason): \(advice).")
    }

    /// Throws unless `line`, the last line read, equals `expected`, which includes the line break.
    /// A nil `cause` blames the file.
    func check(
        _ line: LineReader.Line, is expected: [UInt8], cause: String? = nil, advice: String
    ) throws(InputFailure) {
        let isPrefix = expected.starts(with: line.bytes)
        if isPrefix && line.end != .tooLong && line.bytes.count + 1 == expected.count { return }
        if isPrefix && line.end == .endOfFile {
            throw failure("it is cut off", advice: advice)
        }
        throw difference(
            line.bytes[...], expected.dropLast(), line: lineNumber, cause: cause, advice: advice)
    }

    /// Compares `text`, which begins in line `start` of the file, with `expected`. Throws an error
    /// about the first line that differs. A nil `cause` means that the file is wrong.
    func check(
        _ text: String, from start: Int, is expected: String, cause: String? = nil, advice: String
    ) throws(InputFailure) {
        let lines = [text, expected].map {
            Array($0.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        }
        guard lines[0] != lines[1] else { return }
        let index = zip(lines[0], lines[1]).prefix { $0 == $1 }.count
        let (found, wanted) = (lines[0].dropFirst(index).first, lines[1].dropFirst(index).first)
        throw difference(
            found ?? [], wanted ?? [], line: start + index, cause: cause, advice: advice)
    }

    /// Returns the error with both versions of a line, shortened to the part around their first
    /// difference.
    private func difference(
        _ found: ArraySlice<UInt8>, _ expected: ArraySlice<UInt8>, line: Int, cause: String?,
        advice: String
    ) -> InputFailure {
        let cause = cause ?? "it was edited or belongs to another scenario"
        let index = zip(found, expected).prefix { $0 == $1 }.count
        return InputFailure(
            "'\(path)', line \(line): \(cause): \(advice).\n"
                + "  in the file: \(Self.excerpt(of: found, around: index))\n"
                + "  in the run:  \(Self.excerpt(of: expected, around: index))")
    }

    private static func excerpt(of line: ArraySlice<UInt8>, around index: Int) -> String {
        let reach = 60
        let start = index <= 2 * reach ? 0 : index - reach
        let end = min(line.count, index + reach)
        // A character that is cut in two becomes U+FFFD.
        let text = String(decoding: line.prefix(end).dropFirst(start), as: UTF8.self)
        return (start > 0 ? "… " : "") + text + (end < line.count ? " …" : "")
    }
}
