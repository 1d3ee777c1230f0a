import Testing

@testable import Engine

/// The redundant copies at each node, and the forecast of a value's arrivals.
struct RedundancyLogTests {
    /// Returns a grid without clients in which n0 has just been given a value.
    private func flood() -> WatchedRun {
        var scenario = Scenario()
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        scenario.broadcastProtocol.antiEntropy = nil
        var run = WatchedRun(scenario)
        run.apply(ClusterCommand.broadcast(at: NodeID(0)))
        run.run(until: .zero + .milliseconds(50))
        return run
    }

    @Test func aFloodOfTheGridHas32RedundantCopies() throws {
        var run = flood()
        run.run(until: .zero + .seconds(2))
        let counts = try #require(run.arrivals(of: ValueID(0))).redundantCounts
        #expect(counts.count == 25 && counts.reduce(0, +) == 32)
        #expect(counts[0] == 0 && counts[24] == 1)
    }

    @Test func theCountersOfOldValuesAreUsedAgain() {
        var log = RedundancyLog(nodeCount: 1_024)
        for value in (0..<40).map(ValueID.init) {
            log.begin(value)
            for _ in 0..<3 { log.countDelivery(of: .disseminating(value), to: NodeID(7)) }
            log.countUseful(value, at: NodeID(7))
        }
        #expect(log[ValueID(7)].isEmpty && log[ValueID(40)].isEmpty)
        #expect((8..<40).allSatisfy { log[ValueID($0)][7] == 2 })
    }

    @Test func aForecastIsWhatHappensAndLeavesTheRunAlone() throws {
        var run = flood()
        let expected = try #require(run.expectedArrivals(of: ValueID(0), patience: .seconds(1)))
        #expect(run.arrivals(of: ValueID(0))?.arrivals.count == 1)
        run.run(until: .zero + .seconds(2))
        #expect(expected.arrivals.count == 25)
        #expect(run.arrivals(of: ValueID(0))?.arrivals == expected.arrivals)
    }
}
