import Engine

/// A line of horizontal and vertical pieces that has some nodes on one side, and all others on the
/// other. It runs from top to bottom or from left to right, and never turns back.
///
/// ```
///  n0    n1 ┃ n2
///       ┏━━━┛
///  n3   ┃ n4  n5
/// ```
///
/// Each cell and each corner of a line has a cost. Dynamic programming finds the cheapest line, row
/// by row, in O(cells). The search knows only lines that run downwards, so it is tried in four
/// `Orientation`s: with either side on the left, and with rows and columns exchanged or not.
struct SeparatingLine {
    /// The ends, which lie outside the picture, and the corners between them.
    let path: [Point]
    /// True if the line has room between the sides all the way. False if nodes of the two sides
    /// touch somewhere, so that the line has to pass behind one of them.
    let hasRoomEverywhere: Bool
    private let cost: Int

    var cornerCount: Int { path.count - 2 }

    // The costs rank what a line should avoid. Worst is to cross an intact link, which would then
    // look cut.

    /// The cost of a cell of an intact link, which is a link between two nodes of the same side.
    private static let intactCrossingCost = 400
    private static let cornerCost = 150
    /// The cost of a cell that a node or a label covers.
    private static let behindNodeCost = cornerCost
    /// The cost of a cell of a link between the sides.
    private static let cutCrossingCost = 40
    /// The extra cost of a free cell next to a node. It falls with the distance from the nodes.
    private static let closenessCost = 6
    /// The cost of a cell that no line can reach. It leaves room to add costs without overflow.
    private static let unreachable = Int.max / 2
    /// With more corners, the line would be a maze.
    private static let maxCornerCount = 12

    /// The picture, turned so that the line runs down, with one chosen side on its left.
    private struct Orientation {
        let plan: LinkPlan
        /// True if the rows here are the columns of the real picture, and the other way round.
        let isTransposed: Bool
        /// Element i is the *gap* of row i: the first and the last column that the line may take
        /// there. A gap may include column -1 and column `columns`, just outside the picture.
        private(set) var gaps: [(first: Int, last: Int)] = []
        /// False if the sides touch in some row.
        private(set) var hasRoomEverywhere = true
        let columns: Int
        /// The cells of the links within a side, in the real picture.
        private let intactCells: Set<Point>

        /// Creates the orientation in which node i is left of the line if `isLeft[i]`.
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

            widenClosedGaps()
        }

        /// Lets the line pass behind a node in each row where the sides touch, or overlap by one
        /// column. If they overlap by more, the gap stays empty, and this orientation has no line.
        ///
        /// For example, a left node that ends in column 4 and a right node that starts in column 5
        /// leave the empty gap from 5 to 4. It becomes the gap from 4 to 5.
        private mutating func widenClosedGaps() {
            for (row, gap) in gaps.enumerated() {
                let width = gap.last - gap.first + 1
                guard width == 0 || width == -1 else { continue }

                // While nodes move to a new layout, they may overhang the picture.
                gaps[row] = (first: max(-1, gap.first - 1), last: min(columns, gap.last + 1))
                hasRoomEverywhere = false
            }
        }

        /// Converts a column and a row of this orientation to the cell of the real picture.
        func cell(_ column: Int, _ row: Int) -> Point {
            isTransposed ? Point(column: row, row: column) : Point(column: column, row: row)
        }

        func cost(_ column: Int, _ row: Int) -> Int {
            // Outside the picture, the line cannot be seen.
            guard (0..<columns).contains(column) else { return 0 }
            let here = cell(column, row)
            if isCovered(here) { return behindNodeCost }

            // Links that can change from frame to frame are ignored, so that the line stays still.
            let isOnLink = plan.router.strokes[here] != nil
            if isOnLink, !plan.input.linksMayChangeEachFrame {
                return intactCells.contains(here) ? intactCrossingCost : cutCrossingCost
            }

            // A free cell costs 1, and more near a node or an end of the gap.
            let touchesNode = isCovered(cell(column, row - 1)) || isCovered(cell(column, row + 1))
            let distance = touchesNode ? 0 : min(column - gaps[row].first, gaps[row].last - column)
            return 1 + closenessCost / (1 + distance)
        }

