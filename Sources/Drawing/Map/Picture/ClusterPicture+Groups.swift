import Engine
import Text

/// Groups of nodes, such as data centres: a frame around the nodes of each group, and one line for
/// all links between two groups. `GroupLayout` has the places of the frames and lines.
///
/// A cut is a set of blocked links, such as a partition. The value in focus is the value whose
/// spread the picture shows.
extension ClusterPicture {
    /// Draws the frames and the lines between them. A line is cut if no message passes in one of
    /// its directions.
    mutating func drawGroups(of layout: GroupLayout) {
        let blocked = snapshot.blockedLinks
        for group in layout.groups { canvas.drawFrame(group.frame, title: title(of: group)) }
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link, in: layout)
            let isCut =
                blocked.includesAll(from: one, to: other)
                || blocked.includesAll(from: other, to: one)
            draw(link, isCut: isCut)
        }
    }

    /// Draws the symbol of a fault in the middle of each line of which it affects any link. A cut
    /// wins over other faults.
    mutating func drawFaultMarks(between layout: GroupLayout) {
        let blocked = snapshot.blockedLinks
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link, in: layout)
            let middle = link.cells[link.cells.count / 2]
            for fault in snapshot.faults where fault.affects(one, other) {
                if let sign = sign(of: fault) {
                    canvas[middle] = Cell(glyph: sign, style: .warning)
                }
            }
            if blocked.includesAny(from: one, to: other)
                || blocked.includesAny(from: other, to: one)
            {
                canvas[middle] = Cell(glyph: glyphs.cut, style: .cut)
            }
        }
    }

    private func nodesAtEnds(of link: GroupLink, in layout: GroupLayout) -> (NodeSet, NodeSet) {
        (layout.groups[link.firstGroup].nodes, layout.groups[link.secondGroup].nodes)
    }

    /// Returns the name of a group and the number of its nodes that have the value in focus, in the
    /// longest form that fits.
    private func title(of group: GroupLayout.Group) -> String {
        let count = group.nodes.count
        let notes: [String]
        if let focus = pane.focus {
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
    private mutating func draw(_ link: GroupLink, isCut: Bool) {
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
    /// True if some link from `sources` to `destinations` is blocked.
    fileprivate func includesAny(from sources: NodeSet, to destinations: NodeSet) -> Bool {
        // Each of the `pairs` blocks all links from its sources to its destinations.
        pairs.contains { pair in
            !pair.sources.intersection(sources).isEmpty
                && !pair.destinations.intersection(destinations).isEmpty
        }
    }

    /// True if every link from `sources` to `destinations` is blocked.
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
