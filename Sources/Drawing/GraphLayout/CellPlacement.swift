/// The first placement of the nodes' boxes in an area of terminal cells, which ignores the links.
///
/// `targets(for:)` finds the centre that each box should have, in the units of `CellBox.point`.
/// `boxes(near:)` then puts the boxes near these targets, without overlaps.
struct CellPlacement {
    /// Entry i is the size of the box of node i.
    let sizes: [CellBox.Size]
    let area: CellBox.Size

    static let noGap = CellBox.Size(columns: 0, rows: 0)

    /// The gaps between boxes to try, widest first. A gap is tried only if the boxes and their gaps
    /// need no more than `maxOccupancy` of the area.
    private static let preferredGaps: [(gap: CellBox.Size, maxOccupancy: Double)] = [
        (CellBox.Size(columns: 2, rows: 1), 0.5),
        (CellBox.Size(columns: 1, rows: 1), 0.6),
        (CellBox.Size(columns: 1, rows: 0), 0.75),
    ]

    private var greatestHeight: Int { sizes.reduce(1) { max($0, $1.rows) } }

    /// Returns the share of the area that the boxes need, each with `gap` to its right and below
    /// it. The area grows by one gap too, because no gap is needed at its right and lower edges.
    func occupancy(gap: CellBox.Size) -> Double {
        let needed: Int = sizes.reduce(0) { $0 + ($1.columns + gap.columns) * ($1.rows + gap.rows) }
        let available = (area.columns + gap.columns) * (area.rows + gap.rows)
        return Double(needed) / Double(max(1, available))
    }

    /// Returns boxes near their targets, with the first of the `preferredGaps` that works, or else
    /// packed tightly. Returns nil if no way to fit them is found.
    func boxes(near targets: [LayoutPoint]) -> [CellBox]? {
        for (gap, maxOccupancy) in Self.preferredGaps where occupancy(gap: gap) <= maxOccupancy {
            if let boxes = nearestFreeBoxes(to: targets, gap: gap) { return boxes }
        }

        // The area is crowded, so pack the boxes into rows, which keeps only the rough order
        // of the targets.
        if let boxes = boxesInRows(near: targets, columnGap: 1) { return boxes }
        if let boxes = boxesInRows(near: targets, columnGap: 0) { return boxes }

        // Rows waste the cells at their ends and below low boxes, which single boxes may still use.
        return nearestFreeBoxes(to: targets, gap: Self.noGap)
    }

    /// Gives each box the free place nearest to its target, from the middle of the picture out.
    /// Returns nil if some box finds no place.
    private func nearestFreeBoxes(to targets: [LayoutPoint], gap: CellBox.Size) -> [CellBox]? {
        var grid = OccupancyGrid(area: area, gap: gap)
        var boxes = sizes.map { CellBox(column: 0, row: 0, size: $0) }
        let middle = targets.centroid
        for node in sortedIndices(by: targets.map { ($0 - middle).length }) {
            let cornerToCenter = CellBox(column: 0, row: 0, size: sizes[node]).point
            let corner = targets[node] - cornerToCenter
            guard let box = grid.nearestFreeBox(of: sizes[node], toCorner: corner) else {
                return nil
            }
            grid.occupy(box)
            boxes[node] = box
        }
        return boxes
    }

    /// Fills rows from top to bottom, each from left to right, like words on a page. Returns nil
    /// if the rows do not fit.
    private func boxesInRows(near targets: [LayoutPoint], columnGap: Int) -> [CellBox]? {
        // The nodes whose targets are nearest the top come first.
        var rows: [[Int]] = []
        var usedColumns = 0
        for node in sortedIndices(by: targets.map(\.y)) {
            if rows.isEmpty || usedColumns + sizes[node].columns > area.columns {
                rows.append([])
                usedColumns = 0
            }
            rows[rows.count - 1].append(node)
            usedColumns += sizes[node].columns + columnGap
        }
        guard rows.count * greatestHeight <= area.rows else { return nil }

        // Spread the rows evenly over the height of the area.
        var boxes = sizes.map { CellBox(column: 0, row: 0, size: $0) }
        for (index, nodes) in rows.enumerated() {
            let leftToRight = sortedIndices(by: nodes.map { targets[$0].x }).map { nodes[$0] }
            var column = 0
            for node in leftToRight {
                boxes[node].column = column
                boxes[node].row = index * area.rows / rows.count
                column += sizes[node].columns + columnGap
            }
        }
        return boxes
    }

    // MARK: Targets

    // The targets are a layout's points, scaled to the area. Their boxes may still overlap.
    //
    // Scaling alone would leave a dense spot dense. So each coordinate is blended with its rank,
    // its position in sorted order. That spreads the nodes, but keeps their order on both axes:
    //
    //     blend 0, the coordinates:   a b c               d
    //     blend 1, the ranks:         a      b     c      d