        private func isCovered(_ cell: Point) -> Bool {
            plan.router.owners[cell] != LinkRouter.noOwner
        }
    }

    /// Finds the line that parts each node i with `isInside[i]` from the rest; nil if there is
    /// none. A line that has room everywhere is preferred to a cheaper line that has not.
    init?(around isInside: [Bool], in plan: LinkPlan) {
        let isOutside = isInside.map { !$0 }
        var lines: [SeparatingLine] = []
        for isLeft in [isInside, isOutside] {
            for isTransposed in [false, true] {
                let orientation = Orientation(plan, isLeft: isLeft, isTransposed: isTransposed)
                guard let line = Self(orientation), line.cornerCount <= Self.maxCornerCount else {
                    continue
                }
                lines.append(line)
            }
        }

        let linesWithRoom = lines.filter(\.hasRoomEverywhere)
        let candidates = linesWithRoom.isEmpty ? lines : linesWithRoom
        guard let cheapest = candidates.min(by: { $0.cost < $1.cost }) else { return nil }
        self = cheapest
    }

    // MARK: The search in one orientation

    /// A number for each column that a line can take, from column -1, just left of the picture, to
    /// the column just right of it.
    private struct ByColumn {
        var numbers: [Int]

        subscript(column: Int) -> Int {
            get { numbers[column + 1] }
            set { numbers[column + 1] = newValue }
        }

        /// The leftmost column that has the lowest number.
        var columnOfMinimum: Int? {
            numbers.indices.min { numbers[$0] < numbers[$1] }.map { $0 - 1 }
        }
    }

    /// The cheapest lines from the top of the picture through one row, by the column at which they
    /// leave that row downwards.
    private struct RowExits {
        /// The cost of each line, from the top of the picture.
        var costs: ByColumn
        /// The column at which each line has entered the row from above.
        var entryColumns: ByColumn
    }

    /// Finds the cheapest line from the top to the bottom; nil if the gap of some row is empty, or
    /// if the gaps do not connect.
    private init?(_ orientation: Orientation) {
        guard orientation.gaps.allSatisfy({ $0.first <= $0.last }) else { return nil }

        // Go down row by row. Above the picture, a line may start in any column at no cost.
        let rows = orientation.gaps.indices
        var costs = ByColumn(numbers: Array(repeating: 0, count: orientation.columns + 2))
        var entryColumnsByRow: [ByColumn] = []
        for row in rows {
            let exits = Self.exits(from: row, of: orientation, entryCosts: costs)
            costs = exits.costs
            entryColumnsByRow.append(exits.entryColumns)
        }
        guard let endColumn = costs.columnOfMinimum, costs[endColumn] < Self.unreachable else {
            return nil
        }

        // Trace the line back from the bottom. It has two corners wherever it moves sideways.
        var column = endColumn
        var path = [orientation.cell(column, rows.count)]
        for row in rows.reversed() {
            let entryColumn = entryColumnsByRow[row][column]
            guard entryColumn != column else { continue }
            path.append(orientation.cell(column, row))
            path.append(orientation.cell(entryColumn, row))
            column = entryColumn
        }
        self.path = path + [orientation.cell(column, -1)]
        cost = costs[endColumn]
        hasRoomEverywhere = orientation.hasRoomEverywhere
    }

    /// Extends the cheapest lines through `row`. `entryCosts` has their costs up to that row.
    private static func exits(from row: Int, of orientation: Orientation, entryCosts: ByColumn)
        -> RowExits
    {
        let gap = orientation.gaps[row].first...orientation.gaps[row].last
        let cells = gap.map { (column: $0, cost: orientation.cost($0, row)) }

        // A line may pass straight down, so that it leaves the row in the column where it entered.
        var exits = RowExits(
            costs: ByColumn(numbers: Array(repeating: unreachable, count: orientation.columns + 2)),
            entryColumns: ByColumn(numbers: Array(-1...orientation.columns)))
        for cell in cells { exits.costs[cell.column] = entryCosts[cell.column] + cell.cost }

        // Or it may turn, run sideways, and turn down again. One sweep tries the runs to the right,
        // and another those to the left.
        for sweep in [cells, cells.reversed()] {
            // The cheapest sideways run that gets to the present cell; at first there is none.
            var run = (entryColumn: 0, cost: unreachable)
            for cell in sweep {
                let costOfTurningHere = entryCosts[cell.column] + 2 * cornerCost
                if costOfTurningHere < run.cost {
                    run = (entryColumn: cell.column, cost: costOfTurningHere)
                }
                run.cost += cell.cost

                if run.cost < exits.costs[cell.column] {
                    exits.costs[cell.column] = run.cost
                    exits.entryColumns[cell.column] = run.entryColumn
                }
            }
        }
        return exits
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
