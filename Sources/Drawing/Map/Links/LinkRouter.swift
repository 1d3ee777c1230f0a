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
    /// The area of the picture.
    let bounds: Rect
    /// True if slanted and curved lines are drawn with braille dots.
    let usesBraille: Bool
    /// The index of the box that covers a cell, or else `noOwner` or `labelOwner`.
    private(set) var owners: CellMap<Int>
    /// The lines so far.
    private(set) var strokes: CellMap<LinkRoute.Stroke?>
    /// The bundle of the first line through a cell, or else `noBundle`.
    private var bundles: CellMap<Int>
    /// True for cells that a detour should avoid: the ends of lines.
    private(set) var isLineEnd: CellMap<Bool>
    /// The number of states that the searches for detours (`LinkRouter+Detour.swift`) may still
    /// visit. Once it is spent, no new search begins, which bounds the time for a large graph.
    var searchBudget = 400_000
    /// The extra cost for a detour of passing a cell beside a box. A higher cost keeps it further
    /// from the nodes.
    var closenessCost = 2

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

    /// Returns a horizontal or vertical line; nil if the boxes are not aligned, or if it is
    /// blocked.
    func straight(from source: Int, to destination: Int) -> LinkRoute? {
        let start = boxes[source].middle
        let end = boxes[destination].middle
        guard start.row == end.row || start.column == end.column else { return nil }
        return orthogonalLine(through: [start, end], from: source, to: destination)
    }

    /// Returns a U-turn beside two boxes of which one is right above the other, on the outer side
    /// if possible; nil if both sides are blocked.
    func uTurn(from source: Int, to destination: Int) -> LinkRoute? {
        let start = boxes[source].middle
        let end = boxes[destination].middle
        let left = boxes[source].column - 1
        let right = boxes[source].endColumn
        let outerSideFirst = start.column < bounds.middle.column ? [left, right] : [right, left]
        for column in outerSideFirst where bounds.columnRange.contains(column) {
            let bends = [start, end].map { Point(column: column, row: $0.row) }
            let line = orthogonalLine(
                through: [start] + bends + [end], from: source, to: destination)
            if let line { return line }
        }
        return nil
    }

    /// Returns a line from a parent in a tree down, across and down again to its child; nil if it
    /// is blocked. If no row lies between the boxes, the line leaves the parent at its side.
    ///
    /// The stem is the first piece, down from the parent. It should be `stemRows` long, so that the
    /// piece across passes below the labels of the parent's neighbours. In a crowded picture, it
    /// may be shorter.
    ///
    /// ```
    ///  n1    n2
    ///  │     →n0     a stem of one row
    ///  ╰───────╮
    ///          n3
    /// ```
    func elbow(from source: Int, to destination: Int, stemRows: Int) -> LinkRoute? {
        let top = boxes[source]
        let bottom = boxes[destination]
        func line(_ corners: Point...) -> LinkRoute? {
            orthogonalLine(through: corners, from: source, to: destination, bundle: source)
        }
        guard top.endRow < bottom.row else {
            let bend = Point(column: bottom.middle.column, row: top.middle.row)
            return line(top.middle, bend, bottom.middle)
        }

        // An offset moves an end of the line from the middle of its box, but not off the box. The
        // nodes of a tree are equally wide, so one limit serves both ends.
        let towardsDestination = (bottom.middle.column - top.middle.column).signum()
        let maxOffset = (top.columns - 1) / 2

        // The line best runs across halfway between the boxes, but below the stem.
        let rowsBetween = top.endRow..<bottom.row
        let hasRoomForStem = top.endRow + stemRows < bottom.row
        let rowBelowStem = hasRoomForStem ? top.endRow + stemRows : top.endRow
        let halfwayRow = (top.endRow + bottom.row - 1) / 2
        let bestRow = max(rowBelowStem, halfwayRow)

        // Try the middles of both boxes and the best row first, then move each of them by a cell.
        let endOffsets = [0, -towardsDestination, towardsDestination]
        for endOffset in endOffsets where abs(endOffset) <= maxOffset {
            for startOffset in [0, 1, -1] where abs(startOffset) <= maxOffset {
                let start = top.middle.column + startOffset
                let end = bottom.middle.column + endOffset
                for row in [bestRow, bestRow + 1, bestRow - 1] where rowsBetween.contains(row) {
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
    /// A bulge is the distance of the apex from the straight line, in columns, and is positive
    /// towards the middle of the picture. A long line that touches another box or a label is the
    /// last resort.
    func curve(from source: Int, to destination: Int, bulges: [Double]) -> LinkRoute? {
        func isFreeOrOwnBox(_ cell: Point) -> Bool {
            let owner = owners[cell]
            return owner == Self.noOwner || owner == source || owner == destination
        }

        // The sign of a cross product tells on which side of the line the picture's middle lies.
        let start = boxes[source].middle
        let end = boxes[destination].middle
        let middle = bounds.middle
        let isPositiveInwards =
            (end.column - start.column) * (middle.row - start.row)
            >= (end.row - start.row) * (middle.column - start.column)
        let signedBulges = bulges.map { isPositiveInwards ? $0 : -$0 }

        var lastResort: LinkRoute?
        for bulge in signedBulges {
            let route = LinkRoute(
                from: boxes[source], to: boxes[destination], bulge: bulge, hasDots: usesBraille)
            guard let route else { continue }
            let isUnblocked = route.steps.allSatisfy { step in
                bounds.contains(step.cell) && owners[step.cell] == Self.noOwner
            }
            guard isUnblocked else { continue }

            let keepsDistance = route.steps.dropFirst().dropLast().allSatisfy { step in
                Direction.all.allSatisfy { isFreeOrOwnBox(step.cell.moved($0)) }
            }
            if keepsDistance || route.steps.count <= Self.longestShortCurve { return route }
            lastResort = lastResort ?? route
        }
        return lastResort
    }

    /// Returns the line through `corners`; nil if it meets another box or a label, or a line of
    /// another bundle that it may not cross. Without a `bundle`, it joins no other line.
    private func orthogonalLine(
        through corners: [Point], from source: Int, to destination: Int, bundle: Int? = nil
    ) -> LinkRoute? {
        var path = [corners[0]]
        var cell = corners[0]
        for corner in corners {
            while cell != corner {
                cell = cell.moved(Direction(from: cell, to: corner))
                if owners[cell] == source {
                    // The path begins with the last cell inside the source.
                    path[0] = cell
                    continue
                }

                path.append(cell)
                if owners[cell] == destination { return LinkRoute(orthogonal: path) }
                guard owners[cell] == Self.noOwner else { return nil }

                // An earlier line in this cell must be joined or crossed.
                guard let other = strokes[cell] else { continue }
                let mayJoin = if let bundle { bundles[cell] == bundle } else { false }
                guard mayJoin || Self.mayCross(other, through: corners) else { return nil }
            }
        }
        return nil
    }

    /// True if the line through `corners` may cross a line of another bundle. Only a line without
    /// bends may, and only at a right angle.
    private static func mayCross(_ other: LinkRoute.Stroke, through corners: [Point]) -> Bool {
        guard corners.count == 2 else { return false }
        let isHorizontal = corners[0].row == corners[1].row
        let perpendicular =
            isHorizontal
            ? Direction.up.bit | Direction.down.bit : Direction.left.bit | Direction.right.bit
        return other == .box(perpendicular)
    }
}
