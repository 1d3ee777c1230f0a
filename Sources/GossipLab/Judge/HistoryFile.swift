import Files
import Histories

/// A file with a history, or with one in each line.
struct HistoryFile: ~Copyable {
    /// The maximum size of a history in bytes.
    private static let longest = 1 << 30

    /// The file's path, or that of the history in a folder of results.
    let path: String
    private var reader: LineReader
    private var first: LineReader.Line?

    /// The names of the history in a folder of results, which people may have compressed.
    private static let names = ["history.edn", "history.edn.gz", "history.txt", "history.json"]

    /// Opens the file at `path`, or the history in the folder at `path`.
    init(path: String) throws(InputFailure) {
        self.path = Self.names.map { "\(path)/\($0)" }.first { LineFile.exists(at: $0) } ?? path
        do {
            reader = try LineReader(path: self.path)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Returns true if each line has a history of its own. Must be called before the histories are
    /// read.
    mutating func isList() throws(InputFailure) -> Bool {
        first = try nextLine()
        guard let line = first?.bytes else {
            throw InputFailure("'\(path)' is empty: \(Self.advice)")
        }
        // An operation as JSON begins like that, too, but has no history in it.
        let start = line.lazy.filter { $0 > 0x20 }.prefix(2)
        return start.elementsEqual("{\"".utf8) && line.firstRange(of: Self.listKey) != nil
    }

    private static let listKey = Array("\"history\"".utf8)
    private static let advice =
        "give the history.edn of a run of Maelstrom or Jepsen, or a file with a history in each "
        + "line."

    private static func unreadable(_ path: String, _ failure: SystemFailure) -> InputFailure {
        InputFailure("'\(path)' cannot be read: \(failure): \(advice)")
    }

    private mutating func nextLine() throws(InputFailure) -> LineReader.Line? {
        if let line = first.take() { return line }
        do {
            return try reader.next(longest: Self.longest)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Returns the history in the next line; nil at the end.
    mutating func next() throws(InputFailure) -> RecordedHistory? {
        guard let line = try nextLine() else { return nil }
        do {
            return try RecordedHistory(json: line.bytes[...], number: reader.number)
        } catch {
            throw failure(error)
        }
    }

    /// Returns the history that the whole file holds.
    mutating func whole() throws(InputFailure) -> RecordedHistory {
        var bytes: [UInt8] = []
        var lineCount = 0
        while let line = try nextLine() {
            // Blank lines are left out by the reader, but count in errors.
            bytes += repeatElement(UInt8(ascii: "\n"), count: reader.number - lineCount)
            lineCount = reader.number
            bytes += line.bytes
            guard bytes.count <= Self.longest else {
                throw InputFailure("'\(path)' is longer than 1 GiB: give a shorter history.")
            }
        }
        do {
            return try RecordedHistory(edn: Array(bytes.dropFirst()))
        } catch {
            throw failure(error)
        }
    }

    private func failure(_ error: HistoryError) -> InputFailure {
        InputFailure("'\(path)', \(error): \(Self.advice)")
    }
}
