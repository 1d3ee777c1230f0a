import Checkers
import Files
import Harness
import Text

/// A file with one history, or with a history on each line.
struct HistoryFile: ~Copyable {
    /// The maximum size in bytes of a history in a single line of JSON.
    private static let longest = 1 << 30
    /// The size in bytes of the pieces in which other histories are read.
    private static let chunkSize = 1 << 20

    /// The file's path, or the path of the history in a folder of results.
    let path: String
    private var reader: LineReader
    private var first: LineReader.Line?

    /// The names of the history in a folder of results, which people may have compressed.
    private static let names = ["history.edn", "history.edn.gz", "history.txt", "history.json"]

    /// Opens the file at `path`, or the history in the folder at `path`.
    init(path: String) throws(InputFailure) {
        let found: String =
            Self.names.map { "\(path)/\($0)" }.first { LineFile.exists(at: $0) } ?? path
        let reader: LineReader
        do {
            reader = try LineReader(path: found)
        } catch {
            guard error.isMissing, let log = Self.log(beside: path) else {
                throw Self.unreadable(path, error)
            }
            throw InputFailure(
                "'\(path)' does not exist; a history over 256 MB is not written: give '\(log)'.")
        }
        self.init(reader, path: found)
    }

    private init(_ reader: consuming LineReader, path: String) {
        self.reader = reader
        self.path = path
    }

    /// Returns the path of the log of `gossip-lab test` beside a history; nil if there is none.
    private static func log(beside path: String) -> String? {
        let (folder, name) = path.pathParts
        guard name.hasPrefix("history.edn") else { return nil }
        let log = folder + "log.ndjson"
        return LineFile.exists(at: log) ? log : nil
    }

    /// True if the log beside the history belongs to an unfinished run. The history alone does not
    /// always show that, because stores of version 0.6.0 have no mark for it.
    var hasUnfinishedLog: Bool { Self.log(beside: path).map(RunStore.isUnfinished) ?? false }

    /// Returns true if each line has a history of its own. Must be called before the histories are
    /// read.
    mutating func detectHistoryPerLine() throws(InputFailure) -> Bool {
        guard var line = try nextLine(longest: Self.chunkSize) else {
            throw InputFailure("'\(path)' is empty: \(Self.advice)")
        }
        defer { first = line }
        guard line.bytes.lazy.filter({ $0 > 0x20 }).prefix(2).elementsEqual("{\"".utf8) else {
            return false
        }
        if line.end == .tooLong, let rest = try nextLine(longest: Self.longest) {
            line = LineReader.Line(bytes: line.bytes + rest.bytes, end: rest.end)
        }
        // An operation in JSON starts the same way, but has no `history` key.
        return line.bytes.firstRange(of: Self.listKey) != nil
    }

    private static let listKey = Array("\"history\"".utf8)
    private static let advice =
        "give the history.edn of a run of Maelstrom or Jepsen, or a file with a history in each "
        + "line."

    private static func unreadable(_ path: String, _ failure: SystemFailure) -> InputFailure {
        InputFailure("'\(path)' cannot be read: \(failure): \(advice)")
    }

    private mutating func nextLine(longest: Int) throws(InputFailure) -> LineReader.Line? {
        if let line = first.take() { return line }
        do {
            return try reader.next(maxLength: longest)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Returns the history in the next line; nil at the end.
    mutating func next() throws(InputFailure) -> RecordedHistory? {
        guard let line = try nextLine(longest: Self.longest) else { return nil }
        do {
            return try RecordedHistory(json: line.bytes[...], lineNumber: reader.lineNumber)
        } catch {
            throw failure(error)
        }
    }

    /// Reads the whole file as one history, and streams its operations to `take`, with the index
    /// before which all operations have been passed. Returns false if the history is marked as
    /// unfinished.
    mutating func readOperations(
        _ take: ([HistoryOperation], _ oldestIndex: Int) -> Void
    ) throws(InputFailure) -> Bool {
        var (history, chunk, lineCount) = (HistoryReader(), [UInt8](), 1)
        while true {
            let line = try nextLine(longest: Self.chunkSize)
            if let line {
                // The reader skips blank lines, but they count in the line numbers of errors.
                chunk += repeatElement(UInt8(ascii: "\n"), count: reader.lineNumber - lineCount)
                lineCount = reader.lineNumber
                chunk += line.bytes
                if chunk.count < Self.chunkSize { continue }
            }
            do {
                take(try history.read(chunk), history.oldestOpenIndex)
                chunk = []
                guard line == nil else { continue }
                take(try history.finish(), history.oldestOpenIndex)
                return !history.isUnfinished
            } catch {
                throw failure(error)
            }
        }
    }

    private func failure(_ error: HistoryError) -> InputFailure {
        InputFailure("'\(path)', \(error): \(Self.advice)")
    }
}
