/// Improves boxes that do not overlap by simulated annealing, within a bounded amount of work.
struct CellAnnealing {
    private(set) var boxes: [CellBox]
    /// Entry i is the centre of box i, which the inner loops would otherwise compute each time.
    private var points: [LayoutPoint]
    private let targets: [LayoutPoint]
    private let area: CellBox.Size
    private let neighbors: [[Int]]
    private let links: [(Int, Int)]
    /// The distance between neighbouring boxes if they were spread evenly.
    private let spacing: Double
    /// The distance between centres from which two boxes have no effect on each other.
    private let margin: LayoutPoint
    private var random = LayoutRandom()

    init(_ graph: LayoutGraph, boxes: [CellBox], targets: [LayoutPoint], area: CellBox.Size) {
        (self.boxes, self.targets, self.area) = (boxes, targets, area)
        (neighbors, links) = (graph.neighbors, graph.links)
        points = boxes.map(\.point)
        margin = LayoutPoint(
            x: Double(boxes.reduce(0) { max($0, $1.size.columns) } + 3),
            y: Double(2 * boxes.reduce(0) { max($0, $1.size.rows) } + 2))
        spacing = (Double(2 * area.columns * area.rows) / Double(boxes.count)).squareRoot()
    }

    mutating func run() {
        // Long links pass many boxes and links, which all have to be tested.
        let length: Double = links.reduce(0) { $0 + (points[$1.0] - points[$1.1]).length }
        let tests = boxes.count + Int(30 * length / Double(area.columns + 2 * area.rows))
        let sweepCount = min(240, 12_000_000 / (tests * (boxes.count + links.count)))
        let sweeps = 0..<sweepCount
        let start = (boxes: boxes, cost: sweeps.isEmpty ? 0 : totalCost)
        for sweep in sweeps {
            // The last quarter only descends, as does a short run.
            let heat = sweepCount < 40 ? 0 : max(0, 1 - Double(sweep) / (0.75 * Double(sweepCount)))
            for node in boxes.indices {
                var current = cost(of: node)
                for _ in 0..<3 { attempt(node, current: &current, temperature: 2 * heat * heat) }
            }
        }
        if !sweeps.isEmpty && totalCost > start.cost { boxes = start.boxes }
    }

    private var totalCost: Double { boxes.indices.reduce(0) { $0 + cost(of: $1) } }

    /// Tries another place for `node`, whose cost is `current`. A box that is in the way gets the
    /// old place.
    private mutating func attempt(_ node: Int, current: inout Double, temperature: Double) {
        let old = boxes[node]
        let reach = random.next(below: 3) == 0 ? 2 + Int(spacing / 2) : 1
        var point = old.point
        if random.next(below: 10) == 0 { point = targets[node] }
        point.x += Double(random.next(below: 4 * reach + 1) - 2 * reach)
        point.y += Double(2 * (random.next(below: 2 * reach + 1) - reach))
        let new = box(old.size, at: point)
        guard new != old else { return }
        let allowance = temperature * random.fraction()
        guard let other = obstacle(to: new, of: node) else {
            place(node, new)
            let cost = cost(of: node, limit: current + allowance)
            if cost < current + allowance { current = cost } else { place(node, old) }
            return
        }
        let displaced = boxes[other]
        let before = current + cost(of: other)
        place(node, box(old.size, at: displaced.point))
        place(other, box(displaced.size, at: old.point))
        if obstacle(to: boxes[node], of: node) == nil, obstacle(to: boxes[other], of: other) == nil,
            case let own = cost(of: node, limit: before),
            own + cost(of: other, limit: before - own) < before
        {
            current = own
        } else {
            place(node, old)
            place(other, displaced)
        }
    }

    private mutating func place(_ node: Int, _ box: CellBox) {
        (boxes[node], points[node]) = (box, box.point)
    }

    /// Returns the box within the area whose centre is nearest to `point`.
    private func box(_ size: CellBox.Size, at point: LayoutPoint) -> CellBox {
        let column = Int(point.x + 0.5) - size.columns / 2
        let row = Int(point.y / 2 + 0.5) - size.rows / 2
        return CellBox(
            column: max(0, min(column, area.columns - size.columns)),
            row: max(0, min(row, area.rows - size.rows)), size: size)
    }

    private func obstacle(to box: CellBox, of node: Int) -> Int? {
        let region = Region(box.point).widened(by: margin)
        for other in points.indices where region.meets(Region(points[other])) && other != node {
            let gap = box.gap(to: boxes[other])
            if gap.columns < 0 && gap.rows < 0 { return other }
        }
        return nil
    }

    /// Returns the costs that depend on the place of `node`, or any number from `limit` on.
    private func cost(of node: Int, limit: Double = .infinity) -> Double {
        let box = boxes[node]
        let drift = (box.point - targets[node]).length / spacing
        var cost = 2 * drift + 3 * drift * drift
        var region = Region(points[node])
        for other in neighbors[node] {
            cost += shapeCost(node, other)
            region = region.including(points[other])
        }
        if cost >= limit { return cost }
        region = region.widened(by: margin)
        let ends = neighbors[node]
        for third in points.indices where region.meets(Region(points[third])) && third != node {
            let gap = box.gap(to: boxes[third])
            // Two labels without a space between them would read as one.
            if gap.rows < 0 && gap.columns < 3 {
                cost += gap.columns < 1 ? 30 : gap.columns < 2 ? 3 : 1
            }
            if gap.rows == 0 && gap.columns < 1 { cost += 3 }
            for end in ends where end != third && boxes[third].isOnLink(from: box, to: boxes[end]) {
                cost += 6
            }
        }
        if cost >= limit { return cost }
        for (first, second) in links where first != node && second != node {
            let (a, b) = (points[first], points[second])
            guard region.meets(Region(a).including(b)) else { continue }
            if box.isOnLink(from: boxes[first], to: boxes[second]) { cost += 6 }
            for end in ends where LayoutPoint.cross(a, b, points[node], points[end]) { cost += 1 }
        }
        return cost
    }

    /// Returns the cost of a link that is too short to see, or has turned from its direction.
    private func shapeCost(_ node: Int, _ other: Int) -> Double {
        let gap = boxes[node].gap(to: boxes[other])
        var cost: Double =
            gap.rows < 1 && gap.columns < 2 ? 5 : gap.rows < 2 && gap.columns < 4 ? 0.7 : 0
        let (link, wanted) = (
            boxes[node].point - boxes[other].point, targets[node] - targets[other]
        )
        let product: Double = link.x * wanted.x + link.y * wanted.y
        cost += 3 * (wanted.length - product / max(1, link.length)) / max(wanted.length, spacing)
        // Level and upright links are drawn as solid lines.
        let isLevel = abs(wanted.y) < 0.1 * abs(wanted.x) && link.y != 0
        let isUpright = abs(wanted.x) < 0.1 * abs(wanted.y) && link.x != 0
        return isLevel || isUpright ? cost + 0.5 : cost
    }
}

/// A rectangle, for rejecting distant boxes and links quickly.
private struct Region {
    private var low: LayoutPoint
    private var high: LayoutPoint

    init(_ point: LayoutPoint) { (low, high) = (point, point) }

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
