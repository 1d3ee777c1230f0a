import Engine
import Files
import Formats

/// Reads a stored trace or report line by line, and compares it with what a new run would write.
///
/// Each error names the file, the line, a cause and some advice. For a difference, it also shows
/// both versions of the line:
///
///     'run.json', line 7: it was edited or belongs to another scenario: write the report again …
///       in the file: …
///       in the run:  …
struct NumberedLines: ~Copyable {
    static let wrongFileAdvice =
        "give a file that 'gossip-lab trace', 'gossip-lab run --format json', a sweep into an .ndjson "
        + "file or an export of gossip-tui into a .json file wrote"

    /// The file's name, `-` for standard input.
    let path: String
    /// The number of the last line that was read, 0 before the first.
    var lineNumber: Int { reader.lineNumber }
    private var reader: LineReader

    init(path: String) throws(InputFailure) {
        do {
            reader = try LineReader(path: path)
        } catch {
            throw Self.unreadable(path, error)
        }
        self.path = path
    }

    /// Returns the next line, or the start of one that is longer than `maxLength` bytes; nil at the
    /// end.
    mutating func next(maxLength: Int) throws(InputFailure) -> LineReader.Line? {
        do {
            return try reader.next(maxLength: maxLength)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Returns the next line; nil at the end. Throws if it is too long for any of our formats.
    mutating func next() throws(InputFailure) -> LineReader.Line? {
        let line: LineReader.Line?
        do {
            line = try reader.nextRecord()
        } catch {
            throw Self.unreadable(path, error)
        }

        if let line, line.end == .tooLong { throw tooLong(line.bytes.count) }
        return line
    }

    /// Returns the first line. If that line is only `{`, the file is one indented JSON object, and
    /// all of it is returned as a single `Line`.
    mutating func readFirstEntry() throws(InputFailure) -> LineReader.Line {
        guard let line = try next() else {
            throw InputFailure("'\(path)' is empty: \(Self.wrongFileAdvice).")
        }
        guard line.bytes == [UInt8(ascii: "{")] else { return line }

        var bytes = line.bytes
        var end = line.end
        while let more = try next(maxLength: LineReader.maxObjectLength - bytes.count) {
            guard bytes.count + more.bytes.count < LineReader.maxObjectLength else {
                throw tooLong(LineReader.maxObjectLength)
            }
            bytes.append(UInt8(ascii: "\n"))
            bytes += more.bytes
            end = more.end
        }
        return LineReader.Line(bytes: bytes, end: end)
    }

    private func tooLong(_ byteCount: Int) -> InputFailure {
        failure("it has more than \(byteCount >> 20) MiB", advice: Self.wrongFileAdvice)
    }

    private static func unreadable(_ path: String, _ failure: SystemFailure) -> InputFailure {
        if let error = HistoryFolder.missingLogError(at: path) { return InputFailure(error) }
        if failure.isStandardOutput { return InputFailure("'\(path)': \(failure).") }
        return InputFailure("'\(path)' cannot be read: \(failure): \(wrongFileAdvice).")
    }

    // MARK: Errors about a line

    /// Returns an error about `line`, by default the last line read.
    func failure(_ reason: String, line: Int? = nil, advice: String) -> InputFailure {
        InputFailure("'\(path)', line \(line ?? lineNumber): \(reason): \(advice).")
    }

    /// Throws if `scenario`, which is stored in `line`, exceeds a limit of `RunEstimate`.
    func checkEstimate(of scenario: Scenario, line: Int) throws(InputFailure) {
        guard let excess = RunEstimate(scenario).excess else { return }
        throw InputFailure("'\(path)', line \(line): \(excess).")
    }

    /// Throws unless `line`, the last line read, equals `expected`, which includes the line break.
    /// Without a `cause`, the error says that the file was edited or is of another scenario.
    func check(
        _ line: LineReader.Line, is expected: [UInt8], cause: String? = nil, advice: String
    ) throws(InputFailure) {
        // `line.bytes` has no line break. If the line was too long, it has only the line's start.
        let isPrefix = expected.starts(with: line.bytes)
        let lacksOnlyLineBreak = line.bytes.count + 1 == expected.count
        let wasReadWhole = line.end != .tooLong
        if isPrefix && lacksOnlyLineBreak && wasReadWhole { return }

        if isPrefix && line.end == .endOfFile { throw failure("it is cut off", advice: advice) }
        throw differenceFailure(
            found: line.bytes[...], expected: expected.dropLast(), line: lineNumber, cause: cause,
            advice: advice)
    }

    /// Compares `text`, which begins in line `start` of the file, with `expected`. Throws an error
    /// about the first line that differs. `cause` has the same default as above.
    func check(
        _ text: String, from start: Int, is expected: String, cause: String? = nil, advice: String
    ) throws(InputFailure) {
        let foundLines = Self.lines(of: text)
        let expectedLines = Self.lines(of: expected)
        if foundLines == expectedLines { return }

        // If one text ends before the other, its missing line is shown as empty.
        let equalCount = zip(foundLines, expectedLines).prefix { $0 == $1 }.count
        throw differenceFailure(
            found: foundLines.dropFirst(equalCount).first ?? [],
            expected: expectedLines.dropFirst(equalCount).first ?? [],
            line: start + equalCount, cause: cause, advice: advice)
    }

    private static func lines(of text: String) -> [ArraySlice<UInt8>] {
        Array(text.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    }

    /// Returns the error with both versions of a line, shortened to the part around their first
    /// difference.
    private func differenceFailure(
        found: ArraySlice<UInt8>, expected: ArraySlice<UInt8>, line: Int, cause: String?,
        advice: String
    ) -> InputFailure {
        let cause = cause ?? "it was edited or belongs to another scenario"
        let firstDifference = zip(found, expected).prefix { $0 == $1 }.count
        return InputFailure(
            "'\(path)', line \(line): \(cause): \(advice).\n"
                + "  in the file: \(Self.excerpt(of: found, around: firstDifference))\n"
                + "  in the run:  \(Self.excerpt(of: expected, around: firstDifference))")
    }

    /// Returns the bytes on both sides of `offset` as text, with `…` where the line is cut. A
    /// short start of the line is kept whole.
    private static func excerpt(of line: ArraySlice<UInt8>, around offset: Int) -> String {
        let contextLength = 60
        let isNearStart = offset <= 2 * contextLength
        let start = isNearStart ? 0 : offset - contextLength
        let end = min(line.count, offset + contextLength)

        // A character that is cut in two becomes U+FFFD.
        let text = String(decoding: line.prefix(end).dropFirst(start), as: UTF8.self)
        return (start > 0 ? "… " : "") + text + (end < line.count ? " …" : "")
    }
}

extension LineReader.Line {
    /// True for the indented JSON object that `NumberedLines.readFirstEntry` joins from its lines.
    var spansSeveralLines: Bool { bytes.contains(UInt8(ascii: "\n")) }
}
