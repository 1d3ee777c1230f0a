import Engine
import Formats

/// The results of a run in a file, without its scenario.
///
/// Files may have the same run twice, as when a job was repeated. `merge` then keeps one run, and
/// reports different results with the place of the first line, such as `line 7 of a.ndjson`.
///
/// Besides the standard metrics, a run may have *readings*: further measurements that the user has
/// asked for, such as `reached at 1.5`. Two lines with the same run may have different readings.
struct StoredRun {
    private(set) var outcome: RunOutcome
    let origin: Provenance
    /// The number of the run in its sweep; nil if unknown.
    let runNumber: Int?
    /// The sweep's goals and axes; nil if unknown.
    let criteria: SweepCriteriaText?
    private let line: Int
    private let path: String?

    /// `path` is nil if all runs are in the same file.
    init(_ run: RunLine, line: Int, of path: String? = nil) {
        outcome = run.outcome
        origin = run.origin
        runNumber = run.job?.runNumber
        criteria = run.job?.outline.criteria
        self.line = line
        self.path = path
    }

    /// Adds the readings of another line with the same scenario, so that a duplicate run counts
    /// once. Throws if its results differ.
    mutating func merge(_ other: StoredRun) throws(InvalidLine.Flaw) {
        // Engines may compute digests in different ways.
        let areDigestsComparable =
            origin.engine == other.origin.engine
            || (origin.engine.hasComparableDigests && other.origin.engine.hasComparableDigests)
        let isSame =
            areDigestsComparable
            ? outcome.isSame(as: other.outcome) : outcome.hasSameMetrics(as: other.outcome)
        guard isSame else { throw conflict(with: other.origin) }
        add(other.outcome.readings)
    }

    mutating func add(_ readings: [String: Double?]) {
        outcome.readings.merge(readings) { own, _ in own }
    }

    /// Returns the likely reason why `other` has stored another result for this run. If the
    /// releases differ, the later one has corrected the simulation.
    private func conflict(with other: Provenance) -> InvalidLine.Flaw {
        let place = "line \(line)" + (path.map { " of \($0)" } ?? "")
        if origin.release != other.release {
            return .corrected(at: place, after: min(origin.release, other.release))
        }

        return .conflictingResult(at: place)
    }
}
