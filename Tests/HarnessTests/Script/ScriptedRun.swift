import Engine
import Foundation
import Maelstrom
import Testing
import Workloads

@testable import Harness

/// A whole run of scripted nodes, as `gossip-lab test` makes it of programs.
struct ScriptedRun {
    /// The record at the end of the run.
    let record: TestRecord
    /// The result under `--must-pass`.
    let outcome: TestPool.Outcome
    /// The run that would replace this run.
    let rerun: Rerun?
    /// The log on the disk.
    let log: String
    /// The history beside it.
    let history: String

    /// Plays a run to its end, in which every node runs `program`.
    ///
    /// `intervene` is called before each turn of the run, and `observe` with the news after it.
    init(
        _ plan: TestPlan, intervene: (TestRun, ScriptedMachine) -> Void = { _, _ in },
        observe: ([ProcessRun.Notification], Instant) -> Void = { _, _ in },
        _ program: @escaping ScriptedMachine.Program
    ) throws {
        let folder = NSTemporaryDirectory() + "scripted-" + UUID().uuidString
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let machine = ScriptedMachine(
            nodeCount: plan.nodeNames.count, seed: plan.scenario.seed, program)
        let store = try RunStore(in: folder, workload: plan.workload.name)
        let run = try TestRun(plan, on: machine, storingIn: store)
        while run.state.isActive {
            intervene(run, machine)
            observe(run.runTurn(), run.now)
        }
        _ = run.endAndWriteResults()
        record = run.record
        outcome = TestPool.Outcome(run, mustPass: true)
        rerun = run.rerun
        log = try String(contentsOfFile: store.path + "/log.ndjson", encoding: .utf8)
        history = try String(contentsOfFile: store.path + "/history.edn", encoding: .utf8)
    }

    /// Returns the record of a log that is cut off at `instant`.
    func part(until instant: Instant) throws -> TestRecord {
        let lines = try log.split(separator: "\n").map { line in
            try JSONValue(parsing: Array(line.utf8)[...])
        }
        var reader = try TestRecord.Reader(lines[0])
        for line in lines.dropFirst() {
            if line.value(at: "at-us")?.number ?? 0 >= instant.microseconds { break }
            _ = try reader.read(line)
        }
        return reader.record
    }

    /// The verdict in one line, such as `VALID every value …`.
    var verdict: String {
        let judgement = record.judgement
        return "\(judgement.verdictWord) \(judgement.reason)"
    }

    /// All observations, with their evidence.
    var observed: String {
        record.observations.flatMap { [$0.text] + $0.evidence }.joined(separator: "\n")
    }

    /// Everything that the tester says about mistakes.
    var explanations: String { record.mistakes.map(\.description).joined(separator: "\n\n") }

    /// All observations with their evidence.
    var observations: String {
        record.observations.flatMap { [$0.text] + $0.evidence }.joined(separator: "\n")
    }

    /// The whole diagnosis, for an expectation that fails.
    var comment: Comment { "\(verdict)\n\(observations)\n\(explanations)" }
}

extension TestPlan {
    /// Returns the plan of a run with three seconds of ten operations each.
    static func short(
        _ workload: any MaelstromWorkload, nodeCount: Int = 1,
        _ change: (inout Scenario) -> Void = { _ in }
    ) -> TestPlan {
        var scenario = Scenario.maelstromDefault
        scenario.seed = 5
        scenario.workload.rate = 10
        scenario.workload.timeLimit = .seconds(3)
        change(&scenario)
        let names = (0..<nodeCount).map { "n\($0)" }
        return TestPlan(program: "node", names: names, workload: workload, scenario: scenario)
    }
}

extension TestPlan {
    /// The run with partitions that the challenge adds; nil without a challenge or a seed for it.
    var partitioned: TestPlan? {
        requiredRuns?.scenario(of: .partitions).map(replacingScenario)
    }
}
