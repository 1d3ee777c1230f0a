package import Engine
package import JSON
import Text

/// A way in which earlier releases reported the same run with other figures.
///
/// A replay compares the stored JSON report with a new one, and skips the members that a correction
/// names. For example, 0.8.0 computed `duplicates-per-node` in another way if nodes were down.
package struct ReportCorrection: Sendable {
    /// The releases that reported the other figures.
    private let releases: ClosedRange<ReleaseNumber>
    /// Returns the keys of the members that may differ between a stored report and a new one.
    private let keys: @Sendable (_ stored: JSONValue, _ new: JSONValue) -> [String]

    private static let earlyEnds = ReportCorrection(
        releases: ReleaseNumber(0, 9)...ReleaseNumber(0, 10), keys: keysOfEarlyEnd)

    private static let all = [
        ReportCorrection(
            releases: ReleaseNumber(0, 4)...ReleaseNumber(0, 7), keys: keysOfConvergence),
        ReportCorrection(
            releases: ReleaseNumber(0, 7)...ReleaseNumber(0, 8), keys: keysOfDuplicates),
        ReportCorrection(releases: ReleaseNumber(0, 9)...ReleaseNumber(0, 9), keys: keysOfRecords),
        earlyEnds,
    ]

    /// Returns the keys of the members in which the `stored` report may differ from the `new`
    /// report on the same run.
    package static func keys(in stored: JSONValue, differingFrom new: JSONValue) -> Set<String> {
        let release = ReleaseNumber(of: stored)
        let corrections = all.filter { $0.releases.contains(release) }
        return Set(corrections.flatMap { $0.keys(stored, new) })
    }

    /// Returns true if `stored`, the report on a run of `scenario`, has a verdict although the
    /// script ended that run early.
    package static func hidesEarlyEnd(_ stored: JSONValue, of scenario: Scenario) -> Bool {
        guard let end = scenario.script?.end?.sinceStart,
            earlyEnds.releases.contains(ReleaseNumber(of: stored))
        else { return false }

        // Without a time limit, any end of the script counts as early.
        guard let timeLimit = scenario.workload.timeLimit else { return true }

        // A run that stops at convergence may have done so before the script's end. If the script
        // has stopped it instead, these releases reported that it had ended at the time limit.
        if scenario.endsAtConvergence { return end < timeLimit && endedAtLimit(stored) }

        // Any other run is complete only after its recovery period.
        return end < timeLimit + scenario.recovery
    }

    /// Returns true if `report` gives the time limit as the reason why its run ended.
    private static func endedAtLimit(_ report: JSONValue) -> Bool {
        report.value(at: "propagation", "ending") == "limit"
    }

    // MARK: The keys that each correction affects

    /// Releases 0.4 to 0.7 counted nodes that were down as live, and called any run that reached
    /// its time limit unconverged.
    @Sendable private static func keysOfConvergence(_ stored: JSONValue, _ new: JSONValue)
        -> [String]
    {
        var keys: [String] = []

        let tookDownNodesForLive =
            Metric.down.value(inReport: stored) == 0 && Metric.down.value(inReport: new) != 0
        if tookDownNodesForLive {
            keys.append("reached-share")
            // A protocol's own results stand under its name, which is the setting `dissemination`.
            if case .string(let name)? = stored.value(at: "scenario", "dissemination") {
                keys.append(name)
            }
        }

        if endedAtLimit(stored) { keys.append("ending") }
        return keys
    }

    /// Releases 0.7 and 0.8 divided the duplicates by all nodes, including those that never ran.
    @Sendable private static func keysOfDuplicates(_ stored: JSONValue, _ new: JSONValue)
        -> [String]
    {
        let areAllNodesUp = Metric.down.value(inReport: new) == 0
        return areAllNodesUp ? [] : ["duplicates-per-node"]
    }

    /// Release 0.9 took the metrics of a protocol file from another set of nodes. It sometimes
    /// skipped the file's handler `on_stop`, and counted nodes that had restarted in the last
    /// instant.
    ///
    /// These metrics stand under the file's name. `estimate.mean` is a statistic of a number that
    /// the nodes *record*, and `estimate.count` says how many have recorded it. `mark.L` is the
    /// number of nodes that have *marked* themselves `L`.
    @Sendable private static func keysOfRecords(_ stored: JSONValue, _ new: JSONValue) -> [String] {
        guard case .string(let path)? = stored.value(at: "scenario", "protocol") else { return [] }
        let fileName = path.pathParts.name
        guard case .object(let metrics)? = stored.value(at: fileName) else { return [] }

        // Marks. Faults end when the clients stop, so nodes that are down restart then. Without a
        // recovery period after that, they restart in the run's last instant.
        var keys: [String] = []
        let hasNoRecovery = stored.value(at: "scenario", "recovery") == "0ms"
        if hasNoRecovery { keys = metrics.members.map(\.key).filter(ProtocolMetric.countsMarks) }

        // Records. If `estimate.count` differs, all statistics of `estimate` may differ.
        for member in metrics.members where member.key.hasSuffix(".count") {
            guard member.value != new.value(at: fileName, member.key) else { continue }
            let record = String(member.key.prefix { $0 != "." })
            keys += ProtocolMetric.statistics(of: record).map(\.name)
        }
        return keys
    }

    /// Releases 0.9 and 0.10 gave a verdict to a run that its script had ended early.
    @Sendable private static func keysOfEarlyEnd(_ stored: JSONValue, _ new: JSONValue) -> [String]
    {
        let hasEndedEarly = new.value(at: RunReport.earlyEndKey) != nil
        return hasEndedEarly ? ["valid?", "ending", "rounds"] : []
    }
}
