import Testing

@testable import Checkers

@Suite struct CycleSearchTests {
    typealias Kinds = DependencyGraph.Kinds

    /// Returns the forms of all cycles without a repeated node, found by trying every path.
    static func forms(_ edges: [DependencyGraph.Edge], nodeCount: Int32) -> Set<String> {
        var forms: Set<String> = []
        func extend(_ path: [DependencyGraph.Edge]) {
            for edge in edges where edge.source == path[path.count - 1].target {
                if edge.target == path[0].source {
                    let cycle = Cycle(path + [edge])
                    forms.insert(cycle.form.name + cycle.ordering.anomalySuffix)
                } else if edge.target > path[0].source,
                    !path.contains(where: { $0.source == edge.target }),
                    path.last?.target != edge.target
                {
                    extend(path + [edge])
                }
            }
        }
        for edge in edges where edge.target > edge.source { extend([edge]) }
        return forms
    }

    static func graph(_ random: inout LinearizationTests.SplitMix64) -> DependencyGraph {
        var graph = DependencyGraph(transactionCount: 6, hasRegisters: false)
        let kinds: [Kinds] = [.writeWrite, .writeRead, .readWrite, .readWrite]
        for _ in 0..<Int.random(in: 2...9, using: &random) {
            graph.add(
                kinds.randomElement(using: &random) ?? .writeWrite,
                from: Int32.random(in: 0..<6, using: &random),
                to: Int32.random(in: 0..<6, using: &random), version: 0)
        }
        return graph
    }

    /// A model that forbids a form forbids the more severe forms as well, so that the most severe
    /// decides.
    @Test func theMostSevereFormsAreThoseOfAllPaths() {
        var random = LinearizationTests.SplitMix64(state: 4)
        for number in 0..<10_000 {
            let graph = Self.graph(&random)
            let expected = Self.forms(graph.edges, nodeCount: 6)
            let found = CycleSearch.findings(in: graph, upTo: .none)
            let names = Set(found.map(\.form.name))
            #expect(names.isSubset(of: expected), "graph \(number): \(graph.edges)")
            for forms in [["G0", "G1c"], ["G-single-item", "G-nonadjacent-item", "G2-item"]] {
                #expect(
                    forms.first(where: names.contains) == forms.first(where: expected.contains),
                    "graph \(number): \(graph.edges)")
            }
            #expect(found.allSatisfy { $0.example?.isSimple ?? false })
        }
    }

    @Test func realtimeEdgesCloseCycles() {
        // Transaction 1 began after 0 had ended, and missed its write.
        var graph = DependencyGraph(transactionCount: 2, hasRegisters: false)
        graph.add(.readWrite, from: 1, to: 0, version: 5)
        #expect(CycleSearch.findings(in: graph, upTo: .none).isEmpty)
        graph.addRealtime([
            .init(index: 0, transaction: 0, isCompletion: false),
            .init(index: 1, transaction: 0, isCompletion: true),
            .init(index: 2, transaction: 1, isCompletion: false),
            .init(index: 3, transaction: 1, isCompletion: true),
        ])
        let findings = CycleSearch.findings(in: graph, upTo: .realtime)
        #expect(
            findings.map { $0.form.name + $0.ordering.anomalySuffix } == ["G-single-item-realtime"])
        #expect(findings.first?.example?.steps.map(\.transaction).sorted() == [0, 1])
    }

    /// The edges between two large groups are drawn through auxiliary nodes.
    @Test func groupsAreConnectedExceptEachWithItself() {
        for count in [2, 30] {
            var graph = DependencyGraph(transactionCount: 2 * count, hasRegisters: false)
            let all = (0..<Int32(count)).map { (transaction: $0, version: $0) }
            graph.connect(.readWrite, from: [0] + (Int32(count)..<Int32(2 * count)), to: all)
            #expect(CycleSearch.findings(in: graph, upTo: .none).isEmpty)
            graph.connect(.readWrite, from: all.map(\.transaction), to: all)
            let findings = CycleSearch.findings(in: graph, upTo: .none)
            #expect(findings.map(\.form) == [.g2])
            #expect(findings.first?.example?.steps.count == 2)
        }
    }

    @Test func antiDependenciesOnCyclesAreFoundByReachability() {
        var random = LinearizationTests.SplitMix64(state: 5)
        for number in 0..<2_000 {
            let graph = Self.graph(&random)
            let adjacency = Adjacency(nodeCount: graph.nodeCount, edges: graph.edges)
            let kinds = Cycle.Form.gSingle.kinds
            let antiDependencies = graph.edges.filter { $0.kind == .readWrite }
            let found = adjacency.antiDependenciesOnCycles(
                among: antiDependencies, kinds: kinds, order: adjacency.components(kinds))
            var walker = CycleWalker(adjacency)
            walker.budget = .max
            let expected = antiDependencies.filter {
                walker.findShortestCycle(.gSingle, from: $0, kinds: kinds, shorterThan: .max) != nil
            }
            #expect(found.count == expected.count, "graph \(number)")
        }
    }
}
