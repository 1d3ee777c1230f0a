/// Cycle detection in a dependency graph, with a short example of each form of cycle.
///
/// In a strongly connected *component*, each node can reach every other. So an edge lies on a cycle
/// exactly if both its ends are in one component. Components show in linear time that a cycle
/// exists. The examples are the shortest that a search with a limited *budget* finds, and the
/// verdict stands even if that search finds none.
///
/// One `CycleSearch` looks for each `Cycle.Form` at one `Cycle.OrderingLevel`. The comments
/// abbreviate the data dependencies of `DependencyGraph.Kinds` as ww, wr and rw.
struct CycleSearch {
    typealias Kinds = DependencyGraph.Kinds
    typealias Edge = DependencyGraph.Edge
    typealias Components = Adjacency.Components

    /// The cycles of one form.
    struct Finding {
        let form: Cycle.Form
        let ordering: Cycle.OrderingLevel
        /// The name in Maelstrom, such as `G-single-item-realtime`.
        let type: String
        /// The number of components with an example, or of self-loops; 1 if there is no example.
        let componentCount: Int
        /// A short example; nil if the search found none, as when it ran out of budget.
        let example: Cycle?
    }

    /// The outcome of the search for cycles with exactly one anti-dependency.
    private struct GSingleOutcome {
        /// True if such a cycle exists, even without an example.
        let exists: Bool
        let componentsWithExample: Set<Int>
    }

    /// The number of edges that the search may visit for the examples of one form.
    private static let budget = 2_000_000

    /// The edges between transactions that lie on cycles.
    private let graph: Adjacency
    private let ordering: Cycle.OrderingLevel
    /// The components of all edges at this ordering level. Findings are counted in these.
    private let components: Components
    private let hasRegisters: Bool
    private var walker: CycleWalker
    /// The findings of the lower ordering levels, followed by those of this level.
    private var findings: [Finding]

    static func findings(
        in graph: DependencyGraph, upTo highestLevel: Cycle.OrderingLevel
    ) -> [Finding] {
        // An edge between two components lies on no cycle, so the searches can do without it.
        let wholeGraph = Adjacency(nodeCount: graph.nodeCount, edges: graph.edges)
        let wholeComponents = wholeGraph.components(Kinds.data.union(highestLevel.kinds))
        guard wholeComponents.hasCycles else { return [] }
        let innerEdges = wholeGraph.edges.filter { wholeComponents.containsBothEnds($0) }
        let cyclicGraph = Adjacency(nodeCount: graph.nodeCount, edges: innerEdges)
        let hasProcessEdges = cyclicGraph.edges.contains { $0.kind == .process }

        var findings: [Finding] = []
        for level in Cycle.OrderingLevel.allCases where level <= highestLevel {
            // Without process edges, this level would repeat the level below it.
            if level == .process, !hasProcessEdges { continue }
            let components = cyclicGraph.components(Kinds.data.union(level.kinds))
            guard components.hasCycles else { continue }

            var search = CycleSearch(
                graph: cyclicGraph, ordering: level, components: components,
                hasRegisters: graph.hasRegisters, walker: CycleWalker(cyclicGraph),
                findings: findings)
            search.findAll(selfLoops: graph.selfLoops)
            findings = search.findings
        }
        return findings
    }

    // MARK: The forms

    /// Searches for cycles of all forms. They make two families: G0 and G1c, and the three forms
    /// with anti-dependencies. A component counts for its most severe form in each family. So a
    /// component with G0, G-single and G2 cycles is reported for G0 and G-single.
    ///
    /// `selfLoops` are the edges from a transaction to itself, where it read its own later write.
    private mutating func findAll(selfLoops: [Edge]) {
        let componentsWithG0 = findG0()

        // Registers are an exception: both G0 and G1c are reported. By default, an overwrite of a
        // register is known only if the transaction read it first, so a G0 cycle is G1c as well.
        let g1cComponents = graph.components(kinds(for: .g1c))
        findG1c(g1cComponents, skipping: hasRegisters ? [] : componentsWithG0)
        recordReadsOfOwnLaterWrites(selfLoops)

        findAntiDependencyCycles(g1cComponents)
    }

