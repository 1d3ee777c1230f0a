import Engine
import Formats
import Synchronization
import Testing

@testable import Search

/// The search for the cheapest settings that meet some goals.
struct SettingSearchTests {
    private static func search(
        _ scenario: Scenario, _ goals: [Goal], cost: Quantity = Quantity(.messagesPerOperation),
        given: [SearchSpace.Axis] = []
    ) -> SettingSearch {
        let space = SearchSpace(for: scenario, given: given)
        let current = space.axes.map { $0.withValue($0.values[0]) }
        return SettingSearch(space, current: current, goals: goals, cost: cost, seedCount: 4) {
            settings in
            let chosen = settings.compactMap { try? Setting.parser(of: $0.name)($0.text) }
            return (try? GivenSettings(chosen).scenario(base: scenario)).map { [$0] }
        }
    }

    private static var flood: Scenario {
        var scenario = Scenario()
        scenario.workload.timeLimit = .seconds(4)
        scenario.recovery = .seconds(4)
        return scenario
    }

    private static let goal = Goal(Quantity(.timeToAllNodes(0.99)), .atMost, .number(600))

    /// Every setting, one by one.
    private static func cheapest(of search: SettingSearch, _ space: SearchSpace) throws -> Double {
        var cheapest = Double.infinity
        for topology in space.others[0].values {
            for period in space.period.values {
                let settings = try [
                    Setting.parser(of: "topology")(topology),
                    Setting.parser(of: "batch-interval")(period),
                ]
                let scenario = try GivenSettings(settings).scenario(base: flood)
                let outcomes = RunPool(scenarios: (0..<4).map { scenario.seeded(42 + $0) })
                    .outcomes { _ in true }
                if !GoalResult(of: [goal], in: outcomes).isMet { continue }
                let costs = outcomes.compactMap { Metric.messagesPerOperation.value(in: $0) }
                cheapest = min(cheapest, MeanEstimate(of: costs).mean ?? .infinity)
            }
        }
        return cheapest
    }

    @Test func `it finds what a search through all settings finds`() throws {
        let given = [
            SearchSpace.Axis(
                name: "batch-interval", values: ["20ms", "50ms", "100ms", "200ms", "400ms"]),
            SearchSpace.Axis(name: "topology", values: ["grid", "heap", "tree4", "star"]),
        ]
        let search = Self.search(Self.flood, [Self.goal], given: given)
        let advice = try search.advice(with: RunCache { _ in true })
        let best = try #require(advice.bestTrial)
        #expect(best.worstRatioToGoalLimit <= 1)
        let cheapest = try Self.cheapest(of: search, SearchSpace(for: Self.flood, given: given))
        #expect(best.cost <= cheapest * 1.001)
    }

    @Test func `a goal that nothing meets has a nearest answer`() throws {
        let goal = Goal(Quantity(.timeToAllNodes(1)), .atMost, .number(50))
        let advice = try Self.search(Self.flood, [goal]).advice(with: RunCache { _ in true })
        #expect(advice.bestIndex == nil)
        #expect(advice.trials.allSatisfy { $0.worstRatioToGoalLimit > 1 })
    }

    @Test func `it ends when it is no longer wanted`() {
        let count = Mutex(0)
        let runs = RunCache { runCount in
            count.withLock { $0 = max($0, runCount) }
            return runCount < 10
        }
        #expect(throws: CancellationError.self) {
            try Self.search(Self.flood, [Self.goal]).advice(with: runs)
        }
        #expect(count.withLock(\.self) < 20)
    }
}
