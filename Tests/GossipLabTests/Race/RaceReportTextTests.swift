import Engine
import Formats
import Foundation
import JSON
import Testing

@testable import GossipLab

@Suite struct RaceReportTextTests {
    /// The metrics of grid and heap for each seed, and the expected verdict.
    struct Case: Sendable {
        var messages: [[Double]] = [[20, 20.2, 20.1], [20.1, 20.2, 20]]
        var latencies: [[Double]] = [[800, 790, 800], [790, 800, 800]]
        /// The number of invalid runs of each contender.
        var invalidCounts = [0, 0]
        /// True if the runs of both contenders have the same digests.
        var areEqual = false
        let verdict: String
    }

    private static let fewer: [[Double]] = [[20, 20.2, 20.1], [12.8, 12.9, 12.9]]
    private static let faster: [[Double]] = [[800, 790, 800], [560, 550, 560]]
    private static let slower: [[Double]] = [[560, 550, 560], [800, 790, 800]]

    static let cases = [
        Case(
            messages: fewer, latencies: faster,
            verdict:
                "heap wins: it needs 36 % fewer msgs/op and is faster, by 240 ms in max latency "
                + "(mean of 3 runs)."),
        Case(
            messages: fewer,
            verdict:
                "heap wins: it needs 36 % fewer msgs/op; no significant difference in max latency "
                + "(mean of 3 runs)."),
        Case(
            messages: fewer, latencies: [[], []],
            verdict: "heap needs 36 % fewer msgs/op; no run of both has a latency to compare "
                + "(mean of 3 runs)."),
        Case(
            latencies: faster,
            verdict: "heap wins: it is faster, by 240 ms in max latency; no significant "
                + "difference in msgs/op (mean of 3 runs)."),
        Case(
            messages: fewer, latencies: slower,
            verdict: "heap needs 36 % fewer msgs/op, but grid is faster, by 240 ms in max latency "
                + "(mean of 3 runs)."),
        Case(
            verdict: "no significant difference at 95 %, in msgs/op or in max latency: "
                + "more '--runs' may show one."),
        Case(
            messages: [[20], [13]], latencies: [[800], [560]],
            verdict: "one seed shows no difference: take '--runs 2' or more."),
        Case(
            messages: [[20, 21], [20, 21]], latencies: [[800, 790], [800, 790]], areEqual: true,
            verdict: "all runs were identical: the difference has no effect here."),
        Case(
            messages: fewer, latencies: slower, invalidCounts: [0, 2],
            verdict: "grid wins: in 2 of 3 runs of heap values are lost or missing at some node in "
                + "the end. Otherwise, heap needs 36 % fewer msgs/op, but grid is faster, by 240 "
                + "ms in max latency (mean of 3 runs)."),
        Case(
            messages: fewer, invalidCounts: [1, 3],
            verdict: "both leave values missing, grid in 1 of 3 runs and heap in 3. "
                + "Otherwise, heap needs 36 % fewer msgs/op; "
                + "no significant difference in max latency (mean of 3 runs)."
        ),
        Case(
            messages: [[], []], latencies: [[], []],
            verdict: "none: no seed was finished by both."),
    ]

    private static func report(_ example: Case, names: [String] = ["grid", "heap"]) -> RaceReport {
        let heats = example.messages[0].indices.map { index in
            RaceReport.Heat(
                a: outcome(example, 0, at: index), b: outcome(example, 1, at: index))
        }
        var heap = Scenario()
        heap.topology = .heap
        return RaceReport(
            a: RaceReport.Contender(name: names[0], scenario: Scenario()),
            b: RaceReport.Contender(name: names[1], scenario: heap),
            requestedCount: heats.count, heats: heats)
    }

    private static func outcome(_ example: Case, _ side: Int, at index: Int) -> RunOutcome {
        RunOutcome(
            seed: 42 + UInt64(index), digest: UInt64(example.areEqual ? index : 2 * index + side),
            isValid: index >= example.invalidCounts[side]
        ) { metric in
            switch metric {
            case .messagesPerOperation: example.messages[side][index]
            case _ where metric.unit == .milliseconds:
                example.latencies[side].isEmpty ? nil : example.latencies[side][index]
            default: nil
            }
        }
    }

    @Test(arguments: cases)
    func theVerdictSaysWhoWinsAndByHowMuch(example: Case) {
        let report = Self.report(example)
        #expect(report.verdictText == example.verdict)
        #expect(Self.unwrapped(report.text).hasPrefix("verdict \(example.verdict)"))
    }

    @Test func `the report says which latencies its table has`() {
        let pair = Self.report(Case(verdict: ""))
        let other = Self.report(Case(verdict: ""), names: ["grid", "tree"])
        for text in [pair.text, RaceReport.text(ofPairs: [pair, other])] {
            #expect(text.contains("\nlatency      the true latency: until all nodes have a value"))
            #expect(text.contains("\nstable       until all reads show a value"))
        }
    }

    @Test func theVerdictNamesItsWinner() {
        for example in Self.cases {
            let report = Self.report(example)
            let name = report.verdict.winner.map { "\(report[$0].name) wins" }
            #expect(name.map(report.verdictText.contains) ?? true)
            #expect((name == nil) == !report.verdictText.contains("wins"))
        }
    }

