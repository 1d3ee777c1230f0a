import Charts
import Engine
import TestSupport
import Testing

@testable import GossipTUI

@Suite struct ParetoSearchTests {
    @Test func `The front has names, in the order of latencies, and the others have places`() {
        let front = ParetoSearch.example
        #expect(
            front.combinations.map(\.name) == [
                "everyone to everyone, 0 ms", "star, 0 ms", "tree4, 100 ms", "star, 700 ms",
            ])
        #expect(front.dominatedPoints.map(\.x) == [800, 2_500])
        #expect(
            front.combinations.map {
                $0.results.filter { $0.overallVerdict == .passed }.map(\.name)
            } == [
                [], ["3d", "3e"], ["3d", "3e"], ["3e"],
            ])
    }

    @Test func `The best passes both challenges with the fewest messages, or else 3e`() {
        #expect(ParetoSearch.example.best?.name == "tree4, 100 ms")
        let slow = ParetoSearch.example([
            (.grid, 0, 700, 29), (.star, 500, 1_000, 0.9), (.star, 700, 1_500, 0.7),
            (.star, 1_000, 2_500, 0.5),
        ])
        #expect(slow.best?.name == "star, 700 ms")
        #expect(ParetoSearch.example([(.grid, 0, 900, 29)]).best == nil)
    }

    @Test func `The choice begins at the best, and stops at both ends`() {
        var front = ParetoSearch.example
        #expect(front.selectedCombination == front.best)
        front.choose(-1)
        #expect(front.selectedCombination?.name == "star, 0 ms")
        for _ in 0..<9 { front.choose(1) }
        #expect(front.selectedCombination == front.combinations.last)
        for _ in 0..<9 { front.choose(-1) }
        #expect(front.selectedCombination == front.combinations.first)
        var empty = ParetoSearch()
        empty.choose(1)
        #expect(empty.selectedCombination == nil)
    }

    @Test func `Every combination is the challenge's and has a name of its own`() {
        let scenarios = ParetoPlan.challenge.scenarios
        #expect(scenarios.allSatisfy(ChallengeLimits.areMeant))
        #expect(Set(scenarios).count == scenarios.count)
        #expect(Set(scenarios.map(\.combinationName)).count == scenarios.count)
        #expect(scenarios.contains { $0.combinationName == "direct, 50 ms" })
    }

    @Test(.needsOptimizedEngine)
    func `The front grows with the runs, and a stopped search resumes`() throws {
        var front = ParetoSearch()
        front.search(for: Scenario())
        let runs = front.remainingRuns
        let outcomes = runs.map { run in
            RunOutcome(seed: run.seed, digest: 0, isValid: true) { _ in 10 }
        }
        #expect(front.isSearching && front.finishedFraction == 0)
        front.add(Array(outcomes[..<200]))
        #expect(!front.combinations.isEmpty && front.finishedFraction == 200 / Double(runs.count))
        front.stop()
        #expect(!front.isSearching && front.remainingRuns.first == runs[200])
        front.search(for: Scenario())
        front.add(Array(outcomes[200...]))

        // The best settings are confirmed with the other seeds.
        #expect(front.isSearching && front.remainingRuns.map(\.seed) == Array(3..<20))
        while front.isSearching {
            front.add(
                front.remainingRuns.map { run in
                    RunOutcome(seed: run.seed, digest: 0, isValid: true) { _ in 10 }
                })
        }
        #expect(!front.isSearching && front.finishedFraction == 1 && front.remainingRuns.isEmpty)
        front.search(for: Scenario())
        #expect(!front.isSearching)
    }

    // MARK: Other clusters

    /// Returns a finished search for a memberlist cluster, in which a run takes four times its
    /// time between messages and sends the more, the more often and the more widely it sends. The
    /// user's own settings are far from the front.
    static func finished() throws -> ParetoSearch {
        var front = ParetoSearch()
        front.search(for: try #require(NamedScenario.named("memberlist-lan")))
        let own = front.plan.scenarios[0]
        while front.isSearching {
            front.add(
                front.remainingRuns.map { outcome(of: $0, isOwn: $0.seeded(own.seed) == own) })
        }
        return front
    }

    private static func outcome(of run: Scenario, isOwn: Bool, slowdown: Double = 1) -> RunOutcome {
        let spreading = run.broadcastProtocol
        let pace = spreading.batching.interval?.inMilliseconds ?? 0
        return RunOutcome(seed: run.seed, digest: 0, isValid: true) { metric in
            switch metric {
            case .messagesPerOperation:
                isOwn ? 500 : 1_000 / pace * Double(spreading.rule.fanout ?? 0)
            default:
                Quantiles<Int>.shares.first { metric == .latency($0) }
                    .map { 4 * pace * $0 * slowdown } ?? 1
            }
        }
    }

    @Test func `Settings that are slower in every tenth run are not the best`() throws {
        var front = ParetoSearch()
        front.search(for: try #require(NamedScenario.named("memberlist-lan")))
        let own = front.plan.scenarios[0]
        while front.isSearching {
            let outcomes = front.remainingRuns.map { run in
                let isOwn = run.seeded(own.seed) == own
                let isUnlucky = !isOwn && run.seed % 10 == 9
                return Self.outcome(of: run, isOwn: isOwn, slowdown: isUnlucky ? 1.1 : 1)
            }
            front.add(outcomes)
        }
        let best = try #require(front.best)
        #expect(best.name.hasPrefix("gossip_interval 100ms"))
        #expect(best.noSlowerTally == RunTally(20, of: 20))
    }

    @Test func `The best is no slower than the user's own settings, and the cheapest`() throws {
        let front = try Self.finished()
        #expect(!front.isSearching && !front.showsChallengeLimits)
        #expect(front.combinations.first?.tradeOff.x == 80)
        let best = try #require(front.best)
        #expect(best.name.hasPrefix("gossip_interval 200ms, gossip_nodes 1, retransmit_mult"))
        #expect(best.tradeOff == TradeOff(latency: 800, messages: 5))
    }

    @Test func `Another cluster begins another search`() throws {
        var front = try Self.finished()
        let plan = front.plan
        front.search(for: try #require(front.selectedCombination).scenario)
        #expect(!front.isSearching && front.plan == plan)
        front.search(for: Scenario())
        #expect(front.isSearching && front.combinations.isEmpty && front.plan.isForChallenge)
    }

    @Test func `Settings that lose values are no answer`() {
        var front = ParetoSearch()
        var scenario = Scenario()
        scenario.network.loss = 0.2
        front.search(for: scenario)
        #expect(!front.hasFailed)
        front.add(
            front.remainingRuns.map { run in
                RunOutcome(seed: run.seed, digest: 0, isValid: false) { _ in 10 }
            })
        #expect(front.hasFailed && front.selectedCombination == nil)
    }
}
