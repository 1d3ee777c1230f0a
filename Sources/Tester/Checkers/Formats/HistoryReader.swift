import JSON

/// A streaming reader of Jepsen's and Maelstrom's history files, such as `history.edn`. It keeps
/// only the unparsed text and the open operations.
///
/// The file has one operation per line, or one list of all operations, as EDN or JSON. It may also
/// be a table or a log; see `nextLoggedEntry`. Entries of the nemesis are skipped.
package struct HistoryReader {
    /// The part of the file that the reader expects next.
    private enum Stage {
        case start
        case table
        /// Entries, inside the enclosing bracket if there is one. `unclosed` is the error to throw
        /// if the text ends before the closing bracket.
        case entries(list: (bracket: UInt8, unclosed: HistoryError)?)
        /// Only whitespace; anything else is reported as `mistake`.
        case end(mistake: String)
        case done
    }

    /// The last line of a `history.edn` whose run has not finished. It is a comment in EDN.
    package static let unfinishedMark = "; unfinished: the run was interrupted, or still goes on"

    /// The maximum length of an entry in bytes.
    private static let maxEntryLength = 1 << 30
    /// The number of bytes after a value that may belong to it, such as `#_`.
    private static let lookahead = 3

    private var stage = Stage.start
    private var entries = HistoryEntryPairer()
    /// The text that has not been read yet.
    private var text: [UInt8] = []
    /// The line and the column at which `text` begins, from 1.
    private var origin = (line: 1, column: 1)
    /// The length that `text` must reach before it is parsed. It doubles while an entry is
    /// incomplete, so that a long entry is not parsed again for each piece. The initial length
    /// suffices to detect the format.
    private var wantedLength = 1 << 12
    /// True if the text ends with `unfinishedMark`; known after `finish`.
    package private(set) var isUnfinished = false

    package init() {}

    /// The history index of the oldest open invocation. All operations invoked earlier have been
    /// returned.
    package var oldestOpenIndex: Int { entries.oldestOpenIndex }

    /// Adds the next piece of the text. Returns completed operations, in completion order.
    package mutating func read(_ piece: [UInt8]) throws(HistoryError) -> [HistoryOperation] {
        text += piece
        guard text.count >= wantedLength else { return [] }
        try readText(isWhole: false)
        guard text.count <= Self.maxEntryLength else {
            throw placed(HistoryError("an operation is longer than 1 GiB", at: 0, in: []))
        }
        wantedLength = 2 * text.count
        return entries.takeEnded()
    }

    /// Ends the text. Returns the remaining operations, completed before open.
    package mutating func finish() throws(HistoryError) -> [HistoryOperation] {
        let mark = Self.unfinishedMark.utf8
        isUnfinished = text.suffix(mark.count + 2).firstRange(of: mark) != nil
        try readText(isWhole: true)
        return entries.operations
    }

    /// Reads and removes as much of the text as cannot depend on what follows.
    private mutating func readText(isWhole: Bool) throws(HistoryError) {
        var reader = EDNReader(text)
        var start = 0
        while true {
            if case .done = stage { return }
            let step: (stage: Stage, entry: HistoryEntryPairer.Entry?)
            do {
                step = try nextStep(&reader)
            } catch {
                if isWhole || reader.position + Self.lookahead < text.count { throw placed(error) }
                break
            }
            guard isWhole || reader.position + Self.lookahead < text.count else { break }
            if case .start = stage, case .table = step.stage { reader.position = start }
            (stage, start) = (step.stage, reader.position)
            if let entry = step.entry, let mistake = entries.add(entry) {
                throw placed(reader.failure(mistake, at: reader.entryStart))
            }
        }
        let next = placed(reader.failure("", at: start))
        origin = (next.line, next.column)
        text = Array(text[start...])
    }

    /// Reads the next entry or bracket. Returns the stage after it, and the entry.
    private func nextStep(
        _ reader: inout EDNReader
    ) throws(HistoryError) -> (Stage, HistoryEntryPairer.Entry?) {
        switch stage {
        case .start:
            // A table starts with something other than EDN, such as a number or a date.
            if let first = try reader.peekSignificantByte(), !"{[(#^\"".utf8.contains(first) {
                return (.table, nil)
            }
            let list = try reader.openHistory().map { start in
                (text[start], placed(reader.unclosedBracketError(at: start)))
            }
            return (.entries(list: list), nil)
        case .table:
            guard reader.position >= text.count else {
                return (.table, try reader.nextLoggedEntry(at: entries.count))
            }
            if entries.count > 0 { return (.done, nil) }
            let reason = "expected an operation, such as {:type :invoke, :process 0 …}"
            throw HistoryError(reason, at: 0, in: []).locatedInFile(textOrigin: (1, 1))
        case .entries(let list):
            if let entry = try reader.nextEntry(at: entries.count) { return (stage, entry) }
            guard let list else {
                return (.end(mistake: "unmatched closing bracket"), nil)
            }
            guard try reader.skipClosingBracket(matching: list.bracket) else { throw list.unclosed }
            return (.end(mistake: "unexpected text after the history"), nil)
        case .end(let mistake):
            if try reader.peekSignificantByte() != nil { throw reader.failure(mistake) }
            return (.done, nil)
        case .done: return (.done, nil)
        }
    }

    /// Returns an error about `text` with its line and column in the whole file.
    private func placed(_ error: HistoryError) -> HistoryError {
        error.locatedInFile(textOrigin: origin)
    }
}
