import Files
import Search
import Text

/// The reading of a file of runs, which has a `RunLine` of JSON for each run.
///
/// A torn line can yield both whole runs and a failure; see `RunLine.parseAll`.
extension LineFile {
    private struct NumberedLine {
        let line: LineReader.Line
        let number: Int
    }

    /// A file is refused as the wrong kind if this many lines were skipped before any run.
    private static let maxSkippedLinesBeforeFirstRun = 10_000

    private static var maxLinesPerBatch: Int { 2_000 }
    private static var maxBytesPerBatch: Int { 4 << 20 }

    /// Parses all lines as runs, on all cores, and passes each run with its line number to `take`,
    /// in order. Returns the lines that are not JSON.
    ///
    /// A whole run in the last line needs no line break. Throws an `InvalidLine` about the first
    /// line that cannot be skipped or for which `take` throws, or if the file is of the wrong kind.
    /// Throws a `SystemFailure` if it cannot be read.
    mutating func readRuns(
        with scenarios: ScenarioReader,
        _ take: (_ run: RunLine, _ number: Int) throws(InvalidLine.Flaw) -> Void
    ) throws -> SkippedLines {
        var skipped = SkippedLines()
        var fileHasRuns = false
        while let batch = try nextBatch() {
            let parsedLines = batch.concurrentMap(chunkSize: 100) { numbered in
                RunLine.parseAll(in: numbered.line.text, with: scenarios)
            }

            for (numbered, parsed) in zip(batch, parsedLines) {
                do throws(InvalidLine.Flaw) {
                    for run in parsed.runs { try take(run, numbered.number) }
                } catch {
                    throw InvalidLine(lineNumber: numbered.number, flaw: error)
                }
                if !parsed.runs.isEmpty { fileHasRuns = true }
                if let failure = parsed.failure {
                    try skipped.skip(
                        numbered.line, number: numbered.number, because: failure,
                        hasRuns: !parsed.runs.isEmpty)
                }
            }

            let isOtherKindOfFile =
                !fileHasRuns && skipped.count >= Self.maxSkippedLinesBeforeFirstRun
            if isOtherKindOfFile, let first = skipped.firstInvalidLine { throw first }
        }
        return skipped
    }

    /// Returns the next lines; nil at the end. The first batches are short (1, 2, 4 … lines), so
    /// that input of another kind is refused at once.
    private mutating func nextBatch() throws -> [NumberedLine]? {
        var batch: [NumberedLine] = []
        var byteCount = 0
        let linesReadSoFar = lineNumber
        let maxLines = min(linesReadSoFar + 1, Self.maxLinesPerBatch)
        while batch.count < maxLines, byteCount < Self.maxBytesPerBatch, let line = try next() {
            byteCount += line.bytes.count
            // An editor may have added blank lines.
            if line.text.allSatisfy(\.isWhitespace) { continue }
            batch.append(NumberedLine(line: line, number: lineNumber))
        }
        return batch.isEmpty ? nil : batch
    }
}
