import Files
import Text

/// The lines that are skipped in a file with a line of JSON for each run.
///
/// They are the messages of other programs, the half-written lines of killed jobs, and the zero
/// bytes that a crash of the machine leaves. A report skips and counts them, and so does a sweep
/// that resumes a file with runs.
struct SkippedLines {
    private(set) var count = 0
    private(set) var firstInvalidLine: InvalidLine?
    /// The last line of the file if it has only the start of a run, or zeros. It is not counted.
    private(set) var unfinishedLastLine: LineReader.Line?

    /// Skips a line that could not be read in full, for the reason `failure`. `hasRuns` is true if
    /// some whole runs were salvaged from it.
    ///
    /// The first case that fits decides:
    ///
    /// 1. The file ends within the line, which has only the start of a run or zeros. The line
    ///    becomes the `unfinishedLastLine`.
    /// 2. The line is a lone `{`, with which an indented report begins: this throws.
    /// 3. The line is not JSON: it is counted as skipped.
    /// 4. The line is JSON, but not a run: this throws.
    mutating func skip(
        _ line: LineReader.Line, number: Int, because failure: RunLine.Failure, hasRuns: Bool
    ) throws(InvalidLine) {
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
        switch failure {
        case .notJSON: add(invalid)  // Case 3.
        default: throw invalid  // Cases 2 and 4.
        }
    }

    private mutating func add(_ line: InvalidLine) {
        count += 1
        if firstInvalidLine == nil { firstInvalidLine = line }
    }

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
