import Files
import Search
import Text

/// The lines of a file of runs that are not whole runs: the messages of other programs, the torn
/// lines of killed jobs, and the zeros that a crash of the machine leaves. A report skips and
/// counts them, and so does a sweep that resumes a file with runs.
struct SkippedLines {
    private(set) var count = 0
    /// The error about the first such line; nil if there is none.
    private(set) var firstInvalidLine: InvalidLine?
    /// The last line of the file if it has only the start of a run, or zeros. It is not counted.
    private(set) var unfinishedLastLine: LineReader.Line?

    /// Skips a line that has anything but whole runs, for the reason `failure`. `hasRuns` is true
    /// if it has some whole runs too. Throws if the line is JSON of another kind.
    fileprivate mutating func skip(
        _ numbered: NumberedLine, because failure: RunLine.Failure, hasRuns: Bool
    ) throws(InvalidLine) {
        let line = numbered.line
        let isUnfinishedLastLine =
            line.end == .endOfFile && !hasRuns && failure.isSyntactic
            && RunLine.isStartOfRunLine(line.withoutTrailingZeros)
        if isUnfinishedLastLine {
            unfinishedLastLine = line
            return
        }

        let isZeroFilled = line.bytes.first == 0 && failure.isSyntactic
        let invalid = InvalidLine(
            lineNumber: numbered.number, flaw: isZeroFilled ? .zeroFilled : .unusable(failure))
        guard case .notJSON = failure else { throw invalid }
        add(invalid)
    }

    private mutating func add(_ line: InvalidLine) {
        count += 1
        if firstInvalidLine == nil { firstInvalidLine = line }
    }

    /// Counts the `unfinishedLastLine`, which has this `number`, like any other skipped line.
    mutating func countUnfinishedLine(number: Int) {
        guard let line = unfinishedLastLine.take() else { return }
        add(InvalidLine(lineNumber: number, flaw: line.bytes.first == 0 ? .zeroFilled : .cutOff))
    }

    /// Returns the notice that `count` lines were skipped, the `first` of them in the file at
    /// `path`: "line 7 of a.ndjson is not a whole run, and was skipped".
    static func notice(count: Int, first: InvalidLine, in path: String) -> String {
        let place = "line \(first.lineNumber) of \(path)"
        return count == 1
            ? "\(place) is not a whole run, and was skipped"
            : "\(count.grouped) lines are not whole runs, and were skipped; the first is \(place)"
    }
}

private struct NumberedLine {
    let line: LineReader.Line
    let number: Int
}

/// The reading of a file of runs, which has a `RunLine` of JSON for each run.
///
/// The lines are read in batches. Each batch is parsed on all cores, and then handed over in order.
extension LineFile {
    /// The number of other lines before the first run at which the file counts as another kind of
    /// file.
    private static let maxLeadingLines = 10_000

    private static var maxLinesPerBatch: Int { 2_000 }
    private static var maxBytesPerBatch: Int { 4 << 20 }

    /// Parses all lines as runs, on all cores, and passes each run with its line number to `take`,
    /// in order. Returns the lines that are not JSON.
    ///
    /// A line that only lacks its line break counts as a run. Throws an `InvalidLine` about the
    /// first line with JSON of another kind or for which `take` throws, and a `SystemFailure` if
    /// the file cannot be read.
    mutating func readRuns(
        with scenarios: ScenarioReader,
        _ take: (_ run: RunLine, _ number: Int) throws(InvalidLine.Flaw) -> Void
    ) throws -> SkippedLines {
        var skipped = SkippedLines()
        var hasRuns = false
        while let batch = try nextBatch() {
            let parsedLines = batch.concurrentMap(chunkSize: 100) { numbered in
                RunLine.parseAll(in: numbered.line.text, with: scenarios)
            }

            for (line, parsed) in zip(batch, parsedLines) {
                do throws(InvalidLine.Flaw) {
                    for run in parsed.runs { try take(run, line.number) }
                } catch {
                    throw InvalidLine(lineNumber: line.number, flaw: error)
                }
                if !parsed.runs.isEmpty { hasRuns = true }
                if let failure = parsed.failure {
                    try skipped.skip(line, because: failure, hasRuns: !parsed.runs.isEmpty)
                }
            }

            let isOtherKindOfFile = !hasRuns && skipped.count >= Self.maxLeadingLines
            if isOtherKindOfFile, let first = skipped.firstInvalidLine { throw first }
        }
        return skipped
    }

    /// Returns the next lines; nil at the end. The first batches are short, so that input of
    /// another kind is refused at once.
    private mutating func nextBatch() throws -> [NumberedLine]? {
        var batch: [NumberedLine] = []
        var byteCount = 0
        let maxLines = min(lineNumber + 1, Self.maxLinesPerBatch)
        while batch.count < maxLines, byteCount < Self.maxBytesPerBatch, let line = try next() {
            byteCount += line.bytes.count
            // Skip blank lines, which an editor may have added.
            if line.text.allSatisfy(\.isWhitespace) { continue }
            batch.append(NumberedLine(line: line, number: lineNumber))
        }
        return batch.isEmpty ? nil : batch
    }
}
