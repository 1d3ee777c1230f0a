import Engine
import Formats
import Maelstrom
import Search
import Text

extension MembershipReport {
    private static let maxLines = 5

    /// The results, with a line for each crash and each false positive.
    var facts: [Fact] {
        Self.shortened(crashes.map(Self.fact), "crashes")
            + Self.shortened(
                falsePositives.map(Self.fact), "false positives")
            + (falsePositives.isEmpty && !crashes.isEmpty
                ? [Fact("false deaths", "no other node was declared dead")] : [])
    }

    private static func shortened(_ facts: [Fact], _ name: String) -> [Fact] {
        let rest = facts.count - maxLines
        return Array(facts.prefix(maxLines)) + (rest > 0 ? [Fact("", "\(rest) more \(name)")] : [])
    }

    private static func fact(on crash: Crash) -> Fact {
        let name = "\(crash.node) crashed"
        guard let declared = crash.timeToDeclaration, let suspected = crash.timeToSuspicion else {
            let suspicion = crash.timeToSuspicion.map {
                "suspected after \($0.secondsText), never declared dead"
            }
            return Fact(name, suspicion ?? "nobody noticed")
        }
        let known = [
            ("half", crash.timeUntilHalfKnow), ("99 %", crash.timeUntilNearlyAllKnow),
            ("all", crash.timeUntilAllKnow),
        ].map {
            "\($0) \($1.map { "after \($0.secondsText)" } ?? "never")"
        }
        return Fact(
            name,
            "suspected after \(suspected.secondsText), declared dead after \(declared.secondsText); it "
                + "was known to \(known.joined(separator: ", "))")
    }

    private static func fact(on alarm: FalsePositive) -> Fact {
        let back = alarm.duration.map { "alive again for all after \($0.secondsText)" }
        let others = alarm.believerCount - 1
        let believers = others == 0 ? "" : " and \(others.withNoun("other"))"
        return Fact(
            "\(alarm.node) lived",
            "\(alarm.wasPaused ? "paused, and " : "")declared dead at "
                + "\(alarm.at.sinceStart.secondsText) by \(alarm.source)\(believers); "
                + (back ?? "some never saw a refutation"))
    }

    /// The results as JSON. Times are in milliseconds, and null for events that did not happen.
    var json: JSONValue {
        let time = { (span: TimeSpan?) in JSONValue(span?.inMilliseconds) }
        return [
            "crashes": .array(
                crashes.map { crash in
                    [
                        "node": .string("\(crash.node)"), "at": time(crash.at.sinceStart),
                        "suspected": time(crash.timeToSuspicion),
                        "declared": time(crash.timeToDeclaration),
                        "half": time(crash.timeUntilHalfKnow),
                        "99-percent": time(crash.timeUntilNearlyAllKnow),
                        "all": time(crash.timeUntilAllKnow),
                    ]
                }),
            "false-alarms": .array(
                falsePositives.map { alarm in
                    [
                        "node": .string("\(alarm.node)"), "at": time(alarm.at.sinceStart),
                        "by": .string("\(alarm.source)"), "was-paused": .bool(alarm.wasPaused),
                        "believer-count": JSONValue(alarm.believerCount),
                        "duration": time(alarm.duration),
                    ]
                }),
        ]
    }
}

extension ProbeTraffic {
    var fact: Fact {
        Fact(
            "probes",
            "\(packetsPerSecond.fixed(1)) packets and \(bytesPerSecond.fixed(0)) bytes per "
                + "second per idle node")
    }

    var json: JSONValue {
        [
            "packets-per-second": JSONValue(packetsPerSecond),
            "bytes-per-second": JSONValue(bytesPerSecond),
        ]
    }
}

/// Failure detection times and false positives over many seeds.
struct MembershipSeries {
    private var reports: [MembershipReport] = []
    private let traffic: ProbeTraffic

    /// Runs `scenario` with `seedCount` consecutive seeds, starting with its own. Stops early if
    /// `shouldContinue` returns false.
    init(
        of scenario: Scenario, seedCount: Int, while shouldContinue: (_ finishedCount: Int) -> Bool
    ) {
        traffic = Experiment(scenario).probeTraffic
        for number in 0..<UInt64(seedCount) {
            guard shouldContinue(reports.count) else { break }
            reports.append(Experiment(scenario.seeded(scenario.seed + number)).runFailureDetector())
        }
    }

    private var crashes: [MembershipReport.Crash] { reports.flatMap(\.crashes) }
    private var alarms: [MembershipReport.FalsePositive] { reports.flatMap(\.falsePositives) }

    private static let columns = [0.5, 0.95, 1]
    /// The number of crashes from which the slowest 5 % are at least one crash.
    private static let minCountForP95 = 20

    private var rows: [(title: String, key: String, times: [TimeSpan?])] {
        [
            ("crash suspected", "suspected", crashes.map(\.timeToSuspicion)),
            ("declared dead", "declared", crashes.map(\.timeToDeclaration)),
            ("known to half", "half", crashes.map(\.timeUntilHalfKnow)),
            ("known to 99 %", "99-percent", crashes.map(\.timeUntilNearlyAllKnow)),
            ("known to all", "all", crashes.map(\.timeUntilAllKnow)),
        ]
    }

    /// Returns a quantile of `times`, where nil means never; nil if the quantile is never reached.
    private static func time(_ share: Double, of times: [TimeSpan?]) -> TimeSpan? {
        times.map { $0 ?? .never }.quantile(share).flatMap { $0 == .never ? nil : $0 }
    }

    /// The results as text, with a line for each stage from the first suspicion until all nodes
    /// know.
    var lines: [String] {
        var lines: [String] = []
        if !crashes.isEmpty {
            let columns = zip(["median", "p95", "max"], Self.columns).filter { _, share in
                share != 0.95 || crashes.count >= Self.minCountForP95
            }
            lines.append(SeriesReport.row("after a crash", columns.map(\.0)))
            lines += rows.map { title, _, times in
                SeriesReport.row(
                    title, columns.map { Self.time($1, of: times)?.secondsText ?? "never" })
            }
        }
        return lines + [falsePositives.line, traffic.fact.line]
    }

    private var falsePositives: Fact {
        let (paused, healthy) = (alarms.count(where: \.wasPaused), alarms.count { !$0.wasPaused })
        let permanentCount = alarms.count { $0.duration == nil }
        return Fact(
            "false deaths",
            "in \(reports.count) runs, \(healthy) healthy and \(paused) paused nodes were declared "
                + "dead" + (permanentCount > 0 ? ", \(permanentCount) of them permanently" : ""))
    }

    /// The results as JSON, with times in milliseconds; null for quantiles that were never reached.
    var json: JSONValue {
        let times = rows.map { _, key, times in
            let quantiles = Self.columns.map { share in
                (share.compactText, JSONValue(Self.time(share, of: times)?.inMilliseconds))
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
