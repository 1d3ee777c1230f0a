import Engine
import Text

/// The rows of a tree that is too wide or too deep for its lines: the names of a row if they fit,
/// and otherwise a bar.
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
        let (scale, body) = (geometry.scale, geometry.body)
        for labels in map.snapshot.nameVersions {
            let width = labels.map(\.columns).reduce(1, max) + Self.gap
            guard scale.widest * width <= body.columns + Self.gap else { continue }
            return scale.rows(of: plan).flatMap { row in
                chains(in: row).enumerated().filter { tree.hop(of: $1) != nil }.map { index, node in
                    let area = Rect(
                        column: body.column + index * width,
                        row: scale.line(ofHop: row.hops.startIndex),
                        columns: labels[node.index].columns, rows: 1)
                    return Place(node: node, area: area, label: labels[node.index])
                }
            }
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

    /// Joins each node to the node before it, if that told it.
    func drawChains(_ places: [Place], on canvas: inout Canvas) {
        for (one, next) in zip(places, places.dropFirst())
        where one.area.row == next.area.row && tree.parent(of: next.node) == one.node {
            var line = one.area.droppingColumns(one.area.columns)
            line.columns = next.area.column - line.column
            canvas.fill(line, with: Cell(glyph: "─", style: .label))
        }
    }

    /// Draws a bar for each row, in the colours of its nodes.
    func drawBars(in geometry: Geometry, on canvas: inout Canvas) {
        let (scale, body) = (geometry.scale, geometry.body)
        let longest = max(1, min(body.columns - 1, 2 * scale.widest))
        let glyph = glyphs.pick("▁", "▁", "#")
        for row in scale.rows(of: tree) {
            let (line, count) = (scale.line(ofHop: row.hops.startIndex), row.nodeCount)
            let length = max(1, (count * longest + scale.widest / 2) / scale.widest)
            var (hops, passed) = (row.hops, 0)
            for cell in 0..<length {
                let index = (2 * cell + 1) * count / (2 * length)
                while let hop = hops.first, index >= passed + hop.nodes.count {
                    passed += hops.removeFirst().nodes.count
                }
                guard let node = hops.first?.nodes[index - passed] else { break }
                canvas[body.column + cell, line] = Cell(glyph: glyph, style: fill(of: node))
            }
        }
        guard let node = map.selectedNode, let hop = tree.hop(of: node) else { return }
        let name = StyledText(map.snapshot.names[node], .selected)
        canvas.writeLine(name, in: body.line(scale.line(ofHop: hop)))
    }
}
