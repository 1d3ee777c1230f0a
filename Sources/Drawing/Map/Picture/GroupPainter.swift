import Engine
import Text

/// Draws a frame around the nodes of each group, and one line for all links between two groups.
struct GroupPainter {
    let scene: ClusterScene
    let layout: GroupLayout

    /// Draws the frames and the lines between them. A line is cut if no message passes in one of
    /// its directions.
    func draw(on canvas: inout Canvas) {
        let blocked = scene.snapshot.blockedLinks
        for group in layout.groups { canvas.drawFrame(group.frame, title: title(of: group)) }
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link)
            let isCut =
                blocked.includesAll(from: one, to: other)
                || blocked.includesAll(from: other, to: one)
            draw(link, isCut: isCut, on: &canvas)
        }
    }

    /// Draws the symbol of a fault in the middle of each line of which it affects any link. A cut
    /// wins over other faults.
    func drawFaultMarks(on canvas: inout Canvas) {
        let blocked = scene.snapshot.blockedLinks
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link)
            let middle = link.cells[link.cells.count / 2]
            for fault in scene.snapshot.faults where fault.affects(one, other) {
                if let sign = fault.sign(in: scene.glyphs) {
                    canvas[middle] = Cell(glyph: sign, style: .warning)
                }
            }
            if blocked.includesAny(from: one, to: other)
                || blocked.includesAny(from: other, to: one)
            {
                canvas[middle] = Cell(glyph: scene.glyphs.cut, style: .cut)
            }
        }
    }

    private func nodesAtEnds(of link: GroupLink) -> (NodeSet, NodeSet) {
        (layout.groups[link.firstGroup].nodes, layout.groups[link.secondGroup].nodes)
    }

    /// Returns the name of a group and the number of its nodes that have the value in focus, in the
    /// longest form that fits.
    private func title(of group: GroupLayout.Group) -> String {
        let count = group.nodes.count
        let notes: [String]
        if let focus = scene.pane.focus {
            let holders = focus.holders.intersection(group.nodes).count
            notes = [
                "\(holders) of \(count) have it", "\(holders) of \(count)", "\(holders)/\(count)",
            ]
        } else {
            notes = [count.withNoun("node"), "\(count)"]
        }

        let room = PaneFrame.titleColumns(in: group.frame)
        let fitting = notes.map { "\(group.name) ── \($0)" }.first { $0.displayWidth <= room }
        let borderColumns = 4  // a corner and a space on each side of the name
        return fitting ?? group.name.shortened(to: group.frame.columns - borderColumns)
    }

    /// Draws the line between two groups and its label. A cut line skips every second cell.
    private func draw(_ link: GroupLink, isCut: Bool, on canvas: inout Canvas) {
        for (position, cell) in link.cells.enumerated() {
            if isCut && !position.isMultiple(of: 2) { continue }
            canvas[cell] = Cell(glyph: link.glyph(at: position), style: isCut ? .cut : .link)
        }
        if let position = link.labelPosition {
            canvas.write(
                link.label, column: position.column, row: position.row,
                style: isCut ? .faint : .label)
        }
    }
}

extension BlockedLinks {
    fileprivate func includesAny(from sources: NodeSet, to destinations: NodeSet) -> Bool {
        // Each of the `pairs` blocks all links from its sources to its destinations.
        pairs.contains { pair in
            !pair.sources.intersection(sources).isEmpty
                && !pair.destinations.intersection(destinations).isEmpty
        }
    }

    fileprivate func includesAll(from sources: NodeSet, to destinations: NodeSet) -> Bool {
        // No destination is in two pairs, so none is counted twice.
        var unreachableCount = 0
        for pair in pairs where pair.sources.intersection(sources).count == sources.count {
            unreachableCount += pair.destinations.intersection(destinations).count
        }
        return unreachableCount == destinations.count
    }
}

extension Fault {
    /// True if the fault affects messages between two groups, in either direction.
    fileprivate func affects(_ one: NodeSet, _ other: NodeSet) -> Bool {
        guard let links else { return false }
        return [(one, other), (other, one)].contains { sources, destinations in
            sources.contains(where: links.sources.contains)
                && destinations.contains(where: links.destinations.contains)
        }
    }
}
