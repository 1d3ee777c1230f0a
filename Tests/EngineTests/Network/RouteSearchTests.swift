import Testing

@testable import Engine

@Suite struct RouteSearchTests {
    @Test(arguments: 0..<20 as Range<UInt64>)
    func `A search from both ends finds the times of Dijkstra's algorithm`(seed: UInt64) {
        var random = RandomStream(seed: seed, purpose: .workload)
        let arcs: [[LinkLatencies.Arc]] = (0..<20).map { _ in
            (0..<random.integer(below: 5)).map { _ in
                LinkLatencies.Arc(
                    target: NodeID(random.integer(below: 20)),
                    latency: .microseconds(Int64(random.integer(below: 9))))
            }
        }
        var search = RouteSearch(arcs)
        for source in arcs.indices {
            let times = RouteCache.times(from: NodeID(source), nodeCount: 20) { node, relax in
                for arc in arcs[node.index] { relax(arc.target, arc.latency.microseconds) }
            }
            for target in arcs.indices where target != source {
                let time = search.time(from: NodeID(source), to: NodeID(target)).time
                #expect(time?.microseconds ?? .max == times[target])
            }
        }
    }
}
