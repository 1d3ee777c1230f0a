import ArgumentParser
import Engine
import Formats
import Maelstrom
import TestSupport
import Testing

@testable import GossipLab

@Suite struct RunLineTests {
    private static func scenario(_ arguments: String) throws -> Scenario {
        try ScenarioOptions.parse(
            reading: arguments.split(separator: " ").map { word in
                String(word.map { $0 == "_" ? " " : $0 })
            }
        ).scenario()
    }

    private static let short = "--node-count 5 --time-limit 1 --recovery 1s"

    @Test(arguments: [
        "", "--topology heap --batch-interval 50ms --send-empty-batches",
        "--gossip-mode push-pull-digest --gossip-interval 200ms --gossip-fanout 2 --no-gossip-relay",
        "--dissemination infect-and-die --dissemination-fanout 3 --loss 0.125",
        "--nemesis kill,partition --nemesis-interval 0.5 --network ideal",
        "--fault cut_n3|*_at_200ms_for_300ms --fault kill_n1_at_100ms --fault restart_at_300ms",
        "--latency-dist exponential --seed 18446744073709551615 --rate 12.5",
        "--rate 0",
    ])
    func aLineSaysWhatTheReportSaid(arguments: String) throws {
        let report = Experiment(try Self.scenario("\(Self.short) \(arguments)")).run()
        let line = report.line
        #expect(!line.contains("\n"))
        let read = try RunLine(parsing: line)
        #expect(read.scenario == report.scenario)
        #expect(read.outcome == RunOutcome(report))
        #expect(read.text == line)
    }

    @Test func aLatencyMapIsInTheLine() throws {
        var options = try ScenarioOptions.parse(reading: ["--node-count", "4", "--time-limit", "1"])
        try options.useLatencyMap(
            "us n1-n2\neu n0,n3\nus us 3\neu us 80\nus eu 90\neu eu 1", called: "no/such file.map")
        let scenario = try options.scenario()
        let read = try RunLine(parsing: Experiment(scenario).run().line)
        #expect(read.scenario == scenario)
    }

    @Test(arguments: [
        ("", "it is not JSON: byte 0: expected a value, found the end"),
        ("{\"version\":\"0.1.0\"", "it is not JSON"),
        ("{}", "'version' is missing or wrong"),
        ("[]", "'version' is missing or wrong"),
        ("{\"version\":\"0.4.0\",\"engine\":0}", "'engine' is missing or wrong"),
    ])
    func whatIsNoRunSaysWhy(text: String, reason: String) {
        let error = #expect(throws: RunLine.Failure.self) { try RunLine(parsing: text) }
        #expect("\(error, default: "")".contains(reason), "\(String(describing: error))")
    }

    @Test func anEditedLineSaysWhatIsWrong() throws {
        let line = Experiment(try Self.scenario(Self.short)).run().line
        let edits: [(of: String, to: String, reason: String)] = [
            ("\"node-count\":5", "\"node-count\":0", "whole number from 1"),
            ("\"topology\":\"grid\"", "\"topology\":\"telepathy\"", "it must be one of"),
            ("\"node-count\":5", "\"node-size\":5", "'node-size', which is no option"),
            ("\"rate\":100", "\"seed\":100", "has 'seed' twice"),
            ("\"rate\":100", "\"rate\":{}", "the scenario"),
            ("\"digest\":\"", "\"digest\":\"x", "'digest' is missing or wrong"),
            ("\"valid?\":true}", "\"valid?\":1}", "'valid?' is missing or wrong"),
            ("\"msgs-per-op\"", "\"msgs\"", "'net.servers.msgs-per-op' is missing"),
            ("\"latencies\":{\"0\"", "\"latencies\":{\"zero\"", "latencies.0' is missing or wrong"),
            ("\"valid?\":true}", "\"valid?\":true,\"partial\":true}", "ended early"),
        ]
        for edit in edits {
            let edited = line.replacingLast(edit.of, with: edit.to)
            #expect(edited != line, "\(edit)")
            let error = #expect(throws: RunLine.Failure.self) { try RunLine(parsing: edited) }
            #expect("\(error, default: "")".contains(edit.reason), "\(String(describing: error))")
        }
    }

    @Test func aTornLineCostsOnlyItsOwnRun() throws {
        let lines = try SweepPlan.example(seedCount: 1).runs.map { Experiment($0).run().line }
        for length in [1, 5, 12, 13, 400, lines[0].count - 1] {
            let torn = lines[0].prefix(length)
            #expect(RunLine.isStartOfRunLine(Array(torn.utf8)))
            let found = RunLine.parseAll(in: torn + lines[1], with: ScenarioReader())
            #expect(found.runs.map(\.text) == [lines[1]] && found.failure != nil, "\(length)")
        }
        let joined = RunLine.parseAll(in: lines[0] + lines[1], with: ScenarioReader())
        #expect(joined.runs.map(\.text) == Array(lines[..<2]) && joined.failure == nil)
    }

    // MARK: Scenarios

    @Test func aScenarioReadsTheSameWhateverWasReadBefore() throws {
        let runs = try SweepPlan.example(seedCount: 3).runs
        let fresh = ScenarioReader()
        let knowing = ScenarioReader(knowing: [runs[0], runs[3]])
        for run in runs + runs {
            #expect(try fresh.scenario(run.json) == run)
            #expect(try knowing.scenario(run.json) == run)
        }
    }

    @Test func whatIsNoScenarioIsRefusedThoughOneLikeItIsKnown() throws {
        let scenario = Scenario()
        let reader = ScenarioReader(knowing: [scenario])
        guard case .object(let object) = scenario.json else {
            Issue.record("a scenario is an object")
            return
        }
        let minusZero = try JSONValue(parsing: Array("-0".utf8)[...])
        for seed: JSONValue in [JSONValue(1.5), -1, JSONValue(1e3), [], "x"] {
            var wrong = object
            wrong["seed"] = seed
            #expect(throws: (any Error).self) { try reader.scenario(.object(wrong)) }
        }
        // The spelling of a number does not matter, and without one the default counts.
        for (seed, number): (JSONValue?, UInt64) in [
            ("7", 7), (.null, 42), (minusZero, 0), (.none, 42),
        ] {
            var other = object
            other["seed"] = seed
            #expect(try reader.scenario(.object(other)) == scenario.seeded(number))
        }
        var twice = object
        twice.append("seed", 7)
        #expect(throws: (any Error).self) { try reader.scenario(.object(twice)) }
    }
}

extension String {
    fileprivate func replacingLast(_ old: String, with new: String) -> String {
        guard let range = ranges(of: old).last else { return self }
        return replacingCharacters(in: range, with: new)
    }

    private func replacingCharacters(in range: Range<Index>, with new: String) -> String {
        String(self[..<range.lowerBound]) + new + String(self[range.upperBound...])
    }
}
