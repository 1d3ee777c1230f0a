import Engine
import Text

/// The `Territory` of a heap or tree whose links do not fit. A *level* has the nodes that are the
/// same number of hops from an origin, and its width is in proportion to their number.
///
/// ```
/// hop nodes
///   0     1           █
///   1     2          ██
///   ⋮     ⋮         ████          levels without a row of their own share one
///   5    32    ████████████████
///   6    37   ██████████████████
/// ```
///
/// The levels start at the origin of a value, and not at the tree's root. From any other node, a
/// value in the heap would seem to jump about, over the links from the leaves. During a partition,
/// the side of node 0 is to the left of a straight wall, and the other nodes are to its right.
///
/// The hops are those of the shortest paths, whatever path a value takes under faults or random
/// latencies. A level falls short of doubling if some copies reach nodes that have the value
/// already, as in the last hops.
struct HopLevels: Hashable, Sendable {
    /// The rows of one level, or of several that share them.
    private struct Band: Hashable {
        let hops: Range<Int>
        let rows: Range<Int>
        /// One strip or, during a partition, up to one on each side of the wall.
        let strips: [Strip]

        var middleRow: Int { rows.lowerBound + (rows.count - 1) / 2 }
    }

    /// Some nodes side by side. If they outnumber the columns, each column has a share of them.
    private struct Strip: Hashable {
        /// The indices of the nodes in `order`.
        let places: Range<Int>
        let columns: Range<Int>
    }

    private let origin: NodeID
    /// Entry k is the number of nodes in level k.
    private let levelSizes: [Int]
    /// The nodes, strip by strip.
    private var order: [NodeID] = []
    /// Entry i is the index of node i in `order`.
    private var placeOfNode: [Int32]
    private var bands: [Band] = []
    /// The column of the wall; nil without a partition.
    private let wallColumn: Int?
    /// The columns that each node has to itself; 0 if nodes share columns. From two on, the last
    /// one stays free, so that the nodes can be counted.
    private let columnsPerNode: Int
    /// The width of the two numbers beside each level.
    private let labelColumns: Int

    private static let smallestArea = (columns: 20, rows: 5)
    private static let hopColumns = 3
    private static let maxColumnsPerNode = 4
    private static let maxRowsPerBand = 4
    /// The number of top levels that keep their own rows in a low picture: 1, 2 and 4 nodes.
    private static let keptLevelCount = 3

    static func fit(in area: Rect) -> Bool {
        area.columns >= smallestArea.columns && area.rows >= smallestArea.rows
    }

    /// Lays out the levels from `origin`; nil if it does not reach all nodes. The levels must `fit`
    /// in `area`, whose top left cell must be (0, 0). O(n + links).
    ///
    /// - Parameter sides: Each node's side of the partition; empty without a partition.
    init?(_ neighbors: [[NodeID]], from origin: NodeID, sides: [Int] = [], in area: Rect) {
        var search = BreadthFirstSearch(neighbors)
        guard search.run(from: origin).isComplete else { return nil }
        let levels = search.nodesByHop
        self.origin = origin
        levelSizes = levels.map(\.count)
        placeOfNode = Array(repeating: 0, count: neighbors.count)

        let largestSize = levelSizes.reduce(0, max)
        labelColumns = Self.hopColumns + 1 + max("nodes".count, largestSize.grouped.count)
        let field = area.droppingRows(1).droppingColumns(labelColumns + 1)

        let hopsOfBands = Self.hopsOfBands(levelCount: levels.count, rows: field.rows)
        let halves = hopsOfBands.map { Halves(of: levels[$0], sides: sides) }
        let scale = Scale(halves, columns: field.columnRange, hasWall: !sides.isEmpty)
        wallColumn = scale.wallColumn
        columnsPerNode = scale.columnsPerNode

        let rowsOfBands = Self.rowsOfBands(count: hopsOfBands.count, in: field)
        for index in hopsOfBands.indices {
            let strips = scale.columns(of: halves[index]).map { append($0.nodes, in: $0.columns) }
            bands.append(Band(hops: hopsOfBands[index], rows: rowsOfBands[index], strips: strips))
        }
    }

