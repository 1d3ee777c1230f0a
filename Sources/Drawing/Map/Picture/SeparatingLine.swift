import Engine

/// A line of horizontal and vertical pieces that has some nodes on one side, and all others on the
/// other. It runs from top to bottom or from left to right, and never turns back. `CutWall` draws
/// it between the sides of a partition.
///
/// Dynamic programming finds the cheapest line, row by row, in O(cells). Crossings of intact links
/// (those within a side) cost most, then corners, then other crossings, then closeness to nodes.
/// Where the sides touch, the line passes behind a node.
///
/// The search knows only lines that run downwards, so it is tried in four `Orientation`s: with
/// either side on the left, and with rows and columns exchanged or not.
struct SeparatingLine {
    /// The ends, which lie outside the picture, and the corners between them.
    let path: [Point]
    /// True if the sides leave room for the line everywhere.
    let isClear: Bool
    private let cost: Int

    var cornerCount: Int { path.count - 2 }

    private static let intactCrossingCost = 400
    private static let cornerCost = 150
    private static let behindNodeCost = cornerCost
    private static let crossingCost = 40
    private static let closenessCost = 6
    /// With more corners, the line would be a maze.
    private static let maxCornerCount = 12
    private static let unreachable = Int.max / 2

    /// The picture, turned so that the line runs down, with the first side on its left.
    private struct Orientation {
        let plan: LinkPlan
        /// True if the rows here are the columns of the real picture, and the other way round.
        let isTransposed: Bool
        /// Entry i has the first and the last column that the line may take in row i. The columns
        /// right outside the picture are allowed.
        private(set) var gaps: [(first: Int, last: Int)] = []
        /// False if the line has to pass behind a node in some row.
        private(set) var isClear = true
        let columns: Int
        /// The cells of the links within a side, in the real picture.
        private let intactCells: Set<Point>

        init(_ plan: LinkPlan, isLeft: [Bool], isTransposed: Bool) {
            func turned(_ area: Rect) -> Rect {
                isTransposed
                    ? Rect(
                        column: area.row, row: area.column, columns: area.rows, rows: area.columns)
                    : area
            }
            let bounds = turned(plan.input.bounds)
            self.plan = plan
            self.isTransposed = isTransposed
            columns = bounds.columns
            intactCells = plan.cellsOfLinks(within: isLeft)

            // In each row, the line must be right of all left nodes, and left of all others.
            gaps = Array(repeating: (-1, columns), count: bounds.rows)
            for (box, isLeft) in zip(plan.input.boxes.map(turned), isLeft) {
                for row in box.rowRange.clamped(to: gaps.indices) {
                    if isLeft {
                        gaps[row].first = max(gaps[row].first, box.endColumn)
                    } else {
                        gaps[row].last = min(gaps[row].last, box.column - 1)
                    }
                }
            }

            // The outermost nodes of the sides are adjacent, or share a cell. Widen the gap by a
            // cell on each side, so that the line can pass behind one of them.
            for (row, gap) in gaps.enumerated() where (1...2).contains(gap.first - gap.last) {
                // While nodes move to a new layout, they may overhang the picture.
                gaps[row] = (max(-1, gap.first - 1), min(columns, gap.last + 1))
                isClear = false
            }
        }

        /// Returns the cell of the real picture.
        func cell(_ column: Int, _ row: Int) -> Point {
            isTransposed ? Point(column: row, row: column) : Point(column: column, row: row)
        }

        /// Returns the cost of leading the line through a cell.
        func cost(_ column: Int, _ row: Int) -> Int {
            // Outside the picture, the line cannot be seen.
            guard (0..<columns).contains(column) else { return 0 }
            let here = cell(column, row)
            if isCovered(here) { return behindNodeCost }
            // Links that come and go must not move the line.
            if plan.router.strokes[here] != nil, !plan.input.isVolatile {
                return intactCells.contains(here) ? intactCrossingCost : crossingCost
            }

            let touchesNode = isCovered(cell(column, row - 1)) || isCovered(cell(column, row + 1))
            let distance = touchesNode ? 0 : min(column - gaps[row].first, gaps[row].last - column)
            return 1 + closenessCost / (1 + distance)
        }

