import Engine
import Text

/// The places of the nodes and values in a `ValueRaster`, for one size of its area.
///
/// Each *dot* stands for one node and one value. Each node has a *line* of its own if possible: a
/// row, perhaps in a further *block* to the right, or else a column. Only in a large cluster do
/// several nodes share a line.
///
/// ```
///  squares       bars, in two blocks         bars, in columns      braille
///  n0 ■■■■·■··   n0 ▄▄▄▖▗    n2 ▄▄▄▄▖            n0   n5           n0 ⣿⣿⣿⡷⠅⠂
///  n1 ■■■■■···   n1 ▄▄▄▄ ▖   n3 ▄▄▖▄         120 ▌▌▌▌▌▌▌▌          n4 ⣿⣿⣿⣻⠢
///                                            130 ▘▌▖ ▌▘ ▖
/// ```
struct RasterGrid {
    /// The dots of one cell.
    enum CellShape {
        case square, rowBar, columnBar, braille

        var nodeCount: Int { self == .braille ? 4 : 1 }
        var valueCount: Int { self == .square ? 1 : 2 }

        var fullGlyph: Unicode.Scalar { glyph(dots: (1 << (nodeCount * valueCount)) - 1) }

        /// Returns the glyph with these dots. Bit `2 * node + value` is set for a filled dot.
        func glyph(dots: Int) -> Unicode.Scalar {
            guard dots != 0 else { return " " }
            switch self {
            case .square: return "■"
            case .rowBar: return dots == 1 ? "▖" : dots == 2 ? "▗" : "▄"
            case .columnBar: return dots == 1 ? "▘" : dots == 2 ? "▖" : "▌"
            case .braille: return Self.brailleGlyphs[dots]
            }
        }

        /// Returns the glyph of a cell without dots; nil for a blank. In braille, any glyph would
        /// look like a filled dot.
        func emptyGlyph(in glyphs: ClusterGlyphs) -> Unicode.Scalar? {
            switch self {
            case .square, .columnBar: glyphs.missingValue
            case .rowBar: "."
            case .braille: nil
            }
        }

        private static let brailleGlyphs: [Unicode.Scalar] = (0..<256).map { dots in
            let bits = LinkRoute.brailleBits.enumerated().filter { dots >> $0.offset & 1 == 1 }
            return LinkRoute.Stroke.dots(bits.reduce(0) { $0 | $1.element }).glyph
        }
    }

    struct Nodes {
        let count: Int
        let nameColumns: Int
        /// True if the name of each fifth node tells those of the next four, as `n5` does.
        let haveConsecutiveNames: Bool
    }

    let area: Rect
    let shape: CellShape
    /// True if the lines are columns, with the newest value at the bottom.
    let hasColumns: Bool
    /// The distance between the nodes that are shown: 1 for all nodes.
    let nodeStride: Int
    let nodeCount: Int
    let lineCount: Int
    let blockCount: Int
    /// The columns before the dots of a block: those of a label, and one for a sign.
    let labelColumns: Int

    /// The values that a line must hold to be preferred to a denser form.
    private static let minValuesPerLine = 30
    /// The values that a line must hold for each block, or else nodes are left out. The more blocks
    /// there are, the harder narrow ones are to read.
    private static let leastValuesPerBlock = 5
    /// The columns for the number of a value and a blank, if the lines are columns.
    private static let valueLabelColumns = 5

    var linesPerBlock: Int { lineCount.dividedRoundingUp(by: blockCount) }

    /// The number of cells with dots in one line.
    var cellCount: Int {
        guard !hasColumns else { return area.rows - (legendRow == nil ? 1 : 2) }
        return max(0, area.columns / blockCount - labelColumns - (blockCount > 1 ? 1 : 0))
    }

    /// The number of values in one line.
    var capacity: Int { cellCount * shape.valueCount }

    /// The row for a legend, below the lines and their axis; nil if there is no room.
    var legendRow: Rect? {
        guard hasColumns else {
            return linesPerBlock + 1 < area.rows ? area.line(linesPerBlock + 1) : nil
        }
        let minRowsWithLegend = 7
        return area.rows >= minRowsWithLegend ? area.bottomRows(1) : nil
    }

    /// Returns the nodes of a line, from top to bottom.
    func nodes(inLine line: Int) -> [NodeID] {
        let span = shape.nodeCount * nodeStride
        let end = min(nodeCount, (line + 1) * span)
        return stride(from: line * span, to: end, by: nodeStride).map(NodeID.init)
    }

    /// Returns the place of a cell of a line. The cell -1 is the one before its first dot.
    func place(ofCell cell: Int, inLine line: Int) -> Point {
        guard hasColumns else {
            let blockStart = line / linesPerBlock * (area.columns / blockCount)
            return Point(
                column: area.column + blockStart + labelColumns + cell,
                row: area.row + line % linesPerBlock)
        }

        // If there is room, a gap after each group makes the columns easier to count.
        let groupSize = ValueSetChart.groupSize
        let hasGaps = labelColumns + lineCount + (lineCount - 1) / groupSize <= area.columns
        let offset = line + (hasGaps ? line / groupSize : 0)
        return Point(column: area.column + labelColumns + offset, row: area.row + 1 + cell)
    }

    /// Returns the number of the cell at `point`, in whichever line; it may be out of range.
    func cell(at point: Point) -> Int {
        guard !hasColumns else { return point.row - area.row - 1 }
        return (point.column - area.column) % max(1, area.columns / blockCount) - labelColumns
    }

    /// Returns the most legible grid that has all nodes in `area`, or else one with a sample of
    /// them. It has squares if those can show about `valueCount` values.
    static func fitting(_ nodes: Nodes, valueCount: Int, in area: Rect, glyphs: GlyphSet)
        -> RasterGrid
    {
        let hasFineDots = glyphs == .braille
        // The last row is left to the axis.
        let rows = max(1, area.rows - 1)
        func inRows(_ shape: CellShape, nodeStride: Int = 1) -> RasterGrid {
            let lineCount = nodes.count.dividedRoundingUp(by: shape.nodeCount * nodeStride)
            return RasterGrid(
                area: area, shape: shape, hasColumns: false, nodeStride: nodeStride,
                nodeCount: nodes.count, lineCount: lineCount,
                blockCount: lineCount.dividedRoundingUp(by: rows),
                labelColumns: nodes.nameColumns + 1)
        }

        let squares = inRows(.square)
        if squares.blockCount == 1, 3 * squares.capacity >= 2 * valueCount { return squares }

        let ownRows = hasFineDots ? inRows(.rowBar) : squares
        let leastCells = minValuesPerLine / CellShape.rowBar.valueCount
        if ownRows.blockCount == 1 || ownRows.cellCount >= leastCells { return ownRows }

        let ownColumns = RasterGrid(
            area: area, shape: hasFineDots ? .columnBar : .square, hasColumns: true, nodeStride: 1,
            nodeCount: nodes.count, lineCount: nodes.count, blockCount: 1,
            labelColumns: valueLabelColumns)
        let fitsAcross = valueLabelColumns + nodes.count <= area.columns
        if fitsAcross, nodes.haveConsecutiveNames, ownColumns.cellCount >= 2 {
            return ownRows.capacity >= ownColumns.capacity ? ownRows : ownColumns
        }

        let densest = hasFineDots ? inRows(.braille) : squares
        guard densest.capacity < leastValuesPerBlock * densest.blockCount else { return densest }
        let nodeStride = nodes.count.dividedRoundingUp(by: rows * densest.shape.nodeCount)
        return inRows(densest.shape, nodeStride: nodeStride)
    }
}
