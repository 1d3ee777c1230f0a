import Engine

/// The layout of a topology with a fixed outline: a grid, a line, a circle, a star or a tree.
///
/// `Region` spreads the nodes over the picture, whether or not they fit. The code here then judges
/// whether they leave enough room for their links, and for the messages on those. The rules depend
/// on the `NodeSize`: from the largest, a node with its value set, a tall box, a name, a number or
/// a dot.
extension ClusterLayout {
    /// The free cells that a node needs to its left and right, and above and below it.
    typealias NodeGap = (columns: Int, rows: Int)

    /// The least height of a picture in which nodes with value sets may keep a margin from the
    /// edges. A lower picture gives those cells to the links.
    private static let minRowsForMargins = 24

    /// Returns the layout of a topology with a fixed outline; nil if nodes of this size do not fit.
    static func withFixedOutline(
        _ topology: ClusterTopology, nodeCount: Int, size: NodeSize, in area: Rect
    )
        -> ClusterLayout?
    {
        let outline = topology.outline

        // Give up early if the nodes alone would fill the picture. Only dots may do that.
        let nodeCells = nodeCount * size.columns * size.rows
        guard size == .dot || nodeCells < area.columns * area.rows,
            var region = Region(nodeCount: nodeCount, size: size, area: area)
        else { return nil }

        region.prefersMargins = !size.hasValueSet || area.rows >= minRowsForMargins
        // A link that is not part of the tree, such as a heap's link back to the top, gets no line.
        // It is written as a `LinkLabel` below its leaf, which needs room.
        region.hasLabels = size != .dot && topology.hasLinksOutsideTree
        let isRound = outline == .circle || outline == .star
        let layout = ClusterLayout(
            size: size, positions: region.positions(of: outline), isInRows: !isRound)

        let fits =
            layout.areNodesApart(by: layout.requiredGap(in: outline), in: area)
            && layout.isLegible(as: outline, hasLabels: region.hasLabels, in: area)

        // A crowded ring has a second chance, along the edges of a rectangle.
        if topology == .ring, layout.prefersRectangularRing(ellipseFits: fits),
            let rectangle = ClusterLayout(rectangularRingIn: region)
        {
            return rectangle
        }
        return fits ? layout : nil
    }

    /// Returns true if this ring, which is laid out as an ellipse, would be better as a rectangle.
    private func prefersRectangularRing(ellipseFits: Bool) -> Bool {
        if nodeSize == .dot { return false }
        // Neighbours that touch leave no cell for the link between them.
        if ellipseFits { return hasTouchingNeighbors }

        // Taller nodes that do not fit are rejected, because smaller nodes on an ellipse look more
        // like a ring. Once the nodes are down to the height of one row, the rectangle is tried.
        return nodeSize.rows == 1
    }

    // MARK: The gaps between nodes

    private func requiredGap(in outline: ClusterTopology.Outline) -> NodeGap {
        if nodeSize.hasValueSet { return requiredGapOfValueSets(in: outline) }
        if nodeSize == .dot { return (columns: 0, rows: 0) }

        // Names must not touch. Tall nodes also need free rows above and below them.
        let isTall = nodeSize.rows > 1
        if isTall { return (columns: 1, rows: 2) }

        // Without a row for its vertical links, a large grid would look like separate lines.
        let isLargeGrid = outline == .square && positions.count > Self.maxNodeCountWithPartialLinks
        return (columns: 1, rows: isLargeGrid ? 1 : 0)
    }

    /// Returns the gap for nodes with value sets. As a rule, they are worth their size only if the
    /// links stay long enough to watch messages move.
    private func requiredGapOfValueSets(in outline: ClusterTopology.Outline) -> NodeGap {
        let roomForMessages: NodeGap = (columns: Self.messageColumns, rows: 2)
        let narrowGap: NodeGap = (columns: 1, rows: 1)

        // A small cluster accepts short links, unless its nodes are wide.
        if positions.count <= Self.maxSmallClusterNodeCount {
            let widestWithShortLinks = 9
            return nodeSize.columns <= widestWithShortLinks ? narrowGap : roomForMessages
        }

        // The links of a tree run between its layers, so the nodes of one layer may be close.
        if case .tree = outline { return (columns: narrowGap.columns, rows: roomForMessages.rows) }

        // The leaves of a star may be close too, unless they are wide.
        let widestCloseLeaf = 7
        if outline == .star, nodeSize.columns <= widestCloseLeaf { return narrowGap }
        return roomForMessages
    }

