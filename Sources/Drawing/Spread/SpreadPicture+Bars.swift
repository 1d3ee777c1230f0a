import Engine
import Text

/// Two compact ways to draw the tree along which a value spread, for a tree that is too wide or too
/// deep. A *hop* is one level of the tree, and a *row* shows one or more hops. The labels of a row
/// give its hops, the time in milliseconds, and the number of nodes that newly got the value.
///
/// If the names of the nodes fit, they stand in *chains*: a stroke joins a node to its first child,
/// if both are in the same row.
///
/// ```
/// hop   ms new
/// 1-2 ≤200   2  n1──n2
/// 3-4 ≤400   2  n3──n4
/// ```
///
/// Otherwise, unless histograms are drawn, each row is a *bar*, whose length shows the number of
/// its nodes:
///
/// ```
/// hop  ms new
///   3 300 120  ▁▁▁▁▁▁▁▁
///   4 400 240  ▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁
/// ```
///
/// `treeSoFar` has the nodes that the value has reached. `finalTree` adds those that it is
/// predicted to reach.
extension SpreadPicture {
    /// The cells after a name: one for a mark, such as `◦` for a redundant copy, and one for `─`.
    private static let columnsAfterName = 2

    /// Returns the places of the nodes, with the longest version of their names that fits into
    /// every row; empty if no version fits.
    func chainPlaces(in geometry: Geometry) -> [Place] {
        let scale = geometry.scale
        let body = geometry.body
        for labels in map.snapshot.nameVersions {
            // All slots are equally wide. The last name of a row needs no cells after it.
            let slotColumns = labels.map(\.displayWidth).reduce(1, max) + Self.columnsAfterName
            let widestRow = scale.maxNodesPerRow * slotColumns - Self.columnsAfterName
            guard widestRow <= body.columns else { continue }

            // Every node of the final tree has a slot, which stays empty until the value arrives.
            var places: [Place] = []
            for row in scale.rows(of: finalTree) {
                for (slot, node) in depthFirstNodes(of: row).enumerated()
                where treeSoFar.contains(node) {
                    let label = labels[node.index]
                    let area = Rect(
                        column: body.column + slot * slotColumns,
                        row: scale.line(ofHop: row.firstHop), columns: label.displayWidth, rows: 1
                    )
                    places.append(Place(node: node, area: area, label: label))
                }
            }
            return places
        }
        return []
    }

    /// Returns the nodes of a row in depth-first order, in which a first child follows its parent.
    private func depthFirstNodes(of row: HopScale.HopRow) -> [NodeID] {
        let nodes = row.hops.flatMap(\.nodes).sorted()
        func subtree(of node: NodeID) -> [NodeID] {
            [node] + nodes.filter { finalTree.parent(of: $0) == node }.flatMap(subtree)
        }
        return nodes.filter { finalTree.hop(of: $0) == row.firstHop }.flatMap(subtree)
    }

    /// Joins each node to the node on its left, if that is its parent.
    func drawChains(_ places: [Place], on canvas: inout Canvas) {
        for (left, right) in zip(places, places.dropFirst()) {
            let isInSameRow = left.area.row == right.area.row
            guard isInSameRow, treeSoFar.parent(of: right.node) == left.node else { continue }
            let between = Rect(
                column: left.area.endColumn, row: left.area.row,
                columns: right.area.column - left.area.endColumn, rows: 1)
            canvas.fill(between, with: Cell(glyph: "─", style: .label))
        }
    }

    /// Draws a bar for each row, in the colours of its nodes, and the name of the selected node.
    func drawBars(in geometry: Geometry, on canvas: inout Canvas) {
        let scale = geometry.scale
        let body = geometry.body

        // The fullest row has the longest bar, with at most two cells for each of its nodes.
        let fullCount = scale.maxNodesPerRow
        let fullLength = max(1, min(body.columns - 1, 2 * fullCount))
        // The characters are for terminals with braille, with blocks, and with ASCII only.
        let glyph = glyphs.pick("▁", "▁", "#")

        for row in scale.rows(of: treeSoFar) {
            let line = scale.line(ofHop: row.firstHop)
            let count = row.nodeCount
            // The length is proportional to the count, and rounded to the nearest cell.
            let length = max(1, (count * fullLength + fullCount / 2) / fullCount)

            // The row's nodes are spread evenly over the bar. Each cell takes the colour of the
            // node at its middle, which is (cell + ½) / length of the way along.
            var cursor = NodeCursor(remainingHops: row.hops)
            for cell in 0..<length {
                let rankInRow = (2 * cell + 1) * count / (2 * length)
                guard let node = cursor.advance(toRank: rankInRow) else { break }
                canvas[body.column + cell, line] = Cell(glyph: glyph, style: arrivalStyle(of: node))
            }
        }

        guard let node = map.selectedNode, let hop = treeSoFar.hop(of: node) else { return }
        let name = StyledText(map.snapshot.names[node], .selected)
        canvas.writeLine(name, in: body.line(scale.line(ofHop: hop)))
    }
}

/// A forward walk through the nodes of a row, hop by hop.
private struct NodeCursor {
    var remainingHops: ArraySlice<SpreadTree.Hop>
    /// The number of nodes in the hops that have been passed.
    var passedCount = 0

    /// Returns the row's node at position `rank`, counted from 0; nil past the end. `rank` must not
    /// decrease from one call to the next.
    mutating func advance(toRank rank: Int) -> NodeID? {
        while let hop = remainingHops.first {
            let rankInHop = rank - passedCount
            if rankInHop < hop.nodes.count { return hop.nodes[rankInHop] }
            passedCount += hop.nodes.count
            remainingHops.removeFirst()
        }
        return nil
    }
}
