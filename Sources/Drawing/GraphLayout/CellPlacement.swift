/// The first placement of the nodes' boxes in an area of terminal cells, which ignores the links.
///
/// `LayoutGraph.boxes(at:sizes:in:)` first asks `targets(for:)` for the centre that each box should
/// have. `boxes(near:)` then puts the boxes near these targets, without overlaps. Targets are in
/// the units of `CellBox.point`, in which a column counts as 1 and a row as 2.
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

    /// The number of rows of the highest box.
    var greatestHeight: Int { sizes.reduce(1) { max($0, $1.rows) } }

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
        // Divide the nodes into rows. The nodes whose targets are nearest the top come first.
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
    /// `corner` is in the units of `CellBox.point`, in which a row counts as 2. `size` must not
    /// exceed the area.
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

    /// Marks the cells of `box` and of its gap as taken.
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