    /// Searches for G0, and returns the components in which an example was found.
    private mutating func findG0() -> Set<Int> {
        let g0Components = graph.components(kinds(for: .g0))
        guard g0Components.hasCycles else { return [] }

        let starts = edges(.writeWrite) { g0Components.containsBothEnds($0) }
        return find(.g0, from: starts, isCertain: true)
    }

    /// Searches for G1c, except in the `explained` components. `g1cComponents` are the components
    /// of the graph without its anti-dependencies.
    private mutating func findG1c(_ g1cComponents: Components, skipping explained: Set<Int>) {
        guard g1cComponents.hasCycles else { return }

        let starts = edges(.writeRead) { edge in
            g1cComponents.containsBothEnds(edge) && !explained.contains(component(of: edge))
        }
        _ = find(.g1c, from: starts, isCertain: true)
    }

    private mutating func recordReadsOfOwnLaterWrites(_ selfLoops: [Edge]) {
        // Maelstrom reports a read of a transaction's own later write only on a larger cycle.
        let loopsOnCycles = selfLoops.filter { components.isOnCycle($0.source) }
        if let loop = loopsOnCycles.first, !hasFinding(of: .g1c) {
            record(.g1c, count: loopsOnCycles.count, example: Cycle([loop]))
        }
    }

    /// Searches for G-single, G-nonadjacent and G2, each in the components that have no example of
    /// the forms before it.
    ///
    /// A *candidate* is an anti-dependency (rw) on a closed walk that never takes two of them in a
    /// row. Such a walk is a G-single or a G-nonadjacent cycle, unless it has a *detour*: a G0 or
    /// G1c cycle that separates two anti-dependencies. This walk has a detour from B to B, without
    /// which it is a G2 cycle:
    ///
    ///     A -rw→ B -ww→ D -ww→ B -rw→ C -ww→ A
    ///
    /// A form `isCertain` if the components alone prove it, so that it needs no example. Because of
    /// detours, G-nonadjacent and G2 are certain only in a graph without G0 and G1c cycles.
    private mutating func findAntiDependencyCycles(_ g1cComponents: Components) {
        let nonadjacent = graph.nonadjacentComponents(ordering.kinds)
        let candidates = edges(.readWrite) { nonadjacent.hasCycleThrough($0) }
        let areDetoursRuledOut = !g1cComponents.hasCycles

        // 1. G-single.
        let gSingle = findGSingle(from: candidates, g1cComponents)
        var explained = gSingle.componentsWithExample

        // 2. G-nonadjacent. Without G-single cycles and detours, the candidates have this form.
        let gNonadjacentStarts = candidates.filter { !explained.contains(component(of: $0)) }
        let componentsWithGNonadjacent = find(
            .gNonadjacent, from: gNonadjacentStarts,
            isCertain: areDetoursRuledOut && !gSingle.exists)
        explained.formUnion(componentsWithGNonadjacent)

        // 3. G2. If there is no candidate, each cycle through an anti-dependency has two in a row.
        let g2Starts = edges(.readWrite) { edge in
            components.containsBothEnds(edge) && !explained.contains(component(of: edge))
        }
        _ = find(.g2, from: g2Starts, isCertain: areDetoursRuledOut && candidates.isEmpty)
    }

    private mutating func findGSingle(
        from starts: [Edge], _ g1cComponents: Components
    ) -> GSingleOutcome {
        let found = find(.gSingle, from: starts, isCertain: false)
        if !found.isEmpty { return GSingleOutcome(exists: true, componentsWithExample: found) }

        // With budget left, the search was complete, so this level has no G-single cycle. A lower
        // ordering level may have one, which is then among the findings already.
        if walker.budget > 0 {
            return GSingleOutcome(exists: hasFinding(of: .gSingle), componentsWithExample: [])
        }

        // The search ran out of budget. A test without a budget finds the `starts` that do lie on
        // G-single cycles, by visiting `g1cComponents` in topological order. Search again, from
        // those edges only.
        let certainStarts = graph.antiDependenciesOnCycles(
            among: starts, kinds: kinds(for: .gSingle), order: g1cComponents)
        return GSingleOutcome(
            exists: !certainStarts.isEmpty,
            componentsWithExample: find(.gSingle, from: certainStarts, isCertain: true))
    }

    // MARK: Examples

