import Checkers
import Engine
import Foundation
import Maelstrom
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Small nodes, right ones and ones with a typical mistake, and the verdict of Maelstrom on each.
@Suite(.longTier)
struct CorpusTests {
    static var programs: [String: ScriptedMachine.Program] {
        [
            EchoNodes.all, UniqueIDsNodes.all, BroadcastNodes.all, SetNodes.all, CounterNodes.all,
            LogNodes.all, TransactionNodes.all, RegisterNodes.all,
        ].reduce(into: [:]) { all, some in all.merge(some) { first, _ in first } }
    }

    /// All cases whose verdict does not depend on chance.
    static let cases: [RecordedVerdict] = {
        let url = Bundle.module.url(
            forResource: "verdicts", withExtension: "json", subdirectory: "Recorded")
        let bytes = url.flatMap { try? Data(contentsOf: $0) } ?? Data()
        let json = (try? JSONValue(parsing: Array(bytes)[...])) ?? .null
        return json.list.filter { $0.value(at: "stable") != false }.map(RecordedVerdict.init)
    }()

    /// The nodes without any mistake.
    private static let correctNodes: Set = [
        "echo-plain", "echo-whole-body", "uid-name-and-count", "uid-lin-tso", "uid-slow",
        "bc-flood",
        "bc-gossip", "bc-retry", "bc-star", "set-tells-all", "ctr-gossip", "ctr-fresh-cas",
        "log-one", "log-lin-kv", "kv-one", "app-one", "tx-one", "tx-aborts",
    ]

    @Test func thereIsANodeForEachCase() {
        #expect(Self.cases.count == 69)
        #expect(Set(Self.cases.map(\.node)) == Set(Self.programs.keys))
    }

    @Test(arguments: cases)
    func theVerdictIsThatOfMaelstrom(expected: RecordedVerdict) throws {
        let program = try #require(Self.programs[expected.node])
        let run = try ScriptedRun(expected.plan, program)
        let comment = Comment(rawValue: "\(run.verdict)\nMaelstrom: \(expected.reason)")
        #expect(run.record.exitStatus == expected.status, comment)
        if expected.status == 0 && Self.correctNodes.contains(expected.node) {
            #expect(run.record.mistakes.isEmpty && run.record.defect == nil, run.comment)
        }
        // Maelstrom has no results without a verdict.
        if expected.status == 255 { return }
        for part in ["workload", "stats", "availability"] {
            let found = run.record.json.value(at: part, "valid?")
            #expect(found == expected.validity(of: part), "\(part): \(comment)")
        }
        // The stored history can be judged on its own.
        let plan = try expected.plan
        var judge = Judge(plan.workload, plan.options)
        for operation in try RecordedHistory(edn: Array(run.history.utf8)).operations {
            judge.add(operation)
        }
        #expect(judge.verdict().findings.json == run.record.verdict.findings.json, comment)
    }
}

/// A verdict of Maelstrom, with the node and the options of the run.
struct RecordedVerdict: CustomTestStringConvertible, Sendable {
    let json: JSONValue

    var testDescription: String { text("name") }
    /// The name of the program, without its ending.
    var node: String { String(text("node").dropLast(3)) }
    /// The exit status.
    var status: Int { json.value(at: "exit")?.number ?? 0 }
    var reason: String { text("why") }

    private func text(_ key: String) -> String { json.value(at: key)?.text ?? "" }

    /// Returns the verdict on a part of the results: `workload`, `stats` or `availability`.
    func validity(of part: String) -> JSONValue {
        json.value(at: "parts_not_valid", part) ?? true
    }

    /// The run that the options describe. `TestOptions` would take longer than most runs.
    var plan: TestPlan {
        get throws {
            let words = text("args").split(separator: " ")
            func option(_ name: String) -> String? {
                words.firstIndex(of: name[...]).map { String(words[$0 + 1]) }
            }
            func number(_ name: String) -> Int { option(name).flatMap { Int($0) } ?? 0 }
            let nodeCount = number("--node-count")
            let workload = try #require(option("-w").flatMap(Workloads.named))
            var plan = TestPlan.short(workload, nodeCount: nodeCount) { scenario in
                // Many nodes send so much that a part of the time must do.
                let seconds = nodeCount > 5 ? 2 : number("--time-limit")
                scenario.workload.timeLimit = .seconds(Int64(seconds))
                scenario.workload.rate = Double(number("--rate"))
                scenario.network.latency.meanMilliseconds = number("--latency")
                if option("--nemesis") == "partition" { scenario.nemesis.families = [.partition] }
            }
            if let clients = option("--concurrency")?.dropLast() {
                plan.scenario.workload.clientCount = Int(clients).map { $0 * nodeCount }
            }
            if let model = option("--consistency-models") {
                plan.options.consistencyModels = [try #require(ConsistencyModel(named: model))]
            }
            plan.availability = option("--availability") == "total" ? 1 : nil
            return plan
        }
    }
}
