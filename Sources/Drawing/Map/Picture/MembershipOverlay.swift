package import Engine
import Text

/// Draws a failure detector's view over the cluster's finished picture: the status of each node
/// (alive, suspect or dead), and an indirect probe. `ClusterPane` calls it.
///
/// In an indirect probe, a node whose ping got no answer asks helpers to ping the target. Here n3
/// has failed to reach n7, which is suspect, and tries the helper n9:
///
/// ```
///  ✓n3 ••••••✗•••• ?n7
///     ··        ··
///       ·· ✓n9 ·
/// ```
package struct MembershipOverlay {
    /// Entry i is the status of node i.
    package let statuses: [MemberStatus]
    /// The node whose view is shown; nil if each node has the worst status that any node gives it.
    package let observer: NodeID?
    /// The indirect probe to draw; nil for none.
    package let probe: MembershipMatrix.IndirectProbe?

    package init(
        statuses: [MemberStatus], observer: NodeID?, probe: MembershipMatrix.IndirectProbe?
    ) {
        self.statuses = statuses
        self.observer = observer
        self.probe = probe
    }

    /// Returns the meaning of the symbols in at most `columns`.
    func legend(of layout: ClusterLayout, in pane: ClusterPane, within columns: Int) -> StyledText {
        let names = pane.snapshot.names
        let marksAlive = Self.marksAlive(in: layout, of: pane)
        var signs = MemberStatus.allCases.filter { marksAlive || $0 != .alive }.map {
            StyledText.sign($0.sign, $0.fillStyle) + .label(" \($0)")
        }
        if probe != nil { signs.append(StyledText("··", .useful) + .label(" indirect probe")) }
        if !marksAlive { signs.append(.label("else alive")) }
        guard let observer else { return .joining(signs, within: columns) }
        let start = StyledText.metric(names[observer]) + .label(" sees:")
        return .joining([start] + signs, within: columns)
    }

    /// Returns true if every node has room for the sign of a live member. Otherwise none gets it.
    private static func marksAlive(in layout: ClusterLayout, of pane: ClusterPane) -> Bool {
        if layout.isTerritory { return true }
        return layout.positions.indices.allSatisfy { index in
            let columns = layout.area(of: index).columns
            // A node of one column shows the sign in place of a name.
            return columns < 2 || name(of: NodeID(index), within: columns, pane).columns < columns
        }
    }

    /// Returns the node's name, or only its number in a node of two columns.
    private static func name(of node: NodeID, within columns: Int, _ pane: ClusterPane) -> String {
        columns == 2
            ? "\(pane.snapshot.overlay.editNumber(of: node))"
            : pane.snapshot.names[node].shortened(to: columns)
    }

    /// Draws over the nodes of a finished picture.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        let nodes = Array(layout.positions.indices.prefix(statuses.count))
        if let probe { draw(probe, on: &canvas, layout: layout, glyphs: pane.glyphs) }
        let marksAlive = Self.marksAlive(in: layout, of: pane)
        // If nodes share a cell, the worst status is drawn last.
        for status in MemberStatus.allCases {
            for index in nodes where statuses[index] == status {
                if layout.isTerritory || layout.area(of: index).columns < 2 {
                    drawDot(NodeID(index), on: &canvas, at: layout.positions[index], of: pane)
                } else {
                    let tile = Tile(
                        area: layout.area(of: index), hasSign: marksAlive || status != .alive)
                    drawNode(NodeID(index), on: &canvas, in: tile, of: pane)
                }
            }
        }
    }

    /// Draws a node without a name as one cell: its status or, if it is believed to be alive, a
    /// real outage.
    private func drawDot(
        _ node: NodeID, on canvas: inout Canvas, at point: Point, of pane: ClusterPane
    ) {
        let status = statuses[node.index]
        let outage = pane.snapshot.nodeStates[node.index].sign(in: ClusterGlyphs(pane.glyphs))
        var cell = Cell(glyph: status.sign, style: status.fillStyle)
        if status == .alive, let outage { cell = outage }
        if node == pane.selectedNode { cell.style = .selected }
        canvas[point] = cell
    }

    /// The place of a node that has room for its name.
    private struct Tile {
        let area: Rect
        /// True if the sign of the node's status is drawn.
        let hasSign: Bool
    }

    /// Draws the status before the name, and a real outage (a crash or a pause) after it.
    private func drawNode(
        _ node: NodeID, on canvas: inout Canvas, in tile: Tile, of pane: ClusterPane
    ) {
        let area = tile.area
        let status = statuses[node.index]
        let takesPartInProbe = probe.map { $0.source == node || $0.helpers.contains(node) } ?? false
        let isShownProbing = takesPartInProbe && status == .alive
        let style = isShownProbing ? .useful : status.fillStyle
        canvas.fill(area, with: Cell(glyph: " ", style: style))

        let word = isShownProbing ? "probing" : "\(status)"
        if area.rows > 1, word.columns <= area.columns {
            canvas.write(StyledText(word, style), centeredIn: area.lowest(1))
        }

        let name = Self.name(of: node, within: area.columns, pane)
        let start = area.column + (area.columns - name.columns + 1) / 2
        let row = area.row + (area.rows - 1) / 2
        canvas.write(
            name, column: start, row: row, style: node == pane.selectedNode ? .selected : style)

        // Without room inside the node, only a suspect or dead node takes a cell beside it.
        if tile.hasSign {
            // At the left edge of the picture, the sign goes after the name.
            let column = start > 0 ? start - 1 : name.columns
            canvas[column, row] = Cell(glyph: status.sign, style: style)
        }
        if let outage = pane.snapshot.nodeStates[node.index].sign(in: ClusterGlyphs(pane.glyphs)) {
            canvas[start + name.columns, row] =
                status == .alive ? outage : Cell(glyph: outage.glyph, style: style)
        }
    }

    /// Draws the paths through the helpers, and the direct ping with a cross.
    private func draw(
        _ probe: MembershipMatrix.IndirectProbe, on canvas: inout Canvas, layout: ClusterLayout,
        glyphs: GlyphSet
    ) {
        func cells(from source: NodeID, to destination: NodeID) -> [Point] {
            guard max(source, destination).index < layout.positions.count else { return [] }
            let path = LinkPath(
                from: layout.positions[source.index], to: layout.positions[destination.index],
                resolution: .cell)
            return (0...path.lastStep).map(path.cell)
        }

        let signs = ClusterGlyphs(glyphs)
        let dot = Cell(glyph: signs.pick("·", "·", "."), style: .useful)
        for helper in probe.helpers {
            let detour =
                cells(from: probe.source, to: helper) + cells(from: helper, to: probe.target)
            for cell in detour { canvas[cell] = dot }
        }

        let direct = cells(from: probe.source, to: probe.target)
        for cell in direct {
            canvas[cell] = Cell(glyph: signs.pick("•", "•", "*"), style: .missing)
        }

        // The cross goes in the middle of the cells that no node will cover.
        let free = direct.filter { cell in
            layout.isTerritory
                || !layout.positions.indices.contains { layout.area(of: $0).contains(cell) }
        }
        if !free.isEmpty { canvas[free[free.count / 2]] = Cell(glyph: signs.cut, style: .fail) }
    }
}

extension MemberStatus {
    package var sign: Unicode.Scalar {
        switch self {
        case .alive: "✓"
        case .suspect: "?"
        case .dead: "✗"
        }
    }

    package var style: Style {
        switch self {
        case .alive: .informed
        case .suspect: .lagging
        case .dead: .missing
        }
    }

    /// The style of a node on the map. Only suspect and dead nodes are filled.
    fileprivate var fillStyle: Style {
        switch self {
        case .alive: .informed
        case .suspect: .suspect
        case .dead: .outdated
        }
    }
}
