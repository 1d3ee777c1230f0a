extension LayoutGraph {
    /// Returns a box of the given size for each node, within `area` and without overlaps; nil if
    /// they do not fit. Sizes are at least one cell.
    ///
    /// The picture keeps the shape of `points`, but dense spots are spread out. Where there is
    /// room, boxes leave gaps for links, and keep off the links of other nodes.
    package func boxes(
        at points: [LayoutPoint], sizes: [CellBox.Size], in area: CellBox.Size
    ) -> [CellBox]? {
        precondition(
            points.count == nodeCount && sizes.count == nodeCount,
            "\(points.count) points and \(sizes.count) sizes for \(nodeCount) nodes")
        guard nodeCount > 0 else { return [] }
        let placement = CellPlacement(sizes: sizes, area: area)
        guard placement.load(gap: CellBox.Size(columns: 0, rows: 0)) <= 1,
            sizes.allSatisfy({ $0.columns <= area.columns && $0.rows <= area.rows })
        else { return nil }
        let targets = placement.targets(for: points)
        guard let boxes = placement.boxes(near: targets) else { return nil }
        var annealing = CellAnnealing(self, boxes: boxes, targets: targets, area: area)
        annealing.run()
        return annealing.boxes
    }
}

/// The first placement of boxes, which ignores the links.
private struct CellPlacement {
    let sizes: [CellBox.Size]
    let area: CellBox.Size

    /// Returns the share of the area that the boxes and their gaps need.
    func load(gap: CellBox.Size) -> Double {
        let cells: Int = sizes.reduce(0) { $0 + ($1.columns + gap.columns) * ($1.rows + gap.rows) }
        return Double(cells) / Double(max(1, (area.columns + gap.columns) * (area.rows + gap.rows)))
    }

    // MARK: Targets

    /// Returns the wanted centres, in the units of `CellBox.point`. Each coordinate is blended with
    /// its rank, which keeps the order from left to right and from top to bottom, as far as that
    /// relieves crowding.
    func targets(for points: [LayoutPoint]) -> [LayoutPoint] {
        let (origin, size) = points.bounds
        let widths = sizes.map { Double($0.columns) }
        let width = widths[ascending(widths)[widths.count * 3 / 4]]
        let height = Double(sizes.reduce(1) { max($0, $1.rows) })
        let room = LayoutPoint(x: Double(area.columns) - width, y: 2 * (Double(area.rows) - height))
        // A nearly straight line stays straight.
        let isFlat = (x: size.x <= 0.01 * size.y, y: size.y <= 0.01 * size.x)
        let xs: [Double] = points.map { isFlat.x ? 0.5 : ($0.x - origin.x) / size.x }
        let ys: [Double] = points.map { isFlat.y ? 0.5 : 1 - ($0.y - origin.y) / size.y }
        let (xRanks, yRanks) = (Self.ranks(of: xs), Self.ranks(of: ys))
        let scale = min(room.x / max(size.x, 1e-100), room.y / max(size.y, 1e-100))
        let middle = LayoutPoint(
            x: Double(area.columns / 2) - 0.01, y: Double(area.rows - 1) - 0.01)
        var best = (cost: Double.infinity, targets: points)
        for step in 0...(sizes.count > 2_000 ? 0 : 5) {
            let blend = sizes.count > 2_000 ? 1 : Double(step) / 5
            let stretch = scale * (1.5 + 3 * blend)
            let extent = LayoutPoint(
                x: min(room.x, size.x * stretch), y: min(room.y, size.y * stretch))
            let targets: [LayoutPoint] = points.indices.map { node in
                let x: Double = xs[node] + blend * (xRanks[node] - xs[node]) - 0.5
                let y: Double = ys[node] + blend * (yRanks[node] - ys[node]) - 0.5
                return middle + LayoutPoint(x: x * extent.x, y: y * extent.y)
            }
            if sizes.count > 2_000 { return targets }
            let cost = crowding(at: targets) + 0.3 * blend * blend
            if cost < best.cost { best = (cost, targets) }
        }
        return best.targets
    }

