import Engine
import TestSupport
import Testing

@testable import Lessons

/// The proofs behind the word "optimum" in the built-in puzzles.
///
/// Each proof returns a lower bound on the score, from a search or from the puzzle's graph. The
/// sample solution must have that score.
struct OptimaTests {
    /// The puzzles whose optimum is confirmed, by name.
    enum Proof: String, CaseIterable {
        case firstLink = "first-link"
        case lose
        case twoLinks = "two-links"
        case bridges
        case anyCrash = "any-crash"
        case spanningTree = "spanning-tree"
        case detour
        case moore
    }

    /// The latency of a link in these puzzles, in milliseconds.
    private static let latency = 100

    @Test func `exactly the puzzles with a proof are confirmed`() {
        let proven = Course.all.flatMap(\.lesson.chapters).filter { $0.puzzle?.proof != nil }
        #expect(proven.map(\.name).sorted() == Proof.allCases.map(\.rawValue).sorted())
    }

    @Test(arguments: Proof.allCases)
    func `the best score equals the lower bound`(proof: Proof) throws {
        let course = Course.all.first { $0.name == "puzzles" }
        let lesson = try #require(course).lesson
        let chapter = lesson.chapters[try lesson.index(of: proof.rawValue)]
        let puzzle = try #require(chapter.puzzle)
        let scenario = puzzle.emptyAttempt.scenario
        let graph = scenario.topology.neighbors(nodeCount: scenario.nodeCount).map {
            $0.map(\.index)
        }
        let bound =
            switch proof {
            case .firstLink: try leastLatency(withOneMoreLinkIn: graph, puzzle)
            case .lose: try fewestDrops(in: graph, puzzle, chapter)
            case .twoLinks: try fewestShortcuts(in: graph, puzzle)
            case .bridges: fewestLinks(toProtectLeavesOf: graph)
            case .anyCrash: fewestLinks(nodeCount: graph.count, degree: 2)
            case .spanningTree: try leastLatency(ofTreeIn: graph, puzzle)
            case .detour: try fewestCrashes(in: graph, puzzle)
            case .moore: try fewestLinks(toMeetMooreBoundFrom: graph, puzzle)
            }
        let result = try ChapterResult(chapter)
        let best = try #require(result.solutionGrade)
        #expect(best.isSolved)
        #expect(best.score == Double(bound))
    }

    // MARK: Proofs

    /// Returns the least latency from the origin with one more link. Removing links shortens no
    /// path.
    private func leastLatency(withOneMoreLinkIn graph: [[Int]], _ puzzle: Puzzle) throws -> Int {
        #expect(try limit(of: "added-links", in: puzzle) == 1)
        let origin = try #require(puzzle.origins.first).index
        let hops = withOneMoreLink(graph).compactMap { eccentricity(of: origin, in: $0) }
        return try #require(hops.min()) * Self.latency
    }

    /// Returns 2, after grading each single drop.
    private func fewestDrops(in graph: [[Int]], _ puzzle: Puzzle, _ chapter: Chapter) throws -> Int
    {
        let drops = graph.indices.flatMap { node in graph[node].map { "drop n\(node)>n\($0)" } }
        #expect(drops.count == 80)
        for line in [""] + drops {
            let grade = try Grade(puzzle.attempt(line), in: chapter)
            #expect(grade?.isSolved == false, "\(line)")
        }
        return 2
    }

    /// Returns 2, after trying each single link.
    private func fewestShortcuts(in graph: [[Int]], _ puzzle: Puzzle) throws -> Int {
        let diameters = withOneMoreLink(graph).compactMap { Graph.diameter($0) }
        #expect(diameters.count == 260)
        #expect(diameters.min() == 6)
        #expect(try limit(of: "max", in: puzzle) < 6 * Self.latency)
        return 2
    }

    /// Returns the number of new links that give each leaf a second link.
    private func fewestLinks(toProtectLeavesOf graph: [[Int]]) -> Int {
        fewestLinks(nodeCount: graph.count(where: { $0.count == 1 }), degree: 1)
    }

