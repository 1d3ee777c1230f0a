/// The last step in fitting a graph into a terminal: moving the nodes' boxes so that the picture is
/// easier to read. The boxes do not overlap at the start, and no move makes them overlap.
///
/// Each flaw of the picture has a cost, such as a link that runs through a box; `cost(of:)` adds
/// them up. The method is simulated annealing: it tries random moves, and keeps those that lower
/// the cost. While the temperature is above 0, it also keeps some that raise the cost a little, to
/// get out of local minima. The amount of work is bounded.
///
/// All points are in the units of `CellBox.point`, in which a column counts as 1 and a row as 2.
struct CellAnnealing {
    /// Entry i is the box of node i.
    private(set) var boxes: [CellBox]
    /// Entry i is the centre of box i, which the inner loops would otherwise compute each time.
    private var points: [LayoutPoint]
    /// Entry i is the centre that box i should have according to the layout.
    private let targets: [LayoutPoint]
    private let area: CellBox.Size
    private let neighbors: [[Int]]
    private let links: [(first: Int, second: Int)]
    /// The distance between neighbouring boxes if they were spread evenly.
    private let spacing: Double
    /// The distance between centres from which two boxes have no effect on each other.
    private let margin: LayoutPoint
    private var random = LayoutRandom()

    init(_ graph: LayoutGraph, boxes: [CellBox], targets: [LayoutPoint], area: CellBox.Size) {
        self.boxes = boxes
        self.targets = targets
        self.area = area
        neighbors = graph.neighbors
        links = graph.links
        points = boxes.map(\.point)

        let greatestWidth = boxes.reduce(0) { max($0, $1.size.columns) }
        let greatestHeight = boxes.reduce(0) { max($0, $1.size.rows) }
        margin = LayoutPoint(x: Double(greatestWidth + 3), y: Double(2 * greatestHeight + 2))
        spacing = (Double(2 * area.columns * area.rows) / Double(boxes.count)).squareRoot()
    }

    /// Improves `boxes` in sweeps, each of which tries three moves for every node. If the result
    /// costs more than the start, the boxes stay as they were.
    mutating func run() {
        let sweepCount = affordableSweepCount
        guard sweepCount > 0 else { return }
        let initialBoxes = boxes
        let initialCost = totalCost

        for sweep in 0..<sweepCount {
            // The heat falls from 1 to 0. The last quarter of a run has none, so it accepts only
            // improvements, as does all of a short run.
            let heat = sweepCount < 40 ? 0 : max(0, 1 - Double(sweep) / (0.75 * Double(sweepCount)))
            let temperature = 2 * heat * heat
            for node in boxes.indices {
                var currentCost = cost(of: node)
                for _ in 0..<3 {
                    tryMove(node, currentCost: &currentCost, temperature: temperature)
                }
            }
        }

        if totalCost > initialCost { boxes = initialBoxes }
    }

    /// The number of sweeps that fit into the limit on work; 0 for a very large graph.
    private var affordableSweepCount: Int {
        // Long links pass many boxes and links, which all have to be tested.
        let totalLength: Double = links.reduce(0) {
            $0 + (points[$1.first] - points[$1.second]).length
        }
        let testCount = boxes.count + Int(30 * totalLength / Double(area.columns + 2 * area.rows))
        let workPerSweep = testCount * (boxes.count + links.count)
        return min(240, 12_000_000 / workPerSweep)
    }

    // MARK: Moves

    /// Tries a random place for `node`, and updates `currentCost`, the cost of the node, if it
    /// stays there. If another box is in the way, the two try to swap places instead.
    private mutating func tryMove(_ node: Int, currentCost: inout Double, temperature: Double) {
        let old = boxes[node]
        let new = box(old.size, at: randomCenter(for: node))
        guard new != old else { return }
        let allowedRise = temperature * random.fraction()

        if let other = obstacle(to: new, of: node) {
            trySwap(node, with: other, currentCost: &currentCost)
            return
        }

        place(node, new)
        let limit = currentCost + allowedRise
        let newCost = cost(of: node, limit: limit)
        if newCost < limit { currentCost = newCost } else { place(node, old) }
    }

    /// Returns a point near the centre of the node's box or, one time in ten, near its target.
    private mutating func randomCenter(for node: Int) -> LayoutPoint {
        // The point is up to `reach` rows away, and up to twice as many columns.
        let isLongJump = random.next(below: 3) == 0
        let reach = isLongJump ? 2 + Int(spacing / 2) : 1
        var point = random.next(below: 10) == 0 ? targets[node] : points[node]
        point.x += Double(random.next(below: 4 * reach + 1) - 2 * reach)
        point.y += Double(2 * (random.next(below: 2 * reach + 1) - reach))
        return point
    }

    /// Swaps the places of two nodes, if both fit and the sum of their costs falls. `currentCost`
    /// is the cost of `node`.
    private mutating func trySwap(_ node: Int, with other: Int, currentCost: inout Double) {
        let oldBox = boxes[node]
        let otherOldBox = boxes[other]
        let oldSum = currentCost + cost(of: other)
        place(node, box(oldBox.size, at: otherOldBox.point))
        place(other, box(otherOldBox.size, at: oldBox.point))

        let bothFit =
            obstacle(to: boxes[node], of: node) == nil
            && obstacle(to: boxes[other], of: other) == nil
        if bothFit {
            let newCost = cost(of: node, limit: oldSum)
            if newCost + cost(of: other, limit: oldSum - newCost) < oldSum {
                currentCost = newCost
                return
            }
        }

        place(node, oldBox)
        place(other, otherOldBox)
    }

