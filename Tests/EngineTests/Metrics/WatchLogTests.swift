import TestSupport
import Testing

@testable import Engine

/// The data for a person who watches, from plain numbers and from events.
struct WatchLogTests {
    @Test(.needsOptimizedEngine, arguments: NetworkModel.Delivery.allCases)
    func aWatchedRunShowsTheEventsOfItsTrace(delivery: NetworkModel.Delivery) {
        let scenario = Scenario.faulty(nodeCount: 9, delivery, seed: 5)
        var traced = Simulator(scenario, sink: RecordedTrace())
        var watched = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
        var expected = WatchLog(nodeCount: 9)
        var noted = 0
        for tick in 1...4 as ClosedRange<Int64> {
            let instant = Instant.zero + .seconds(3 * tick)
            traced.run(until: instant)
            watched.run(until: instant)
            for entry in traced.sink.entries[noted...] {
                expected.fold(entry.event, at: entry.instant)
            }
            noted = traced.sink.entries.count
            let kinds = Journal.Kind.allCases
            let latest = watched.watchLog.journal.latest(6_000, of: kinds)
            #expect(latest == expected.journal.latest(6_000, of: kinds))
            // The journal keeps the newest events of each kind, as they are in the trace.
            #expect(latest.allSatisfy { traced.sink.entries[$0.number].event == $0.event })
            #expect(watched.watchLog.loads == expected.loads)
            for value in 0..<watched.measurements.ledger.valueCount {
                let value = ValueID(value)
                #expect(watched.watchLog.arrivals[value] == expected.arrivals[value])
            }
        }
        #expect(watched.digest == traced.digest)
        #expect(noted > 8_000)
    }

    @Test func theNewestElementsReplaceTheOldestOnes() {
        var newest = RingBuffer<Int>(capacity: 3)
        let replaced = (0..<8).map { newest.append($0) }
        #expect(replaced == [nil, nil, nil, 0, 1, 2, 3, 4])
        #expect((0..<newest.count).map { newest[age: $0] } == [7, 6, 5])
    }
}