    /// Returns the number of links that give each node `degree` links. A link has two ends.
    private func fewestLinks(nodeCount: Int, degree: Int) -> Int { (nodeCount * degree + 1) / 2 }

    /// Returns the latency in the whole graph from its worst origin. Removing links shortens no
    /// path.
    private func leastLatency(ofTreeIn graph: [[Int]], _ puzzle: Puzzle) throws -> Int {
        #expect(try limit(of: "added-links", in: puzzle) == 0)
        let diameter = try #require(Graph.diameter(graph))
        return diameter * Self.latency
    }

    /// Returns 3, after trying each set of one or two crashes.
    private func fewestCrashes(in graph: [[Int]], _ puzzle: Puzzle) throws -> Int {
        let origin = try #require(puzzle.origins.first).index
        let others = graph.indices.filter { $0 != origin }
        var choices: [Set<Int>] = []
        for one in others {
            for other in others where other >= one { choices.append([one, other]) }
        }
        var longest = 0
        for crashes in choices + [Set<Int>()] {
            let rest = graph.map { neighbors in neighbors.filter { !crashes.contains($0) } }
            let hops = Graph.distances(from: origin, neighbors: rest).compactMap(\.self)
            if hops.count == graph.count - crashes.count { longest = max(longest, hops.max() ?? 0) }
        }
        #expect(choices.count == 300)
        #expect(longest == 9)
        #expect(try limit(of: "max", in: puzzle) > longest * Self.latency)
        return 3
    }

    /// Returns the number of links to add to `ring` for a diameter of 2 with a degree of 3.
    private func fewestLinks(toMeetMooreBoundFrom ring: [[Int]], _ puzzle: Puzzle) throws -> Int {
        #expect(try limit(of: "max", in: puzzle) == 2 * Self.latency)
        #expect(try limit(of: "max-degree", in: puzzle) == 3)
        // A node with two links reaches at most 7 nodes in two hops, so all nodes need three.
        #expect(ring.count > 7)
        let degrees = Set(ring.map(\.count))
        #expect(degrees == [2])
        // With one new link for every two nodes, no link of the ring can be removed.
        let diameters = cubicGraphs(containing: ring).compactMap { Graph.diameter($0) }
        #expect(diameters.count == 293)
        #expect(diameters.min() == 3)
        return ring.count / 2 + 1
    }

    // MARK: Goals and graphs

    /// Returns the number with which the goal compares `measure`.
    private func limit(of measure: String, in puzzle: Puzzle) throws -> Int {
        let condition = puzzle.goal.first { $0.quantity.metric.name == measure }
        let value: Double? = condition?.limit(in: [:])
        let number: Double = try #require(value)
        return Int(number)
    }

    /// Returns the hops from `node` to the farthest node; nil if a node cannot be reached.
    private func eccentricity(of node: Int, in graph: [[Int]]) -> Int? {
        let hops = Graph.distances(from: node, neighbors: graph).compactMap(\.self)
        return hops.count == graph.count ? hops.max() : nil
    }

    /// Returns all graphs that have one more link than `graph`.
    private func withOneMoreLink(_ graph: [[Int]]) -> [[[Int]]] {
        graph.indices.flatMap { node in
            newNeighbors(of: node, in: graph).map { linking(node, to: $0, in: graph) }
        }
    }

    /// Returns all graphs with three links per node that contain `graph`, whose nodes have two or
    /// three.
    private func cubicGraphs(containing graph: [[Int]]) -> [[[Int]]] {
        guard let node = graph.firstIndex(where: { $0.count < 3 }) else { return [graph] }
        let partners = newNeighbors(of: node, in: graph).filter { graph[$0].count < 3 }
        return partners.flatMap { cubicGraphs(containing: linking(node, to: $0, in: graph)) }
    }

    /// Returns the nodes with a higher index than `node` that have no link to it.
    private func newNeighbors(of node: Int, in graph: [[Int]]) -> [Int] {
        graph.indices.filter { $0 > node && !graph[node].contains($0) }
    }

    private func linking(_ one: Int, to other: Int, in graph: [[Int]]) -> [[Int]] {
        var linked = graph
        linked[one].append(other)
        linked[other].append(one)
        return linked
    }
}
