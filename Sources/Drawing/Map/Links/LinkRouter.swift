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
/// The curve is in this file, the detour in `LinkRouter+Detour.swift`, and the other shapes in
/// `LinkRouter+Orthogonal.swift`.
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
    private(set) var bundles: CellMap<Int>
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
}
