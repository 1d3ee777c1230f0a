import Engine
import Text

/// Groups of nodes, such as data centres: a frame around the nodes of each group, and one line for
/// all links between two groups. `GroupLayout` has the places of the frames and lines.
extension ClusterPicture {
    /// The state of the links between two groups.
    private enum Condition {
        case whole
        /// Messages pass between some nodes only.
        case partlyCut
        /// No message passes, in one direction or in both.
        case cut
    }

    /// Draws the frames and the lines between them.
    mutating func drawGroups(of layout: GroupLayout) {
        for group in layout.groups { canvas.drawFrame(group.frame, title: title(of: group)) }
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link, in: layout)
            draw(link, isCut: condition(between: one, and: other) == .cut)
        }
    }

    /// Draws the fault symbols, which messages must not hide.
    mutating func drawMarks(of layout: GroupLayout) {
        for link in layout.links {
            let (one, other) = nodesAtEnds(of: link, in: layout)
            let middle = link.cells[link.cells.count / 2]
            for fault in snapshot.faults where fault.affects(one, other) {
                if let sign = sign(of: fault) {
                    canvas[middle] = Cell(glyph: sign, style: .warning)
                }
            }
            if condition(between: one, and: other) != .whole {
                canvas[middle] = Cell(glyph: glyphs.cut, style: .cut)
            }
        }
    }

    private func nodesAtEnds(of link: GroupLink, in layout: GroupLayout) -> (NodeSet, NodeSet) {
        (layout.groups[link.ends[0]].nodes, layout.groups[link.ends[1]].nodes)
    }

    /// Returns the name of a group and the number of its nodes that have the value in focus, in the
    /// longest form that fits.
    private func title(of group: GroupLayout.Group) -> String {
        let count = group.nodes.count
        let holders = pane.focus.map { $0.holders.intersection(group.nodes).count }
        let notes =
            holders.map { ["\($0) of \(count) have it", "\($0) of \(count)", "\($0)/\(count)"] }
            ?? [count.of("node"), "\(count)"]
        let room = PaneFrame.titleColumns(in: group.frame)
        return notes.map { "\(group.name) ── \($0)" }.first { $0.columns <= room }
            ?? group.name.shortened(to: group.frame.columns - 4)
    }

    /// Draws the line between two groups and its label. A cut line skips every second cell.
    private mutating func draw(_ link: GroupLink, isCut: Bool) {
        for (position, cell) in link.cells.enumerated() where !isCut || position.isMultiple(of: 2) {
            canvas[cell] = Cell(glyph: link.glyph(at: position), style: isCut ? .cut : .link)
        }
        if let position = link.labelPosition {
            canvas.write(
                link.label, column: position.column, row: position.row,
                style: isCut ? .faint : .label)
        }
    }

    private func condition(between one: NodeSet, and other: NodeSet) -> Condition {
        var condition = Condition.whole
        for (sources, destinations) in [(one, other), (other, one)] {
            // The number of destinations that none of the sources can reach.
            var unreachableCount = 0
            // Each pair blocks all links from its sources to its destinations.
            for pair in snapshot.blockedLinks.pairs {
                let blockedSources = pair.sources.intersection(sources).count
                let blockedDestinations = pair.destinations.intersection(destinations).count
                guard blockedSources > 0 && blockedDestinations > 0 else { continue }
                condition = .partlyCut
                if blockedSources == sources.count { unreachableCount += blockedDestinations }
            }
            if unreachableCount == destinations.count { return .cut }
        }
        return condition
    }

    /// Returns the nodes that a cut separates from most of their group or, in a cluster without
    /// lines that could be cut, from the largest part.
    static func isolatedNodes(
        in snapshot: ClusterSnapshot, _ layout: ClusterLayout, _ plan: LinkPlan
    ) -> NodeSet {
        let sides = snapshot.sides
        guard sides.contains(where: { $0 > 0 }) else { return NodeSet() }

        if let groups = layout.groups?.groups {
            let isolatedNodes = groups.flatMap { group in
                Dictionary(grouping: group.nodes) { sides[$0.index] }.values
                    .filter { 2 * $0.count < group.nodes.count }.joined()
            }
            return NodeSet(isolatedNodes)
        }

        let drawsAllLinks = snapshot.showsLinks && !snapshot.showsOneMesh && !plan.omitsLinks
        if drawsAllLinks { return NodeSet() }

        // Among parts of equal size, the one with the lowest number counts as the largest.
        let sizes = Dictionary(grouping: sides) { $0 }.mapValues(\.count)
        let largest = sizes.max { ($0.value, -$0.key) < ($1.value, -$1.key) }?.key
        return NodeSet(sides.indices.filter { sides[$0] != largest }.map(NodeID.init))
    }

    /// Draws nodes without names, which share the area of their group.
    mutating func drawShares() {
        let nodes = layout.positions.indices.map {
            (index: $0, appearance: NodeAppearance(of: NodeID($0), in: self))
        }
        // If nodes share a cell, a node that lacks the value takes priority, so it is drawn last.
        for node in nodes where node.appearance.isFilled {
            drawShare(of: node.index, node.appearance)
        }
        for node in nodes where !node.appearance.isFilled {
            drawShare(of: node.index, node.appearance)
        }
    }

    /// Fills the cells of one node, and puts its sign, if any, into the middle one.
    private mutating func drawShare(of index: Int, _ appearance: NodeAppearance) {
        let fill =
            appearance.age.map { ArrivalMap.cell(age: $0, scale) }
            ?? Cell(glyph: appearance.isPresumed ? "░" : "█", style: appearance.lineStyle)
        canvas.fill(layout.area(of: index), with: appearance.isFilled ? fill : .blank)

        let middle = layout.positions[index]
        if index == pane.arrivalMap?.origin.index && appearance.isFilled {
            canvas[middle].glyph = glyphs.fullNode
        } else if let sign = appearance.sign {
            canvas[middle].glyph = sign
            if !appearance.isFilled { canvas[middle].style = appearance.lineStyle }
        } else if !appearance.isFilled {
            canvas[middle] = Cell(glyph: "·", style: .frame)
        }
        if index == pane.selectedNode?.index { canvas[middle] = Cell(glyph: "+", style: .selected) }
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
