import Files
import Text

/// The lines that are skipped in a file with a line of JSON for each run.
///
/// They are the messages of other programs, the half-written lines of killed jobs, and the zero
/// bytes that a crash of the machine leaves. A report skips and counts them, and so does a sweep
/// that resumes a file with runs.
struct SkippedLines {
    private(set) var count = 0
    /// The error about the first skipped line; nil if there is none.
    private(set) var firstInvalidLine: InvalidLine?
    /// The last line of the file if it has only the start of a run, or zeros. It is not counted.
    private(set) var unfinishedLastLine: LineReader.Line?

    /// Skips a line that could not be read in full, for the reason `failure`. `hasRuns` is true if
    /// some whole runs were salvaged from it.
    ///
    /// Only a line that is not JSON can be skipped. Throws for JSON that is not a run, and for the
    /// lone `{` with which an indented report begins, unless that `{` is an unfinished last line.
    mutating func skip(
        _ line: LineReader.Line, number: Int, because failure: RunLine.Failure, hasRuns: Bool
    ) throws(InvalidLine) {
        // Syntactic failures are `notJSON` and the lone `{`.
        let lacksLineBreak = line.end == .endOfFile
        let isUnfinishedLastLine =
            lacksLineBreak && !hasRuns && failure.isSyntactic
            && RunLine.isStartOfRunLine(line.withoutTrailingZeros)
        if isUnfinishedLastLine {
            unfinishedLastLine = line
            return
        }

        let isZeroFilled = line.bytes.first == 0 && failure.isSyntactic
        let invalid = InvalidLine(
            lineNumber: number, flaw: isZeroFilled ? .zeroFilled : .unusable(failure))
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
        let isZeroFilled = line.bytes.first == 0
        add(InvalidLine(lineNumber: number, flaw: isZeroFilled ? .zeroFilled : .cutOff))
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
