package import Engine
package import JSON
import Text

/// The figures that earlier releases reported wrongly, although they simulated the same run.
package enum ReportCorrection {
    /// These releases gave a verdict to a run that its script had ended early.
    private static let withEarlyVerdicts = ReleaseNumber(0, 9)...ReleaseNumber(0, 10)
    /// These releases divided the duplicates by all nodes, including those that never ran.
    private static let withDuplicatesOfAllNodes = ReleaseNumber(0, 7)...ReleaseNumber(0, 8)
    /// This release sometimes skipped a protocol file's handler `on_stop`.
    private static let withRecordsOfOtherNodes = ReleaseNumber(0, 9)

    /// Returns the keys of the members in which the `stored` report may differ from the `new`
    /// report on the same run.
    package static func keys(in stored: JSONValue, differingFrom new: JSONValue) -> Set<String> {
        let release = ReleaseNumber(of: stored)
        var keys: Set<String> = []
        if withEarlyVerdicts.contains(release), new.value(at: RunReport.earlyEndKey) != nil {
            keys = ["valid?", "ending", "rounds"]
        }
        if withDuplicatesOfAllNodes.contains(release), Metric.down.value(inReport: new) != 0 {
            keys.insert("duplicates-per-node")
        }
        if release == withRecordsOfOtherNodes { keys.formUnion(keysOfRecords(stored, new)) }
        return keys
    }

    /// Returns the statistics of each number that other nodes have recorded in the two reports on a
    /// protocol file. They stand under the file's name, as `estimate.count` and `estimate.mean` do.
    private static func keysOfRecords(_ stored: JSONValue, _ new: JSONValue) -> [String] {
        guard case .string(let path)? = stored.value(at: "scenario", "protocol"),
            case .object(let metrics)? = stored.value(at: path.pathParts.name)
        else { return [] }

        let changedCounts = metrics.members.filter {
            $0.key.hasSuffix(".count") && $0.value != new.value(at: path.pathParts.name, $0.key)
        }
        return changedCounts.flatMap { count in
            ProtocolMetric.statistics(of: String(count.key.prefix { $0 != "." })).map(\.name)
        }
    }

    /// Returns true if `stored`, the report on a run of `scenario`, has a verdict although the
    /// script ended that run early.
    package static func hidesEarlyEnd(_ stored: JSONValue, of scenario: Scenario) -> Bool {
        guard let end = scenario.script?.end?.sinceStart,
            withEarlyVerdicts.contains(ReleaseNumber(of: stored))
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
}