    private mutating func append(_ nodes: [NodeID], in columns: Range<Int>) -> Strip {
        let start = order.count
        for (offset, node) in nodes.enumerated() { placeOfNode[node.index] = Int32(start + offset) }
        order += nodes
        return Strip(places: start..<order.count, columns: columns)
    }

    // MARK: Rows

    /// Returns the levels of each band. If rows are too few, small levels near the top share one.
    private static func hopsOfBands(levelCount: Int, rows: Int) -> [Range<Int>] {
        func single(_ hop: Int) -> Range<Int> { hop..<hop + 1 }
        guard levelCount > rows else { return (0..<levelCount).map(single) }

        let topCount = min(keptLevelCount, rows / 3)
        let bottomCount = rows - topCount - 1
        let shared = topCount..<levelCount - bottomCount
        let bottom = (shared.upperBound..<levelCount).map(single)
        return (0..<topCount).map(single) + [shared] + bottom
    }

    /// Returns the rows of `count` bands: of equal height with a free row between them or, if that
    /// does not fit, one below the other. The lowest bands then get the spare rows.
    private static func rowsOfBands(count: Int, in field: Rect) -> [Range<Int>] {
        // The last band needs no free row below it.
        let pitch = min(maxRowsPerBand, (field.rows + 1) / count)
        let lowCount = min(count, 2 * count - field.rows)
        return (0..<count).map { index in
            if pitch > 1 {
                let top = field.row + index * pitch
                return top..<top + pitch - 1
            }
            let top = field.row + index + max(0, index - lowCount)
            return top..<top + (index < lowCount ? 1 : 2)
        }
    }

    // MARK: Columns

    /// The nodes of a band on the two sides of the wall. Without a partition, all are on the left.
    private struct Halves {
        let left: [NodeID]
        let right: [NodeID]
        /// The number of levels in the band, which is as wide as their mean.
        let levelCount: Int

        init(of levels: ArraySlice<[NodeID]>, sides: [Int]) {
            let nodes = Array(levels.joined())
            left = sides.isEmpty ? nodes : nodes.filter { sides[$0.index] == sides[0] }
            right = sides.isEmpty ? [] : nodes.filter { sides[$0.index] != sides[0] }
            levelCount = levels.count
        }

        /// Returns the number of nodes per level that `nodes`, one of the halves, stand for.
        func size(of nodes: [NodeID]) -> Int { (nodes.count + levelCount - 1) / levelCount }
    }

    /// The conversion from numbers of nodes to columns, which is the same for all bands.
    private struct Scale {
        let columnsPerNode: Int
        private(set) var wallColumn: Int?
        private let field: Range<Int>
        /// The nodes that fill `fullColumns`, if they share columns.
        private let fullSize: Int
        private let fullColumns: Int

        init(_ bands: [Halves], columns field: Range<Int>, hasWall: Bool) {
            self.field = field
            let leftSize = bands.map { $0.size(of: $0.left) }.reduce(0, max)
            let rightSize = bands.map { $0.size(of: $0.right) }.reduce(0, max)
            fullSize = leftSize + rightSize
            // A wall takes a column, and rounding up may widen each side by nearly one.
            fullColumns = hasWall ? field.count - 2 : field.count
            columnsPerNode = min(HopLevels.maxColumnsPerNode, fullColumns / fullSize)

            if hasWall {
                let leftWidth = width(ofSize: leftSize)
                let margin = (field.count - leftWidth - 1 - width(ofSize: rightSize)) / 2
                wallColumn = field.lowerBound + margin + leftWidth
            }
        }