    /// Returns true if all nodes are inside `area`, and no node is within `gap` of another.
    func areNodesApart(by gap: NodeGap, in area: Rect) -> Bool {
        guard positions.count <= area.columns * area.rows else { return false }
        var isTaken = CellMap(false, columns: area.columns, rows: area.rows)
        for node in positions.indices {
            let cells = self.area(of: node)
            guard cells.column >= 0, cells.endColumn <= area.columns, cells.row >= 0,
                cells.endRow <= area.rows
            else { return false }

            let around = cells.inset(columns: -gap.columns, rows: -gap.rows)
            for row in around.rowRange {
                for column in around.columnRange where isTaken[column, row] { return false }
            }
            isTaken.fill(cells, with: true)
        }
        return true
    }

    // MARK: The demands of particular outlines

    /// Returns true if the layout meets the further demands of its outline, besides the gaps.
    /// `hasLabels` is true if there are link labels below the leaves of a tree.
    private func isLegible(as outline: ClusterTopology.Outline, hasLabels: Bool, in area: Rect)
        -> Bool
    {
        switch outline {
        case .tree(let arity):
            if hasLabels { return hasRoomForForksAndLabels(arity: arity, in: area) }
            return !nodeSize.hasValueSet || hasCenteredParents(arity: arity)
        case .line:
            return isLegibleLine
        case .square:
            // A grid may pad short names only if its links still have room for a moving message.
            // Otherwise the next size, without the padding, gives those cells to the links.
            guard hasPaddedShortNames else { return true }
            return areNodesApart(by: (columns: Self.messageColumns, rows: 0), in: area)
        case .circle, .star, .free:
            return true
        }
    }

    /// True if the nodes look like `█n10█`: a short name, padded to five columns in one row.
    private var hasPaddedShortNames: Bool {
        let shortNameCount = 100  // The names `n0` to `n99` have at most three columns.
        return nodeSize.rows == 1 && nodeSize.columns == 5 && positions.count <= shortNameCount
    }

    /// True if the links of a line are long enough; otherwise the caller tries narrower nodes. Tall
    /// nodes, and nodes no wider than a short name such as `n10`, pass with links of any length.
    private var isLegibleLine: Bool {
        let shortNameColumns = 3
        guard nodeSize.rows == 1, nodeSize.columns > shortNameColumns else { return true }

        // The nodes of a row are evenly spaced, so the first link stands for all horizontal links.
        guard positions.count > 1, positions[0].row == positions[1].row else { return true }
        let linkLength = positions[1].column - positions[0].column - nodeSize.columns
        return linkLength >= Region.shortestLineLink
    }

    // MARK: Rings

    /// True if some node of a ring is so close to the next that no cell is left for their link.
    private var hasTouchingNeighbors: Bool {
        positions.indices.contains { node in
            let next = area(of: (node + 1) % positions.count)
            let straightLine = LinkRoute(from: area(of: node), to: next, bulge: 0, hasDots: true)
            return straightLine == nil
        }
    }

    /// Creates a ring whose links are horizontal or vertical, clockwise from the middle of the top
    /// row; nil for fewer than four nodes, or if some link would have no room.
    ///
    /// Here, `sideCount`, the number of nodes on each side between the corners, is 1:
    ///
    /// ```
    /// n7───n0───n1
    /// │          │
    /// n6        n2
    /// │          │
    /// n5───n4───n3
    /// ```
    private init?(rectangularRingIn region: Region) {
        let count = region.nodeCount
        let size = region.nodeSize

        // The nodes that are not on the sides are divided between the top and the bottom row, which
        // include the corners. If their number is odd, the top row gets the extra node.
        func topCount(_ sideCount: Int) -> Int { (count + 1) / 2 - sideCount }
        func bottomCount(_ sideCount: Int) -> Int { count / 2 - sideCount }

        /// Returns the length of the shortest link in columns; a cell is twice as high as wide.
        func shortestLink(_ sideCount: Int) -> Int {
            // The "start" counts are the columns and rows in which a node's top left cell may lie.
            let across = (region.startColumnCount - 1) / (topCount(sideCount) - 1) - size.columns
            let down = (region.startRowCount - 1) / (sideCount + 1) - size.rows
            return min(across, 2 * down)
        }

        // Choose the proportions that make the shortest link as long as possible. The bottom row
        // must keep its two corners.
        let sideCounts = 0..<max(0, count / 2 - 1)
        guard let sideCount = sideCounts.max(by: { shortestLink($0) < shortestLink($1) }) else {
            return nil
        }
        // A link needs two columns. One will do for nodes that show only their numbers, which is
        // the last size that is tried before the nodes lose their text altogether.
        let minLinkColumns = size == .number ? 1 : 2
        guard shortestLink(sideCount) >= minLinkColumns else { return nil }

        /// Returns the top left cells of `length` nodes that span a row from edge to edge.
        func edge(of length: Int, inRow row: Int) -> [Point] {
            (0..<length).map {
                Point(column: $0 * (region.startColumnCount - 1) / (length - 1), row: row)
            }
        }
        let rows = Region.evenly(sideCount + 2, over: region.startRowCount, prefersMargins: false)
        let top = edge(of: topCount(sideCount), inRow: rows[0])
        let bottom = edge(of: bottomCount(sideCount), inRow: rows[sideCount + 1])
        let sideRows = rows[1..<sideCount + 1]

        // Clockwise: the right half of the top, the right side, the bottom, the left side, and the
        // left half of the top.
        var topLeftCells = Array(top[(top.count / 2)...])
        topLeftCells += sideRows.map { Point(column: region.startColumnCount - 1, row: $0) }
        topLeftCells += bottom.reversed()
        topLeftCells += sideRows.reversed().map { Point(column: 0, row: $0) }
        topLeftCells += top[..<(top.count / 2)]
        let positions = topLeftCells.map(region.middle(ofNodeWithTopLeft:))
        self.init(size: size, positions: positions, isInRows: false)
    }

