import Engine
import Formats

/// The results of a run in a file, without its scenario.
struct StoredRun {
    private(set) var outcome: RunOutcome
    let origin: Origin
    /// The number of the run in its sweep; nil if it is not known.
    let number: Int?
    /// The goals and axes of its sweep; nil if they are not known.
    let comparison: ComparisonText?
    private let line: Int
    private let path: String?

    /// Creates the results of `run`. `path` is nil if all runs are in the same file.
    init(_ run: RunLine, line: Int, of path: String? = nil) {
        outcome = run.outcome
        origin = run.origin
        number = run.job?.number
        comparison = run.job?.outline.comparison
        self.line = line
        self.path = path
    }

    /// Adds the readings of another line with the same scenario. Throws if its results differ.
    mutating func merge(_ other: StoredRun) throws(InvalidLine.Flaw) {
        let engine = other.origin.engine
        // Engines may compute digests in different ways.
        let isSame =
            origin.engine.hasSameDigests(as: engine)
            ? outcome.isSame(as: other.outcome) : outcome.hasSameMetrics(as: other.outcome)
        guard isSame else {
            let place = "line \(line)" + (path.map { " of \($0)" } ?? "")
            throw origin.engine.hasSameEvents(as: engine)
                ? .conflicting(by: place) : .changed(since: place)
        }
        outcome.readings.merge(other.outcome.readings) { own, _ in own }
    }
}
