import Engine
import Testing

@testable import Drawing
@testable import GossipTUI

/// The colours of nodes by the time at which they heard a value.
struct ArrivalMapTests {
    /// Returns the map of a value that node i of 25 heard after `times[i]` milliseconds. 800 ms are
    /// usual, or eight hops, and a fault has held up the arrivals after 850 ms.
    private func map(_ times: [Int64], repairedNodes: Set<Int> = [], rival: [Int64]? = nil)
        -> ArrivalMap
    {
        func arrivals(_ times: [Int64]) -> ValueArrivals {
            let nodes = times.indices.sorted { times[$0] < times[$1] }
            var path = ValueArrivals(
                of: ValueID(0),
                nodes.map { node in
                    let instant = Instant.zero + .milliseconds(times[node])
                    return repairedNodes.contains(node)
                        ? ValueArrivals.Arrival(
                            node: NodeID(node), source: NodeID(0), kind: .repair, sentAt: .zero,
                            at: instant)
                        : ValueArrivals.Arrival(node: NodeID(node), at: instant)
                })
            path.lateNodes = NodeSet(nodes.filter { times[$0] > 850 }.map(NodeID.init))
            return path
        }
        return ArrivalMap(
            arrivals(times), nodeCount: 25, initialSpan: .milliseconds(800),
            sharingScaleWith: rival.map { [arrivals($0)] } ?? [])
    }

    private func ages(_ map: ArrivalMap) -> [Int] { (0..<25).compactMap { map.colorIndex(at: $0) } }

    @Test func `Each of the first hops has a colour, and messages may be a little late`() {
        #expect(
            ages(map([0, 102, 203, 304, 405, 506, 607, 708, 809])) == [0, 1, 2, 3, 4, 4, 5, 5, 5])
        #expect(map([0]).colorIndex(at: 1) == nil)
    }

    @Test func `The first late arrival always has the first late colour`() {
        for start: Int64 in [900, 4_000, 600_000] {
            let late = [0, 50, 150, 350, 2_000].map { start + $0 }
            #expect(ages(map([0, 100] + late)) == [0, 1, 6, 6, 7, 8, 9])
        }
    }

    @Test func `A node keeps its colour while the value spreads on`() {
        let times: [Int64] = [0, 100, 800, 2_000, 2_100, 2_300, 3_000, 90_000]
        for count in 1...times.count {
            #expect(ages(map(Array(times.prefix(count)))) == Array(ages(map(times)).prefix(count)))
        }
    }

    @Test func `In a race the same time has the same colour in both maps`() {
        #expect(ages(map([0, 2_400], rival: [0, 2_000])) == [0, 8])
        #expect(ages(map([0, 2_000], rival: [0, 2_400])) == [0, 6])
        #expect(ages(map([0, 2_000], rival: [0, 100])) == [0, 6])
    }

    @Test func `The legend has the times of early and late arrivals, if there is room`() {
        let news = map([0, 100, 4_000, 4_100], repairedNodes: [2])
        func text(_ columns: Int, _ hasColors: Bool = false) -> String {
            news.legend(within: columns, hasColors ? .colors : .digits).spans.map(\.text).joined()
        }
        let long = "latency digits: 3 = 300 ms, 4-5 more   late: 6 = 4.0 s, 9 = over 4.7 s"
        #expect(text(90) == long + "   ◆ anti-entropy")
        #expect(text(72) == long)
        #expect(text(60) == "digit 3 = 300 ms, 4-5 more   late: 6 = 4.0 s, 9 = over 4.7 s")
        #expect(text(34) == "3 = 300 ms, 4-5 more  6 = 4.0 s")
        #expect(text(20) == "3 = 300 ms, 4-5 more")
        #expect(text(10).isEmpty)
        // Half of a screen of 80 columns has room for all colours, which are blank cells.
        #expect(text(34, true) == "0        800 ms       late")
        #expect(
            map([0]).legend(within: 90, .digits).spans.map(\.text).joined()
                == "latency digits: 3 = 300 ms, 4-5 more")
    }

    @Test func `Values that wait for a batch at every node are not late`() throws {
        var state = Scene.watched(columns: 120, rows: 40)
        let node = NodeID(12)
        let start = try #require(state.run.cluster.details.shownValueArrivals).acceptedAt
        state.run.cluster.details.shownValueArrivals = ValueArrivals(
            of: ValueID(1_235),
            [
                ValueArrivals.Arrival(node: NodeID(0), at: start),
                ValueArrivals.Arrival(node: node, at: start + .seconds(2)),
            ])
        // The scale doubles twice, to 3.2 s.
        #expect(state.run.shownValue.arrivalMaps[0]?.colorIndex(at: node.index) == 4)
        // The same is true of the other cluster in a race.
        var race = state
        race.race = Race(names: ["grid", "batches"])
        race.run.cluster.rivals = [state.run.cluster.snapshot]
        race.run.cluster.rivals[0].scenario.broadcastProtocol.batching = .every(
            .milliseconds(500), sendsEmpty: false)
        #expect(race.run.shownValue.arrivalMaps[0]?.colorIndex(at: node.index) == 5)
        state.run.cluster.snapshot.scenario.broadcastProtocol.batching = .every(
            .milliseconds(500), sendsEmpty: false)
        #expect(state.run.shownValue.arrivalMaps[0]?.colorIndex(at: node.index) == 5)
    }

    @Test(arguments: [24, 40])
    func `The maps of a race share one legend in colour`(rows: Int) {
        var state = Scene.watched(columns: 80, rows: rows)
        _ = state.start(race: [Scenario(), Scenario()], names: ["grid", "heap"])
        state.run.selection.focus = ValueID(1_235)
        state.run.cluster.details.rivalArrivals = [state.run.cluster.details.shownValueArrivals]
        let canvas = render(state)
        let scale = canvas.cells(styled: .heard5)
        #expect(!scale.isEmpty && scale.allSatisfy { $0.column < 40 })
    }
}
