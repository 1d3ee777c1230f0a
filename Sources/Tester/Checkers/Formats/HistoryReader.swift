import JSON

/// A streaming reader of Jepsen's and Maelstrom's history files, such as `history.edn`. It keeps
/// only the unparsed text and the open operations.
///
/// Entries of the nemesis are skipped. There are three formats, of which the first two may be EDN
/// or JSON:
///
///     {:type :invoke :f :read}      one entry after another
///     [{:type :invoke :f :read}]    entries in an enclosing list
///     0 :invoke :read nil           a table or a log, with an entry on each line
///
/// Call `read` with each piece of the file, and then `finish`. A piece may end anywhere, even
/// inside a number. The reader therefore parses one *step* at a time, an entry or a bracket, and
/// repeats a step later if it came too close to the end of the text so far.
package struct HistoryReader {
    /// The part of the file that the reader expects next.
    private enum Stage {
        /// The first text, which shows the format.
        case start
        /// The lines of a table or a log.
        case table
        /// Entries in EDN or JSON, inside the enclosing list if there is one.
        case entries(in: EnclosingList?)
        /// Only whitespace and comments; anything else is reported as `mistake`.
        case end(mistake: String)
        case done
    }

    /// The list around all entries, as in `[{:type :invoke :f :read} {:type :ok :value 7}]`.
    private struct EnclosingList {
        let openingBracket: UInt8
        /// The error to throw if the file ends before the closing bracket. It is made in advance,
        /// because the text with the opening bracket may have been discarded by then.
        let unclosedError: HistoryError
    }

    private struct Step {
        let nextStage: Stage
        var entry: HistoryEntryPairer.Entry?
    }

    /// The last line of a `history.edn` whose run has not finished. It is a comment in EDN.
    package static let unfinishedMark = "; unfinished: the run was interrupted, or still goes on"

    /// The maximum length of an entry in bytes.
    private static let maxEntryLength = 1 << 30
    /// The number of bytes after a value that may change how the text is read, such as `#_`, with
    /// which EDN discards the next value.
    private static let lookahead = 3

    private var stage = Stage.start
    private var pairer = HistoryEntryPairer()
    private var text: [UInt8] = []
    /// The line and the column at which `text` begins.
    private var origin = HistoryError.Location.startOfFile
    /// The length that `text` must reach before it is parsed: twice what the last parse left over,
    /// so that a long entry is not parsed again for each piece.
    private var wantedLength = 1 << 12
    /// True if the text ends with `unfinishedMark`; known after `finish`.
    package private(set) var isUnfinished = false

    package init() {}

    /// The number of entries before the oldest open invocation. All operations invoked earlier have
    /// been returned.
    package var oldestOpenIndex: Int { pairer.oldestOpenIndex }

    /// Adds the next piece of the text. Returns completed operations, in completion order.
    package mutating func read(_ piece: [UInt8]) throws(HistoryError) -> [HistoryOperation] {
        text += piece
        guard text.count >= wantedLength else { return [] }

        try readText(isAtEndOfFile: false)
        guard text.count <= Self.maxEntryLength else {
            throw locatedInFile(HistoryError("an operation is longer than 1 GiB", at: 0, in: []))
        }
        wantedLength = 2 * text.count
        return pairer.takeEnded()
    }

    /// Ends the text. Returns the remaining operations, completed before open.
    package mutating func finish() throws(HistoryError) -> [HistoryOperation] {
        // Look for the mark in the file's last line. That line is still in `text`, because `read`
        // leaves the last step for later.
        let mark = Self.unfinishedMark.utf8
        let longestLineEnding = "\r\n".utf8.count
        isUnfinished = text.suffix(mark.count + longestLineEnding).firstRange(of: mark) != nil

        try readText(isAtEndOfFile: true)
        return pairer.operations
    }

    /// Reads and removes as much of the text as cannot depend on what follows.
    private mutating func readText(isAtEndOfFile: Bool) throws(HistoryError) {
        var reader = EDNReader(text)
        // The length of the text that the accepted steps have read.
        var consumedCount = 0
        while true {
            if case .done = stage { return }

            // If the step stops too close to the end of the text, a later call repeats it.
            let step: Step
            do {
                step = try nextStep(&reader)
            } catch {
                // The next piece may resolve the error, as when `{:type` goes on with ` :ok}`.
                guard isAtEndOfFile || hasLookahead(after: reader.position) else { break }
                throw locatedInFile(error)
            }
            // The next piece may change the result, as when `0 :ok :read 1` goes on with `2`.
            guard isAtEndOfFile || hasLookahead(after: reader.position) else { break }

            // Detecting the format skipped whitespace and comments by the rules of EDN, which a
            // table does not follow. So for a table, go back to where this step began.
            if case .start = stage, case .table = step.nextStage {
                reader.rewind(to: consumedCount)
            }

            // The pairer refuses an entry that contradicts earlier entries.
            stage = step.nextStage
            consumedCount = reader.position
            if let entry = step.entry, let mistake = pairer.add(entry) {
                throw locatedInFile(reader.failure(mistake, at: reader.entryStart))
            }
        }
        discardText(before: consumedCount)
    }

    /// Returns true if so much text follows `position` that the next piece cannot matter there.
    private func hasLookahead(after position: Int) -> Bool {
        position + Self.lookahead < text.count
    }

    private mutating func discardText(before index: Int) {
        origin = HistoryError.Location(of: index, in: text[...]).inFile(textOrigin: origin)
        text = Array(text[index...])
    }

    /// Reads the next entry or bracket. Only `reader` changes, so the step can be repeated.
    private func nextStep(_ reader: inout EDNReader) throws(HistoryError) -> Step {
        switch stage {
        case .start:
            return Step(nextStage: try detectFormat(&reader))

        case .table:
            // A line of a log need not have an entry.
            if reader.position < text.count {
                return Step(nextStage: .table, entry: try reader.nextLoggedEntry(at: pairer.count))
            }
            guard pairer.count > 0 else {
                // No line was an entry, so report line 1 of the file, although `text` may begin
                // later. An error that has its place in the file keeps it when `readText` rethrows.
                let error = HistoryError(EDNReader.expectedEntryMessage, at: 0, in: [])
                throw error.locatedInFile(textOrigin: .startOfFile)
            }
            return Step(nextStage: .done)

        case .entries(let list):
            if let entry = try reader.nextEntry(at: pairer.count) {
                return Step(nextStage: stage, entry: entry)
            }

            // No entry follows, so the reader is at the end of the text or at a closing bracket.
            guard let list else {
                // No list is open, so a closing bracket is a mistake, which `.end` will report.
                return Step(nextStage: .end(mistake: "unmatched closing bracket"))
            }
            guard try reader.skipClosingBracket(matching: list.openingBracket) else {
                throw list.unclosedError
            }
            return Step(nextStage: .end(mistake: "unexpected text after the history"))

        case .end(let mistake):
            if try reader.peekSignificantByte() != nil { throw reader.failure(mistake) }
            return Step(nextStage: .done)

        case .done:
            return Step(nextStage: .done)
        }
    }

    /// Returns the stage for the file's format, and skips the bracket around all entries.
    private func detectFormat(_ reader: inout EDNReader) throws(HistoryError) -> Stage {
        // A table starts with something other than EDN, such as a number or a date.
        let firstBytesOfEDN = "{[(#^\"".utf8
        if let first = try reader.peekSignificantByte(), !firstBytesOfEDN.contains(first) {
            return .table
        }

        // This skips the `[` of `[{:type …}]`, but not that of the entry `[0 :ok :read 7]`.
        guard let bracketIndex = try reader.openHistory() else { return .entries(in: nil) }
        let list = EnclosingList(
            openingBracket: text[bracketIndex],
            unclosedError: locatedInFile(reader.unclosedBracketError(at: bracketIndex)))
        return .entries(in: list)
    }

    private func locatedInFile(_ error: HistoryError) -> HistoryError {
        error.locatedInFile(textOrigin: origin)
    }
}
