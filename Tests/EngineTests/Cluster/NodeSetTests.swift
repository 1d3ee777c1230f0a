import Engine
import Testing

struct NodeSetTests {
    @Test(arguments: [1, 63, 64, 65, 128, 300])
    func `a set of nodes does what the standard set does`(nodeCount: Int) {
        var random = RandomStream(seed: 7, purpose: .faults, index: nodeCount)
        var (sets, models) = ([NodeSet(), NodeSet()], [Set<NodeID>(), Set<NodeID>()])
        let all = Set((0..<nodeCount).map(NodeID.init))
        for _ in 0..<400 {
            let (side, node) = (random.integer(below: 2), NodeID(random.integer(below: nodeCount)))
            if random.coin() {
                sets[side].insert(node)
                models[side].insert(node)
            } else if let last = models[side].max() {
                sets[side].remove(last)
                models[side].remove(last)
            }
            #expect(Array(sets[side]) == models[side].sorted())
            #expect(sets[side].count == models[side].count)
            #expect(sets[side].isEmpty == models[side].isEmpty)
            #expect(sets[side].contains(node) == models[side].contains(node))
            #expect(sets[0].union(sets[1]) == NodeSet(models[0].union(models[1])))
            #expect(sets[0].intersection(sets[1]) == NodeSet(models[0].intersection(models[1])))
            #expect(sets[0].complement(nodeCount: nodeCount) == NodeSet(all.subtracting(models[0])))
        }
    }
}