    /// The largest number of boxes for which blends are compared, which takes quadratic time. More
    /// boxes are placed by rank alone.
    private static let maxComparedCount = 2_000

    /// The number of equal steps from blend 0 to blend 1.
    private static let blendStepCount = 5

    /// The cost of the distortion at blend 1, on the scale of `crowding(at:)`. A higher cost keeps
    /// the picture closer to the layout, and leaves it more crowded.
    private static let distortionCost = 0.3

    /// The most by which one axis may be stretched more than the other: 1.5 times at blend 0,
    /// growing to 4.5 times at blend 1.
    private static func stretchLimit(at blend: Double) -> Double { 1.5 + 3 * blend }

    /// The ratio of the sides up to which a layout counts as a vertical or horizontal line.
    private static let maxLineThickness = 0.01

    /// The difference, as a share of the layout's extent, up to which coordinates share a rank.
    private static let rankTolerance = 0.002

    /// Returns the targets for a layout, at which the boxes may still overlap. It tries several
    /// blends, and takes the one with the least sum of crowding and distortion.
    func targets(for points: [LayoutPoint]) -> [LayoutPoint] {
        // Bring the coordinates into 0...1, with y growing downwards as rows do. A layout that is
        // nearly a line is centred across that line, so that its tiny deviations are not magnified.
        let (origin, size) = points.bounds
        let isVerticalLine = size.x <= Self.maxLineThickness * size.y
        let isHorizontalLine = size.y <= Self.maxLineThickness * size.x
        let xs: [Double] = points.map { isVerticalLine ? 0.5 : ($0.x - origin.x) / size.x }
        let ys: [Double] = points.map { isHorizontalLine ? 0.5 : 1 - ($0.y - origin.y) / size.y }
        let xRanks = Self.ranks(of: xs)
        let yRanks = Self.ranks(of: ys)

        let room = roomForCenters
        let middle = middleOfArea

        func blendedTargets(_ blend: Double) -> [LayoutPoint] {
            let scaled = Self.scaledSize(
                of: size, in: room, stretchLimit: Self.stretchLimit(at: blend))
            return points.indices.map { node in
                // The blended coordinates, shifted from 0...1 to -0.5...0.5.
                let x: Double = xs[node] + blend * (xRanks[node] - xs[node]) - 0.5
                let y: Double = ys[node] + blend * (yRanks[node] - ys[node]) - 0.5
                return middle + LayoutPoint(x: x * scaled.x, y: y * scaled.y)
            }
        }
        guard sizes.count <= Self.maxComparedCount else { return blendedTargets(1) }

        var leastCost = Double.infinity
        var bestTargets = points  // A placeholder until the first blend replaces it.
        for step in 0...Self.blendStepCount {
            let blend = Double(step) / Double(Self.blendStepCount)
            let targets = blendedTargets(blend)
            let distortion = Self.distortionCost * blend * blend
            let cost = crowding(at: targets) + distortion
            if cost < leastCost {
                leastCost = cost
                bestTargets = targets
            }
        }
        return bestTargets
    }

    /// Returns the width and height to which a layout of `size` is scaled in `room`. An axis with
    /// room to spare is stretched to fill it, but at most by the factor `stretchLimit`.
    ///
    /// For example, a square in a room of 100 × 20 fits as 20 × 20, and with a limit of 1.5 it
    /// becomes 30 × 20.
    private static func scaledSize(
        of size: LayoutPoint, in room: LayoutPoint, stretchLimit: Double
    ) -> LayoutPoint {
        // The largest scale at which the layout fits with its proportions unchanged.
        let fittingScale = min(
            room.x / max(size.x, .leastDivisor), room.y / max(size.y, .leastDivisor))
        let maxScale = fittingScale * stretchLimit
        return LayoutPoint(x: min(room.x, size.x * maxScale), y: min(room.y, size.y * maxScale))
    }

    /// The middle of the area, nudged up and to the left. The nudge decides the tie for a target
    /// that would otherwise lie exactly between two cells.
    private var middleOfArea: LayoutPoint {
        let middleColumn = area.columns / 2
        // A row counts as 2, so the rows lie at y = 0 to 2 (rows - 1). This is halfway.
        let middleY = area.rows - 1
        let nudge = 0.01
        return LayoutPoint(x: Double(middleColumn) - nudge, y: Double(middleY) - nudge)
    }

