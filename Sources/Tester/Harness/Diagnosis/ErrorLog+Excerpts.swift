/// The few lines of a log that a report shows.
extension ErrorLog {
    /// The maximum number of lines that continue an error.
    private static let continuationLimit = 3
    /// The maximum number of last lines, besides errors.
    private static let lastLineLimit = 3

    /// The first entry with each pattern, errors before warnings.
    var distinctEntries: [Entry] {
        var seen: Set<[UInt8]> = []
        let distinct = entries.filter { seen.insert(pattern(of: $0)).inserted }
        return distinct.filter(\.isError) + distinct.filter { !$0.isError }
    }

    /// Returns a key that is equal for entries that differ only in numbers or in a quoted message.
    func pattern(of entry: Entry) -> [UInt8] { Self.pattern(of: lines[entry.index]) }

    /// Returns the indices of the lines that summarize an entry: the error, its continuation, and
    /// the innermost frame in the author's code. `shown` is text that the report already has.
    func excerpt(of entry: Entry, besides shown: String) -> [Int] {
        let later = entry.index + 1..<entry.range.upperBound
        let message = later.prefix(Self.continuationLimit).prefix { !isFrame($0) }
        let cause = later.last { lines[$0].hasPrefix("Caused by: ") }
        let continuation = (message + [cause].compactMap(\.self)).filter { !isIn(shown, lines[$0]) }
        let error = error(of: entry)
        if isIn(shown, error.words.prefix(100)) { return continuation }
        let candidates = (entry.range.lowerBound..<entry.index).suffix(60).reversed()
        let frame = (candidates + [entry.index] + later.prefix(60)).first { index in
            error.location != nil && ProgramError.location(in: lines[index]) == error.location
        }
        return Set([entry.index] + continuation + [frame].compactMap(\.self)).sorted()
    }

    /// Returns the indices of the last lines that add information, and of the first and the last
    /// error, which may be much earlier.
    func lastLines(besides shown: String) -> [Int] {
        var told = Array(distinctEntries.prefix(1))
        if let last = entries.last {
            told = told.filter { pattern(of: $0) != pattern(of: last) } + [last]
        }
        let inEntries = Set(entries.flatMap(\.range))
        var seen: Set<[UInt8]> = []
        // The last logged message shows how far the program got.
        let plain = lines.indices.suffix(1_000).reversed().filter { index in
            !inEntries.contains(index) && (roles[index] == .other || index == lines.count - 1)
                && seen.insert(Self.pattern(of: lines[index])).inserted
        }
        let last = plain.prefix(Self.lastLineLimit).filter { !isIn(shown, lines[$0]) }
        return Set(told.flatMap { excerpt(of: $0, besides: shown) } + last).sorted()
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
