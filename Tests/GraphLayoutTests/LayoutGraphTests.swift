import Testing

@testable import GraphLayout

@Suite struct LayoutGraphTests {
    private static func grid(_ columns: Int, _ rows: Int) -> [[Int]] {
        let count = columns * rows
        return (0..<count).map { node in
            let right: [Int] = (node + 1) % columns > 0 ? [node + 1] : []
            return node + columns < count ? right + [node + columns] : right
        }
    }

    private static func ring(_ count: Int) -> [[Int]] { (0..<count).map { [($0 + 1) % count] } }

    /// Returns a graph that may have several components, self-loops and duplicate links.
    private static func arbitrary(_ count: Int, _ random: inout LayoutRandom) -> [[Int]] {
        (0..<count).map { _ in (0..<random.next(below: 3)).map { _ in random.next(below: count) } }
    }

    private static func cutSize(_ graph: LayoutGraph) -> Int {
        let sides = graph.bisection()
        return graph.links.count { sides[$0.0] != sides[$0.1] }
    }

    // MARK: Points

    @Test(arguments: [(5, 5), (8, 3), (3, 8), (30, 25)])
    func aGridIsLevelAndWithoutCrossings(columns: Int, rows: Int) {
        let graph = LayoutGraph(neighbors: Self.grid(columns, rows))
        let points = graph.points()
        #expect(graph.crossingCount(at: points) == 0)
        #expect(points.bounds.size.x > 0.99 * points.bounds.size.y)
        let side = points[columns - 1] - points[0]
        #expect(min(abs(side.x), abs(side.y)) < 0.05 * side.length)
    }

    @Test func aRingIsACircle() {
        let points = LayoutGraph(neighbors: Self.ring(25)).points()
        let radii = points.map { ($0 - points.centroid).length }
        #expect(radii.allSatisfy { abs($0 / radii[0] - 1) < 0.03 })
    }

    @Test func anyGraphGetsDistinctPointsAndTheSameAgain() {
        var random = LayoutRandom()
        for count in 0..<16 {
            let graph = LayoutGraph(neighbors: Self.arbitrary(count, &random))
            let points = graph.points()
            #expect(points.count == count && points == graph.points())
            for node in points.indices {
                #expect(points[..<node].allSatisfy { ($0 - points[node]).length > 0.2 }, "\(graph)")
            }
        }
    }

    @Test func givenPositionsStayAndOthersLieAmongTheirNeighbors() {
        let graph = LayoutGraph(neighbors: [[1], [2], [3], [4], [], []])
        var given: [LayoutPoint?] = (0..<6).map { LayoutPoint(x: Double(50 * $0), y: 7) }
        (given[2], given[5]) = (nil, nil)
        let points = graph.points(keeping: given)
        #expect([0, 1, 3, 4].allSatisfy { points[$0] == given[$0] })
        #expect((points[2] - LayoutPoint(x: 100, y: 7)).length < 20)
        #expect(points[5].x > 200)
    }

    @Test func anEditMovesNoNodeFar() {
        var lists = Self.grid(5, 5)
        let before = LayoutGraph(neighbors: lists).points()
        lists[0].append(24)
        lists.append([4])
        let after = LayoutGraph(neighbors: lists).points(after: before + [nil])
        #expect(zip(before, after).allSatisfy { ($0 - $1).length < 0.5 })
        #expect((0.5...2).contains((after[25] - after[4]).length))
    }

    // MARK: Cells

    @Test func boxesStayInsideAndNeverOverlap() throws {
        var random = LayoutRandom()
        for count in 1...12 {
            let graph = LayoutGraph(neighbors: Self.arbitrary(count, &random))
            let sizes: [CellBox.Size] = (0..<count).map { _ in
                let columns: Int = 1 + random.next(below: 6)
                return CellBox.Size(columns: columns, rows: 1 + random.next(below: 2))
            }
            let area = CellBox.Size(columns: 24 + random.next(below: 20), rows: 6)
            var points = graph.points()
            if count % 3 == 0 { points = [LayoutPoint](repeating: .zero, count: count) }
            let boxes = try #require(graph.boxes(at: points, sizes: sizes, in: area))
            #expect(boxes.map(\.size) == sizes)
            for (node, box) in boxes.enumerated() {
                #expect(box.column >= 0 && box.column + box.size.columns <= area.columns)
                #expect(box.row >= 0 && box.row + box.size.rows <= area.rows)
                #expect(boxes[..<node].map(box.gap).allSatisfy { $0.columns >= 0 || $0.rows >= 0 })
            }
        }
    }

    @Test func boxesFillAnAreaExactlyButNoSmallerOne() {
        let graph = LayoutGraph(neighbors: Self.ring(12))
        let sizes = [CellBox.Size](repeating: CellBox.Size(columns: 3, rows: 1), count: 12)
        let fits = [(12, 3), (11, 3), (2, 50), (0, 0)].map { columns, rows in
            let area = CellBox.Size(columns: columns, rows: rows)
            return graph.boxes(at: graph.points(), sizes: sizes, in: area) != nil
        }
        #expect(fits == [true, false, false, false])
    }

    @Test func aDenseSpotIsSpreadOutAndKeepsOffTheLinks() throws {
        let graph = LayoutGraph(neighbors: Self.grid(3, 3) + [[2]])
        let steps: [Double] = [0, 1, 2]
        let spot: [LayoutPoint] = steps.flatMap { y in steps.map { LayoutPoint(x: $0, y: -y) } }
        let sizes = [CellBox.Size](repeating: CellBox.Size(columns: 6, rows: 1), count: 10)
        let boxes = try #require(
            graph.boxes(
                at: spot + [LayoutPoint(x: 100, y: 30)], sizes: sizes,
                in: CellBox.Size(columns: 60, rows: 20)))
        #expect(boxes[3].column < boxes[4].column && boxes[4].column < boxes[5].column)
        #expect(boxes[1].row < boxes[4].row && boxes[4].row < boxes[7].row)
        for (first, second) in graph.links {
            let others = boxes.indices.filter { $0 != first && $0 != second }
            #expect(!others.contains { boxes[$0].isOnLink(from: boxes[first], to: boxes[second]) })
        }
    }

    // MARK: Cuts

    @Test func knownGraphsGetTheirBisectionWidth() {
        let tree: [[Int]] = (0..<63).map { [max(0, $0 - 1) / 2] }
        let cube: [[Int]] = (0..<32).map { node in (0..<5).map { node ^ (1 << $0) } }
        let graphs = [
            Self.ring(41), Self.grid(10, 10), Self.grid(12, 4), tree, cube, [[1], [], [3], []],
        ]
        #expect(graphs.map { Self.cutSize(LayoutGraph(neighbors: $0)) } == [2, 10, 4, 1, 16, 0])
    }

    @Test func smallGraphsGetABalancedCutWithinOneLinkOfTheBest() {
        var random = LayoutRandom()
        for round in 0..<33 {
            let count = round % 11
            let graph = LayoutGraph(neighbors: Self.arbitrary(count, &random))
            #expect(abs(2 * graph.bisection().count { $0 } - count) <= 1)
            let links = graph.links
            let sizes: [Int] = (0..<1 << count).filter { $0.nonzeroBitCount == count / 2 }.map {
                set in
                links.count { (first: Int, second: Int) in (set >> first) & 1 != (set >> second) & 1
                }
            }
            #expect(Self.cutSize(graph) <= 1 + (sizes.min() ?? 0), "\(graph)")
        }
    }
}
