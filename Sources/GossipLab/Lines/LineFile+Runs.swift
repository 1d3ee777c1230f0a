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
    fileprivate(set) var unfinishedLastLine: LineReader.Line?

    fileprivate mutating func add(_ line: InvalidLine) {
        count += 1
        firstInvalidLine = firstInvalidLine ?? line
    }

    /// Counts the `unfinished` line, which has this `number`, like any other.
    mutating func countUnfinishedLine(number: Int) {
        guard let line = unfinishedLastLine.take() else { return }
        add(InvalidLine(lineNumber: number, flaw: line.bytes.first == 0 ? .zeroFilled : .cutOff))
    }

    /// Returns the notice that `count` lines were skipped, the `first` of them in the file at
    /// `path`.
    static func notice(count: Int, first: InvalidLine, in path: String) -> String {
        let place = "line \(first.lineNumber) of \(path)"
        return count == 1
            ? "\(place) is not a whole run, and was skipped"
            : "\(count.grouped) lines are not whole runs, and were skipped; the first is \(place)"
    }
}

extension LineFile {
    /// The number of other lines before the first run at which the file counts as another kind of
    /// file.
    private static let maxLeadingLines = 10_000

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
        while case let lines = try nextLines(), !lines.isEmpty {
            let contents = lines.concurrentMap(chunkSize: 100) { line, _ in
                RunLine.parseAll(in: line.text, with: scenarios)
            }
            for ((line, number), (runs, failure)) in zip(lines, contents) {
                do throws(InvalidLine.Flaw) {
                    for run in runs { try take(run, number) }
                } catch {
                    throw InvalidLine(lineNumber: number, flaw: error)
                }
                hasRuns = hasRuns || !runs.isEmpty

                guard let failure else { continue }
                let hasZeros = line.bytes.first == 0 && failure.isSyntactic
                let invalid = InvalidLine(
                    lineNumber: number, flaw: hasZeros ? .zeroFilled : .unusable(failure))
                if line.end == .endOfFile, runs.isEmpty, failure.isSyntactic,
                    RunLine.isStartOfRunLine(line.withoutTrailingZeros)
                {
                    skipped.unfinishedLastLine = line
                } else if case .notJSON = failure {
                    skipped.add(invalid)
                } else {
                    throw invalid
                }
            }
            if !hasRuns, skipped.count >= Self.maxLeadingLines, let first = skipped.firstInvalidLine
            {
                throw first
            }
        }
        return skipped
    }

    /// Returns the next lines with their numbers; none at the end. The first batches are short, so
    /// that input of another kind is refused at once.
    private mutating func nextLines() throws -> [(line: LineReader.Line, number: Int)] {
        var lines: [(LineReader.Line, Int)] = []
        var byteCount = 0
        let maxLines = min(lineNumber + 1, 2_000)
        while lines.count < maxLines, byteCount < 4 << 20, let line = try next() {
            byteCount += line.bytes.count
            // Skip blank lines, which an editor may have added.
            if !line.text.allSatisfy(\.isWhitespace) { lines.append((line, lineNumber)) }
        }
        return lines
    }
}
