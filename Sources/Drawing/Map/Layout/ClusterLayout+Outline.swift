import Engine

/// The layout of a topology with a fixed outline, such as a grid, a ring or a tree.
///
/// `Region` spreads nodes of a given size over the picture, whether or not they fit. The code here
/// judges the result. If it is rejected, the caller tries the next smaller size.
extension ClusterLayout {
    /// The free cells that are needed beside a node, and above and below it.
    typealias NodeGap = (columns: Int, rows: Int)

    /// Returns the layout of a topology with a fixed outline; nil if nodes of this size do not fit.
    static func outlining(_ key: GraphPlacement.Key, size: NodeSize, in area: Rect)
        -> ClusterLayout?
    {
        let overlay = key.overlay
        let nodeCount = key.nodeCount
        guard size == .dot || nodeCount * size.columns * size.rows < area.columns * area.rows,
            var region = Region(nodeCount: nodeCount, size: size, area: area)
        else { return nil }
        region.hasMargins = !size.hasValueSet || area.rows >= 24
        region.hasLabels = size != .dot && overlay.hasLinksOutsideTree

        var layout = ClusterLayout(size: size, positions: region.positions(of: overlay.outline))
        layout.isInRows = overlay.outline != .circle && overlay.outline != .star
        let fits =
            layout.areNodesApart(by: layout.gap(for: overlay.outline), in: area)
            && layout.isLegible(as: overlay.outline, hasLabels: region.hasLabels, in: area)

        // A ring becomes a rectangle if its ellipse has no room for links, or none for nodes of one
        // row. For the sake of large nodes alone, it does not give up its round shape.
        if overlay == .ring, size != .dot {
            let needsRectangle = fits ? layout.hasTouchingNeighbors : size.rows == 1
            if needsRectangle, let rectangle = ClusterLayout(rectangularRingIn: region) {
                return rectangle
            }
        }
        return fits ? layout : nil
    }

    /// Returns true if the layout meets the demands that are particular to its outline.
    private func isLegible(as outline: Overlay.Outline, hasLabels: Bool, in area: Rect) -> Bool {
        switch outline {
        case .tree(let arity):
            if hasLabels { return isLegibleTree(arity: arity, in: area) }
            return !size.hasValueSet || hasCenteredParents(arity: arity)
        case .line:
            return isLegibleLine
        case .square:
            // Batches need the cells more than names need their padding.
            let hasPaddedNames = size.rows == 1 && size.columns == 5 && positions.count <= 100
            guard hasPaddedNames else { return true }
            return areNodesApart(by: (columns: Self.messageColumns, rows: 0), in: area)
        case .circle, .star, .free:
            return true
        }
    }

    /// Returns the free cells that links need around a node.
    private func gap(for outline: Overlay.Outline) -> NodeGap {
        guard size.hasValueSet else {
            return (columns: size == .dot ? 0 : 1, rows: size.rows > 1 ? 2 : 0)
        }

        let roomForMessages: NodeGap = (columns: Self.messageColumns, rows: 2)
        // In a small cluster, value sets matter more than long links.
        if positions.count <= Self.largestSmallCluster {
            return size.columns > 9 ? roomForMessages : (columns: 1, rows: size.rows - 1)
        }
        // No link runs between the nodes of a tree's layer, or between the leaves of a star.
        if case .tree = outline { return (columns: 1, rows: 2) }
        if outline == .star, size.columns <= 7 { return (columns: 1, rows: 1) }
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

}
