/// Finds lines between boxes that pass behind no other box, and remembers the cells that they take.
/// A box is the area of a node, and is named by its index in `boxes`.
///
/// `LinkPlan` asks for one shape after another until one is free, and then calls `add`, which makes
/// the line an obstacle for later lines.
///
/// ```
/// straight     uTurn    elbow       curve          detour
/// n0 ─── n1    n0╮        n0          ⡠⠔⠒⠢⢄        ╭───────╮
///              n1╯     ╭──╯         n0  n1  n2    n0  n1  n2
///                      n1
/// ```
///
/// The first three shapes are in `LinkRouter+Orthogonal.swift`.
///
/// A bundle is a number for lines that may join, such as those from a parent to its children,
/// whose bundle is the parent's index.
struct LinkRouter {
    /// The entry in `owners` for a free cell.
    static let noOwner = -1
    /// The entry in `owners` for a cell of a label.
    private static let labelOwner = Int.max
    /// The entry in `bundles` for a cell without a line.
    private static let noBundle = -1
    /// The number of cells up to which a curve may run right beside other boxes.
    private static let longestShortCurve = 4

    let boxes: [Rect]
    let bounds: Rect
    let usesBraille: Bool
    /// The index of the box that covers a cell, or else `noOwner` or `labelOwner`.
    private(set) var owners: CellMap<Int>
    private(set) var strokes: CellMap<LinkRoute.Stroke?>
    /// The bundle of the first line through a cell, or else `noBundle`.
    private(set) var bundles: CellMap<Int>
    /// True for cells that a detour should avoid: the ends of lines.
    private var isLineEnd: CellMap<Bool>
    /// The number of states that the searches for detours may still visit. Once it is spent, no new
    /// search begins, which bounds the time for a large graph.
    private var searchBudget = 400_000
    /// The extra cost for a detour of passing a cell beside a box. A higher cost keeps it further
    /// from the nodes.
    private var closenessCost = 2

    init(boxes: [Rect], bounds: Rect, usesBraille: Bool) {
        self.boxes = boxes
        self.bounds = bounds
        self.usesBraille = usesBraille
        owners = CellMap(Self.noOwner, columns: bounds.columns, rows: bounds.rows)
        bundles = CellMap(Self.noBundle, columns: bounds.columns, rows: bounds.rows)
        strokes = CellMap(nil, columns: bounds.columns, rows: bounds.rows)
        isLineEnd = CellMap(false, columns: bounds.columns, rows: bounds.rows)
        for (index, box) in boxes.enumerated() { owners.fill(box, with: index) }
    }

    /// Keeps all later lines out of the cells of a label.
    mutating func reserve(_ area: Rect) { owners.fill(area, with: Self.labelOwner) }

    /// Adds a line. Braille dots merge, and so do box-drawing lines of one bundle. Otherwise the
    /// earlier line keeps a shared cell, so that a crossing does not look like a junction.
    mutating func add(_ route: LinkRoute, bundle: Int) {
        for step in route.steps {
            switch (strokes[step.cell], step.stroke) {
            case (nil, _):
                strokes[step.cell] = step.stroke
                bundles[step.cell] = bundle
            case (.dots(let old)?, .dots(let new)): strokes[step.cell] = .dots(old | new)
            case (.box(let old)?, .box(let new)) where bundles[step.cell] == bundle:
                strokes[step.cell] = .box(old | new)
            default: break
            }
        }
        isLineEnd[route.steps[0].cell] = true
        isLineEnd[route.lastStep.cell] = true
    }

    /// Returns the curve with the first of `bulges` that fits; nil if all are blocked. A bulge is
    /// the distance of the apex from the straight line, in columns, and is positive towards the
    /// middle of the picture. A long curve that touches another box or a label is the last resort.
    func curve(from source: Int, to destination: Int, bulges: [Double]) -> LinkRoute? {
        let start = boxes[source]
        let end = boxes[destination]
        let isMiddleOnRight = Self.isOnRight(
            bounds.middle, ofLineFrom: start.middle, to: end.middle)

        var lastResort: LinkRoute?
        for bulge in bulges {
            let bulgeToRight = isMiddleOnRight ? bulge : -bulge
            let route = LinkRoute(from: start, to: end, bulge: bulgeToRight, hasDots: usesBraille)
            guard let route, isUnblocked(route) else { continue }

            let isShort = route.steps.count <= Self.longestShortCurve
            if isShort || keepsDistance(route, from: source, to: destination) { return route }
            lastResort = lastResort ?? route
        }
        return lastResort
    }