        private func width(ofSize size: Int) -> Int {
            if columnsPerNode > 0 { return size * columnsPerNode }
            return (size * fullColumns + fullSize - 1) / fullSize
        }

        /// Returns the strips of a band: centred, or against the wall.
        func columns(of band: Halves) -> [(nodes: [NodeID], columns: Range<Int>)] {
            let leftWidth = width(ofSize: band.size(of: band.left))
            guard let wallColumn else {
                let start = field.lowerBound + field.count / 2 - leftWidth / 2
                return [(band.left, start..<start + leftWidth)]
            }
            let rightEnd = wallColumn + 1 + width(ofSize: band.size(of: band.right))
            let strips = [
                (nodes: band.left, columns: wallColumn - leftWidth..<wallColumn),
                (nodes: band.right, columns: wallColumn + 1..<rightEnd),
            ]
            return strips.filter { !$0.nodes.isEmpty }
        }
    }

    // MARK: Drawing

    func drawOutline(on canvas: inout Canvas, names: NodeNames) {
        func writeLabel(hop: String, count: String, row: Int) {
            let text =
                StyledText.faint(hop.rightAligned(to: Self.hopColumns))
                + .label(count.rightAligned(to: labelColumns - Self.hopColumns))
            canvas.writeLine(text, in: canvas.bounds.line(row))
        }

        writeLabel(hop: "hop", count: "nodes", row: 0)
        let room = canvas.bounds.line(0).droppingColumns(labelColumns + 1)
        let name = names[origin]
        let headings = ["each level is one hop further from \(name)", "hops from \(name)"]
        if let heading = headings.first(where: { $0.displayWidth <= room.columns }) {
            canvas.write(.faint(heading), centeredIn: room)
        }

        for band in bands {
            let hop = band.hops.lowerBound
            if band.hops.count > 1 {
                writeLabel(hop: "⋮", count: "⋮", row: band.middleRow)
            } else {
                writeLabel(hop: "\(hop)", count: levelSizes[hop].grouped, row: band.middleRow)
            }
        }

        guard let wallColumn else { return }
        for row in bands[0].rows.lowerBound..<bands[bands.count - 1].rows.upperBound {
            canvas[wallColumn, row] = Cell(glyph: "┃", style: .cut)
        }
    }
}

extension HopLevels: Territory {
    func middle(of node: Int) -> Point {
        let place = Int(placeOfNode[node])
        for band in bands {
            for strip in band.strips where strip.places.contains(place) {
                let offset = (place - strip.places.lowerBound) * strip.columns.count
                let column = strip.columns.lowerBound + offset / strip.places.count
                let insideNode = hasGaps(strip) ? (columnsPerNode - 2) / 2 : 0
                return Point(column: column + insideNode, row: band.middleRow)
            }
        }
        preconditionFailure("Node \(node) is in no level.")
    }

    func nodes(in cell: Point) -> [Range<Int>] {
        guard let band = bands.first(where: { $0.rows.contains(cell.row) }),
            let strip = band.strips.first(where: { $0.columns.contains(cell.column) })
        else { return [] }

        let column = cell.column - strip.columns.lowerBound
        if hasGaps(strip), (column + 1).isMultiple(of: columnsPerNode) { return [] }

        let offsets = TileGrid.indices(
            inCell: column, of: strip.columns.count, itemCount: strip.places.count)
        // The nodes of a level mostly have consecutive numbers, so the ranges are few.
        var ranges: [Range<Int>] = []
        for offset in offsets {
            let node = order[strip.places.lowerBound + offset].index
            if let last = ranges.last, last.upperBound == node {
                ranges[ranges.count - 1] = last.lowerBound..<node + 1
            } else {
                ranges.append(node..<node + 1)
            }
        }
        return ranges
    }

    /// Returns true if a free column follows each node of `strip`.
    private func hasGaps(_ strip: Strip) -> Bool {
        columnsPerNode > 1 && strip.columns.count == strip.places.count * columnsPerNode
    }
}