    private mutating func place(_ node: Int, _ box: CellBox) {
        boxes[node] = box
        points[node] = box.point
    }

    /// Returns the box within the area whose centre is nearest to `point`.
    private func box(_ size: CellBox.Size, at point: LayoutPoint) -> CellBox {
        let column = Int(point.x + 0.5) - size.columns / 2
        let row = Int(point.y / 2 + 0.5) - size.rows / 2
        return CellBox(
            column: max(0, min(column, area.columns - size.columns)),
            row: max(0, min(row, area.rows - size.rows)), size: size)
    }

    /// Returns a node other than `node` whose box overlaps `box`; nil if there is none.
    private func obstacle(to box: CellBox, of node: Int) -> Int? {
        let region = Region(box.point).widened(by: margin)
        for other in points.indices where region.meets(Region(points[other])) && other != node {
            let gap = box.gap(to: boxes[other])
            if gap.columns < 0 && gap.rows < 0 { return other }
        }
        return nil
    }

    // MARK: Costs

    /// The cost of each flaw that a picture can have.
    private enum Penalty {
        /// Two boxes side by side without a space, whose labels would read as one.
        static let noColumnBetween = 30.0
        static let oneColumnBetween = 3.0
        static let twoColumnsBetween = 1.0
        /// One box directly above another, or touching its corner.
        static let noRowBetween = 3.0
        static let linkThroughBox = 6.0
        static let crossingLinks = 1.0
        /// A link that is too short to see.
        static let hiddenLink = 5.0
        static let shortLink = 0.7
        /// A link that should be level or upright, and so be drawn as a solid line, but is not.
        static let slantedLink = 0.5
    }

    private var totalCost: Double { boxes.indices.reduce(0) { $0 + cost(of: $1) } }

    /// Returns the sum of the costs that depend on the place of `node`. To save time, it may stop
    /// adding once the sum has reached `limit`.
    private func cost(of node: Int, limit: Double = .infinity) -> Double {
        // 1. The distance of the box from its target, and the shapes of its links.
        let box = boxes[node]
        let drift = (box.point - targets[node]).length / spacing
        var cost = 2 * drift + 3 * drift * drift
        var region = Region(points[node])
        for other in neighbors[node] {
            cost += shapeCost(ofLinkFrom: node, to: other)
            region = region.including(points[other])
        }
        if cost >= limit { return cost }

        // 2. Other boxes that are too close, or lie on the node's links. Only what is in the region
        // around those links can matter.
        region = region.widened(by: margin)
        let linkEnds = neighbors[node]
        for other in points.indices where region.meets(Region(points[other])) && other != node {
            let gap = box.gap(to: boxes[other])
            let isCloseBeside = gap.rows < 0 && gap.columns < 3
            if isCloseBeside {
                switch gap.columns {
                case 2: cost += Penalty.twoColumnsBetween
                case 1: cost += Penalty.oneColumnBetween
                default: cost += Penalty.noColumnBetween
                }
            }
            if gap.rows == 0 && gap.columns < 1 { cost += Penalty.noRowBetween }
            for end in linkEnds where end != other {
                if boxes[other].isOnLink(from: box, to: boxes[end]) {
                    cost += Penalty.linkThroughBox
                }
            }
        }
        if cost >= limit { return cost }

        // 3. Other links that run through the box, or cross the node's links.
        for (first, second) in links where first != node && second != node {
            let a = points[first]
            let b = points[second]
            guard region.meets(Region(a).including(b)) else { continue }
            if box.isOnLink(from: boxes[first], to: boxes[second]) {
                cost += Penalty.linkThroughBox
            }
            for end in linkEnds where LayoutPoint.segmentsCross(a, b, points[node], points[end]) {
                cost += Penalty.crossingLinks
            }
        }
        return cost
    }

    /// Returns the cost of a link that is too short to see, or has turned from the direction that
    /// it has between the targets.
    private func shapeCost(ofLinkFrom node: Int, to other: Int) -> Double {
        let gap = boxes[node].gap(to: boxes[other])
        var cost = 0.0
        if gap.rows < 1 && gap.columns < 2 {
            cost = Penalty.hiddenLink
        } else if gap.rows < 2 && gap.columns < 4 {
            cost = Penalty.shortLink
        }

        // The projection of `wanted` onto the link has its full length if the link has not turned.
        let link = boxes[node].point - boxes[other].point
        let wanted = targets[node] - targets[other]
        let projectedLength = link.dot(wanted) / max(1, link.length)
        cost += 3 * (wanted.length - projectedLength) / max(wanted.length, spacing)

        let failsToBeLevel = abs(wanted.y) < 0.1 * abs(wanted.x) && link.y != 0
        let failsToBeUpright = abs(wanted.x) < 0.1 * abs(wanted.y) && link.x != 0
        return failsToBeLevel || failsToBeUpright ? cost + Penalty.slantedLink : cost
    }
}

/// A rectangle, for rejecting distant boxes and links quickly.
private struct Region {
    private var low: LayoutPoint
    private var high: LayoutPoint

    init(_ point: LayoutPoint) {
        low = point
        high = point
    }

    func including(_ point: LayoutPoint) -> Region {
        var region = self
        region.low = LayoutPoint(x: min(low.x, point.x), y: min(low.y, point.y))
        region.high = LayoutPoint(x: max(high.x, point.x), y: max(high.y, point.y))
        return region
    }

    func widened(by margin: LayoutPoint) -> Region {
        including(low - margin).including(high + margin)
    }

    func meets(_ other: Region) -> Bool {
        other.low.x <= high.x && other.high.x >= low.x && other.low.y <= high.y
            && other.high.y >= low.y
    }
}