    /// True if the route stays in the picture, and passes behind no box or label.
    private func isUnblocked(_ route: LinkRoute) -> Bool {
        route.steps.allSatisfy { bounds.contains($0.cell) && owners[$0.cell] == Self.noOwner }
    }

    /// True if no cell of the route, apart from its two ends, is beside a label or a third box.
    private func keepsDistance(_ route: LinkRoute, from source: Int, to destination: Int) -> Bool {
        route.steps.dropFirst().dropLast().allSatisfy { step in
            Direction.all.allSatisfy { side in
                let owner = owners[step.cell.moved(side)]
                return owner == Self.noOwner || owner == source || owner == destination
            }
        }
    }

    /// True if `point` lies on the line from `start` to `end`, or to the right of someone who
    /// travels along it. The test is the sign of a cross product.
    private static func isOnRight(_ point: Point, ofLineFrom start: Point, to end: Point) -> Bool {
        let line = (across: end.column - start.column, down: end.row - start.row)
        let toPoint = (across: point.column - start.column, down: point.row - start.row)
        return line.across * toPoint.down - line.down * toPoint.across >= 0
    }

    // MARK: Detours

    // A detour is a line of horizontal and vertical pieces that leads around other boxes. It is
    // found by an A* search. A step across costs 1, and a step up or down 2, because a cell is
    // twice as high as wide. There are extra costs, for example for bends, crossings and cells
    // beside a box.
    //
    // A state of the search is a cell together with the heading in which the line enters it. It has
    // the number `4 * (row * columns + column) + heading`. One more state stands for the
    // destination. A port is a cell on the edge of a box at which the line begins or ends.

    private static let bendCost = 5
    private static let crossingCost = 6
    /// The cost of a cell in which the line runs along another line, or bends on it.
    private static let overlapCost = 12
    /// The extra cost of meeting another line right at a node, where a crossing would look like a
    /// junction.
    private static let crossingAtNodeCost = 4 * crossingCost
    /// The number of array entries whose setup is charged to `searchBudget` as one visited state.
    private static let entriesPerVisit = 64
    /// The parent (the previous state) of a state at which a line starts, or that is not reached.
    private static let noParent = -1

    mutating func raiseSearchBudget(to stateCount: Int) {
        searchBudget = max(searchBudget, stateCount)
    }

    /// Returns a copy without a limit on its searches, for a line that is not part of the plan.
    func unlimited(closenessCost: Int) -> LinkRouter {
        var router = self
        router.searchBudget = .max
        router.closenessCost = closenessCost
        return router
    }

    /// Returns the cheapest line of horizontal and vertical pieces; nil if there is none, or if the
    /// search budget is spent. With `mayOverlap`, it may run along other lines.
    mutating func detour(from source: Int, to destination: Int, mayOverlap: Bool) -> LinkRoute? {
        guard searchBudget > 0 else { return nil }
        let start = boxes[source]
        let goal = boxes[destination]
        let goalState = 4 * bounds.columns * bounds.rows  // after the states of all cells

        // The cost of the cheapest known way to each state, and the previous state on that way.
        var costs = [Int32](repeating: .max, count: goalState + 1)
        var parents = [Int32](repeating: Int32(Self.noParent), count: goalState + 1)
        // An entry has the estimated total cost in its upper 32 bits, and the state in the lower,
        // so the least entry is the most promising state.
        var queue = MinHeap()
        searchBudget -= goalState / Self.entriesPerVisit

        /// Records a way into `cell`, unless the cell is blocked or a way as cheap is known.
        func reach(_ cell: Point, _ heading: Direction, cost: Int, from parent: Int) {
            // A step straight from the source into the goal would leave no cell for the line.
            let isFirstStep = parent == Self.noParent
            let isGoal = owners[cell] == destination && !isFirstStep
            guard isGoal || (bounds.contains(cell) && !isCovered(cell)) else { return }
            let state = isGoal ? goalState : stateNumber(entering: cell, heading)
            let total = cost + (isGoal ? goal.portCost(at: cell, heading) : 0)
            guard total < costs[state] else { return }

            costs[state] = Int32(total)
            parents[state] = Int32(parent)
            let remaining = isGoal ? 0 : leastCost(from: cell, to: goal)
            queue.insert((total + remaining) << 32 | state)
        }

        // The line may start with any step that leads out of the source's box.
        for row in start.rowRange {
            for column in start.columnRange {
                let port = Point(column: column, row: row)
                for heading in Direction.all where !start.contains(port.moved(heading)) {
                    let cost = start.portCost(at: port, heading)
                    reach(port.moved(heading), heading, cost: cost, from: Self.noParent)
                }
            }
        }

        while let entry = queue.popMin() {
            let state = entry & 0xFFFF_FFFF
            if state == goalState { break }
            let here = cell(of: state)
            // An entry is out of date if a cheaper way to its state has been found since.
            let estimate = entry >> 32
            let isCurrent = estimate == Int(costs[state]) + leastCost(from: here, to: goal)
            guard isCurrent else { continue }

            searchBudget -= 1
            let heading = entryHeading(of: state)
            for next in Direction.all where next != heading.opposite {
                guard let step = stepCost(at: here, heading, next, mayOverlap: mayOverlap) else {
                    continue
                }
                reach(here.moved(next), next, cost: Int(costs[state]) + step, from: state)
            }
        }
        return traceBack(from: goalState, through: parents, start: start, goal: goal)
    }

