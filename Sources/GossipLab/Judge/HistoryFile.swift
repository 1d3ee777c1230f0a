import Checkers
import Files
import Formats
import Harness
import Text

/// The input of `gossip-lab judge`: a file with one history, or with a history on each line.
///
/// Call `detectHistoryPerLine` first. If it returns true, `next` returns the histories one by one.
/// Otherwise `readOperations` streams the operations of the single history.
struct HistoryFile: ~Copyable {
    /// The maximum size in bytes of a history in a single line of JSON.
    private static let maxLineLength = 1 << 30
    /// The size in bytes of the pieces in which other histories are read.
    private static let chunkSize = 1 << 20

    /// The file's path, or the path of the history in a folder of results.
    let path: String
    private var reader: LineReader
    /// The line that `detectHistoryPerLine` has looked at, until it is read again.
    private var peekedLine: LineReader.Line?

    /// Opens the file at `path`, or the history in the folder at `path`.
    init(path: String) throws(InputFailure) {
        let historyPath = HistoryFolder.historyPath(in: path) ?? path

        let reader: LineReader
        do {
            reader = try LineReader(path: historyPath)
        } catch {
            // `gossip-lab test` writes a log of all events, and beside it a history unless that
            // would exceed 256 MB. If only the log is there, advise the user to judge the log.
            guard error.isMissing, let log = Self.log(beside: path) else {
                throw Self.unreadable(path, error)
            }
            throw InputFailure(
                "'\(path)' does not exist; a history over 256 MB is not written: give '\(log)'.")
        }
        self.init(reader, path: historyPath)
    }

    private init(_ reader: consuming LineReader, path: String) {
        self.reader = reader
        self.path = path
    }

    private static func log(beside path: String) -> String? {
        let (folder, name) = path.pathParts
        guard name.hasPrefix("history.edn") else { return nil }
        let log = folder + "log.ndjson"
        return LineFile.exists(at: log) ? log : nil
    }

    /// True if the log beside the history belongs to an unfinished run. The history alone does not
    /// always show that, because release 0.6.0 of this program wrote no mark for it.
    var hasUnfinishedLog: Bool { Self.log(beside: path).map(RunStore.isUnfinished) ?? false }

    // MARK: Reading

    /// Returns true if each line has a history of its own, as this line has:
    ///
    ///     {"id":"a","workload":"lin-kv","history":[[0,"invoke","write",[7,1]]]}
    ///
    /// Must be called before the histories are read.
    mutating func detectHistoryPerLine() throws(InputFailure) -> Bool {
        guard var line = try nextLine(maxLength: Self.chunkSize) else {
            throw InputFailure("'\(path)' is empty: \(Self.advice)")
        }
        defer { peekedLine = line }

        let visibleBytes = line.bytes.lazy.filter { $0 > UInt8(ascii: " ") }
        let beginsJSONObject = visibleBytes.prefix(2).elementsEqual("{\"".utf8)
        guard beginsJSONObject else { return false }

        // Only the start of a long line has been read. Read the rest, because the key `history` may
        // come late, and `next` needs the line whole.
        if line.end == .tooLong, let rest = try nextLine(maxLength: Self.maxLineLength) {
            line = LineReader.Line(bytes: line.bytes + rest.bytes, end: rest.end)
        }

        // An operation in JSON starts the same way, but has no `history` key.
        return line.bytes.firstRange(of: Self.historyKey) != nil
    }

    private static let historyKey = Array("\"history\"".utf8)

    /// Returns the history in the next line; nil at the end.
    mutating func next() throws(InputFailure) -> RecordedHistory? {
        guard let line = try nextLine(maxLength: Self.maxLineLength) else { return nil }
        do {
            return try RecordedHistory(json: line.bytes[...], lineNumber: reader.lineNumber)
        } catch {
            throw malformed(error)
        }
    }

    /// Reads the whole file as one history, and streams its operations to `take`. Returns false if
    /// the history is marked as unfinished.
    ///
    /// `oldestIndex` is the position in the history of the oldest invocation that has no outcome
    /// yet.
    mutating func readOperations(
        _ take: ([HistoryOperation], _ oldestIndex: Int) -> Void
    ) throws(InputFailure) -> Bool {
        var parser = HistoryReader()
        var chunk: [UInt8] = []
        var lineNumber = 1
        while let line = try nextLine(maxLength: Self.chunkSize) {
            // `nextLine` drops line breaks and skips blank lines. Restore both, because they count
            // in the line numbers of the parser's errors.
            chunk += repeatElement(UInt8(ascii: "\n"), count: reader.lineNumber - lineNumber)
            lineNumber = reader.lineNumber
            chunk += line.bytes
            guard chunk.count >= Self.chunkSize else { continue }

            do {
                take(try parser.read(chunk), parser.oldestOpenIndex)
            } catch {
                throw malformed(error)
            }
            chunk = []
        }

        do {
            take(try parser.read(chunk), parser.oldestOpenIndex)
            take(try parser.finish(), parser.oldestOpenIndex)
        } catch {
            throw malformed(error)
        }
        return !parser.isUnfinished
    }

    /// Returns the next line that is not blank. A line over `maxLength` bytes comes in pieces.
    private mutating func nextLine(maxLength: Int) throws(InputFailure) -> LineReader.Line? {
        if let line = peekedLine.take() { return line }
        do {
            return try reader.next(maxLength: maxLength)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    // MARK: Errors

    private static let advice =
        "give the history.edn of a run of Maelstrom or Jepsen, or a file with a history in each "
        + "line."

    private static func unreadable(_ path: String, _ failure: SystemFailure) -> InputFailure {
        InputFailure("'\(path)' cannot be read: \(failure): \(advice)")
    }

    private func malformed(_ error: HistoryError) -> InputFailure {
        InputFailure("'\(path)', \(error): \(Self.advice)")
    }
}
