/// Cycle detection in a dependency graph, with a short example of each form of cycle.
///
/// Strongly connected components decide whether a cycle of a form exists, in time linear in the
/// number of edges. The examples are the shortest that a bounded search finds. The verdict stands
/// even if that search finds no example.
struct CycleSearch {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge
    typealias Components = Adjacency.Components

    /// The cycles of one form.
    struct Finding {
        let form: Cycle.Form
        let ordering: Cycle.OrderingLevel
        /// The name in Maelstrom.
        let type: String
        /// The number of strongly connected components with such cycles.
        let componentCount: Int
        /// A short example; nil if the search ran out of budget.
        let example: Cycle?
    }

    /// The number of edges that the search may visit for the examples of one form.
    private static let budget = 2_000_000

    /// The edges between transactions that lie on cycles.
    private let graph: Adjacency
    private let time: Cycle.OrderingLevel
    private let hasRegisters: Bool
    private var walker: CycleWalker
    private var findings: [Finding]

    /// Returns the cycles of `graph`, with ordering edges up to `last`.
    static func findings(in graph: DependencyGraph, upTo last: Cycle.OrderingLevel) -> [Finding] {
        let whole = Adjacency(nodeCount: graph.nodeCount, edges: graph.edges)
        let all = whole.components(Kinds.data.union(last.kinds))
        guard all.hasCycles else { return [] }
        let componentGraph = Adjacency(
            nodeCount: graph.nodeCount, edges: whole.edges.filter { all.containsBothEnds($0) })
        let hasProcesses = componentGraph.edges.contains { $0.kind == .process }
        let times = Cycle.OrderingLevel.allCases.filter {
            $0 <= last && ($0 != .process || hasProcesses)
        }
        return times.reduce(into: []) { findings, time in
            var search = CycleSearch(
                graph: componentGraph, time: time, hasRegisters: graph.hasRegisters,
                walker: CycleWalker(componentGraph), findings: findings)
            search.findAll(loops: graph.loops)
            findings = search.findings
        }
    }

    /// Searches for cycles of all forms. For each component, records only the most severe form with
    /// anti-dependencies and the most severe form without.
    private mutating func findAll(loops: [Edge]) {
        let all = graph.components(Kinds.data.union(time.kinds))
        guard all.hasCycles else { return }
        let g0 = graph.components(Cycle.Form.g0.kinds.union(time.kinds))
        var explained: Set<Int32> = []
        if g0.hasCycles {
            let starts = edges(.writeWrite) { g0.containsBothEnds($0) }
            explained = find(.g0, from: starts, in: all, isCertain: true)
            // A register's overwriter is known only because it read the value, so both forms exist.
            if hasRegisters { explained = [] }
        }
        let g1c = graph.components(Cycle.Form.g1c.kinds.union(time.kinds))
        if g1c.hasCycles {
            let starts = edges(.writeRead) {
                g1c.containsBothEnds($0) && !explained.contains(all.componentOfNode[Int($0.source)])
            }
            _ = find(.g1c, from: starts, in: all, isCertain: true)
        }
        // Maelstrom reports a read of a transaction's own later write only on a larger cycle.
        let joined = loops.filter { all.isOnCycle($0.source) }
        if let loop = joined.first, !findings.contains(where: { $0.form == .g1c }) {
            record(.g1c, count: joined.count, Cycle([loop]))
        }
        findAntiDependencyCycles(in: all, order: g1c)
    }

    private mutating func findAntiDependencyCycles(in all: Components, order g1c: Components) {
        let nonadjacent = graph.nonadjacentComponents(time.kinds)
        var starts = edges(.readWrite) { nonadjacent.hasCycleThrough($0) }
        let hasGNonadjacent = !starts.isEmpty
        let (hasGSingle, gSingleComponents) = findGSingle(starts, in: all, order: g1c)
        starts.removeAll { gSingleComponents.contains(all.componentOfNode[Int($0.source)]) }
        // A detour through a cycle without anti-dependencies does not separate two
        // anti-dependencies.
        var explained = find(
            .gNonadjacent, from: starts, in: all, isCertain: !hasGSingle && !g1c.hasCycles)
        explained.formUnion(gSingleComponents)
        starts = edges(.readWrite) {
            all.containsBothEnds($0) && !explained.contains(all.componentOfNode[Int($0.source)])
        }
        let isCertain = !g1c.hasCycles && !hasGNonadjacent
        _ = find(.g2, from: starts, in: all, isCertain: isCertain)
    }

