import Engine
import Maelstrom
import Runs
import Settings

/// The times that a cluster takes to find out who is alive, over many seeds.
struct MembershipSeries {
    private let reports: [MembershipReport]
    private let traffic: ProbeTraffic

    /// Runs `scenario` with `seedCount` consecutive seeds, starting with its own. Stops early if
    /// `isWanted` returns false.
    init(of scenario: Scenario, seedCount: Int, while isWanted: (_ finishedCount: Int) -> Bool) {
        var reports: [MembershipReport] = []
        for number in 0..<UInt64(seedCount) {
            guard isWanted(reports.count) else { break }
            reports.append(Experiment(scenario.seeded(scenario.seed + number)).membership())
        }
        self.reports = reports
        traffic = Experiment(scenario).probeTraffic
    }

    private var crashes: [MembershipReport.Crash] { reports.flatMap(\.crashes) }

    private static let columns = [0.5, 0.95, 1]

    private var rows: [(title: String, key: String, times: [TimeSpan?])] {
        [
            ("crash suspected", "suspected", crashes.map(\.suspected)),
            ("declared dead", "declared", crashes.map(\.declared)),
            ("known to half", "half", crashes.map(\.half)),
            ("known to 99 %", "99-percent", crashes.map(\.nearly)),
            ("known to all", "all", crashes.map(\.all)),
        ]
    }

    /// Returns the time within which this share of the crashes got so far; nil if fewer did.
    private static func time(_ share: Double, of times: [TimeSpan?]) -> TimeSpan? {
        times.map { $0 ?? .never }.quantile(share).flatMap { $0 == .never ? nil : $0 }
    }

    /// The results in lines, one for each step from a crash to the last node that hears of it.
    var lines: [String] {
        var lines = [traffic.fact.line]
        if !crashes.isEmpty {
            lines.append(SeriesReport.row("after a crash", ["half within", "95 %", "all"]))
            lines += rows.map { title, _, times in
                SeriesReport.row(
                    title,
                    Self.columns.map { share in
                        Self.time(share, of: times).map { "\($0.inSeconds.fixed(1)) s" } ?? "never"
                    })
            }
        }
        return lines + [mistakes.line]
    }

    private var mistakes: Fact {
        let alarms = reports.flatMap(\.falseAlarms)
        let (paused, healthy) = (alarms.count(where: \.wasPaused), alarms.count { !$0.wasPaused })
        let lasting = alarms.count { $0.duration == nil }
        return Fact(
            "mistakes",
            "in \(reports.count) runs, \(healthy) healthy and \(paused) paused nodes were declared "
                + "dead" + (lasting > 0 ? ", \(lasting) of them for good" : ""))
    }

    /// The results as JSON, with times in milliseconds; null for what fewer crashes reached.
    var json: JSONValue {
        let alarms = reports.flatMap(\.falseAlarms)
        let times = rows.map { _, key, times in
            let quantiles = Self.columns.map { share in
                (share.plain, JSONValue(Self.time(share, of: times)?.inMilliseconds))
            }
            return (key, JSONValue(members: quantiles))
        }
        let members = [
            ("probes", traffic.json), ("run-count", JSONValue(reports.count)),
            ("crash-count", JSONValue(crashes.count)),
            ("healthy-declared-dead", JSONValue(alarms.count { !$0.wasPaused })),
            ("paused-declared-dead", JSONValue(alarms.count(where: \.wasPaused))),
        ]
        return JSONValue(members: members + times)
    }
}
