import ArgumentParser
import Engine
import Files
import Formats
import Foundation
import TestSupport
import Testing

@testable import GossipLab

@Suite struct SweepFileTests {
    private static func reports(on plan: SweepPlan) -> [RunReport] {
        plan.runs.map { Experiment($0).run() }
    }

    private static func lines(_ reports: some Sequence<RunReport>) -> String {
        reports.map { $0.line + "\n" }.joined()
    }

    /// Opens a file that contains `text` as the output of `plan`. Returns the outcomes found in it,
    /// and its text after that.
    private static func open(
        _ text: String, for plan: SweepPlan, use: LineFile.Use = .appending
    ) throws -> (outcomes: [Int: RunOutcome], text: String) {
        let file = try TemporaryFile(text, ending: ".ndjson")
        defer { file.remove() }
        let outcomes = try SweepFile(path: file.path, plan: plan, for: use).storedRuns.mapValues(
            \.outcome)
        return (outcomes, try String(contentsOfFile: file.path, encoding: .utf8))
    }

    private static func failure(_ text: String, for plan: SweepPlan) throws -> String {
        try #require(throws: InputFailure.self) { try open(text, for: plan) }.description
    }

    // MARK: Lines of JSON

    @Test func linesInAnyOrderHaveTheOutcomesOfTheirRuns() throws {
        let plan = try SweepPlan.example(seedCount: 2)
        let reports = Self.reports(on: plan)
        let text = Self.lines([6, 1, 4].map { reports[$0] })
        let opened = try Self.open(text, for: plan)
        #expect(
            opened.outcomes
                == Dictionary(
                    uniqueKeysWithValues: [1, 4, 6].map { ($0, RunOutcome(reports[$0])) }))
        #expect(opened.text == text)
    }

    @Test func theFirstWrongLineAmongManyIsNamed() throws {
        let plan = try SweepPlan.empty(count: 330)
        let lines = Self.reports(on: plan).map(\.line)
        let whole = try Self.open(lines.joined(separator: "\n") + "\n", for: plan)
        #expect(whole.outcomes.count == 330)
        for index in [0, 150, 328] {
            var wrong = lines
            wrong[index] = "nonsense"
            wrong[329] = "nonsense"
            let file = try TemporaryFile(wrong.joined(separator: "\n") + "\n", ending: ".ndjson")
            defer { file.remove() }
            let opened = try SweepFile(path: file.path, plan: plan, for: .appending)
            #expect(opened.storedRuns.count == 328)
            #expect(
                opened.notice
                    == "2 lines are not whole runs, and were skipped; the first is line "
                    + "\(index + 1) of \(file.path)")
        }
    }

    @Test func aFileWithOnlyOtherTextIsRefused() throws {
        let plan = try SweepPlan.example(seedCount: 1)
        for text in ["notes", "notes\n{\"version\""] {
            #expect(try Self.failure(text, for: plan).contains("line 1: it is not JSON"))
        }
    }

    @Test func aRunThatIsThereTwiceCountsOnceUnlessItsResultsDiffer() throws {
        let plan = try SweepPlan.example(seedCount: 1)
        let reports = Self.reports(on: plan)
        let text = Self.lines(reports[..<3] + [reports[1]])
        #expect(try Self.open(text, for: plan).outcomes.count == 3)

        let edited = reports[1].line.replacing(reports[1].digest.digestText, with: "1")
        let words = try Self.failure(text + edited, for: plan)
        #expect(words.contains("', line 5: it is the same run as line 2, with another result"))
    }

    @Test func aRunOfAnotherSweepIsRefusedWithTheOptionThatIsOfNoRunHere() throws {
        let plan = try SweepPlan(
            arguments: ["--topology", "grid,heap", "--time-limit", "1"], seedCount: 1)
        func words(_ edit: (inout Scenario) -> Void) throws -> String {
            var other = plan.runs[1]
            edit(&other)
            return try Self.failure(Self.lines([Experiment(other).run()]), for: plan)
        }
        for (edit, option) in [
            ({ $0.topology = .ring }, "--topology ring"), ({ $0.nodeCount = 9 }, "--node-count 9"),
            ({ $0.seed += 1 }, "--seed 43"), ({ $0.recovery = .seconds(9) }, "--recovery 9s"),
        ] as [((inout Scenario) -> Void, String)] {
            #expect(
                try words(edit).contains("line 1: it is a run of another sweep, with \(option): "))
        }
    }

    @Test func theStartOfARunIsRemovedAndAnythingElseIsKept() throws {
        let plan = try SweepPlan.example(seedCount: 1)
        let reports = Self.reports(on: plan)
        let text = Self.lines([reports[0], reports[2]])
        let next = reports[1].line
        for rest in ["{", String(next.prefix(500)), String(reports[3].line.prefix(500))] {
            #expect(try Self.open(text + rest, for: plan).text == text)
        }
        #expect(try Self.open(text + "notes", for: plan).text == text + "notes")
        let read = try Self.open(text + next.dropLast(), for: plan, use: .reading)
        #expect(read.outcomes.count == 2 && read.text == text + next.dropLast())
    }

    @Test func aWholeRunCountsWithoutItsLineBreak() throws {
        let plan = try SweepPlan.example(seedCount: 1)
        let reports = Self.reports(on: plan)
        let text = String(Self.lines(reports[..<2]).dropLast())
        for use in [LineFile.Use.reading, .appending] {
            let opened = try Self.open(text, for: plan, use: use)
            #expect(opened.outcomes.count == 2)
            #expect(opened.text == text)
        }
        let file = try TemporaryFile(text, ending: ".ndjson")
        defer { file.remove() }
        try SweepFile(path: file.path, plan: plan, for: .appending).append(reports[2].line)
        #expect(
            try String(contentsOfFile: file.path, encoding: .utf8) == Self.lines(reports[..<3]))
    }

    @Test func aWrongLineSaysWhatHelps() {
        func text(_ flaw: InvalidLine.Flaw, line: Int, of path: String) -> String {
            InvalidLine(lineNumber: line, flaw: flaw).failure(in: path, option: "--output ")
                .description
        }
        #expect(
            text(.unusable(.partial), line: 7, of: "my runs.ndjson")
                == "'--output my runs.ndjson', line 7: its run was ended early: delete line 7, for "
                + "instance with sed -i.bak '7d' 'my runs.ndjson'.")
        #expect(
            text(.otherSweep(option: nil), line: 1, of: "a.ndjson").contains("name another file"))
    }

    // MARK: Tables

    @Test func aTableIsWrittenOnceAndNeverContinued() throws {
        let plan = try SweepPlan.example(seedCount: 1)
        let reports = Self.reports(on: plan)
        let file = try TemporaryFile("", ending: ".csv")
        defer { file.remove() }
        let rows = ([RunTable().header] + reports.map(\.row)).map { $0 + "\n" }
        do {
            let table = try SweepFile(path: file.path, plan: plan, for: .appending)
            #expect(table.storedRuns.isEmpty)
            for row in rows { try table.append(String(row.dropLast())) }
        }
        #expect(try String(contentsOfFile: file.path, encoding: .utf8) == rows.joined())
        let failure = try #require(throws: InputFailure.self) {
            try SweepFile(path: file.path, plan: plan, for: .appending)
        }
        #expect(failure.description.contains("delete it, or name another file"))
        #expect(try String(contentsOfFile: file.path, encoding: .utf8) == rows.joined())
    }

    @Test func aRowIsTheScenarioInItsOptionsAndThenTheMetrics() throws {
        let scenario = try ScenarioOptions.parse(reading: [
            "--topology", "heap", "--nemesis", "kill,pause", "--loss", "0.25", "--time-limit", "3",
            "--fault", "cut n0|n1 at 1s", "--fault", "kill n2,n4 at 2s",
        ]).scenario()
        let report = Experiment(scenario).run()
        let cells = report.row.split(separator: ",", omittingEmptySubsequences: false)
        let start =
            "\(Release.version),25,heap,100,3,100,,constant,0.25,maelstrom,\"kill,pause\",10,"
            + "\"cut n0|n1 at 1s; kill n2,n4 at 2s\",flood,,0ms,false,none,,,,,10s,42,,"
            + "\(report.digest.digestText),false,"
        #expect(report.row.hasPrefix(start))
        let outcome = RunOutcome(report)
        let metrics = cells.dropLast(63).suffix(Metric.basicColumns.count + 1).map { Double($0) }
        #expect(metrics.dropLast() == Metric.basicColumns.map { $0.value(in: outcome) })
        let deliveries = cells.dropLast(27).suffix(7).map { Double($0) }
        #expect(deliveries == Metric.deliveryColumns.map { $0.value(in: report) })
        #expect(metrics.last == Double(EngineVersion.current.number))
        let header = """
            version,node-count,topology,rate,time-limit,latency,latency-map,latency-dist,loss,\
            network,nemesis,nemesis-interval,fault,dissemination,dissemination-fanout,\
            batch-interval,send-empty-batches,gossip-mode,gossip-interval,gossip-fanout,\
            gossip-clock,gossip-relay,recovery,seed,latency-map-text,digest,valid,\
            servers.msgs-per-op,servers.msgs-per-broadcast,servers.msgs-per-second,\
            servers.bytes-per-op,propagation.latencies.0,propagation.latencies.0.5,\
            propagation.latencies.0.95,propagation.latencies.0.99,propagation.latencies.1,\
            workload.stable-latencies.0,workload.stable-latencies.0.5,\
            workload.stable-latencies.0.95,workload.stable-latencies.0.99,\
            workload.stable-latencies.1,workload.lost-count,propagation.incomplete-count,engine,\
            value-size,round-trip,bandwidth,link-bandwidth,retransmit-mult,graft-after,durable,\
            tcp,rest,probe-interval,probe-timeout,suspicion-mult,indirect-checks,lifeguard,stall,\
            probes,rejoin-interval,dead-gossip-time,propagation.reached-share,\
            propagation.rounds,until-converged,round-interval,rumor-counter,gossip-peers,\
            strict-rounds,topology-format,link-latency,protocol,set,\
            propagation.delivery-latencies.mean,propagation.delivery-latencies.0,\
            propagation.delivery-latencies.0.5,propagation.delivery-latencies.0.95,\
            propagation.delivery-latencies.0.99,propagation.delivery-latencies.1,\
            propagation.duplicates-per-node,value-interval,warm-up,d,d-low,d-high,d-out,\
            heartbeat-interval,prune-backoff,d-lazy,gossip-factor,mcache-len,mcache-gossip,\
            idontwant,idontwant-threshold,validation,flood-publish,flood-publish-limit,\
            silent-nodes,retry-interval,batch-clock,\
            propagation.until-90-percent-of-nodes.time,\
            propagation.until-90-percent-of-nodes.rounds,\
            propagation.until-90-percent-of-nodes.messages,\
            propagation.until-95-percent-of-nodes.time,\
            propagation.until-95-percent-of-nodes.rounds,\
            propagation.until-95-percent-of-nodes.messages,hand-off
            """
        #expect(RunTable().header == header)
    }

    @Test func quotesAndLineBreaksStayWithinTheirCell() throws {
        var options = try ScenarioOptions.parse(reading: ["--time-limit", "1"])
        try options.useLatencyMap(
            "eu n0-n11\nus n12-n24\neu eu 1\nus us 2\neu us 80\n", called: "a \"b\", c.map")
        let row = Experiment(try options.scenario()).run().row
        #expect(row.contains(",\"a \"\"b\"\", c.map\","))
        #expect(row.contains(",\"eu n0-n11; us n12-n24; eu eu 1; eu us 80; us eu 80; us us 2\","))
        #expect(!row.contains("\n"))
    }
}

extension RunReport {
    fileprivate var row: String { RunTable().row(of: scenario, RunOutcome(self)) }
}