    /// Searches for cycles of `form` that start with an edge of `starts`, and records them. Returns
    /// the components in which an example was found.
    ///
    /// Pass true for `isCertain` if every edge of `starts` is known to lie on such a cycle. The
    /// form is then recorded even without an example, unless an earlier finding implies it, as
    /// G0 implies G1c, and G-single implies G2.
    private mutating func find(
        _ form: Cycle.Form, from starts: [Edge], isCertain: Bool
    ) -> Set<Int> {
        guard !starts.isEmpty else { return [] }

        walker.budget = Self.budget
        let kinds = kinds(for: form)
        var shortestByComponent: [Int: Cycle] = [:]
        for start in starts {
            let component = component(of: start)
            let lengthToBeat = shortestByComponent[component]?.steps.count ?? .max
            let cycle = walker.findShortestCycle(
                form, from: start, kinds: kinds, shorterThan: lengthToBeat)
            // A cycle without an ordering edge of this level belongs to a lower level.
            if let cycle, cycle.ordering == ordering { shortestByComponent[component] = cycle }
            if walker.budget <= 0 { break }
        }

        // The first transaction breaks ties, so that the dictionary's order does not matter.
        let example = shortestByComponent.values.min {
            ($0.steps.count, $0.steps[0].transaction) < ($1.steps.count, $1.steps[0].transaction)
        }
        if let example {
            record(form, count: shortestByComponent.count, example: example)
        } else if isCertain && !findings.contains(where: { $0.form.implies(form) }) {
            record(form, count: 1, example: nil)
        }
        return Set(shortestByComponent.keys)
    }

    /// Returns the kinds of edges that may lead back to the start of a cycle of `form`.
    private func kinds(for form: Cycle.Form) -> Kinds { form.kinds.union(ordering.kinds) }

    private func component(of edge: Edge) -> Int { components.component(of: edge.source) }

    private func edges(_ kind: Kinds, where isWanted: (Edge) -> Bool) -> [Edge] {
        graph.edges.filter { $0.kind == kind && isWanted($0) }
    }

    // MARK: Findings and their names

    private func hasFinding(of form: Cycle.Form) -> Bool { findings.contains { $0.form == form } }

    private mutating func record(_ form: Cycle.Form, count: Int, example: Cycle?) {
        let type = example.map { name(of: $0, form) } ?? form.name + ordering.anomalySuffix
        let finding = Finding(
            form: form, ordering: ordering, type: type, componentCount: count, example: example)
        findings.append(finding)
    }

    /// Returns Maelstrom's name for a cycle of `form`, such as `G0`.
    ///
    /// Where several edges join two transactions, Maelstrom sees only the one that it prefers. So
    /// the G0 cycle `A -ww→ B -realtime→ A` looks like G1c if there is also an edge `B -wr→ A`. A
    /// cycle that looks different gets a name such as `PL-1-cycle-exists`.
    private func name(of cycle: Cycle, _ form: Cycle.Form) -> String {
        let apparent = withPreferredEdges(cycle)
        // A G-single cycle that looks like G-nonadjacent is simply named G-nonadjacent.
        let isNamedByApparentForm =
            apparent.form == form || (form == .gSingle && apparent.form == .gNonadjacent)
        guard isNamedByApparentForm, apparent.ordering == ordering else {
            return form.cycleExistsName(ordering)
        }
        return apparent.form.name + ordering.anomalySuffix
    }

    /// Returns the cycle as Maelstrom sees it. Between two transactions, Maelstrom takes the
    /// first of `preferredKinds` that joins them, and an ordering edge only if none does. The
    /// cycle's own anti-dependencies stay as they are.
    private func withPreferredEdges(_ cycle: Cycle) -> Cycle {
        let preferredKinds: [Kinds] =
            hasRegisters
            ? [.writeRead, .writeWrite, .readWrite] : [.writeWrite, .writeRead, .readWrite]

        var steps = cycle.steps
        for (index, step) in cycle.steps.enumerated() where step.kind != .readWrite {
            let successor = cycle.step(after: index).transaction
            let outgoing = graph.edges[graph.edgeIndices(from: step.transaction)]
            let parallelKinds = outgoing.filter { $0.target == successor }.map(\.kind)
            guard let kind = preferredKinds.first(where: parallelKinds.contains) else { continue }
            steps[index] = Cycle.Step(
                transaction: step.transaction, kind: kind, version: step.version)
        }
        return Cycle(steps: steps)
    }
}