    /// Returns the line that the search has found; nil if it has not reached `goalState`.
    private func traceBack(from goalState: Int, through parents: [Int32], start: Rect, goal: Rect)
        -> LinkRoute?
    {
        var state = Int(parents[goalState])
        guard state != Self.noParent else { return nil }

        var path = [goal.nearest(to: cell(of: state))]
        while state != Self.noParent {
            path.append(cell(of: state))
            state = Int(parents[state])
        }
        path.append(start.nearest(to: path[path.count - 1]))
        return LinkRoute(orthogonal: path.reversed())
    }

    private func stateNumber(entering cell: Point, _ heading: Direction) -> Int {
        4 * (cell.row * bounds.columns + cell.column) + heading.rawValue
    }

    private func entryHeading(of state: Int) -> Direction { Direction.all[state % 4] }

    private func cell(of state: Int) -> Point {
        Point(column: state / 4 % bounds.columns, row: state / 4 / bounds.columns)
    }

    /// Returns the cost of the steps from `cell` to a box without any extras: the heuristic of A*.
    private func leastCost(from cell: Point, to box: Rect) -> Int {
        let nearest = box.nearest(to: cell)
        return abs(nearest.column - cell.column) + 2 * abs(nearest.row - cell.row)
    }

    /// Returns the cost of entering a cell with one heading and leaving it with the next; nil if
    /// that is not allowed.
    private func stepCost(at cell: Point, _ heading: Direction, _ next: Direction, mayOverlap: Bool)
        -> Int?
    {
        var cost = next.isHorizontal ? 1 : 2
        if heading != next { cost += Self.bendCost }

        // The line enters and leaves through two sides of the cell. Boxes at the others are close.
        let usedSides = heading.opposite.bit | next.bit
        for side in Direction.all where usedSides & side.bit == 0 {
            if isCovered(cell.moved(side)) { cost += closenessCost }
        }

        // A bend right before a node costs double, because an arrowhead is easier to read after a
        // straight piece.
        if heading != next && isCovered(cell.moved(next)) { cost += Self.bendCost }
        // The end of another line is where its arrowhead goes.
        if isLineEnd[cell] { cost += Self.crossingCost }
        guard let otherLine = strokes[cell] else { return cost }

        if isCovered(cell.moved(next)) || isCovered(cell.moved(heading.opposite)) {
            cost += Self.crossingAtNodeCost
        }
        switch otherLine {
        case .dots, .slant:
            // The other line is slanted or curved, so this one is not mistaken for a part of it.
            return cost + Self.crossingCost
        case .box(let takenSides):
            // The other line has horizontal and vertical pieces, like this one.
            let crossesAtRightAngle = heading == next && takenSides & usedSides == 0
            if crossesAtRightAngle { return cost + Self.crossingCost }
            return mayOverlap ? cost + Self.overlapCost : nil
        }
    }

    @inline(__always)
    private func isCovered(_ cell: Point) -> Bool { owners[cell] != Self.noOwner }
}

extension Rect {
    /// Returns the cost of attaching a line at a cell of the edge; the middle of a side is best.
    fileprivate func portCost(at cell: Point, _ heading: Direction) -> Int {
        let across = abs(cell.column - middle.column)
        let down = abs(cell.row - middle.row)

        // A horizontal line attaches at the left or right side, where each row counts twice.
        let distanceFromMiddle = heading.isHorizontal ? 2 * down : across

        // The corners that are farthest from the middle cell cost extra. A box of one or two rows
        // is exempt, because its left and right sides offer no better cell than a corner.
        let isFarthestCorner = across == columns / 2 && down == rows / 2
        let cornerCost = isFarthestCorner && rows > 2 ? 8 : 0
        return distanceFromMiddle + cornerCost
    }
}