        /// True if a node or a label covers a cell of the real picture.
        private func isCovered(_ cell: Point) -> Bool { plan.router.owners[cell] >= 0 }
    }

    /// Finds the line that parts each node i with `isInside[i]` from the rest; nil if there is
    /// none.
    init?(around isInside: [Bool], in plan: LinkPlan) {
        let lines = [isInside, isInside.map(!)].flatMap { isLeft in
            [false, true].compactMap { Self(Orientation(plan, isLeft: isLeft, isTransposed: $0)) }
        }
        let simple = lines.filter { $0.cornerCount <= Self.maxCornerCount }
        let clear = simple.filter(\.isClear)
        guard let best = (clear.isEmpty ? simple : clear).min(by: { $0.cost < $1.cost }) else {
            return nil
        }
        self = best
    }

    /// Finds the cheapest line from the top to the bottom; nil if some row has no gap.
    private init?(_ picture: Orientation) {
        guard picture.gaps.allSatisfy({ $0.first <= $0.last }) else { return nil }

        // Go down row by row. Arrays over the columns begin with column -1, so column c has the
        // index c + 1. `entries[row][c + 1]` is where the best line to c enters that row.
        var costs = [Int](repeating: 0, count: picture.columns + 2)
        let entries = picture.gaps.indices.map { Self.cross($0, of: picture, costs: &costs) }
        guard let cost = costs.min(), cost < Self.unreachable, let end = costs.firstIndex(of: cost)
        else { return nil }

        // Trace the line back from the bottom. It has two corners wherever it moves sideways.
        var column = end - 1
        var path = [picture.cell(column, entries.count)]
        for row in entries.indices.reversed() where entries[row][column + 1] != column {
            path.append(picture.cell(column, row))
            column = entries[row][column + 1]
            path.append(picture.cell(column, row))
        }
        self.path = path + [picture.cell(column, -1)]
        self.cost = cost
        isClear = picture.isClear
    }

    /// Turns the `costs` of entering `row` at each column into those of leaving it there. Returns
    /// the best column of entry for each.
    private static func cross(_ row: Int, of picture: Orientation, costs: inout [Int]) -> [Int] {
        let gap = Array(picture.gaps[row].first...picture.gaps[row].last)
        let steps = gap.map { (column: $0, cost: picture.cost($0, row)) }

        // The line may pass straight down.
        var exits = [Int](repeating: unreachable, count: costs.count)
        var entries = Array(-1...picture.columns)
        for step in steps { exits[step.column + 1] = costs[step.column + 1] + step.cost }

        // Or it may turn, run to the right or the left, and turn down again. `sideways` is the
        // cheapest such run that gets to the present column.
        for sweep in [steps, steps.reversed()] {
            var sideways = (entry: 0, cost: unreachable)
            for step in sweep {
                let turning = costs[step.column + 1] + 2 * cornerCost
                if turning < sideways.cost { sideways = (step.column, turning) }
                sideways.cost += step.cost
                guard sideways.cost < exits[step.column + 1] else { continue }
                exits[step.column + 1] = sideways.cost
                entries[step.column + 1] = sideways.entry
            }
        }
        costs = exits
        return entries
    }
}

extension LinkPlan {
    /// Returns the cells of the links whose ends are on the same side. Node i is on `sides[i]`.
    func cellsOfLinks(within sides: [some Equatable]) -> Set<Point> {
        let inner = links.filter {
            max($0.source, $0.destination).index < sides.count
                && sides[$0.source.index] == sides[$0.destination.index]
        }
        return Set(inner.flatMap { $0.route.steps.map(\.cell) })
    }
}