    /// The width and height over which the centres may spread: the area less the size of one box,
    /// because half a box sticks out beyond the outermost centres on each side. That box has the
    /// greatest height, and the upper quartile of the widths, so that a few wide boxes among many
    /// do not count.
    private var roomForCenters: LayoutPoint {
        let widths = sizes.map { Double($0.columns) }
        let width = widths[sortedIndices(by: widths)[widths.count * 3 / 4]]
        let height = Double(greatestHeight)
        return LayoutPoint(x: Double(area.columns) - width, y: 2 * (Double(area.rows) - height))
    }

    /// Returns the rank of each value, from 0 to 1. Nearly equal values share their mean rank.
    private static func ranks(of values: [Double]) -> [Double] {
        let order = sortedIndices(by: values)
        var ranks = [Double](repeating: 0, count: values.count)

        // `order[start..<end]` is a run of nearly equal values.
        var start = 0
        for end in 1...order.count {
            let endsRun =
                end == order.count || values[order[end]] - values[order[start]] > rankTolerance
            guard endsRun else { continue }
            // The mean of the positions in the run, plus a half that the scaling below removes.
            let rank = Double(start + end) / 2
            for node in order[start..<end] { ranks[node] = rank }
            start = end
        }

        // Scale the ranks to 0...1. If all are equal, they go in the middle.
        let lowest = ranks[order[0]]
        let highest = ranks[order[order.count - 1]]
        return ranks.map { highest > lowest ? ($0 - lowest) / (highest - lowest) : 0.5 }
    }

    /// Returns the mean overlap of a box with the other boxes, if each is centred on its target.
    /// Two boxes in the same place overlap by 1, and the overlap falls to 0 at a gap of three
    /// columns or one row.
    private func crowding(at targets: [LayoutPoint]) -> Double {
        let columnGap = 3.0
        let rowGap = 1.0
        var sum = 0.0
        for node in targets.indices {
            for other in 0..<node {
                let offset = targets[node] - targets[other]
                // The distances between the centres at which the overlap ends: half of each box,
                // plus the gap. In y, a row counts as 2.
                let clearX = Double(sizes[node].columns + sizes[other].columns) / 2 + columnGap
                let clearRows = Double(sizes[node].rows + sizes[other].rows) / 2 + rowGap
                let clearY = 2 * clearRows
                if abs(offset.x) >= clearX || abs(offset.y) >= clearY { continue }
                sum += (1 - abs(offset.x) / clearX) * (1 - abs(offset.y) / clearY)
            }
        }
        // Each overlap counts for both of its boxes.
        return 2 * sum / Double(targets.count)
    }
}

/// The cells of an area that boxes have taken. Each box also takes `gap` to its right and below it,
/// so the grid is larger than the area by one gap.
private struct OccupancyGrid {
    private let area: CellBox.Size
    private let gap: CellBox.Size
    private let columnCount: Int
    /// An entry for each cell, row by row.
    private var isTaken: [Bool]

    init(area: CellBox.Size, gap: CellBox.Size) {
        self.area = area
        self.gap = gap
        columnCount = area.columns + gap.columns
        isTaken = [Bool](repeating: false, count: columnCount * (area.rows + gap.rows))
    }

    /// Returns the free box whose upper left corner is nearest to `corner`; nil if none is free.
    /// `corner` is in the units of `CellBox.point`. `size` must not exceed the area.
    func nearestFreeBox(of size: CellBox.Size, toCorner corner: LayoutPoint) -> CellBox? {
        let width = size.columns + gap.columns
        let height = size.rows + gap.rows
        var nearest: CellBox?
        var leastDistance = Double.infinity

        // Try the nearest rows first, and skip those that are too far away to hold a better place.
        let rowDistances = (0...area.rows - size.rows).map { abs(Double(2 * $0) - corner.y) }
        for row in sortedIndices(by: rowDistances) where rowDistances[row] < leastDistance {
            // Scan from left to right. `freeCount` is the number of adjacent columns, ending with
            // `lastColumn`, that are free in all rows that the box and its gap would cover.
            var freeCount = 0
            for lastColumn in 0..<columnCount {
                let isFree = (row..<row + height).allSatisfy {
                    !isTaken[$0 * columnCount + lastColumn]
                }
                freeCount = isFree ? freeCount + 1 : 0
                guard freeCount >= width else { continue }

                let column = lastColumn + 1 - width
                let offset = LayoutPoint(x: Double(column) - corner.x, y: rowDistances[row])
                let distance = offset.length
                if distance < leastDistance {
                    leastDistance = distance
                    nearest = CellBox(column: column, row: row, size: size)
                }
            }
        }
        return nearest
    }

    mutating func occupy(_ box: CellBox) {
        let width = box.size.columns + gap.columns
        let height = box.size.rows + gap.rows
        for row in box.row..<box.row + height {
            for column in box.column..<box.column + width {
                isTaken[row * columnCount + column] = true
            }
        }
    }
}
