package import Engine
package import JSON
import Text

/// A way in which earlier releases reported the same run with other figures. Their files are not
/// compared in those members.
package struct ReportCorrection: Sendable {
    private let releases: ClosedRange<ReleaseNumber>
    /// Returns the keys of the members that may differ between a stored report and a new one.
    private let keys: @Sendable (_ stored: JSONValue, _ new: JSONValue) -> [String]

    private static let earlyEnds = ReportCorrection(
        releases: ReleaseNumber(0, 9)...ReleaseNumber(0, 10)
    ) {
        // A run that its script had ended early got a verdict.
        _, new in new.value(at: RunReport.earlyEndKey) == nil ? [] : ["valid?", "ending", "rounds"]
    }

    private static let all = [
        ReportCorrection(
            releases: ReleaseNumber(0, 4)...ReleaseNumber(0, 7), keys: keysOfConvergence),
        // The duplicates were also divided by the nodes that never ran.
        ReportCorrection(releases: ReleaseNumber(0, 7)...ReleaseNumber(0, 8)) { _, new in
            Metric.down.value(inReport: new) == 0 ? [] : ["duplicates-per-node"]
        },
        ReportCorrection(releases: ReleaseNumber(0, 9)...ReleaseNumber(0, 9), keys: keysOfRecords),
        earlyEnds,
    ]

    /// Returns the keys of the members in which the `stored` report may differ from the `new`
    /// report on the same run.
    package static func keys(in stored: JSONValue, differingFrom new: JSONValue) -> Set<String> {
        let release = ReleaseNumber(of: stored)
        return Set(all.filter { $0.releases.contains(release) }.flatMap { $0.keys(stored, new) })
    }

    /// Returns true if `stored`, the report on a run of `scenario`, has a verdict although the
    /// script ended that run early.
    package static func hidesEarlyEnd(_ stored: JSONValue, of scenario: Scenario) -> Bool {
        guard let end = scenario.script?.end?.sinceStart,
            earlyEnds.releases.contains(ReleaseNumber(of: stored))
        else { return false }
        guard let limit = scenario.workload.timeLimit else { return true }
        guard scenario.endsAtConvergence else { return end < limit + scenario.recovery }
        return end < limit && stored.value(at: "propagation", "ending") == "limit"
    }

    /// The nodes that were down were counted, and any run that reached its limit was unconverged.
    @Sendable private static func keysOfConvergence(_ stored: JSONValue, _ new: JSONValue)
        -> [String]
    {
        var keys: [String] = []
        if Metric.down.value(inReport: stored) == 0, Metric.down.value(inReport: new) != 0 {
            keys = ["reached-share"]
            // A protocol's own results stand under its name.
            if case .string(let name)? = stored.value(at: "scenario", "dissemination") {
                keys.append(name)
            }
        }
        if stored.value(at: "propagation", "ending") == "limit" { keys.append("ending") }
        return keys
    }

    /// Recorded numbers and marks came from other nodes: `on_stop` was sometimes skipped, and nodes
    /// that had restarted in the last instant were counted.
    @Sendable private static func keysOfRecords(_ stored: JSONValue, _ new: JSONValue) -> [String] {
        guard case .string(let path)? = stored.value(at: "scenario", "protocol"),
            case .object(let metrics)? = stored.value(at: path.pathParts.name)
        else { return [] }
        let hasNoRecovery = stored.value(at: "scenario", "recovery") == "0ms"
        let marks = metrics.members.map(\.key).filter {
            hasNoRecovery && ProtocolMetric.countsMarks($0)
        }
        let recounted = metrics.members.filter {
            $0.key.hasSuffix(".count") && $0.value != new.value(at: path.pathParts.name, $0.key)
        }
        return marks
            + recounted.flatMap {
                ProtocolMetric.statistics(of: String($0.key.prefix { $0 != "." })).map(\.name)
            }
    }
}
