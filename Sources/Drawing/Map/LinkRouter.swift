/// Finds lines between boxes that pass behind no other box, and remembers the cells that they take.
struct LinkRouter {
    let boxes: [Rect]
    let bounds: Rect
    let hasDots: Bool
    /// The index of the box that covers a cell; -1 for none, and `Int.max` for a label.
    private(set) var owners: CellMap<Int>
    /// The lines so far.
    private(set) var strokes: CellMap<LinkRoute.Stroke?>
    /// The bundle of the line in a cell; -1 for none. Lines of one bundle may join.
    private var bundles: CellMap<Int>
    /// True for cells that a detour should avoid: the ends of lines.
    private(set) var isReserved: CellMap<Bool>
    /// The number of states that searches may still visit, which bounds the time for any graph.
    var searchBudget = 400_000
    /// The cost for a detour of each cell beside a box.
    var closenessCost = 2

    init(boxes: [Rect], bounds: Rect, hasDots: Bool) {
        (self.boxes, self.bounds, self.hasDots) = (boxes, bounds, hasDots)
        owners = CellMap(-1, columns: bounds.columns, rows: bounds.rows)
        bundles = owners
        strokes = CellMap(nil, columns: bounds.columns, rows: bounds.rows)
        isReserved = CellMap(false, columns: bounds.columns, rows: bounds.rows)
        for (index, box) in boxes.enumerated() { owners.fill(box, with: index) }
    }

    /// Keeps all later lines out of the cells of a label.
    mutating func reserve(_ area: Rect) { owners.fill(area, with: .max) }

    /// Adds a line. Where it crosses an earlier line, it passes below, so that no junction appears.
    mutating func add(_ route: LinkRoute, bundle: Int) {
        for step in route.steps {
            switch (strokes[step.cell], step.stroke) {
            case (nil, _): (strokes[step.cell], bundles[step.cell]) = (step.stroke, bundle)
            case (.dots(let old)?, .dots(let new)): strokes[step.cell] = .dots(old | new)
            case (.box(let old)?, .box(let new)) where bundles[step.cell] == bundle:
                strokes[step.cell] = .box(old | new)
            default: break
            }
        }
        isReserved[route.steps[0].cell] = true
        isReserved[route.steps[route.steps.count - 1].cell] = true
    }

    /// Returns a horizontal or vertical line; nil if the boxes are not aligned, or if it is
    /// blocked.
    func straight(from source: Int, to destination: Int) -> LinkRoute? {
        let (start, end) = (boxes[source].middle, boxes[destination].middle)
        guard start.row == end.row || start.column == end.column else { return nil }
        return route(through: [start, end], from: source, to: destination)
    }

    /// Returns a U-turn beside two boxes of which one is right above the other, on the outer side
    /// if possible; nil if both sides are blocked.
    func turn(from source: Int, to destination: Int) -> LinkRoute? {
        let (start, end) = (boxes[source].middle, boxes[destination].middle)
        let sides = [boxes[source].column - 1, boxes[source].endColumn]
        for column in start.column < bounds.middle.column ? sides : sides.reversed()
        where bounds.columnRange.contains(column) {
            let bends = [start, end].map { Point(column: column, row: $0.row) }
            let line = route(through: [start] + bends + [end], from: source, to: destination)
            if let line { return line }
        }
        return nil
    }

    /// Returns a line down, across and down again, as in an organization chart; nil if it is
    /// blocked. The lines of one source share their stem, which takes at least `stem` rows if
    /// there is room. If no row lies between the boxes, the line leaves the source at its side.
    func elbow(from source: Int, to destination: Int, stem: Int) -> LinkRoute? {
        let (top, bottom) = (boxes[source], boxes[destination])
        func line(_ corners: Point...) -> LinkRoute? {
            route(through: corners, from: source, to: destination, bundle: source)
        }
        guard top.endRow < bottom.row else {
            let bend = Point(column: bottom.middle.column, row: top.middle.row)
            return line(top.middle, bend, bottom.middle)
        }
        let side = (bottom.middle.column - top.middle.column).signum()
        let reach = (top.columns - 1) / 2
        let highest = top.endRow + (top.endRow + stem < bottom.row ? stem : 0)
        let middle = max(highest, (top.endRow + bottom.row - 1) / 2)
        for endOffset in [0, -side, side] where abs(endOffset) <= reach {
            for offset in [0, 1, -1] where abs(offset) <= reach {
                let (start, end) = (top.middle.column + offset, bottom.middle.column + endOffset)
                for row in [middle, middle + 1, middle - 1]
                where (top.endRow..<bottom.row).contains(row) {
                    let route = line(
                        Point(column: start, row: top.endRow - 1), Point(column: start, row: row),
                        Point(column: end, row: row), Point(column: end, row: bottom.row))
                    if let route { return route }
                }
            }
        }
        return nil
    }

    /// Returns the line with the first of `bulges` that passes no other box; nil if there is none.
    /// A long line that keeps a cell's distance is preferred, and so is a bulge towards the middle.
    func curve(from source: Int, to destination: Int, bulges: [Double]) -> LinkRoute? {
        func isFree(_ cell: Point) -> Bool {
            let owner = owners[cell]
            return owner < 0 || owner == source || owner == destination
        }
        let (start, end, middle) = (boxes[source].middle, boxes[destination].middle, bounds.middle)
        let inwards =
            (end.column - start.column) * (middle.row - start.row)
            >= (end.row - start.row) * (middle.column - start.column)
        let ordered = bulges.map { inwards ? $0 : -$0 }
        var close: LinkRoute?
        for bulge in ordered {
            let route = LinkRoute(
                from: boxes[source], to: boxes[destination], bulge: bulge, hasDots: hasDots)
            guard let route,
                route.steps.allSatisfy({ bounds.contains($0.cell) && owners[$0.cell] < 0 })
            else { continue }
            let isDistant = route.steps.dropFirst().dropLast().allSatisfy { step in
                Direction.all.allSatisfy { isFree(step.cell.moved($0)) }
            }
            if isDistant || route.steps.count <= 4 { return route }
            close = close ?? route
        }
        return close
    }

    /// Returns the line through `corners`; nil if it meets another box, or a line of another
    /// bundle.
    private func route(
        through corners: [Point], from source: Int, to destination: Int, bundle: Int? = nil
    ) -> LinkRoute? {
        var (path, cell) = ([corners[0]], corners[0])
        for corner in corners {
            while cell != corner {
                cell = cell.moved(Direction(from: cell, to: corner))
                if owners[cell] == source {
                    path[0] = cell
                    continue
                }
                path.append(cell)
                if owners[cell] == destination { return LinkRoute(orthogonal: path) }
                guard owners[cell] < 0 else { return nil }
                guard let stroke = strokes[cell], bundles[cell] != bundle else { continue }
                // A straight line may cross another at a right angle.
                let crossing: UInt8 = corners[0].row == corner.row ? 0b1010 : 0b0101
                guard corners.count == 2, stroke == .box(crossing) else { return nil }
            }
        }
        return nil
    }
}
