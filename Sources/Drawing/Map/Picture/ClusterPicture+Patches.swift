import Engine

/// Nodes that are too many for names, and are drawn as patches of colour.
///
/// A patch is *filled* if its node has the value in focus, which is the value whose spread the
/// picture shows. The *origin* is the node at which that value started.
extension ClusterPicture {
    /// Draws every node as a patch.
    mutating func drawPatches() {
        let nodes = layout.positions.indices.map {
            (index: $0, appearance: NodeAppearance(of: NodeID($0), in: self))
        }
        // If nodes share a cell, a node that lacks the value takes priority, so it is drawn last.
        for node in nodes where node.appearance.isFilled {
            drawPatch(of: node.index, node.appearance)
        }
        for node in nodes where !node.appearance.isFilled {
            drawPatch(of: node.index, node.appearance)
        }
    }

    /// Fills the cells of one node, and puts its sign, if any, into the middle one.
    private mutating func drawPatch(of index: Int, _ appearance: NodeAppearance) {
        // The `colorIndex` stands for the time at which the value arrived. Without one, a node is
        // stippled if it is only presumed to have the value: no client has read it there yet.
        let fill =
            if let colorIndex = appearance.colorIndex {
                ArrivalMap.cell(colorIndex: colorIndex, arrivalDisplay)
            } else {
                Cell(glyph: appearance.isPresumed ? "░" : "█", style: appearance.glyphStyle)
            }
        canvas.fill(layout.area(of: index), with: appearance.isFilled ? fill : .blank)

        // The middle cell shows the first that applies: the selection's `+`, the origin's mark, the
        // node's own sign, such as that of an outage, or a dot for a node that is not filled.
        let middle = layout.positions[index]
        let isOriginOfValue = index == pane.arrivalMap?.origin.index
        if isOriginOfValue && appearance.isFilled {
            let originMark = glyphs.fullNode
            canvas[middle].glyph = originMark
        } else if let sign = appearance.sign {
            canvas[middle].glyph = sign
            if !appearance.isFilled { canvas[middle].style = appearance.glyphStyle }
        } else if !appearance.isFilled {
            canvas[middle] = Cell(glyph: "·", style: .frame)
        }
        if index == pane.selectedNode?.index { canvas[middle] = Cell(glyph: "+", style: .selected) }
    }
}