    // MARK: Trees

    private func hasCenteredParents(arity: Int) -> Bool {
        parents(arity: arity).allSatisfy { parent in
            let children = children(of: parent, arity: arity)
            let left = positions[children.lowerBound].column
            let right = positions[children.upperBound].column
            // Allow one column for rounding.
            return abs(positions[parent].column - (left + right) / 2) <= 1
        }
    }

    /// Returns true if each parent has room for its own fork, the lines to its children, and each
    /// leaf for its labels. Nodes of one row pass even without room for labels, since they cannot
    /// shrink to free more rows.
    private func hasRoomForForksAndLabels(arity: Int, in bounds: Rect) -> Bool {
        guard hasRoomForForks(arity: arity) else { return false }
        let canFreeRows = nodeSize.rows > 1
        return !canFreeRows || hasRoomForLabels(arity: arity, in: bounds)
    }

    private func hasRoomForForks(arity: Int) -> Bool {
        var previousFork: (parentRow: Int, right: Int)?
        for parent in parents(arity: arity) {
            let box = area(of: parent)
            let children = children(of: parent, arity: arity)
            let childColumns = children.map { positions[$0].column }

            // Two forks of one layer must not share a column.
            let left = childColumns.reduce(box.middle.column, min)
            let right = childColumns.reduce(box.middle.column, max)
            if let previousFork, previousFork.parentRow == box.row, previousFork.right >= left {
                return false
            }
            previousFork = (parentRow: box.row, right: right)

            // A child right below its parent, with no row between them, leaves no cell for a line.
            let layersTouch = area(of: children.lowerBound).row == box.endRow
            if layersTouch && childColumns.contains(where: box.columnRange.contains) {
                return false
            }
        }
        return true
    }

    /// Returns true if the labels of the last layer fit above the bottom of the picture. If the
    /// layer above has leaves too, their labels must fit between the layers, with a row to spare.
    private func hasRoomForLabels(arity: Int, in bounds: Rect) -> Bool {
        let firstLeafBox = area(of: firstLeaf(arity: arity))
        let lastLeafBox = area(of: lastNode)
        guard lastLeafBox.endRow + LinkLabel.rows <= bounds.rows else { return false }

        let areLeavesInOneLayer = firstLeafBox.row == lastLeafBox.row
        return areLeavesInOneLayer || firstLeafBox.endRow + LinkLabel.rows < lastLeafBox.row
    }

    // MARK: Heap order

    private var lastNode: Int { positions.count - 1 }

    /// Returns the first node without children, which follows the parent of the last node.
    private func firstLeaf(arity: Int) -> Int {
        guard lastNode > 0 else { return 0 }
        let lastParent = (lastNode - 1) / arity
        return lastParent + 1
    }

    private func parents(arity: Int) -> Range<Int> { 0..<firstLeaf(arity: arity) }

    private func children(of parent: Int, arity: Int) -> ClosedRange<Int> {
        let first = arity * parent + 1
        return first...min(first + arity - 1, lastNode)
    }
}
