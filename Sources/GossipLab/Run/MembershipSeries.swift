import Engine
import Formats
import Maelstrom
import Search
import Text

/// The results of the failure detector over many seeds: how long it took to detect crashes, and how
/// often it declared a live node dead.
///
/// The text begins with a table, which has a row for each stage of the detection:
///
///     after a crash                   median         max
///     crash suspected                  1.4 s       2.1 s
///     declared dead                    7.0 s       never
struct MembershipSeries {
    private struct Stage {
        let title: String
        let jsonKey: String
        /// For each crash, the time until this stage; nil if it was never reached.
        let times: [TimeSpan?]

        /// Returns a quantile of the `times`; nil if that quantile is "never".
        func time(atQuantile share: Double) -> TimeSpan? {
            let time = times.map { $0 ?? .never }.quantile(share)
            return time == .never ? nil : time
        }
    }

    private struct Column {
        static let median = Column(heading: "median", share: 0.5)
        static let p95 = Column(heading: "p95", share: 0.95)
        static let maximum = Column(heading: "max", share: 1)
        static let all = [median, p95, maximum]

        let heading: String
        let share: Double
    }

    /// The fewest crashes for a column `p95`. With fewer, 5 % would be less than one crash.
    private static let minCountForP95 = 20

    private var reports: [MembershipReport] = []
    private let traffic: ProbeTraffic

    /// Runs `scenario` with `seedCount` consecutive seeds, starting with its own. Stops early if
    /// `shouldContinue` returns false.
    init(
        of scenario: Scenario, seedCount: Int, while shouldContinue: (_ finishedCount: Int) -> Bool
    ) {
        traffic = Experiment(scenario).probeTraffic
        for offset in 0..<UInt64(seedCount) {
            guard shouldContinue(reports.count) else { break }
            let run = scenario.seeded(scenario.seed + offset)
            reports.append(Experiment(run).runFailureDetector())
        }
    }

    private var crashes: [MembershipReport.Crash] { reports.flatMap(\.crashes) }

    private var falsePositives: [MembershipReport.FalsePositive] {
        reports.flatMap(\.falsePositives)
    }

    private var healthyDeclaredDeadCount: Int { falsePositives.count { !$0.wasPaused } }
    private var pausedDeclaredDeadCount: Int { falsePositives.count(where: \.wasPaused) }

    private var stages: [Stage] {
        let crashes = crashes
        func stage(
            _ title: String, key: String, _ time: (MembershipReport.Crash) -> TimeSpan?
        ) -> Stage {
            Stage(title: title, jsonKey: key, times: crashes.map(time))
        }
        return [
            stage("crash suspected", key: "suspected", \.timeToSuspicion),
            stage("declared dead", key: "declared", \.timeToDeclaration),
            stage("known to half", key: "half", \.timeUntilHalfKnow),
            stage("known to 99 %", key: "99-percent", \.timeUntilNearlyAllKnow),
            stage("known to all", key: "all", \.timeUntilAllKnow),
        ]
    }

    // MARK: Text

    var lines: [String] { tableLines + [falsePositivesFact.line, traffic.fact.line] }

    private var tableLines: [String] {
        guard !crashes.isEmpty else { return [] }
        let columns = crashes.count >= Self.minCountForP95 ? Column.all : [.median, .maximum]

        var lines = [SeriesReport.row("after a crash", columns.map(\.heading))]
        for stage in stages {
            let cells = columns.map { stage.time(atQuantile: $0.share)?.secondsText ?? "never" }
            lines.append(SeriesReport.row(stage.title, cells))
        }
        return lines
    }

    /// A count such as `in 10 runs, 0 healthy and 3 paused nodes were declared dead`.
    private var falsePositivesFact: Fact {
        var text =
            "in \(reports.count) runs, \(healthyDeclaredDeadCount) healthy and "
            + "\(pausedDeclaredDeadCount) paused nodes were declared dead"

        // A false positive has no duration if some node never learned that the node was alive.
        let permanentCount = falsePositives.count { $0.duration == nil }
        if permanentCount > 0 { text += ", \(permanentCount) of them permanently" }
        return Fact("false deaths", text)
    }

    // MARK: JSON

    /// The results as JSON, with times in milliseconds; null for quantiles that were never reached.
    var json: JSONValue {
        var members = [
            ("probes", traffic.json),
            ("run-count", JSONValue(reports.count)),
            ("crash-count", JSONValue(crashes.count)),
            ("healthy-declared-dead", JSONValue(healthyDeclaredDeadCount)),
            ("paused-declared-dead", JSONValue(pausedDeclaredDeadCount)),
        ]
        for stage in stages {
            let quantiles = Column.all.map(\.share).map { share in
                (share.compactText, JSONValue(stage.time(atQuantile: share)?.inMilliseconds))
            }
            members.append((stage.jsonKey, JSONValue(members: quantiles)))
        }
        return JSONValue(members: members)
    }
}
