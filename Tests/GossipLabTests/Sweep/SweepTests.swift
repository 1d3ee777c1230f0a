import Engine
import Search
import Synchronization
import Testing

@testable import GossipLab

@Suite struct SweepTests {
    private final class Kept: Sendable {
        let reports = Mutex<[Scenario]>([])

        var scenarios: [Scenario] { reports.withLock(\.self) }

        @Sendable func keep(_ index: Int, _ results: RunPool.Results) {
            reports.withLock { $0.append(results.report.scenario) }
        }
    }

    private struct Full: Error {}

    @Test(arguments: [1, 2, 8])
    func runsAreKeptInThePlansOrder(workerCount: Int) throws {
        let runs = try SweepPlan.example(seedCount: 5).runs
        let kept = Kept()
        var sweep = Sweep(runs: runs)
        sweep.workerCount = workerCount
        try sweep.runMissing(while: { _ in true }, keep: kept.keep)
        #expect(kept.scenarios == runs)
        #expect(sweep.outcomes == runs.map { RunOutcome(Experiment($0).run()) })
        #expect(sweep.completedCount == runs.count)
    }

    @Test func runsThatWereMadeBeforeAreNotMadeAgain() throws {
        let runs = try SweepPlan.example(seedCount: 2).runs
        let marks = Dictionary(
            uniqueKeysWithValues: [1, 4, 7].map { index in
                (index, RunOutcome(seed: 0, digest: UInt64(index), isValid: false) { _ in nil })
            })
        let kept = Kept()
        var sweep = Sweep(runs: runs) { marks[$0] }
        #expect(sweep.completedCount == 3)
        try sweep.runMissing(while: { _ in true }, keep: kept.keep)
        #expect(kept.scenarios == [0, 2, 3, 5, 6].map { runs[$0] })
        #expect(marks.allSatisfy { sweep.outcomes[$0.key] == $0.value })
        #expect(sweep.outcomes[6]?.seed == runs[6].seed)
        try sweep.runMissing(while: { _ in true }, keep: kept.keep)
        #expect(kept.scenarios.count == 5)
    }

    @Test func aRunThatCannotBeKeptEndsTheSweepAndDoesNotCount() throws {
        let runs = try SweepPlan.example(seedCount: 50).runs
        let kept = Kept()
        var sweep = Sweep(runs: runs)
        #expect(throws: Full.self) {
            try sweep.runMissing { _ in
                true
            } keep: { index, results in
                if index == 3 { throw Full() }
                kept.keep(index, results)
            }
        }
        #expect(kept.scenarios == Array(runs[..<3]))
        #expect(sweep.outcomes.map { $0 != nil } == runs.indices.map { $0 < 3 })
    }

    @Test func nothingIsKeptBehindARunThatCouldNotBe() throws {
        // The first run takes much longer than the others.
        let runs = [Scenario()] + (try SweepPlan.empty(count: 20).runs)
        let kept = Kept()
        var sweep = Sweep(runs: runs)
        #expect(throws: Full.self) {
            try sweep.runMissing { _ in
                true
            } keep: { index, results in
                if index == 0 { throw Full() }
                kept.keep(index, results)
            }
        }
        #expect(kept.scenarios.isEmpty)
        #expect(sweep.completedCount == 0)
    }

    @Test func anEndedSweepKnowsExactlyWhatItKept() throws {
        let runs = try SweepPlan.example(seedCount: 50).runs
        let kept = Kept()
        var sweep = Sweep(runs: runs)
        try sweep.runMissing(while: { progress in progress().finishedCount < 7 }, keep: kept.keep)
        let indices = runs.indices.filter { sweep.outcomes[$0] != nil }
        #expect(indices == Array(0..<indices.count))
        #expect(indices.count < runs.count)
        #expect(kept.scenarios == indices.map { runs[$0] })
    }
}
