/// The first step in fitting a layout into a terminal: scaling its points to the area. The results
/// are the targets, the centres that the nodes' boxes should have. They may still overlap.
///
/// Scaling alone would leave a dense spot dense. So each coordinate is blended with its rank, which
/// spreads the nodes but keeps their order from left to right and from top to bottom:
///
///     blend 0, the coordinates:   a b c               d
///     blend 1, the ranks:         a      b     c      d
extension CellPlacement {
    /// The largest number of boxes for which blends are compared, which takes quadratic time. More
    /// boxes are placed by rank alone.
    private static let maxComparedCount = 2_000

    /// The number of equal steps from blend 0 to blend 1.
    private static let blendStepCount = 5

    /// Returns the targets, in the units of `CellBox.point`. They are blended with the ranks only
    /// as far as that relieves crowding.
    func targets(for points: [LayoutPoint]) -> [LayoutPoint] {
        // Bring the coordinates into 0...1, with y growing downwards as rows do. A nearly straight
        // line stays straight.
        let (origin, size) = points.bounds
        let isVerticalLine = size.x <= 0.01 * size.y
        let isHorizontalLine = size.y <= 0.01 * size.x
        let xs: [Double] = points.map { isVerticalLine ? 0.5 : ($0.x - origin.x) / size.x }
        let ys: [Double] = points.map { isHorizontalLine ? 0.5 : 1 - ($0.y - origin.y) / size.y }
        let xRanks = Self.ranks(of: xs)
        let yRanks = Self.ranks(of: ys)

        let room = roomForCenters
        let undistortedScale = min(room.x / max(size.x, 1e-100), room.y / max(size.y, 1e-100))
        let middle = LayoutPoint(
            x: Double(area.columns / 2) - 0.01, y: Double(area.rows - 1) - 0.01)

        func blendedTargets(_ blend: Double) -> [LayoutPoint] {
            // An axis with room to spare is stretched: up to 1.5 times at blend 0, and 4.5 at 1.
            let maxScale = undistortedScale * (1.5 + 3 * blend)
            let extent = LayoutPoint(
                x: min(room.x, size.x * maxScale), y: min(room.y, size.y * maxScale))
            return points.indices.map { node in
                let x: Double = xs[node] + blend * (xRanks[node] - xs[node]) - 0.5
                let y: Double = ys[node] + blend * (yRanks[node] - ys[node]) - 0.5
                return middle + LayoutPoint(x: x * extent.x, y: y * extent.y)
            }
        }
        guard sizes.count <= Self.maxComparedCount else { return blendedTargets(1) }

        var best = (cost: Double.infinity, targets: points)
        for step in 0...Self.blendStepCount {
            let blend = Double(step) / Double(Self.blendStepCount)
            let targets = blendedTargets(blend)
            let distortion = 0.3 * blend * blend
            let cost = crowding(at: targets) + distortion
            if cost < best.cost { best = (cost, targets) }
        }
        return best.targets
    }

    /// The width and height over which the centres may spread: the area less the size of one box.
    /// That box has the upper quartile of the widths, and the greatest height.
    private var roomForCenters: LayoutPoint {
        let widths = sizes.map { Double($0.columns) }
        let width = widths[sortedIndices(by: widths)[widths.count * 3 / 4]]
        let height = Double(greatestHeight)
        return LayoutPoint(x: Double(area.columns) - width, y: 2 * (Double(area.rows) - height))
    }

    /// Returns the rank of each value, from 0 to 1. Nearly equal values share their mean rank.
    private static func ranks(of values: [Double]) -> [Double] {
        let order = sortedIndices(by: values)
        var ranks = values

        // `order[start..<end]` is a run of nearly equal values.
        var start = 0
        for end in 1...order.count {
            let endsRun = end == order.count || values[order[end]] - values[order[start]] > 0.002
            guard endsRun else { continue }
            let rank = Double(start + end) / 2
            for node in order[start..<end] { ranks[node] = rank }
            start = end
        }

        let lowest = ranks[order[0]]
        let highest = ranks[order[order.count - 1]]
        return ranks.map { highest > lowest ? ($0 - lowest) / (highest - lowest) : 0.5 }
    }

    /// Returns the mean overlap of a box with the other boxes, if each is centred on its target.
    /// Two boxes in the same place overlap by 1, and the overlap falls to 0 at a gap of three
    /// columns or one row.
    private func crowding(at targets: [LayoutPoint]) -> Double {
        var sum = 0.0
        for node in targets.indices {
            for other in 0..<node {
                let offset = targets[node] - targets[other]
                // The distances between the centres at which the overlap ends. A row counts as 2.
                let clearX = Double(sizes[node].columns + sizes[other].columns) / 2 + 3
                let clearY = Double(sizes[node].rows + sizes[other].rows) + 2
                if abs(offset.x) >= clearX || abs(offset.y) >= clearY { continue }
                sum += (1 - abs(offset.x) / clearX) * (1 - abs(offset.y) / clearY)
            }
        }
        // Each overlap counts for both of its boxes.
        return 2 * sum / Double(targets.count)
    }
}
