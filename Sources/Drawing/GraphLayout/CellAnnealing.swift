/// The last step in fitting a graph into a terminal: moving the nodes' boxes so that the picture is
/// easier to read. The boxes do not overlap at the start, and no move makes them overlap.
///
/// Each flaw of the picture has a cost, such as a link that runs through a box; `cost(of:)` adds
/// them up. The method is simulated annealing: it tries random moves, and keeps those that lower
/// the cost. While the temperature is above 0, it also keeps some that raise the cost a little, to
/// get out of local minima. The amount of work is bounded.
///
/// All points are in the units of `CellBox.point`. The constants are tuned values.
struct CellAnnealing {
    /// The height of a row, in the units of points.
    private static var rowHeight: Int { 2 }
    /// The number of moves that a *sweep*, which is one pass over all nodes, tries for each node.
    private static let movesPerNode = 3
    private static let maxSweepCount = 240
    /// The limit on the estimated work of a run. A higher limit gives large graphs more sweeps.
    private static let maxWork = 12_000_000
    /// The temperature of the first sweep. A move may raise the cost by less than the temperature.
    private static let startTemperature = 2.0
    /// The share of the sweeps over which the temperature falls to 0.
    private static let coolingShare = 0.75
    /// The fewest sweeps for which the temperature starts above 0.
    private static let minSweepCountForCooling = 40
    /// Two boxes side by side count as too close if they have fewer free columns between them.
    private static let ampleColumnGap = 3

    private(set) var boxes: [CellBox]
    /// Entry i is the centre of box i, `boxes[i].point`, which the inner loops would otherwise
    /// compute each time. `place` keeps it up to date during `run`.
    private var points: [LayoutPoint]
    /// Entry i is the *target* of box i: the centre that it should have according to the layout.
    private let targets: [LayoutPoint]
    private let area: CellBox.Size
    private let neighbors: [[Int]]
    private let links: [(first: Int, second: Int)]
    /// The distance between neighbouring boxes if they were spread evenly.
    private let spacing: Double
    /// The distance between centres, in x or in y, beyond which two boxes are not close: the size
    /// of the largest box, plus `ampleColumnGap` columns or one row.
    private let closeRange: LayoutPoint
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
        closeRange = LayoutPoint(
            x: Double(greatestWidth + Self.ampleColumnGap),
            y: Double(Self.rowHeight * (greatestHeight + 1)))

