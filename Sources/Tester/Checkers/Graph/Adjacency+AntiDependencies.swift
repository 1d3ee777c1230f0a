extension Adjacency {
    /// The strongly connected components of the paths that have no adjacent anti-dependencies.
    struct NonadjacentComponents {
        fileprivate let components: Components

        var hasCycles: Bool { components.hasCycles }

        /// Returns true if the anti-dependency `edge` lies on a cycle without adjacent
        /// anti-dependencies.
        func hasCycleThrough(_ edge: Edge) -> Bool {
            components.componentOfNode[2 * Int(edge.source)]
                == components.componentOfNode[2 * Int(edge.target) + 1]
        }
    }

    /// Returns the components for cycles without adjacent anti-dependencies, including `time`
    /// edges.
    ///
    /// The graph has two vertices per node: 2n + 1 is reached by an anti-dependency and cannot be
    /// left by another, and 2n is reached by any other edge. O(nodes + edges).
    func nonadjacentComponents(_ time: Kinds) -> NonadjacentComponents {
        let kinds = Kinds.data.union(time)
        var doubled: [Edge] = []
        for edge in edges where kinds.contains(edge.kind) {
            let (source, target) = (2 * edge.source, 2 * edge.target)
            func add(_ source: Int32, _ target: Int32) {
                doubled.append(Edge(source: source, target: target, kind: edge.kind, version: -1))
            }
            switch edge.kind {
            case .readWrite:
                add(source, target + 1)
            case .continuation:
                add(source, target)
                add(source + 1, target + 1)
            default:
                add(source, target)
                add(source + 1, target)
            }
        }
        return NonadjacentComponents(
            components: Adjacency(nodeCount: 2 * nodeCount, edges: doubled).components(kinds))
    }

    /// Returns the anti-dependencies whose source is reachable from their target along edges of
    /// `kinds`. `order` has the strongly connected components of those edges.
    ///
    /// Propagates reachability bits in topological order, for 64 anti-dependencies at a time, and
    /// stops after the last source of the batch.
    func antiDependenciesOnCycles(among antiDependencies: [Edge], kinds: Kinds, order: Components)
        -> [Edge]
    {
        let numbers = order.componentOfNode
        // Edges lead to lower component numbers, so a path back needs a target whose number is at
        // least the source's.
        let possible = antiDependencies.filter {
            numbers[Int($0.source)] <= numbers[Int($0.target)]
        }
        .sorted { numbers[Int($0.target)] > numbers[Int($1.target)] }
        let nodes = (0..<Int32(nodeCount)).sorted { numbers[Int($0)] > numbers[Int($1)] }
        var firstIndices = [Int](repeating: 0, count: order.sizes.count)
        for (index, node) in nodes.enumerated().reversed() {
            firstIndices[Int(numbers[Int(node)])] = index
        }
        var reaching = [UInt64](repeating: 0, count: order.sizes.count)
        var found: [Edge] = []
        for start in stride(from: 0, to: possible.count, by: 64) {
            let batch = possible[start..<min(start + 64, possible.count)]
            for (bit, antiDependency) in batch.enumerated() {
                reaching[Int(numbers[Int(antiDependency.target)])] |= 1 << UInt64(bit)
            }
            let last = batch.map { numbers[Int($0.source)] }.min() ?? 0
            var index = firstIndices[Int(numbers[Int(batch[start].target)])]
            while index < nodes.count, numbers[Int(nodes[index])] >= last {
                let bits = reaching[Int(numbers[Int(nodes[index])])]
                for edge in edges[edgeIndices(from: nodes[index])]
                where bits != 0 && kinds.contains(edge.kind) {
                    let target = numbers[Int(edge.target)]
                    if target >= last { reaching[Int(target)] |= bits }
                }
                index += 1
            }
            for (bit, antiDependency) in batch.enumerated()
            where reaching[Int(numbers[Int(antiDependency.source)])] & 1 << UInt64(bit) != 0 {
                found.append(antiDependency)
            }
            for number in last...numbers[Int(batch[start].target)] { reaching[Int(number)] = 0 }
        }
        return found
    }
}
