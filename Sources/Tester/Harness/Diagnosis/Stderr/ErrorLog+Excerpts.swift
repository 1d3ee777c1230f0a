/// Picks the few lines of a program's standard error that a report shows.
///
/// Of a Python traceback, for example, only the error remains, with the innermost frame in the
/// *author's* code, as opposed to a library:
///
///       File "/home/me/node.py", line 9, in handle
///     KeyError: 'echo'
///
/// Throughout, `shown` is text that the report already has, and that an excerpt does not repeat.
extension ErrorLog {
    /// The maximum number of further lines that are shown of an error's text.
    private static let continuationLimit = 3
    /// The maximum number of lines that are shown from the end of the log, besides errors.
    private static let lastLineLimit = 3
    /// The number of lines at the end of the log among which the last lines are chosen.
    private static let lastLineReach = 1_000
    /// The number of lines on each side of an error in which the author's frame is looked for.
    private static let frameReach = 60

    // MARK: Entries

    /// The first entry with each `deduplicationKey`, errors before warnings.
    var distinctEntries: [Entry] {
        var seen: Set<[UInt8]> = []
        let distinct = entries.filter { seen.insert(deduplicationKey(of: $0)).inserted }
        return distinct.filter(\.isError) + distinct.filter { !$0.isError }
    }

    func deduplicationKey(of entry: Entry) -> [UInt8] {
        Self.deduplicationKey(of: lines[entry.errorLineIndex])
    }

    /// Returns the indices of the lines that summarize an entry: the error, its continuation, and
    /// the innermost frame in the author's code.
    func excerptIndices(of entry: Entry, excluding shown: String) -> [Int] {
        let continuation = continuationIndices(of: entry).filter { !isQuoted(lines[$0], in: shown) }
        let error = error(of: entry)
        let isErrorAlreadyShown = isQuoted(error.message.prefix(100), in: shown)
        if isErrorAlreadyShown { return continuation }

        var indices = Set(continuation)
        indices.insert(entry.errorLineIndex)
        if let location = error.location, let frame = indexOfFrame(at: location, in: entry) {
            indices.insert(frame)
        }
        return indices.sorted()
    }

    /// Returns the lines that continue the text of an error, and the last line that begins with
    /// `Caused by: `.
    private func continuationIndices(of entry: Entry) -> [Int] {
        let later = entry.indicesAfterError
        var indices = Array(later.prefix(Self.continuationLimit).prefix { !isFrame($0) })
        if let cause = later.last(where: { lines[$0].hasPrefix("Caused by: ") }) {
            indices.append(cause)
        }
        return indices
    }

    /// Returns true for a line of a stack trace, such as `    at f (/home/me/node.js:20:7)`, and
    /// false for an indented part of an error's text, such as `  expected: number?`.
    private func isFrame(_ index: Int) -> Bool {
        guard lineRoles[index] == .trace else { return false }

        // Two leading spaces suffice for the role `trace`, so such a line must also say `at`.
        let line = lines[index]
        if line.hasPrefix("  ") { return line.drop { $0 == " " }.hasPrefix("at ") }
        return true
    }

    /// Returns the line that names `location`, such as `line 9 of node.py`: the nearest before the
    /// error, or else the first from the error on.
    private func indexOfFrame(at location: String, in entry: Entry) -> Int? {
        func namesLocation(_ index: Int) -> Bool {
            ProgramError.location(in: lines[index]) == location
        }

        let earlier = (entry.range.lowerBound..<entry.errorLineIndex).suffix(Self.frameReach)
        if let index = earlier.last(where: namesLocation) { return index }
        if namesLocation(entry.errorLineIndex) { return entry.errorLineIndex }
        return entry.indicesAfterError.prefix(Self.frameReach).first(where: namesLocation)
    }

    // MARK: The end of the log

    /// Returns the indices of the last lines that add information, and of the first and the last
    /// error, which may be much earlier.
    func lastLineIndices(excluding shown: String) -> [Int] {
        let ofEntries = firstAndLastEntries.flatMap { excerptIndices(of: $0, excluding: shown) }
        let plain = lastPlainIndices.filter { !isQuoted(lines[$0], in: shown) }
        return Set(ofEntries + plain).sorted()
    }

    /// The first error, or else the first warning, and the last entry; only the last entry if the
    /// two are alike.
    private var firstAndLastEntries: [Entry] {
        guard let first = distinctEntries.first, let last = entries.last else { return [] }
        return deduplicationKey(of: first) == deduplicationKey(of: last) ? [last] : [first, last]
    }

    /// The last few distinct lines that belong to no entry, the latest first.
    private var lastPlainIndices: [Int] {
        let inEntries = Set(entries.flatMap(\.range))

        var seen: Set<[UInt8]> = []
        var indices: [Int] = []
        for index in lines.indices.suffix(Self.lastLineReach).reversed() {
            // Plain text counts anywhere. Any other line, such as `Received {…}`, counts only if it
            // is the very last: it then shows how far the program got.
            let isPlainText = lineRoles[index] == .other
            let isInformative = isPlainText || index == lines.count - 1
            guard isInformative, !inEntries.contains(index) else { continue }

            let isNew = seen.insert(Self.deduplicationKey(of: lines[index])).inserted
            if isNew { indices.append(index) }
            if indices.count == Self.lastLineLimit { break }
        }
        return indices
    }

    // MARK: Text

    /// Returns lines for a report, without colours and tabs.
    func text(of indices: [Int]) -> [String] {
        // ESC and `[1;31m`, for example.
        let colourCode = /\u{1B}\[[0-9;]*m/
        return indices.map { index in
            String(lines[index]).replacing(colourCode, with: "").replacing("\t", with: "  ")
        }
    }

    /// Returns true if `shown` contains the line, whatever its numbers are. A very short line never
    /// counts as quoted.
    private func isQuoted(_ line: Substring, in shown: String) -> Bool {
        let withoutNumbers = line.drop(while: \.isWhitespace).filter { !$0.isNumber }
        return withoutNumbers.count > 8 && shown.filter { !$0.isNumber }.contains(withoutNumbers)
    }
}
