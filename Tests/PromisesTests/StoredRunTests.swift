import ArgumentParser
import Engine
import Files
import Formats
import Foundation
import Harness
import Maelstrom
import Testing

@testable import GossipLab
@testable import GossipTUI
@testable import HarnessUI

/// The reports, traces, sweeps and logs that released versions wrote.
@Suite struct StoredRunTests {
    /// Returns the output of `gossip-lab replay`.
    private static func replay(_ path: String) throws -> String {
        try ReplayCommand.parse([path]).replay().map(\.line).joined(separator: "\n")
    }

    // MARK: Reports

    @Test(arguments: [
        ("0.4.0/report.json", "heap", "f3890a2b7bfd6a60", 15.810574948665298, 686),
        ("0.4.0/report-map.json", "grid", "ba4f2ff0e700b655", 25.846153846153847, 319),
        ("0.5.0/report-hub.json", "star", "1669cdf7fc8cbfdf", 1.2270168855534709, 1_417),
        ("0.5.0/report-plumtree.json", "grid", "6230a26dc4becf27", 33.98360655737705, 1_547),
        ("0.5.0/report-memberlist.json", "grid", "3eaafbda1eaebef9", 11.770642201834862, 1_045),
    ])
    func aReportHasItsScenarioAndMetrics(
        name: String, topology: String, digest: String, messages: Double, latency: Double
    ) throws {
        let run = try RunLine(parsing: StoredFile.text(name))
        let version = String(name.prefix(5))
        let engine = EngineVersion(version == "0.4.0" ? 1 : 2)
        #expect(run.origin == Provenance(version: version, engine: engine))
        #expect(run.scenario.topology.name == topology && run.scenario.seed == 7)
        let hasMap = name.contains("map") || name.contains("memberlist")
        #expect((run.scenario.network.latencyMap != nil) == hasMap)
        #expect(run.outcome.digest.digestText == digest && run.outcome.isValid)
        #expect(Metric.messagesPerOperation.value(in: run.outcome) == messages)
        #expect(Metric.stableLatency(1).value(in: run.outcome) == latency)
        // The dashboard and races take its scenario.
        let path = try StoredFile.path(name)
        #expect(try StoredFile.session(at: path).scenario == run.scenario)
        let race = try Contenders([path, "ring"] + Self.load(of: run.scenario), program: "race")
        #expect(race.scenarios[0].topology == run.scenario.topology)
    }

    private static func load(of scenario: Scenario) -> [String] {
        [
            "--time-limit", "\(Int(scenario.workload.timeLimit?.inSeconds ?? 0))",
            "--rate", "\(scenario.workload.rate)", "--node-count", "\(scenario.nodeCount)",
        ]
    }