        let areaPerBox = Double(area.columns * Self.rowHeight * area.rows) / Double(boxes.count)
        spacing = areaPerBox.squareRoot()
    }

    /// Improves `boxes` in sweeps. If the result costs more than the start, the boxes stay as they
    /// were.
    mutating func run() {
        let sweepCount = affordableSweepCount
        guard sweepCount > 0 else { return }
        let initialBoxes = boxes
        let initialCost = totalCost

        for sweep in 0..<sweepCount {
            let temperature = Self.temperature(inSweep: sweep, of: sweepCount)
            for node in boxes.indices {
                var currentCost = cost(of: node)
                for _ in 0..<Self.movesPerNode {
                    tryMove(node, currentCost: &currentCost, temperature: temperature)
                }
            }
        }

        if totalCost > initialCost { boxes = initialBoxes }
    }

    // MARK: Schedule

    /// Returns a temperature that falls quadratically, and is 0 in the last sweeps and throughout a
    /// short run. At 0, only improvements are accepted.
    private static func temperature(inSweep sweep: Int, of sweepCount: Int) -> Double {
        guard sweepCount >= minSweepCountForCooling else { return 0 }
        let coolingLeft = max(0, 1 - Double(sweep) / (coolingShare * Double(sweepCount)))
        return startTemperature * coolingLeft * coolingLeft
    }

    /// The number of sweeps that fit into the limit on work; 0 for a very large graph.
    private var affordableSweepCount: Int { min(Self.maxSweepCount, Self.maxWork / workPerSweep) }

    /// An estimate of the work of one sweep: the number of nodes times the work for each.
    private var workPerSweep: Int {
        // Computing the cost of one node means going through all boxes and all links.
        let workPerNode = boxes.count + links.count
        return (boxes.count + extraNodesForLinks) * workPerNode
    }

    /// The extra work that long links cause, as a number of nodes. Such links pass many boxes and
    /// links that need an exact test. A link as long as the area's width plus its height counts as
    /// 30 nodes.
    private var extraNodesForLinks: Int {
        let totalLength: Double = links.reduce(0) {
            $0 + (points[$1.first] - points[$1.second]).length
        }
        let widthPlusHeight = Double(area.columns + Self.rowHeight * area.rows)
        return Int(30 * totalLength / widthPlusHeight)
    }

    // MARK: Moves

    /// Tries a random place for `node`. If another box is in the way, the two try to swap places
    /// instead; a swap must lower the cost, whatever the temperature. `currentCost` is the cost of
    /// the node, and is updated if the node moves.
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
        // One move in three is a long jump, of up to a little more than the `spacing`. The others
        // go at most one row, and two columns.
        let isLongJump = random.next(below: 3) == 0
        let maxRows = isLongJump ? 2 + Int(spacing / Double(Self.rowHeight)) : 1
        let maxColumns = Self.rowHeight * maxRows
        let startsAtTarget = random.next(below: 10) == 0

        var point = startsAtTarget ? targets[node] : points[node]
        point.x += Double(randomOffset(upTo: maxColumns))
        point.y += Double(Self.rowHeight * randomOffset(upTo: maxRows))
        return point
    }

    private mutating func randomOffset(upTo limit: Int) -> Int {
        random.next(below: 2 * limit + 1) - limit
    }

    /// Swaps the places of two nodes, if both fit and the sum of their costs falls. `currentCost`
    /// is the cost of `node`, and is updated if they swap.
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
            // The limits only save time: the exact costs do not matter once they reach `oldSum`.
            let newCost = cost(of: node, limit: oldSum)
            let otherNewCost = cost(of: other, limit: oldSum - newCost)
            if newCost + otherNewCost < oldSum {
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
        let row = Int(point.y / Double(Self.rowHeight) + 0.5) - size.rows / 2
        return CellBox(
            column: max(0, min(column, area.columns - size.columns)),
            row: max(0, min(row, area.rows - size.rows)), size: size)
    }

    /// Returns a node other than `node` whose box overlaps `box`; nil if there is none.
    private func obstacle(to box: CellBox, of node: Int) -> Int? {
        let region = Region(box.point).widened(by: closeRange)
        for other in points.indices where region.meets(Region(points[other])) && other != node {
            let gap = box.gap(to: boxes[other])
            let overlaps = gap.columns < 0 && gap.rows < 0
            if overlaps { return other }
        }
        return nil
    }

    // MARK: Costs

    /// The cost of each flaw that a picture can have.
    private enum Penalty {
        /// The factors of a box's distance from its target, in units of `spacing`, and of the
        /// square of that distance.
        static let drift = 2.0
        static let squaredDrift = 3.0
        /// Two boxes side by side without a space, whose labels would read as one.
        static let noColumnBetween = 30.0
        static let oneColumnBetween = 3.0
        static let twoColumnsBetween = 1.0
        /// One box directly above another, or touching its corner.
        static let noRowBetween = 3.0
        static let linkThroughBox = 6.0
        static let crossingLinks = 1.0
        /// A link between boxes that are so close that it cannot be seen, or hardly.
        static let hiddenLink = 5.0
        static let shortLink = 0.7
        /// The factor of the amount by which a link has turned from its direction in the layout.
        static let turnedLink = 3.0
        /// A link that should be level or upright, and so be drawn as a solid line, but is not.
        static let slantedLink = 0.5
    }

    /// The cost of the whole picture. A flaw counts once for each node whose cost includes it.
    private var totalCost: Double { boxes.indices.reduce(0) { $0 + cost(of: $1) } }

    /// Returns the sum of the costs that depend on the place of `node`. To save time, it may stop
    /// adding once the sum has reached `limit`.
    private func cost(of node: Int, limit: Double = .infinity) -> Double {
        let drift = (points[node] - targets[node]).length / spacing
        var cost = Penalty.drift * drift + Penalty.squaredDrift * drift * drift
        var regionOfLinks = Region(points[node])
        for other in neighbors[node] {
            cost += shapeCost(ofLinkFrom: node, to: other)
            regionOfLinks = regionOfLinks.including(points[other])
        }
        if cost >= limit { return cost }

        // Only the boxes and links near the node or its links can add to the cost.
        let nearby = regionOfLinks.widened(by: closeRange)
        addCostsOfOtherBoxes(in: nearby, for: node, to: &cost)
        if cost >= limit { return cost }

        addCostsOfOtherLinks(in: nearby, for: node, to: &cost)
        return cost
    }

    /// Adds the costs of the boxes that are too close to `node`, or lie on its links.
    @inline(__always)
    private func addCostsOfOtherBoxes(in region: Region, for node: Int, to cost: inout Double) {
        let box = boxes[node]
        let ownNeighbors = neighbors[node]
        for other in points.indices where region.meets(Region(points[other])) && other != node {
            let gap = box.gap(to: boxes[other])
            let sharesRow = gap.rows < 0
            if sharesRow && gap.columns < Self.ampleColumnGap {
                switch gap.columns {
                case 2: cost += Penalty.twoColumnsBetween
                case 1: cost += Penalty.oneColumnBetween
                default: cost += Penalty.noColumnBetween
                }
            }
            let touchesAboveOrBelow = gap.rows == 0 && gap.columns < 1
            if touchesAboveOrBelow { cost += Penalty.noRowBetween }

            for neighbor in ownNeighbors where neighbor != other {
                if boxes[other].isOnLink(from: box, to: boxes[neighbor]) {
                    cost += Penalty.linkThroughBox
                }
            }
        }
    }

    /// Adds the costs of the other nodes' links that run through the box of `node`, or cross its
    /// links.
    @inline(__always)
    private func addCostsOfOtherLinks(in region: Region, for node: Int, to cost: inout Double) {
        let box = boxes[node]
        let ownNeighbors = neighbors[node]
        for (first, second) in links where first != node && second != node {
            let a = points[first]
            let b = points[second]
            guard region.meets(Region(a).including(b)) else { continue }
            if box.isOnLink(from: boxes[first], to: boxes[second]) {
                cost += Penalty.linkThroughBox
            }
            for neighbor in ownNeighbors {
                if LayoutPoint.segmentsCross(a, b, points[node], points[neighbor]) {
                    cost += Penalty.crossingLinks
                }
            }
        }
    }

    /// Returns the cost of a link that is too short to see, has turned from the direction that it
    /// has between the targets, or is slanted although it should be level or upright.
    private func shapeCost(ofLinkFrom node: Int, to other: Int) -> Double {
        // A link is drawn in the free cells between its boxes.
        let gap = boxes[node].gap(to: boxes[other])
        let isHidden = gap.rows < 1 && gap.columns < 2
        let isShort = gap.rows < 2 && gap.columns < 4
        var cost = 0.0
        if isHidden {
            cost = Penalty.hiddenLink
        } else if isShort {
            cost = Penalty.shortLink
        }

        // `wanted` is the link as it runs between the targets. Its projection onto the actual link
        // has its full length if the two point the same way, and shrinks as the link turns.
        let link = points[node] - points[other]
        let wanted = targets[node] - targets[other]
        let projectedLength = link.dot(wanted) / max(1, link.length)
        let lostLength = wanted.length - projectedLength
        // The cost is in proportion to the share of the length that is lost. A link that should be
        // shorter than `spacing` is measured against that, so its direction matters less.
        cost += Penalty.turnedLink * lostLength / max(wanted.length, spacing)

        // A link should be exactly level or upright if it is nearly so between the targets.
        let maxSlope = 0.1
        let failsToBeLevel = abs(wanted.y) < maxSlope * abs(wanted.x) && link.y != 0
        let failsToBeUpright = abs(wanted.x) < maxSlope * abs(wanted.y) && link.x != 0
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
