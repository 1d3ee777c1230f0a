import Files

/// Recognizes and salvages damaged lines in a file that has a line of JSON for each run.
///
/// A killed job may leave a *torn* line, which lacks its end. `cat` and `>>` then put the next run
/// into the same line: `{"version":"0.9.0","eng{"version":"0.9.0",…}`.
extension RunLine {
    /// The two ways in which a line can begin, with `%` for each number. Early versions wrote no
    /// `engine`.
    static let linePrefixPatterns = [
        #"{"version":"%","engine":%,"scenario":{"#,
        #"{"version":"%","scenario":{"#,
    ]

    /// Returns true if `bytes` are the start of a line of any version. They may end anywhere.
    static func isStartOfRunLine(_ bytes: [UInt8]) -> Bool {
        linePrefixPatterns.contains {
            FileKind(prefix: $0).matchesPrefix(bytes, isUnfinished: true)
        }
    }

    /// Returns the whole runs in a line of a file. `failure` is nil if the line has nothing else.
    /// The example above gives one run, and a failure for the torn part.
    static func parseAll(in text: String, with scenarioReader: ScenarioReader)
        -> (runs: [RunLine], failure: Failure?)
    {
        do {
            return ([try RunLine(parsing: text, with: scenarioReader)], nil)
        } catch {
            // A line that is valid JSON is not torn, so there is nothing to salvage.
            guard error.isSyntactic else { return ([], error) }

            // Split the line wherever a run may start, and keep the parts that are whole runs.
            let runStart = #"{"version":""#
            let parts = text.split(separator: runStart, omittingEmptySubsequences: false)
            let candidates = parts.dropFirst()
            let runs = candidates.compactMap {
                try? RunLine(parsing: runStart + $0, with: scenarioReader)
            }

            let startsWithRun = parts[0].isEmpty
            let hasOnlyRuns = startsWithRun && runs.count == candidates.count
            return (runs, hasOnlyRuns ? nil : error)
        }
    }
}
