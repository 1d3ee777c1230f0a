/// The straight path between the middles of two cells, in steps of one dot.
///
/// A dot is a part of a cell, as given by the `Resolution`. The path covers the same dots in both
/// directions, because it is always computed from the end that comes first in reading order. Unlike
/// a `LinkRoute`, it includes both end cells, and avoids nothing on its way.
struct LinkPath {
    /// The number of dots in a cell.
    struct Resolution: Hashable {
        let across: Int
        let down: Int

        /// The dots of a braille glyph.
        static let braille = Resolution(across: 2, down: 4)
        static let cell = Resolution(across: 1, down: 1)
    }

    /// The number of the last step; the first is 0.
    let lastStep: Int
    private let resolution: Resolution
    /// True if the path is stored in the opposite direction to the one requested.
    private let isReversed: Bool
    /// The position of step 0 and the length of a step, in dots. They are fixed-point numbers,
    /// whose lowest `fractionBits` bits hold the fraction.
    private let start: (x: Int, y: Int)
    private let stride: (x: Int, y: Int)

    init(from: Point, to: Point, resolution: Resolution) {
        self.resolution = resolution
        isReversed = (to.row, to.column) < (from.row, from.column)
        let first = Self.middle(of: isReversed ? to : from, resolution: resolution)
        let last = Self.middle(of: isReversed ? from : to, resolution: resolution)
        let distance = (x: last.x - first.x, y: last.y - first.y)
        lastStep = max(abs(distance.x), abs(distance.y))

        // Adding half a dot to the start makes `dot(at:)` round to the nearest dot.
        start = (first.x * Self.oneDot + Self.oneDot / 2, first.y * Self.oneDot + Self.oneDot / 2)
        let steps = max(1, lastStep)
        stride = (distance.x * Self.oneDot / steps, distance.y * Self.oneDot / steps)
    }

    /// The direction that is nearest to the path as it looks on the screen.
    var heading: Direction {
        let sign = isReversed ? -1 : 1
        let columnsPerStep = Double(sign * stride.x) / Double(resolution.across)
        let rowsPerStep = Double(sign * stride.y) / Double(resolution.down)

        // Measure both in the width of a cell.
        let across = columnsPerStep
        let down = rowsPerStep * Self.cellAspectRatio
        if abs(across) >= abs(down) { return across >= 0 ? .right : .left }
        return down >= 0 ? .down : .up
    }

    /// Returns the position after `step` steps, in dots.
    func dot(at step: Int) -> (x: Int, y: Int) {
        let step = isReversed ? lastStep - step : step
        let x = start.x + step * stride.x
        let y = start.y + step * stride.y
        return (x >> Self.fractionBits, y >> Self.fractionBits)
    }

    func cell(at step: Int) -> Point {
        let dot = dot(at: step)
        return Point(column: dot.x / resolution.across, row: dot.y / resolution.down)
    }

    /// The height of a terminal's cell, divided by its width.
    private static var cellAspectRatio: Double { 2 }

    private static var fractionBits: Int { 16 }
    /// The length of a dot, in fixed point.
    private static var oneDot: Int { 1 << fractionBits }

    /// Returns the dot in the middle of a cell, or the nearest dot above and to the left of that.
    /// No resolution is more than two dots across, so the dot is in the cell's left column.
    private static func middle(of cell: Point, resolution: Resolution) -> (x: Int, y: Int) {
        (cell.column * resolution.across, cell.row * resolution.down + (resolution.down - 1) / 2)
    }
}
