import Engine
import Formats
import Testing

@testable import GossipLab

/// The parts into which a sweep is split, and the jobs that name a run of it.
struct ShardTests {
    private static func shards(of plan: SweepPlan, count: Int) throws -> [[Int]] {
        try Shard(parsing: "1/\(count)").siblings.map(plan.indices(in:))
    }

    @Test(arguments: [1, 2, 3, 4, 7, 20, 28, 100])
    func `the shards have each run once, and equally many`(count: Int) throws {
        let plan = try SweepPlan.example(seedCount: 7)
        let shards = try Self.shards(of: plan, count: count)
        #expect(shards.joined().sorted() == Array(0..<28))
        #expect(shards.allSatisfy { (0...1).contains($0.count - 28 / count) })
    }

    @Test(arguments: [2, 4, 5, 20])
    func `each shard has about as many runs of each combination`(count: Int) throws {
        let plan = try SweepPlan.example(seedCount: 50)
        for shard in try Self.shards(of: plan, count: count) {
            for combination in 0..<4 {
                let runCount = shard.count { $0 % 4 == combination }
                #expect(abs(Double(runCount) - 50 / Double(count)) < 2)
            }
        }
    }

    @Test(arguments: [2, 3, 4, 6])
    func `with one seed, no shard gets all runs of the last list's first value`(count: Int) throws {
        let plan = try SweepPlan(
            arguments: ["--latency", "1..60", "--batch-interval", "0ms..\(count - 1)ms/1ms"],
            seedCount: 1)
        for shard in try Self.shards(of: plan, count: count) {
            #expect(abs(shard.count { $0.isMultiple(of: count) } - 60 / count) <= 2)
        }
    }

    @Test func `the largest clusters go to different shards`() throws {
        let plan = try SweepPlan(
            arguments: ["--latency", "1..5", "--node-count", "4,9,1000"], seedCount: 1)
        for shard in try Self.shards(of: plan, count: 5) {
            #expect(shard.map { plan[$0].nodeCount }.sorted() == [4, 9, 1_000])
        }
    }

    @Test func `a job is one word without quotes, whatever its sweep has`() throws {
        let outline = SweepOutline(
            id: "0123", combinationCount: 3, seeds: RangeList([.max, 9, 0, 7, 8]),
            arguments: ["--fault", "kill 'a+b' at 1s; x=%20:\n", "", "--set=a=1,2"],
            criteria: SweepCriteriaText(goals: ["max <= 2 * median"], yAxis: "bytes + 1"))
        let job = SweepJob(
            outline: outline, runNumber: 14, preset: "blog-heap", challenge: .named("3c"),
            shard: try Shard(parsing: "2/3"))
        #expect("\(outline.seeds)" == "0,7..9,18446744073709551615")
        #expect(job.argument.shellQuoted == job.argument)
        #expect(try SweepJob(argument: job.argument) == job)
    }

    @Test(arguments: [
        "", "run=1", "id=a:combinations=1:seeds=:run=1", "id=a:combinations=1:seeds=5,3:run=1",
        "id=a:combinations=9223372036854775807:seeds=1..2:run=1",
        "id=a:combinations=1:seeds=0..18446744073709551615:run=1",
        "id=a:combinations=1:seeds=1:goals=+nonsense:run=1",
    ])
    func `a wrong job is refused`(word: String) {
        #expect(throws: (any Error).self) { try SweepJob(argument: word) }
    }
}
