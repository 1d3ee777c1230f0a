import Engine
import Text

/// The rows of a tree that is too wide or too deep for its lines: the names of a row if they fit,
/// and otherwise a bar. Names stand in *chains*, in which a line joins a node to its first child.
///
/// ```
///  1-2 200   2  n1──n2          3 300 301 ████████
///  3-4 400   2  n3──n4          4 400 591 ████████████████
/// ```
extension SpreadPicture {
    /// The cells after a name: one for a mark, and one for a line.
    private static let gap = 2

    /// Returns the places of the names, each node after its parent; empty if they do not fit.
    func chainPlaces(in geometry: Geometry) -> [Place] {
        let scale = geometry.scale
        let body = geometry.body
        for labels in map.snapshot.nameVersions {
            // The last name of a row needs no gap.
            let width = labels.map(\.columns).reduce(1, max) + Self.gap
            guard scale.maxNodesPerRow * width <= body.columns + Self.gap else { continue }

            // Every node of the final tree has a slot, which stays empty until it is reached.
            var places: [Place] = []
            for row in scale.rows(of: plan) {
                for (slot, node) in chains(in: row).enumerated() where tree.hop(of: node) != nil {
                    let label = labels[node.index]
                    let area = Rect(
                        column: body.column + slot * width,
                        row: scale.line(ofHop: row.hops.startIndex), columns: label.columns, rows: 1
                    )
                    places.append(Place(node: node, area: area, label: label))
                }
            }
            return places
        }
        return []
    }

    /// Returns the nodes of a row in depth-first order.
    private func chains(in row: HopScale.Row) -> [NodeID] {
        let nodes = row.hops.flatMap(\.nodes).sorted()
        func subtree(of node: NodeID) -> [NodeID] {
            [node] + nodes.filter { plan.parent(of: $0) == node }.flatMap(subtree)
        }
        return nodes.filter { plan.hop(of: $0) == row.hops.startIndex }.flatMap(subtree)
    }

    /// Joins each node to the node on its left, if that is its parent.
    func drawChains(_ places: [Place], on canvas: inout Canvas) {
        for (left, right) in zip(places, places.dropFirst()) {
            guard left.area.row == right.area.row, tree.parent(of: right.node) == left.node else {
                continue
            }
            var line = left.area.droppingColumns(left.area.columns)
            line.columns = right.area.column - line.column
            canvas.fill(line, with: Cell(glyph: "─", style: .label))
        }
    }

    /// Draws a bar for each row, in the colours of its nodes, and the name of the selected node.
    func drawBars(in geometry: Geometry, on canvas: inout Canvas) {
        let scale = geometry.scale
        let body = geometry.body
        let fullCount = scale.maxNodesPerRow
        let fullLength = max(1, min(body.columns - 1, 2 * fullCount))
        let glyph = glyphs.pick("▁", "▁", "#")

        for row in scale.rows(of: tree) {
            let line = scale.line(ofHop: row.hops.startIndex)
            let count = row.nodeCount
            let length = max(1, (count * fullLength + fullCount / 2) / fullCount)

            // The row's nodes are spread evenly over the bar, hop after hop. Each cell takes the
            // colour of the node at its middle.
            var remainingHops = row.hops
            var passedCount = 0
            for cell in 0..<length {
                let rank = (2 * cell + 1) * count / (2 * length)
                while let hop = remainingHops.first, rank >= passedCount + hop.nodes.count {
                    passedCount += remainingHops.removeFirst().nodes.count
                }
                guard let node = remainingHops.first?.nodes[rank - passedCount] else { break }
                canvas[body.column + cell, line] = Cell(glyph: glyph, style: fill(of: node))
            }
        }

        guard let node = map.selectedNode, let hop = tree.hop(of: node) else { return }
        let name = StyledText(map.snapshot.names[node], .selected)
        canvas.writeLine(name, in: body.line(scale.line(ofHop: hop)))
    }
}
