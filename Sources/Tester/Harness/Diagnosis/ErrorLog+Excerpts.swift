/// The few lines of a log that a report shows.
extension ErrorLog {
    /// The maximum number of lines that continue an error.
    private static let continuationLimit = 3
    /// The maximum number of last lines, besides errors.
    private static let lastLineLimit = 3

    /// The first entry with each pattern, errors before warnings.
    var distinctEntries: [Entry] {
        var seen: Set<[UInt8]> = []
        let distinct = entries.filter { seen.insert(deduplicationKey(of: $0)).inserted }
        return distinct.filter(\.isError) + distinct.filter { !$0.isError }
    }

    /// Returns a key that is equal for entries that differ only in numbers or in a quoted message.
    func deduplicationKey(of entry: Entry) -> [UInt8] {
        Self.deduplicationKey(of: lines[entry.errorLineIndex])
    }

    /// Returns the indices of the lines that summarize an entry: the error, its continuation, and
    /// the innermost frame in the author's code. `shown` is text that the report already has.
    func excerptIndices(of entry: Entry, excluding shown: String) -> [Int] {
        let later = entry.errorLineIndex + 1..<entry.range.upperBound
        let message = later.prefix(Self.continuationLimit).prefix { !isFrame($0) }
        let cause = later.last { lines[$0].hasPrefix("Caused by: ") }
        let continuation = (message + [cause].compactMap(\.self)).filter { !isIn(shown, lines[$0]) }
        let error = error(of: entry)
        if isIn(shown, error.message.prefix(100)) { return continuation }
        let candidates = (entry.range.lowerBound..<entry.errorLineIndex).suffix(60).reversed()
        let frame = (candidates + [entry.errorLineIndex] + later.prefix(60)).first { index in
            error.location != nil && ProgramError.location(in: lines[index]) == error.location
        }
        return Set([entry.errorLineIndex] + continuation + [frame].compactMap(\.self)).sorted()
    }

    /// Returns the indices of the last lines that add information, and of the first and the last
    /// error, which may be much earlier.
    func lastLineIndices(excluding shown: String) -> [Int] {
        var told = Array(distinctEntries.prefix(1))
        if let last = entries.last {
            told = told.filter { deduplicationKey(of: $0) != deduplicationKey(of: last) } + [last]
        }
        let inEntries = Set(entries.flatMap(\.range))
        var seen: Set<[UInt8]> = []
        // The last logged message shows how far the program got.
        let plain = lines.indices.suffix(1_000).reversed().filter { index in
            !inEntries.contains(index) && (roles[index] == .other || index == lines.count - 1)
                && seen.insert(Self.deduplicationKey(of: lines[index])).inserted
        }
        let last = plain.prefix(Self.lastLineLimit).filter { !isIn(shown, lines[$0]) }
        return Set(told.flatMap { excerptIndices(of: $0, excluding: shown) } + last).sorted()
    }

    /// Returns lines for a report, without colours.
    func text(of indices: [Int]) -> [String] {
        indices.map { String(lines[$0]).replacing(/\u{1B}\[[0-9;]*m/, with: "") }
            .map { $0.replacing("\t", with: "  ") }
    }

    /// True for a line of a stack trace, as opposed to an indented part of an error's text.
    private func isFrame(_ index: Int) -> Bool {
        roles[index] == .trace
            && (!lines[index].hasPrefix("  ") || lines[index].drop { $0 == " " }.hasPrefix("at "))
    }

    /// True if `text` has the line, whatever its numbers are.
    private func isIn(_ text: String, _ line: Substring) -> Bool {
        let bare = line.drop(while: \.isWhitespace).filter { !$0.isNumber }
        return bare.count > 8 && text.filter { !$0.isNumber }.contains(bare)
    }
}
