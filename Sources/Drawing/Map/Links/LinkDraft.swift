package import Engine

/// A link that the user is drawing, shown as a rubber band from its source to the chosen node, or
/// else to the mouse pointer: `[n3]•••••••[n7]`.
package struct LinkDraft: Hashable, Sendable {
    package let source: NodeID
    /// The node at the other end; nil if the pointer is on none.
    package let destination: NodeID?
    /// The cell of the pointer, counted from the corner of the picture; nil without a mouse.
    package let pointer: Point?

    package init(from source: NodeID, to destination: NodeID?, pointer: Point? = nil) {
        self.source = source
        self.destination = destination
        self.pointer = pointer
    }

    /// Draws a dotted line that passes behind the nodes, and brackets around its two end nodes.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, glyphs: ClusterGlyphs) {
        // Without a destination, the source stands for both end nodes.
        let farEnd = destination ?? source
        let endNodes = [source.index, farEnd.index]
        guard endNodes.allSatisfy(layout.positions.indices.contains) else { return }

        // In a territory, the nodes may fill the picture, and hide the whole line. There, only the
        // nodes at its two ends cover it.
        var isCovered = CellMap(false, columns: canvas.columns, rows: canvas.rows)
        let coveringNodes = layout.isTerritory ? endNodes : Array(layout.positions.indices)
        for node in coveringNodes {
            isCovered.fill(layout.area(of: node), with: true)
        }

        // Until a destination is chosen, the line follows the pointer.
        var endCell = layout.positions[farEnd.index]
        if destination == nil, let pointer { endCell = pointer }
        let dot = Cell(glyph: glyphs.useful, style: .addedLink)  // `•`
        let path = LinkPath(from: layout.positions[source.index], to: endCell, resolution: .cell)
        for cell in (0...path.lastStep).map(path.cell) where !isCovered[cell] {
            canvas[cell] = dot
        }

        for box in endNodes.map(layout.area) {
            // At the edge of the picture, the bracket is inside the node.
            let left = max(0, box.column - 1)
            let right = min(canvas.columns - 1, box.endColumn)
            canvas[left, box.middle.row] = Cell(glyph: "[", style: .addedLink)
            canvas[right, box.middle.row] = Cell(glyph: "]", style: .addedLink)
        }
    }
}
