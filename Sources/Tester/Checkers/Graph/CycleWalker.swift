/// A breadth-first search for the shortest cycle of a form through a given edge.
struct CycleWalker {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge

    /// A node, with two flag bits that summarize the path to it.
    private struct State {
        let node: Int32
        let flags: UInt8
        var index: Int { Int(node) * 4 + Int(flags) }
    }

    private let graph: Adjacency
    /// The number of edges that may still be visited.
    var budget = 0
    private var round: Int32 = 0
    /// For each state, the last search that reached it, with the edge and the preceding state.
    private var reached: [(round: Int32, edge: Int32, before: Int32)]

    init(_ graph: Adjacency) {
        self.graph = graph
        reached = Array(repeating: (0, 0, 0), count: graph.nodeCount * 4)
    }

    /// Returns the shortest cycle of `form` that starts with `first` and has fewer than `limit`
    /// transactions; nil if there is none or the budget runs out.
    mutating func findShortestCycle(
        _ form: Cycle.Form, from first: Edge, kinds: Kinds, shorterThan limit: Int
    ) -> Cycle? {
        round += 1
        let start = State(node: first.target, flags: form == .gNonadjacent ? 1 : 0)
        reached[start.index] = (round, -1, -1)
        var layer = [start]
        var length = 1
        while !layer.isEmpty, length < limit {
            var next: [State] = []
            // A link continues the preceding edge, so its target belongs to the same layer.
            var index = 0
            while index < layer.count {
                let state = layer[index]
                index += 1
                for edgeIndex in graph.edgeIndices(from: state.node) {
                    budget -= 1
                    let edge = graph.edges[edgeIndex]
                    guard kinds.contains(edge.kind),
                        let flags = form.flags(after: edge.kind, state.flags)
                    else { continue }
                    let target = State(node: edge.target, flags: flags)
                    guard reached[target.index].round != round else { continue }
                    reached[target.index] = (round, Int32(edgeIndex), Int32(state.index))
                    if target.node == first.source {
                        if flags == form.finalFlags { return cycle(from: first, to: target) }
                    } else if edge.kind == .continuation {
                        layer.append(target)
                    } else {
                        next.append(target)
                    }
                }
                guard budget > 0 else { return nil }
            }
            layer = next
            length += 1
        }
        return nil
    }

    private func cycle(from first: Edge, to end: State) -> Cycle? {
        var edges: [Edge] = []
        var state = end.index
        while reached[state].edge >= 0 {
            edges.append(graph.edges[Int(reached[state].edge)])
            state = Int(reached[state].before)
        }
        let cycle = Cycle([first] + edges.reversed())
        return cycle.isSimple ? cycle : nil
    }
}

extension Cycle.Form {
    /// The kinds of edges that the form may have besides ordering edges.
    var kinds: DependencyGraph.Kinds {
        switch self {
        case .g0: [.writeWrite, .continuation]
        case .g1c, .gSingle: [.writeWrite, .writeRead, .continuation]
        case .gNonadjacent, .g2: .data
        }
    }

    /// The flags at the end of a complete cycle.
    fileprivate var finalFlags: UInt8 {
        switch self {
        case .g0, .g1c, .gSingle: 0
        case .gNonadjacent: 2
        case .g2: 1
        }
    }

    /// Returns the flags after an edge of `kind`; nil if the form does not allow that edge next.
    fileprivate func flags(after kind: DependencyGraph.Kinds, _ flags: UInt8) -> UInt8? {
        switch self {
        case .g0, .g1c, .gSingle:
            return 0
        case .gNonadjacent:
            // Bit 0: the last edge was an anti-dependency. Bit 1: there was a second
            // anti-dependency.
            if kind == .continuation { return flags }
            guard kind == .readWrite else { return flags & 2 }
            return flags & 1 == 0 ? 3 : nil
        case .g2:
            // 1 once a second anti-dependency has directly followed the first.
            if flags == 1 || kind == .readWrite { return 1 }
            return kind == .continuation ? 0 : nil
        }
    }
}