    /// Returns the rank of each value, from 0 to 1. Nearly equal values share their mean rank.
    private static func ranks(of values: [Double]) -> [Double] {
        let order = ascending(values)
        var (ranks, start) = (values, 0)
        for end in 1...order.count
        where end == order.count || values[order[end]] - values[order[start]] > 0.002 {
            let rank = Double(start + end) / 2
            for node in order[start..<end] { ranks[node] = rank }
            start = end
        }
        let (low, high) = (ranks[order[0]], ranks[order[order.count - 1]])
        return ranks.map { high > low ? ($0 - low) / (high - low) : 0.5 }
    }

    /// Returns the mean overlap of a box and its gaps with others, in boxes.
    private func crowding(at targets: [LayoutPoint]) -> Double {
        var sum = 0.0
        for node in targets.indices {
            for other in 0..<node {
                let offset = targets[node] - targets[other]
                let width = Double(sizes[node].columns + sizes[other].columns) / 2 + 3
                let height = Double(sizes[node].rows + sizes[other].rows) + 2
                if abs(offset.x) >= width || abs(offset.y) >= height { continue }
                sum += (1 - abs(offset.x) / width) * (1 - abs(offset.y) / height)
            }
        }
        return 2 * sum / Double(targets.count)
    }

    // MARK: Boxes

    /// Returns boxes with the widest gaps for which there is ample room.
    func boxes(near targets: [LayoutPoint]) -> [CellBox]? {
        for (columns, rows, limit) in [(2, 1, 0.5), (1, 1, 0.6), (1, 0, 0.75)] {
            let gap = CellBox.Size(columns: columns, rows: rows)
            if load(gap: gap) <= limit, let boxes = nearestFree(to: targets, gap: gap) {
                return boxes
            }
        }
        return inRows(near: targets, gap: 1) ?? inRows(near: targets, gap: 0)
            ?? nearestFree(to: targets, gap: CellBox.Size(columns: 0, rows: 0))
    }

    /// Gives each box the free place nearest to its target, from the middle of the picture out.
    private func nearestFree(to targets: [LayoutPoint], gap: CellBox.Size) -> [CellBox]? {
        let stride = area.columns + gap.columns
        var isTaken = [Bool](repeating: false, count: stride * (area.rows + gap.rows))
        var boxes = sizes.map { CellBox(column: 0, row: 0, size: $0) }
        let middle = targets.centroid
        for node in ascending(targets.map { ($0 - middle).length }) {
            let size = sizes[node]
            let (width, height) = (size.columns + gap.columns, size.rows + gap.rows)
            let offset = targets[node] - boxes[node].point
            var least = Double.infinity
            let rowDistances = (0...area.rows - size.rows).map { abs(Double(2 * $0) - offset.y) }
            for row in ascending(rowDistances) where rowDistances[row] < least {
                var freeCount = 0
                for end in 0..<stride {
                    let isFree = (row..<row + height).allSatisfy { !isTaken[$0 * stride + end] }
                    freeCount = isFree ? freeCount + 1 : 0
                    guard freeCount >= width else { continue }
                    let column = end + 1 - width
                    let distance = LayoutPoint(x: Double(column) - offset.x, y: rowDistances[row])
                        .length
                    if distance < least {
                        (least, boxes[node].column, boxes[node].row) = (distance, column, row)
                    }
                }
            }
            guard least < .infinity else { return nil }
            for row in boxes[node].row..<boxes[node].row + height {
                for column in 0..<width {
                    isTaken[row * stride + boxes[node].column + column] = true
                }
            }
        }
        return boxes
    }

    /// Fills rows from top to bottom, each from left to right, which wastes the least room.
    private func inRows(near targets: [LayoutPoint], gap: Int) -> [CellBox]? {
        let height = sizes.reduce(1) { max($0, $1.rows) }
        var (rows, used) = ([[Int]](), area.columns)
        for node in ascending(targets.map(\.y)) {
            if used + sizes[node].columns > area.columns {
                rows.append([])
                used = 0
            }
            rows[rows.count - 1].append(node)
            used += sizes[node].columns + gap
        }
        guard rows.count * height <= area.rows else { return nil }
        var boxes = sizes.map { CellBox(column: 0, row: 0, size: $0) }
        for (index, nodes) in rows.enumerated() {
            var column = 0
            for node in ascending(nodes.map { targets[$0].x }).map({ nodes[$0] }) {
                (boxes[node].column, boxes[node].row) = (column, index * area.rows / rows.count)
                column += sizes[node].columns + gap
            }
        }
        return boxes
    }
}
