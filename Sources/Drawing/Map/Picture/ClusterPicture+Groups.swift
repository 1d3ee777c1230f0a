import Engine
import Text

/// Groups of nodes, such as data centres: a frame around the nodes of each group, and one line for
/// all links between two groups. `GroupLayout` has the places of the frames and lines.
///
/// A cut is a set of blocked links, such as a partition. The value in focus is the value whose
/// spread the picture shows.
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

    /// Draws the symbol of a fault in the middle of each affected line. A cut wins over other
    /// faults.
    mutating func drawFaultMarks(between layout: GroupLayout) {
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
            notes = [count.of("node"), "\(count)"]
        }

        let room = PaneFrame.titleColumns(in: group.frame)
        let fitting = notes.map { "\(group.name) ── \($0)" }.first { $0.columns <= room }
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

    private func condition(between one: NodeSet, and other: NodeSet) -> Condition {
        var condition = Condition.whole
        for (sources, destinations) in [(one, other), (other, one)] {
            // The number of destinations that none of the sources can reach.
            var unreachableCount = 0
            // A blocked pair is two sets of nodes, with all links from the first to the second.
            // No destination is in two pairs, so none is counted twice.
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

    // MARK: Nodes

    /// Returns the nodes that get a mark because a cut isolates them. A side is one of the parts
    /// into which the cut divides the cluster.
    static func isolatedNodes(
        in snapshot: ClusterSnapshot, _ layout: ClusterLayout, _ plan: LinkPlan
    ) -> NodeSet {
        // Entry i is the number of node i's side. In an undivided cluster, all are 0.
        let sides = snapshot.sides
        let isDivided = sides.contains { $0 > 0 }
        guard isDivided else { return NodeSet() }

        if let groups = layout.groups?.groups { return minorities(in: groups, sides: sides) }

        // If all links are drawn, the cut links are marked instead of the nodes.
        let drawsAllLinks =
            snapshot.showsLinks && !snapshot.showsLinksOfOneNodeOnly && !plan.omitsLinks
        return drawsAllLinks ? NodeSet() : nodesOutsideLargestSide(sides)
    }

    /// Returns the nodes whose side has less than half of their group.
    private static func minorities(in groups: [GroupLayout.Group], sides: [Int]) -> NodeSet {
        let nodes = groups.flatMap { group in
            let parts = Dictionary(grouping: group.nodes) { sides[$0.index] }.values
            return parts.filter { 2 * $0.count < group.nodes.count }.joined()
        }
        return NodeSet(nodes)
    }

    private static func nodesOutsideLargestSide(_ sides: [Int]) -> NodeSet {
        // Among sides of equal size, the one with the lowest number counts as the largest.
        let sizeOfSide = Dictionary(grouping: sides) { $0 }.mapValues(\.count)
        let largest = sizeOfSide.max { one, other in
            one.value == other.value ? one.key > other.key : one.value < other.value
        }
        return NodeSet(sides.indices.filter { sides[$0] != largest?.key }.map(NodeID.init))
    }

    /// Draws nodes that are too many for names, as patches of colour in the frame of their group.
    /// A node is filled if it has the value in focus.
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
            canvas[middle].glyph = glyphs.fullNode
        } else if let sign = appearance.sign {
            canvas[middle].glyph = sign
            if !appearance.isFilled { canvas[middle].style = appearance.glyphStyle }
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
