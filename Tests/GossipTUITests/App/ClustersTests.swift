import Engine
import TestSupport
import Testing

@testable import GossipTUI

/// The two clusters of a race, which advance together.
@Suite struct ClustersTests {
    /// Returns a race with 2 s of operations, and with these recovery times in seconds.
    private func race(recovery first: Int64, _ second: Int64) -> Clusters {
        func scenario(_ topology: ClusterTopology, _ recovery: Int64) -> Scenario {
            var scenario = Scenario()
            scenario.topology = topology
            scenario.workload.timeLimit = .seconds(2)
            scenario.recovery = .seconds(recovery)
            return scenario
        }
        return Clusters(
            ClusterRun(scenario(.grid, first)), against: [ClusterRun(scenario(.heap, second))])
    }

    @Test(.needsOptimizedEngine, arguments: [(0, 4), (4, 0), (3, 3)] as [(Int64, Int64)])
    func bothRunToTheirEnd(first: Int64, second: Int64) throws {
        var clusters = race(recovery: first, second)
        let status = clusters.advance(to: Waypoint(limit: .zero + .seconds(60))) { true }
        #expect(status == .succeeded && clusters.isOver)
        let runs = [clusters.first, try #require(clusters.rivals.first)]
        for run in runs {
            let alone = Experiment(run.scenario).run()
            #expect(run.report.digest == alone.digest && run.report.traffic == alone.traffic)
        }
        #expect(clusters.now == runs.map(\.now).max())
        #expect(clusters.timeline.end == clusters.now && clusters.timeline.isLive)
    }

    @Test(.needsOptimizedEngine)
    func `The last picture of a fast run shows how a value spread`() throws {
        var clusters = race(recovery: 2, 2)
        var state = DashboardState(snapshot: Scene.quiet(), columns: 120, rows: 40)
        state.run.clock.speed = try #require(Speed.all.last)
        _ = clusters.advance(to: Waypoint(limit: .zero + .seconds(1))) { true }
        state.updateState(from: clusters)
        #expect(state.run.selection.focus == nil && state.run.shownValue.arrivalMaps[0] == nil)
        _ = clusters.advance(to: Waypoint(limit: .zero + .seconds(60))) { true }
        state.updateState(from: clusters)
        #expect(state.run.selection.focus != nil && state.run.shownValue.arrivalMaps[0] != nil)
    }

    @Test func neitherIsFarAheadWhenTimeIsUp() throws {
        var clusters = race(recovery: 3, 3)
        for _ in 0..<40 {
            let status = clusters.advance(to: Waypoint(limit: .zero + .seconds(60))) { false }
            #expect(status == .underWay)
            #expect(clusters.rivals.first?.now == clusters.first.now)
        }
        #expect(clusters.now > .zero && clusters.now < .zero + .seconds(1))
    }

    @Test(.needsOptimizedEngine)
    func stepsBackGoByTheOneThatRanOn() throws {
        for recoveries in [(0, 4), (4, 0)] as [(Int64, Int64)] {
            var clusters = race(recovery: recoveries.0, recoveries.1)
            _ = clusters.advance(to: Waypoint(limit: .zero + .seconds(60))) { true }
            let end = clusters.now
            let wentBack = clusters.stepBack(.time(.seconds(1)))
            #expect(wentBack && clusters.now == end - .seconds(1))
            #expect(!clusters.rivals.isEmpty && !clusters.timeline.isLive)
            clusters.seek(to: .zero + .seconds(1))
            #expect(clusters.first.now == clusters.rivals.first?.now)
            clusters.seek(to: clusters.timeline.end)
            #expect(clusters.now == end && clusters.timeline.isLive)
        }
    }

    @Test(.needsOptimizedEngine)
    func whatIsDoneIsDoneToBothAndLeavesTheirDifferences() throws {
        var clusters = race(recovery: 3, 3)
        var other = try #require(clusters.rivals.first).scenario
        other.network.latency.meanMilliseconds = 300
        other.network.delivery = .ideal
        clusters = Clusters(clusters.first, against: [ClusterRun(other)])
        _ = clusters.advance(to: Waypoint(limit: .zero + .seconds(1))) { true }
        var network = clusters.first.scenario.network
        network.loss = 0.2
        let isFork = clusters.apply(.change(.network(network)))
        #expect(!isFork)
        #expect(clusters.first.scenario.network == network)
        other.network.loss = 0.2
        #expect(clusters.rivals.first?.scenario == other)
        clusters.seek(to: .zero + .milliseconds(500))
        let isAnother = clusters.apply(.partition(.majority))
        #expect(isAnother)
        let state = Scene.state(
            clusters.first.snapshot(recentValueCount: 80), columns: 80, rows: 24)
        #expect(clusters.first.details(for: state).earlierRun == nil)
        #expect(clusters.rivals.first?.now == clusters.first.now)
        clusters.endRace()
        #expect(clusters.rivals.isEmpty && !clusters.isOver)
    }
}
