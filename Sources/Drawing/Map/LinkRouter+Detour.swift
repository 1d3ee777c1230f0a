/// Orthogonal routing around boxes: an A* search over cells and headings, in which bends, crossings
/// and cells beside a box cost extra.
extension LinkRouter {
    private static let bendCost = 5
    private static let crossingCost = 6
    private static let overlapCost = 12

    /// Returns the cheapest line of horizontal and vertical pieces; nil if there is none, or if the
    /// search budget is spent. With `mayOverlap`, it may run along other lines.
    mutating func detour(from source: Int, to destination: Int, mayOverlap: Bool) -> LinkRoute? {
        guard searchBudget > 0 else { return nil }
        let (start, goal, columns) = (boxes[source], boxes[destination], bounds.columns)
        // A state is a cell and the heading with which the line enters it. One more is the goal.
        let goalState = 4 * columns * bounds.rows
        var costs = [Int32](repeating: .max, count: goalState + 1)
        var parents = [Int32](repeating: -1, count: goalState + 1)
        var queue = MinHeap()
        searchBudget -= goalState / 64
        func cell(of state: Int) -> Point {
            Point(column: state / 4 % columns, row: state / 4 / columns)
        }
        func estimate(_ state: Int) -> Int {
            guard state != goalState else { return 0 }
            let (from, to) = (cell(of: state), goal.nearest(to: cell(of: state)))
            return abs(to.column - from.column) + 2 * abs(to.row - from.row)
        }
        func reach(_ cell: Point, _ heading: Direction, cost: Int, from parent: Int) {
            let isGoal = owners[cell] == destination && parent >= 0
            guard isGoal || bounds.contains(cell) && owners[cell] < 0 else { return }
            let state =
                isGoal ? goalState : 4 * (cell.row * columns + cell.column) + heading.rawValue
            let total = cost + (isGoal ? goal.portCost(at: cell, heading) : 0)
            guard total < costs[state] else { return }
            (costs[state], parents[state]) = (Int32(total), Int32(parent))
            queue.insert((total + estimate(state)) << 32 | state)
        }
        for row in start.rowRange {
            for column in start.columnRange {
                let port = Point(column: column, row: row)
                for heading in Direction.all {
                    reach(
                        port.moved(heading), heading, cost: start.portCost(at: port, heading),
                        from: -1)
                }
            }
        }
        while let entry = queue.popMin() {
            let state = entry & 0xFFFF_FFFF
            if state == goalState { break }
            guard entry >> 32 == Int(costs[state]) + estimate(state) else { continue }
            searchBudget -= 1
            let (here, heading) = (cell(of: state), Direction.all[state % 4])
            for next in Direction.all where next != heading.opposite {
                guard let step = cost(at: here, heading, next, mayOverlap: mayOverlap) else {
                    continue
                }
                reach(here.moved(next), next, cost: Int(costs[state]) + step, from: state)
            }
        }
        var state = Int(parents[goalState])
        guard state >= 0 else { return nil }
        var path = [goal.nearest(to: cell(of: state))]
        while state >= 0 {
            path.append(cell(of: state))
            state = Int(parents[state])
        }
        path.append(start.nearest(to: path[path.count - 1]))
        return LinkRoute(orthogonal: path.reversed())
    }

    /// Returns the cost of entering a cell with one heading and leaving it with the next; nil if
    /// that is not allowed.
    private func cost(at cell: Point, _ heading: Direction, _ next: Direction, mayOverlap: Bool)
        -> Int?
    {
        var cost = (next.isHorizontal ? 1 : 2) + (heading == next ? 0 : Self.bendCost)
        let sides = heading.opposite.bit | next.bit
        for side in Direction.all where sides & side.bit == 0 && owners[cell.moved(side)] >= 0 {
            cost += closenessCost
        }
        // An arrowhead is easier to read after a straight piece.
        if heading != next && owners[cell.moved(next)] >= 0 { cost += Self.bendCost }
        if isReserved[cell] { cost += Self.crossingCost }
        guard let stroke = strokes[cell] else { return cost }
        // At a node, a crossing would look like a junction.
        if owners[cell.moved(next)] >= 0 || owners[cell.moved(heading.opposite)] >= 0 {
            cost += 4 * Self.crossingCost
        }
        guard case .box(let taken) = stroke, taken & sides != 0 || heading != next else {
            return cost + Self.crossingCost
        }
        return mayOverlap ? cost + Self.overlapCost : nil
    }
}

extension Rect {
    /// Returns the cost of attaching a line at a cell of the edge; the middle of a side is best.
    fileprivate func portCost(at cell: Point, _ heading: Direction) -> Int {
        let (across, down) = (abs(cell.column - middle.column), abs(cell.row - middle.row))
        let isCorner = rows > 2 && down == rows / 2 && across == columns / 2
        return (heading.isHorizontal ? 2 * down : across) + (isCorner ? 8 : 0)
    }
}

/// A binary heap of integers.
private struct MinHeap {
    private var items: [Int] = []

    mutating func insert(_ item: Int) {
        var index = items.count
        items.append(item)
        while index > 0 && items[(index - 1) / 2] > item {
            items[index] = items[(index - 1) / 2]
            index = (index - 1) / 2
        }
        items[index] = item
    }

    mutating func popMin() -> Int? {
        guard let last = items.popLast() else { return nil }
        guard let least = items.first else { return last }
        var (index, child) = (0, 1)
        while child < items.count {
            if child + 1 < items.count && items[child + 1] < items[child] { child += 1 }
            if items[child] >= last { break }
            items[index] = items[child]
            (index, child) = (child, 2 * child + 1)
        }
        items[index] = last
        return least
    }
}
