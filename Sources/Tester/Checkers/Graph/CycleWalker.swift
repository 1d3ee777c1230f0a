/// A breadth-first search for the shortest cycle through a given edge, in the dependency graph of
/// transactions.
///
/// The search starts at the edge's target, and ends when it returns to the edge's source. The cycle
/// must have a given `Cycle.Form`, which decides where it has anti-dependencies:
///
///     G0, G1c         none
///     G-single        only the given edge
///     G-nonadjacent   several, no two of them adjacent
///     G2              the given edge, the edge right after it, and perhaps more
///
/// So the search visits *states*: a node together with a summary of the anti-dependencies on the
/// path to it.
///
/// Edges of the kind `continuation` do not add to the length of the cycle.
struct CycleWalker {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge

    private struct State {
        let node: Int32
        let flags: PathFlags

        /// The index of the state in `visits`.
        var index: Int { Int(node) * PathFlags.combinationCount + Int(flags.rawValue) }
    }

    /// The way in which a search reached a state.
    private struct Visit {
        /// The number of the search; 0 if no search has reached the state.
        var search: Int32 = 0
        /// The index of the edge into the state; -1 for the start of the search.
        var edgeIndex: Int32 = -1
        /// The index of the state that this edge leaves.
        var previousState: Int32 = -1
    }

    private let graph: Adjacency
    /// The number of edges that may still be visited.
    var budget = 0
    /// The number of the current search, from 1. It saves clearing `visits` between searches.
    private var search: Int32 = 0
    /// The latest visit of each state.
    private var visits: [Visit]

    init(_ graph: Adjacency) {
        self.graph = graph
        visits = Array(repeating: Visit(), count: graph.nodeCount * PathFlags.combinationCount)
    }

    /// Returns the shortest cycle of `form` that starts with `first` and has fewer than `limit`
    /// transactions; nil if there is none, if the shortest way back repeats a transaction, or if
    /// the budget runs out. The way back has only edges of `kinds`.
    mutating func findShortestCycle(
        _ form: Cycle.Form, from first: Edge, kinds: Kinds, shorterThan limit: Int
    ) -> Cycle? {
        search += 1
        let start = State(node: first.target, flags: form.initialFlags)
        visits[start.index] = Visit(search: search)

        // A layer has the states that are `length` dependencies from the source of `first`.
        var layer = [start]
        var length = 1
        while !layer.isEmpty, length < limit {
            var nextLayer: [State] = []
            // Continuations add states to the current layer, which a `for` loop would miss.
            var index = 0
            while index < layer.count {
                let state = layer[index]
                index += 1
                for edgeIndex in graph.edgeIndices(from: state.node) {
                    budget -= 1
                    let edge = graph.edges[edgeIndex]
                    guard kinds.contains(edge.kind),
                        let target = visit(along: edge, at: edgeIndex, from: state, for: form)
                    else { continue }

                    if target.node == first.source {
                        // The path is back at the source. With other flags, it has the wrong form.
                        if target.flags == form.finalFlags { return cycle(from: first, to: target) }
                    } else if edge.kind == .continuation {
                        layer.append(target)
                    } else {
                        nextLayer.append(target)
                    }
                }
                guard budget > 0 else { return nil }
            }
            layer = nextLayer
            length += 1
        }
        return nil
    }

    /// Marks the state at the end of `edge` as visited, and returns it; nil if `form` does not
    /// allow the edge here, or if this search has already visited that state.
    private mutating func visit(
        along edge: Edge, at edgeIndex: Int, from state: State, for form: Cycle.Form
    ) -> State? {
        guard let flags = form.flags(state.flags, after: edge.kind) else { return nil }
        let target = State(node: edge.target, flags: flags)
        guard visits[target.index].search != search else { return nil }

        visits[target.index] = Visit(
            search: search, edgeIndex: Int32(edgeIndex), previousState: Int32(state.index))
        return target
    }

    /// Returns the cycle of `first` and the path to `end`; nil if it repeats a transaction.
    private func cycle(from first: Edge, to end: State) -> Cycle? {
        var edgesBackwards: [Edge] = []
        var visit = visits[end.index]
        while visit.edgeIndex >= 0 {
            edgesBackwards.append(graph.edges[Int(visit.edgeIndex)])
            visit = visits[Int(visit.previousState)]
        }

        let cycle = Cycle([first] + edgesBackwards.reversed())
        return cycle.isSimple ? cycle : nil
    }
}

/// A summary of the anti-dependencies on a path, including the edge that the cycle starts with.
private struct PathFlags: OptionSet {
    let rawValue: UInt8

    /// The last edge is an anti-dependency. Only G-nonadjacent tracks this.
    static var endsWithAntiDependency: PathFlags { PathFlags(rawValue: 1) }
    /// The path has an anti-dependency besides the edge that the cycle starts with.
    static var hasSecondAntiDependency: PathFlags { PathFlags(rawValue: 2) }

    static var combinationCount: Int { 4 }
}

/// The sequences of edges that each form allows, as a state machine over `PathFlags`.
extension Cycle.Form {
    /// The flags after the first edge.
    fileprivate var initialFlags: PathFlags { self == .gNonadjacent ? .endsWithAntiDependency : [] }

    /// The flags at the end of a complete cycle. G-nonadjacent must not end with an
    /// anti-dependency, which would be adjacent to the first edge.
    fileprivate var finalFlags: PathFlags {
        switch self {
        case .g0, .g1c, .gSingle: []
        case .gNonadjacent, .g2: .hasSecondAntiDependency
        }
    }

    /// Returns the flags after an edge of `kind`; nil if the form does not allow that edge next.
    fileprivate func flags(_ flags: PathFlags, after kind: DependencyGraph.Kinds) -> PathFlags? {
        switch self {
        case .g0, .g1c, .gSingle:
            // The search's `kinds` already leave out the edges that these forms forbid.
            return []

        case .gNonadjacent:
            if kind == .continuation { return flags }

            guard kind == .readWrite else { return flags.subtracting(.endsWithAntiDependency) }

            let wouldBeAdjacent = flags.contains(.endsWithAntiDependency)
            if wouldBeAdjacent { return nil }
            return PathFlags.endsWithAntiDependency.union(.hasSecondAntiDependency)

        case .g2:
            // A second anti-dependency must directly follow the first. After it, any edge may come.
            if flags == .hasSecondAntiDependency || kind == .readWrite {
                return .hasSecondAntiDependency
            }
            return kind == .continuation ? flags : nil
        }
    }
}