    @Test func `a contender that survives a cut is told from one that does not`() {
        var repairing = Scenario()
        repairing.broadcastProtocol.antiEntropy =
            AntiEntropy(.pushPullDigest, every: .seconds(1), fanout: 1)
        let heats = Self.report(Case(messages: Self.fewer, verdict: "")).heats
        let report = RaceReport(
            a: RaceReport.Contender(name: "plain", scenario: Scenario()),
            b: RaceReport.Contender(name: "mended", scenario: repairing), requestedCount: 3,
            heats: heats)
        #expect(
            report.verdictText.hasSuffix(
                " Values dropped by a cut are never delivered by plain, which has no repair; mended "
                    + "delivers them later."))
    }

    @Test func theTableHasMeansDifferenceAndTheLowerOne() {
        let text = Self.report(Case(messages: Self.fewer, latencies: Self.slower, verdict: "")).text
        let rows = text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
        // Differences 7.2, 7.3 and 7.2: their deviation is 0.0577, t 4.303, over the root of 3.
        #expect(
            rows.contains(["msgs/op", "20.10", "12.87", "7.23", "±", "0.14", "1.56", "heap"]))
        #expect(
            rows.contains(
                ["stable", "max,", "ms", "556.7", "796.7", "-240.0", "±", "0.0", "0.70", "grid"]))
        #expect(rows.contains(["bytes/op", "-", "-", "-", "-", "-", "-"]))
        #expect(rows.contains(["valid", "runs", "3", "3", "0", "-"]))
        #expect(rows.contains(["topology", "grid", "heap"]))
        #expect(text.contains("challenge 3e grid: in 3 of 3 runs, not passed: 20."))
        #expect(text.contains(" heap: in 3 of 3 runs, passed\n\n"))
        #expect(text.contains("\nrepeat A     gossip-lab run --runs 3 --seed 42\n"))
        #expect(text.hasSuffix("repeat B     gossip-lab run --runs 3 --topology heap --seed 42"))
    }

    @Test func longNamesGiveWayToLettersInTheTable() {
        let example = Case(messages: Self.fewer, verdict: "")
        let text = Self.report(example, names: ["maelstrom-grid", "a heap with a long name"]).text
        let rows = text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
        #expect(
            rows.contains {
                $0.joined(separator: " ") == "mean of 3 runs A B A - B ± 95 % A/B better"
            })
        #expect(rows.contains { $0.first == "msgs/op" && $0.last == "B" })
        #expect(text.contains("a heap with a long name wins"))
    }

    @Test(arguments: [
        ["blog-heap", "blog-heap-batched"],
        [
            "--fault 'cut n0-n4,n7,n9,n11|n5,n6,n8 at 2s for 4s' --fault 'kill n3 at 1s'",
            "--topology tree4 --batch-interval 50ms --nemesis partition,kill,pause,loss",
        ], ["grid", "heap"],
    ])
    func allButTheCommandsIsEightyColumnsWide(words: [String]) throws {
        let race = try RacePlan(
            arguments: words + ["--time-limit", "6", "--rate", "20"], seedCount: 2)
        let lines = race.run { _ in true }.text.split(separator: "\n")
        for line in lines where !line.contains(" gossip-lab ") {
            #expect(line.count <= 80 && line.last != " ", "\(line)")
        }
    }

    @Test func theJSONHasEveryMetricOfBothAndItsDifference() throws {
        let example = Case(
            messages: Self.fewer, latencies: Self.slower, invalidCounts: [0, 1], verdict: "")
        let report = Self.report(example)
        let json = try #require(
            JSONSerialization.jsonObject(with: Data(report.json.description.utf8))
                as? [String: Any])
        #expect(
            Set(json.keys).subtracting(["engine"]) == [
                "version", "names", "scenarios", "seeds", "digests", "figures", "invalid-seeds",
                "winner",
            ])
        #expect(json["seeds"] as? [Int] == [42, 43, 44])
        #expect(json["winner"] as? String == "a")
        #expect(json["names"] as? [String: String] == ["a": "grid", "b": "heap"])
        #expect(json["invalid-seeds"] as? [String: [Int]] == ["a": [], "b": [42]])
        let digests = try #require(json["digests"] as? [String: [String]])
        #expect(digests["b"] == ["0000000000000001", "0000000000000003", "0000000000000005"])
        let metrics = try #require(json["figures"] as? [String: [String: Any]])
        #expect(
            Set(metrics.keys)
                == Set((Metric.basicColumns + Metric.deliveryColumns).map(\.exportKey)))
        let messages = try #require(metrics["servers.msgs-per-op"])
        #expect(messages["winner"] as? String == "b")
        let difference = try #require(messages["difference"] as? [String: Double])
        #expect(difference["count"] == 3 && abs((difference["mean"] ?? 0) - 21.7 / 3) < 1e-9)
        let low = try #require(difference["low"])
        let high = try #require(difference["high"])
        #expect(low > 7 && abs(low + high - 2 * 21.7 / 3) < 1e-9)
        #expect((messages["a"] as? [String: Double])?["mean"] == 20.1)
        #expect(metrics["servers.bytes-per-op"]?["winner"] is NSNull)
    }

    private static func unwrapped(_ text: String) -> String {
        text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
