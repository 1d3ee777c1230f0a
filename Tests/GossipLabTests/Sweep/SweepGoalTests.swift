import Engine
import Formats
import Testing

@testable import GossipLab

/// Goals of a sweep, which take the conditions of lessons.
struct SweepGoalTests {
    /// Returns whether the grid and the ring meet the goals in `text`.
    private func verdicts(on text: String) throws -> [Bool] {
        let options = "--topology grid,ring --node-count 9 --network ideal --time-limit 1 --rate 20"
        let plan = try SweepPlan(arguments: options.shellWords(), seedCount: 2)
        let goals = try GoalText.parse(text)
        var sweep = Sweep(runs: plan.runs)
        sweep.quantities = goals.quantities
        try sweep.runMissing(while: { _ in true }, keep: { _, _ in })
        return plan.combinations.map { combination in
            let outcomes = zip(sweep.runs, sweep.outcomes)
                .filter { $0.0.topology == combination.topology }.compactMap(\.1)
            return GoalResult(of: goals, in: outcomes).isMet
        }
    }

    @Test(arguments: [
        ("links <= 9", [false, true]), ("links > nodes", [true, false]),
        ("msgs/value = 16 and unreached = 0", [true, false]), ("max < 400ms", [false, false]),
        ("reached >= 0.99, reached >= 99%", [true, true]), ("reached >= 10", [false, false]),
        ("values at 0.5 < values", [true, true]), ("detect <= 1s", [false, false]),
        ("links / nodes > 1.2", [true, false]), ("links <= node-count + 1", [false, true]),
    ])
    func `a condition decides between topologies`(text: String, expected: [Bool]) throws {
        #expect(try verdicts(on: text) == expected)
    }

    @Test func `every metric can be a goal`() throws {
        for metric in Metric.all {
            let goal = try #require(try GoalText.parse("\(metric.name) <= \(metric.name)").first)
            #expect(goal.metric == metric && !GoalText.sentence(for: goal).isEmpty)
        }
    }

    @Test func `a hugely negative limit can be printed and drawn`() throws {
        let goal = try #require(try GoalText.parse("x.mean <= -1e300").first)
        #expect(GoalText.sentence(for: goal) == "x.mean <= -1e300")
        #expect(Bar(upTo: 4, width: 4, limit: -1e300, isUTF8: false).text(2) == "++  ")
    }

    @Test func `a latency at an instant does not let the lower reach win`() throws {
        let options = "--protocol infect-and-die --fanout 3,12 --rate 10 --time-limit 2"
        let plan = try SweepPlan(arguments: options.shellWords(), seedCount: 1)
        let goals = try GoalText.parse("latency at 2 <= 2s")
        var sweep = Sweep(runs: plan.runs)
        sweep.quantities = goals.quantities
        try sweep.runMissing(while: { _ in true }, keep: { _, _ in })

        let report = SweepReport(of: Array(zip(sweep.runs, sweep.outcomes.compactMap(\.self))))

        let text = report.choosingAxes().text(columns: 80, goals: goals)
        #expect(text.contains("cheapest     fanout 12"), "\(text)")
    }
}
