package import Engine
import Text

/// The value sets under load: a dot for each node and recent value that the node has. The raster is
/// solid where all nodes have the values, and ragged where values still spread.
///
/// ```
///  n0 ■■■■■■■■■■■■■■■■·■■··■···
///  n1 ■■■■■■■■■■■■■■■■■■·■·····
///  n2◂■■■■■·■■·■■■■■·■■■···■·■·      `◂`: n2 has also missed older values
///     ↑230 ↑235 ↑240 ↑245 ↑250
/// ```
///
/// `RasterGrid` places the dots, `RasterValues` chooses the values, and `RasterLabels` names both.
package struct ValueRaster {
    private let sets: ValueSets
    @Indirect private var snapshot: ClusterSnapshot
    private let glyphs: ClusterGlyphs
    private let area: Rect
    /// The places within `area`.
    private let grid: RasterGrid
    private let values: RasterValues
    /// The node that is highlighted; nil for none.
    package var selectedNode: NodeID?

    /// The widest label. Longer names are cut.
    private static let maxNameColumns = 12
    /// The most pairs of a node and a spreading value that are counted to find the `slowest`.
    private static let maxCountedDots = 20_000

    package init(_ sets: ValueSets, in snapshot: ClusterSnapshot, glyphs: GlyphSet, area: Rect) {
        self.sets = sets
        self.snapshot = snapshot
        self.glyphs = ClusterGlyphs(glyphs)
        let names = ShortNames.of(snapshot)

        let nodeCount = snapshot.nodeStates.count
        let nameColumns = names?.columns ?? snapshot.names[NodeID(nodeCount - 1)].displayWidth
        let nodes = RasterGrid.Nodes(
            count: nodeCount, nameColumns: min(nameColumns, Self.maxNameColumns),
            haveConsecutiveNames: names?.areConsecutive == true
                && nameColumns < ValueSetChart.groupSize)
        let wantedCount = RasterValues.wantedCount(in: snapshot)
        self.area = area
        let bounds = Rect(columns: area.columns, rows: area.rows)
        grid = RasterGrid.fitting(nodes, valueCount: wantedCount, in: bounds, glyphs: glyphs)
        values = RasterValues(
            of: sets, spanning: wantedCount, in: grid, isGrowing: snapshot.hasActiveClients)
    }

    /// Returns the rows that give each of up to 26 nodes a row of its own, above the axis and the
    /// legend.
    package static func preferredRows(nodeCount: Int) -> Int { min(nodeCount, 13) + 2 }

    /// Returns the fewest rows that show several values if the nodes get columns. A cell holds two
    /// values only with the fine dots of `.braille`.
    package static func compactRows(with glyphs: GlyphSet) -> Int { glyphs == .braille ? 4 : 5 }

    // MARK: Facts for the title

    /// True if each dot has a cell, which can also show that it is empty or only presumed.
    package var marksEmptyDots: Bool { grid.shape == .square }
    /// True if the raster's last row explains the dots.
    package var hasLegend: Bool { grid.legendRow != nil }
    /// The distances between the values and between the nodes that are shown: 1 for all of them.
    package var valueStride: Int { values.stride }
    package var nodeStride: Int { grid.nodeStride }

    /// The glyph of a cell whose dots are all filled.
    package var fullGlyph: Unicode.Scalar { grid.shape.fullGlyph }
    /// The sign before the line of a node in `nodesLackingOlderValues`.
    package var olderSign: Unicode.Scalar { RasterLabels.olderSign(in: glyphs) }

    /// The nodes that have missed a value which is older than those in the raster. It is empty if
    /// the lines are columns, which have no room for the sign.
    package var nodesLackingOlderValues: NodeSet {
        guard !grid.hasColumns else { return NodeSet() }
        let first = values.numbers.first ?? 0
        let older = snapshot.valueStates.incomplete.prefix { $0.value.index < first }
        return older.reduce(NodeSet()) { $0.union($1.missingNodes) }
    }

    // MARK: Places

    /// Returns the value at a point of the screen, or the newer of two in a cell; nil for none.
    package func value(at point: Point) -> ValueID? {
        let inside = Point(column: point.column - area.column, row: point.row - area.row)
        let first = grid.cell(at: inside) * grid.shape.valueCount
        guard area.contains(point), values.numbers.indices.contains(first) else { return nil }
        return values.numbers[first...].prefix(grid.shape.valueCount).last.map(ValueID.init)
    }

    // MARK: The dots

    /// The values that share a cell in each line.
    private struct CellValues {
        /// The range of each value, oldest first; nil for a value that no node has accepted.
        let ranges: [HeldRange?]
        /// True if all live nodes have all the values.
        let isComplete: Bool
        /// The index of the highlighted value in `ranges`; nil if it is not among them.
        let highlighted: Int?
    }

    package func draw(on canvas: inout Canvas) {
        canvas.draw(picture, column: area.column, row: area.row)
    }

    private var picture: Canvas {
        var canvas = Canvas(columns: area.columns, rows: area.rows)
        let cellValues = cellValues
        let slowest = hasLegend ? slowest : nil
        for line in 0..<grid.lineCount {
            let nodes = grid.nodes(inLine: line)
            let isSlowest = nodes.count == 1 && nodes[0] == slowest?.node
            for (offset, var cell) in cells(of: nodes, in: cellValues).enumerated() {
                if isSlowest, cell.style == .label { cell.style = .lagging }
                canvas[grid.place(ofCell: offset, inLine: line)] = cell
            }
        }

        RasterLabels(
            grid: grid, values: values, snapshot: snapshot, glyphs: glyphs,
            selectedNode: selectedNode, slowest: slowest,
            nodesLackingOlderValues: nodesLackingOlderValues
        ).draw(on: &canvas)
        return canvas
    }

    /// The live node that lacks the most values, the first in a tie; nil if none lacks any, or if
    /// counting them would take too long for a frame.
    private var slowest: RasterLabels.Laggard? {
        let incomplete = snapshot.valueStates.incomplete
        let states = snapshot.nodeStates
        guard grid.nodeStride == 1, incomplete.count * states.count <= Self.maxCountedDots else {
            return nil
        }

        // While values are missing, only those count, as in the nodes on the map.
        let missing = snapshot.missingCountsByNode
        if let worst = missing.indices.max(by: { missing[$0] < missing[$1] }), missing[worst] > 0 {
            return RasterLabels.Laggard(node: NodeID(worst), count: missing[worst], isMissing: true)
        }

        // After a fault, a node that only waits for the newest values would seem to be its victim.
        guard !snapshot.disturbances.hasFaults else { return nil }

        var heldCounts = [Int](repeating: 0, count: states.count)
        for entry in incomplete {
            for node in entry.holders where node.index < states.count {
                heldCounts[node.index] += 1
            }
        }
        let live = states.indices.filter { states[$0] != .down }
        guard let slowest = live.min(by: { heldCounts[$0] < heldCounts[$1] }),
            heldCounts[slowest] < incomplete.count
        else { return nil }
        return RasterLabels.Laggard(
            node: NodeID(slowest), count: incomplete.count - heldCounts[slowest], isMissing: false)
    }

    private var cellValues: [CellValues] {
        let numbers = values.numbers
        let ranges = sets.ranges
        var rangeIndex = ranges.lastIndex { $0.values.lowerBound <= numbers.first ?? 0 } ?? 0
        let rangeOfEach = numbers.map { value -> HeldRange? in
            while ranges[rangeIndex].values.upperBound < value { rangeIndex += 1 }
            return ranges[rangeIndex].values.contains(value) ? ranges[rangeIndex] : nil
        }

        let perCell = grid.shape.valueCount
        return stride(from: 0, to: numbers.count, by: perCell).map { first in
            let indices = first..<min(first + perCell, numbers.count)
            let ranges = Array(rangeOfEach[indices])
            let isComplete = ranges.allSatisfy { $0.map(sets.isComplete) ?? false }
            let highlighted = indices.first { numbers[$0] == sets.highlightedValueNumber }
            return CellValues(
                ranges: ranges, isComplete: isComplete, highlighted: highlighted.map { $0 - first })
        }
    }

    private func cells(of nodes: [NodeID], in cellValues: [CellValues]) -> [Cell] {
        let live = nodes.enumerated().filter { snapshot.nodeStates[$0.element.index] != .down }
        guard !live.isEmpty else {
            let stroke = Cell(glyph: grid.hasColumns ? "│" : "─", style: .crashed)
            return Array(repeating: stroke, count: cellValues.count)
        }

        return cellValues.map { values in
            var dots = 0
            var style = Style.label
            for (row, node) in live {
                for (offset, range) in values.ranges.enumerated()
                where values.isComplete || range?.holders.contains(node) == true {
                    dots |= 1 << (2 * row + offset)
                    if offset == values.highlighted { style = .focus }
                }
            }
            if dots == 0, let empty = grid.shape.emptyGlyph(in: glyphs) {
                return Cell(glyph: empty, style: .faint)
            }
            guard marksEmptyDots else {
                return Cell(glyph: grid.shape.glyph(dots: dots), style: style)
            }

            let isPresumed = values.ranges[0]?.presumedHolders.contains(nodes[0]) == true
            return Cell(glyph: isPresumed ? glyphs.presumedValue : "■", style: style)
        }
    }
}
