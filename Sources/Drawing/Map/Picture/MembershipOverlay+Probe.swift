import Engine

/// The paths of a failure detector's indirect probe, in which a node whose ping got no answer asks
/// helpers to ping the target. Here n3 has failed to reach n7, and tries the helper n9:
///
/// ```
///   n3 ••••••✗••••  n7
///     ··        ··
///       ··  n9 ·
/// ```
///
/// The paths run between the middles of the nodes, which are drawn over them afterwards.
extension MembershipOverlay {
    /// Draws a dotted path through each helper, and the failed direct ping with a cross on it.
    func draw(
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

        // `pick` chooses the character for a terminal with braille, with blocks, or with ASCII.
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

        // The cross goes in the middle of the cells outside the nodes' boxes. In a territory (the
        // picture of a very large cluster), the nodes have no boxes, so all cells count.
        let free = direct.filter { cell in
            layout.isTerritory
                || !layout.positions.indices.contains { layout.area(of: $0).contains(cell) }
        }
        if !free.isEmpty { canvas[free[free.count / 2]] = Cell(glyph: symbols.cut, style: .fail) }
    }
}
