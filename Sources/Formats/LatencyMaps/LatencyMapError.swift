/// An error in the file of a `LatencyMap`.
///
/// `LatencyMapParser` adds the name of the file: `dc.map:3: there may be at most 1000 groups`.
struct LatencyMapError: Error {
    let problem: String
    /// The line number; 0 if the error is not about a single line.
    let line: Int

    init(_ problem: String, line: Int = 0) {
        self.problem = problem
        self.line = line
    }

    static func unrecognizedLine(line: Int) -> LatencyMapError {
        LatencyMapError(
            "a line must be a group with its nodes, such as 'eu n0-n8', or a latency in "
                + "milliseconds, such as 'eu us 80'", line: line)
    }
}