    private func edges(_ kind: Kinds, where isWanted: (Edge) -> Bool) -> [Edge] {
        graph.edges.filter { $0.kind == kind && isWanted($0) }
    }

    /// Searches for cycles of `form` that start with an edge of `starts`, and records them. Returns
    /// the components that have such cycles.
    ///
    /// Pass true for `isCertain` if every edge of `starts` is known to lie on such a cycle.
    private mutating func find(
        _ form: Cycle.Form, from starts: [Edge], in components: Components, isCertain: Bool
    ) -> Set<Int32> {
        guard !starts.isEmpty else { return [] }
        walker.budget = Self.budget
        var best: [Int32: Cycle] = [:]
        for start in starts {
            let component = components.componentOfNode[Int(start.source)]
            let cycle = walker.findShortestCycle(
                form, from: start, kinds: form.kinds.union(time.kinds),
                shorterThan: best[component]?.steps.count ?? .max)
            if let cycle, cycle.ordering == time { best[component] = cycle }
            if walker.budget <= 0 { break }
        }
        let example = best.values.min {
            ($0.steps.count, $0.steps[0].transaction) < ($1.steps.count, $1.steps[0].transaction)
        }
        if let example {
            record(form, count: best.count, example)
        } else if isCertain && !findings.contains(where: { $0.form.implies(form) }) {
            record(form, count: 1, nil)
        }
        return Set(best.keys)
    }

    private mutating func record(_ form: Cycle.Form, count: Int, _ example: Cycle?) {
        let type = example.map { name(of: $0, form) } ?? form.name + time.anomalySuffix
        findings.append(
            Finding(form: form, ordering: time, type: type, componentCount: count, example: example)
        )
    }

    /// Searches for cycles with exactly one anti-dependency, and records them. Returns whether any
    /// exist, and the components in which an example was found.
    private mutating func findGSingle(
        _ starts: [Edge], in components: Components, order: Components
    ) -> (exists: Bool, components: Set<Int32>) {
        let found = find(.gSingle, from: starts, in: components, isCertain: false)
        if !found.isEmpty { return (true, found) }
        guard walker.budget <= 0 else {
            return (findings.contains { $0.form == .gSingle }, found)
        }
        // The search ran out of budget, so reachability decides which edges lie on such cycles.
        let fitting = graph.antiDependenciesOnCycles(
            among: starts, kinds: Cycle.Form.gSingle.kinds.union(time.kinds), order: order)
        return (!fitting.isEmpty, find(.gSingle, from: fitting, in: components, isCertain: true))
    }

    /// Returns Maelstrom's name for a cycle. Between two transactions, Maelstrom prefers a data
    /// dependency to an ordering edge.
    private func name(of cycle: Cycle, _ form: Cycle.Form) -> String {
        let steps = cycle.steps
        let preferred: [Kinds] =
            hasRegisters
            ? [.writeRead, .writeWrite, .readWrite] : [.writeWrite, .writeRead, .readWrite]
        let named = Cycle(
            steps: zip(steps, steps.dropFirst() + steps.prefix(1)).map { step, next in
                let kinds = graph.edgeIndices(from: step.transaction).map { graph.edges[$0] }
                    .filter { $0.target == next.transaction }.map(\.kind)
                let kind = preferred.first(where: kinds.contains)
                return Cycle.Step(
                    transaction: step.transaction,
                    kind: step.kind == .readWrite ? step.kind : kind ?? step.kind,
                    version: step.version)
            })
        let isSame = named.ordering == time && named.form.implies(form) && form.implies(named.form)
        let isAsSevere = form == .gSingle && named.form == .gNonadjacent && named.ordering == time
        return isSame || isAsSevere
            ? named.form.name + time.anomalySuffix : form.cycleExistsName(time)
    }
}
