package import Engine
import Text

/// Draws a failure detector's view over the cluster's finished picture: the status of each node,
/// and an indirect probe.
///
/// A *status* is what the detector believes: alive (✓), suspect (?) or dead (✗). It need not agree
/// with the node's real outages.
///
/// Here n3 has failed to reach n7, which is suspect, and probes it through the helper n9:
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

    private static let minColumnsForName = 2
    /// The style of the nodes that probe, and of the paths through the helpers.
    private static let probeStyle = Style.useful

    package init(
        statuses: [MemberStatus], observer: NodeID?, probe: MembershipMatrix.IndirectProbe?
    ) {
        self.statuses = statuses
        self.observer = observer
        self.probe = probe
    }

    /// Returns the meaning of the signs in at most `columns`.
    func legend(of layout: ClusterLayout, in pane: ClusterPane, within columns: Int) -> StyledText {
        let names = pane.snapshot.names
        let showsAliveSigns = Self.showsAliveSigns(in: layout, of: pane)
        let statusesWithSigns = MemberStatus.allCases.filter { showsAliveSigns || $0 != .alive }
        var entries = statusesWithSigns.map {
            StyledText.sign($0.sign, $0.fillStyle) + .label(" \($0)")
        }
        if probe != nil {
            entries.append(StyledText("··", Self.probeStyle) + .label(" indirect probe"))
        }
        if !showsAliveSigns { entries.append(.label("else alive")) }

        guard let observer else { return .joining(entries, within: columns) }
        let start = StyledText.metric(names[observer]) + .label(" sees:")
        return .joining([start] + entries, within: columns)
    }

    /// Returns true if the nodes that are believed to be alive show their ✓. They do so only if
    /// every node has room for a sign. Suspect and dead nodes show their signs in any case.
    private static func showsAliveSigns(in layout: ClusterLayout, of pane: ClusterPane) -> Bool {
        // A node without a name shows its sign instead, and in a territory no node has a name.
        if layout.isTerritory { return true }
        return layout.positions.indices.allSatisfy { index in
            let columns = layout.area(of: index).columns
            guard columns >= minColumnsForName else { return true }
            let spareColumns = columns - name(of: NodeID(index), within: columns, pane).displayWidth
            return spareColumns > 0
        }
    }

    /// Returns the node's name, shortened to `columns`. The narrowest nodes get only their number:
    /// `12` for `n12`.
    private static func name(of node: NodeID, within columns: Int, _ pane: ClusterPane) -> String {
        guard columns == minColumnsForName else {
            return pane.snapshot.names[node].shortened(to: columns)
        }
        return "\(pane.snapshot.topology.editNumber(of: node))"
    }

    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        let nodes = Array(layout.positions.indices.prefix(statuses.count))
        if let probe { draw(probe, on: &canvas, layout: layout, glyphs: pane.glyphs) }
        let showsAliveSigns = Self.showsAliveSigns(in: layout, of: pane)

        // The statuses are drawn from alive to dead. So if nodes share a cell, the worst one shows.
        for status in MemberStatus.allCases {
            for index in nodes where statuses[index] == status {
                if layout.isTerritory || layout.area(of: index).columns < Self.minColumnsForName {
                    drawDot(NodeID(index), on: &canvas, at: layout.positions[index], of: pane)
                } else {
                    let tile = Tile(
                        area: layout.area(of: index), hasSign: showsAliveSigns || status != .alive)
                    drawTile(NodeID(index), on: &canvas, in: tile, of: pane)
                }
            }
        }
    }

    /// Draws a node without a name as one cell, with the sign of its status. A node that is still
    /// believed to be alive during an outage gets the sign of the outage instead.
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

    /// Draws a node's name, with the sign of its status before it and that of an outage after it.
    /// A node of several rows also has its status, or `probing`, as a word in its last row.
    private func drawTile(
        _ node: NodeID, on canvas: inout Canvas, in tile: Tile, of pane: ClusterPane
    ) {
        let area = tile.area
        let status = statuses[node.index]
        let takesPartInProbe = probe.map { $0.source == node || $0.helpers.contains(node) } ?? false
        let isShownProbing = takesPartInProbe && status == .alive
        let style = isShownProbing ? Self.probeStyle : status.fillStyle
        canvas.fill(area, with: Cell(glyph: " ", style: style))

        let word = isShownProbing ? "probing" : "\(status)"
        if area.rows > 1, word.displayWidth <= area.columns {
            canvas.write(StyledText(word, style), centeredIn: area.bottomRows(1))
        }

        // The name is centred. An odd spare column goes to its left, where the sign needs it.
        let name = Self.name(of: node, within: area.columns, pane)
        let nameStart = area.column + (area.columns - name.displayWidth + 1) / 2
        let nameEnd = nameStart + name.displayWidth
        let row = area.row + (area.rows - 1) / 2
        let nameStyle = node == pane.selectedNode ? .selected : style
        canvas.write(name, column: nameStart, row: row, style: nameStyle)

        // If the name fills the node, the signs take the cells just outside it.
        if tile.hasSign {
            // A name that starts in column 0 gets the sign after it. The sign of an outage, if
            // there is one, then replaces it.
            let isAtLeftEdge = nameStart <= 0
            let column = isAtLeftEdge ? name.displayWidth : nameStart - 1
            canvas[column, row] = Cell(glyph: status.sign, style: style)
        }
        if var outage = pane.snapshot.nodeStates[node.index].sign(in: ClusterGlyphs(pane.glyphs)) {
            // A suspect or dead node is filled with a colour, which the sign takes on.
            if status != .alive { outage.style = style }
            canvas[nameEnd, row] = outage
        }
    }

    // MARK: The probe

    /// Draws a dotted path through each helper, and the failed direct ping with a cross on it. The
    /// paths run between the middles of the nodes, which are drawn over them afterwards.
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

        let symbols = ClusterGlyphs(glyphs)
        let dot = Cell(glyph: symbols.pick("·", "·", "."), style: Self.probeStyle)
        for helper in probe.helpers {
            let detour =
                cells(from: probe.source, to: helper) + cells(from: helper, to: probe.target)
            for cell in detour { canvas[cell] = dot }
        }

        let direct = cells(from: probe.source, to: probe.target)
        for cell in direct {
            canvas[cell] = Cell(glyph: symbols.pick("•", "•", "*"), style: .missing)
        }

        // The cross goes in the middle of the cells outside the nodes' boxes. In a territory, the
        // nodes have no boxes, so all cells count.
        let free = direct.filter { cell in
            layout.isTerritory
                || !layout.positions.indices.contains { layout.area(of: $0).contains(cell) }
        }
        if !free.isEmpty { canvas[free[free.count / 2]] = Cell(glyph: symbols.cut, style: .fail) }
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

    /// The style of the status as coloured text.
    package var style: Style {
        switch self {
        case .alive: .informed
        case .suspect: .lagging
        case .dead: .missing
        }
    }

    /// The style of a node on the map. Only suspect and dead nodes get a coloured background.
    fileprivate var fillStyle: Style {
        switch self {
        case .alive: .informed
        case .suspect: .suspect
        case .dead: .outdated  // shared with the nodes that have made a mistake
        }
    }
}