    @Test(arguments: [
        "0.4.0/report.json", "0.4.0/report-map.json", "0.4.0/session.json", "0.4.0/trace.ndjson",
        "0.4.0/sweep.ndjson", "0.5.0/report-plumtree.json",
        "0.5.0/report-memberlist.json", "0.5.0/session.json", "0.5.0/trace.ndjson",
        "0.5.0/sweep.ndjson",
    ])
    func aRunIsTheSameAgain(name: String) throws {
        #expect(try Self.replay(StoredFile.path(name)).contains("as in the file"))
        // The digests of another engine say nothing.
        let words = try StoredFile.withOtherEngine(name, Self.replay)
        #expect(words.contains("as in the file"))
        #expect(
            words.contains(
                "not compared: the file is from engine 1000, and this is engine "
                    + "\(EngineVersion.current.number)"))
    }

    @Test(
        arguments: [
            "0.4.0/report.json", "0.4.0/session.json", "0.4.0/trace.ndjson", "0.4.0/sweep.ndjson",
            "0.5.0/report-hub.json", "0.5.0/session.json", "0.5.0/trace.ndjson",
            "0.5.0/sweep.ndjson",
        ])
    func aDifferenceIsBlamedOnTheOtherVersion(name: String) throws {
        let text = StoredFile.namingOtherEngine(in: try StoredFile.text(name))
            .replacing(/"(msgs-per-op|at-us)": ?/) { "\($0.output.0)9" }
        let failure = #expect(throws: InputFailure.self) {
            try StoredFile.withFile(text, Self.replay)
        }
        let words = try #require(failure).description
        #expect(words.contains("replay it with version \(name.prefix(5))"))
    }

    // MARK: Traces

    @Test func aTraceIsExplained() throws {
        func explanation(_ path: String) throws -> String {
            try ExplainCommand.parse(["3", "--trace", path]).answer(showing: ProgressLine())
                .text
        }
        let words = try explanation(StoredFile.path("0.4.0/trace.ndjson"))
        #expect(words.contains("broadcast at n2 at 0.089"))
        // From another engine, the events are those of the file.
        #expect(try StoredFile.withOtherEngine("0.4.0/trace.ndjson", explanation) == words)
        let edited = StoredFile.namingOtherEngine(in: try StoredFile.text("0.4.0/trace.ndjson"))
            .replacing("\"at-us\":89294,", with: "\"at-us\":88294,")
        #expect(try StoredFile.withFile(edited, explanation) != words)
        let cut = edited.split(separator: "\n").dropLast().joined(separator: "\n")
        #expect(throws: InputFailure.self) { try StoredFile.withFile(cut + "\n", explanation) }
    }

    // MARK: Sweeps

    private static func plan() throws -> SweepPlan {
        try SweepPlan(
            arguments: [
                "--topology", "grid,tree4", "--batch-interval", "0ms,50ms", "--time-limit", "5",
            ], seedCount: 2)
    }

    private static func report(_ path: String) throws -> RunCollection {
        try RunCollection(reading: [path])
    }

    @Test func aSweepIsReportedOnWhateverItsEngine() throws {
        let collection = try Self.report(StoredFile.path("0.4.0/sweep.ndjson"))
        let text = collection.report.text(columns: 100)
        #expect(collection.runKeys.count == 8)
        #expect(text.contains("tree4") && text.contains("2 for each, from 42 to 43"))
        let other = try StoredFile.withOtherEngine("0.4.0/sweep.ndjson", Self.report)
        #expect(other.report.text(columns: 100) == text)
        // The same runs of two engines count once.
        let stored = try StoredFile.path("0.4.0/sweep.ndjson")
        let both = try StoredFile.withOtherEngine("0.4.0/sweep.ndjson") {
            try RunCollection(reading: [$0, stored])
        }
        #expect(both.duplicateLineCount == 8 && both.runKeys.count == 8)
        let changed = try StoredFile.text("0.4.0/sweep.ndjson").replacing(
            "\"1\":777}", with: "\"1\":778}")
        let failure = #expect(throws: InputFailure.self) {
            try StoredFile.withFile(changed) { try RunCollection(reading: [stored, $0]) }
        }
        #expect(failure?.description.contains("line 1: it is the same run as line 1 of") ?? false)
    }

    /// Opens a copy of the sweep with `text`, and returns the places of its runs and its new text.
    private static func `continue`(_ text: String) throws -> (indices: [Int], text: String) {
        try StoredFile.withFile(text) { path in
            let file = try SweepFile(path: path, plan: plan(), for: .appending)
            return (
                file.storedRuns.keys.sorted(), try String(contentsOfFile: path, encoding: .utf8)
            )
        }
    }

    @Test func aSweepIsContinuedWhereverItWasCutOff() throws {
        let text = try StoredFile.text("0.4.0/sweep.ndjson")
        #expect(try Self.continue(text).indices == Array(0..<8))
        let lines = text.split(separator: "\n").map { "\($0)\n" }
        let whole = lines[..<5].joined()
        for length in [0, 1, 11, 15, 20, 25, 40, 500, lines[5].count - 2] {
            let (indices, rest) = try Self.continue(whole + lines[5].prefix(length))
            #expect(indices == Array(0..<5) && rest == whole, "\(length)")
        }
    }

    @Test func aSweepOfMemberlistIsReported() throws {
        let collection = try Self.report(StoredFile.path("0.5.0/sweep.ndjson"))
        let text = collection.report.text(columns: 100)
        #expect(collection.runKeys.count == 8)
        #expect(text.contains("memberlist") && text.contains("2 for each, from 42 to 43"))
    }

    // MARK: Real nodes

    @Test(arguments: [
        ("0.5.0/store-broadcast", "VALID", "11.66 msgs/op", "0", "value 0"),
        ("0.5.0/store-kafka", "INVALID", "key 9, offset 0", "9", "sent 2, and got offset 0"),
        ("0.5.0/store-registers", "INVALID", "lost-update", "8", "read null, then wrote 2"),
        ("0.7.0/store-graph", "VALID", "1.67 msgs/op", "0", "value 0"),
        ("0.7.0/store-stress", "VALID", "0.59 msgs/op", "0", "value 0"),
        ("0.10.0/store-hub", "VALID", "2.09 msgs/op", "0", "value 0"),
    ])
    func aRunOfAnyWorkloadHasItsVerdict(
        name: String, verdict: String, words: String, subject: String, explained: String
    ) throws {
        let store = try StoredFile.path(name)
        let text = try #require(try ReportCommand.parse([store]).textsOfTests).joined()
        #expect(text.hasPrefix(verdict) && text.contains(words))
        let explanation = try ExplainCommand.parse([subject, "--trace", store])
            .answer(showing: ProgressLine())
        #expect(explanation.text.contains(explained))
        var run = ClusterRun(try WatchedTest(recordedIn: store))
        run.seek(to: .distantFuture)
        var state = DashboardState(
            snapshot: run.snapshot(recentValueCount: 120), columns: 120, rows: 40)
        state.updateState(from: Clusters(run))
        #expect(state.run.cluster.realNodes?.verdict?.word == verdict)
    }

    @Test func aJudgedRunIsReportedExplainedAndShownAgain() throws {
        let store = try StoredFile.path("0.4.0/store")
        let texts = try #require(try ReportCommand.parse([store]).textsOfTests)
        #expect(texts[0].hasPrefix("VALID"))
        #expect(texts[0].contains("13.8") || texts[0].contains("11.8"))
        let explanation = try ExplainCommand.parse(["3", "--trace", store])
            .answer(showing: ProgressLine())
        #expect(explanation.text.contains("value 3"))
        var run = ClusterRun(try WatchedTest(recordedIn: store))
        run.seek(to: .distantFuture)
        var state = DashboardState(
            snapshot: run.snapshot(recentValueCount: 120), columns: 120, rows: 40)
        state.updateState(from: Clusters(run))
        #expect(state.run.cluster.realNodes?.verdict?.word == "VALID")
        #expect(run.now.sinceStart == .microseconds(2_501_259))
        #expect(run.scenario.seed == 7 && run.scenario.nodeCount == 5)
    }
}
