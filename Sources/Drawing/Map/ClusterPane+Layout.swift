package import Engine

/// The places of things in the picture of a cluster: the `ClusterLayout` of the nodes, the
/// `LinkPlan` of the lines between them, and the cells of a given message or line.
///
/// If the nodes do not fit, the layout is a *territory*: patches of colour without links. Nodes are
/// *grouped* if they are drawn in frames, one for each group such as a data centre.
extension ClusterPane {
    // MARK: Layout and links

    /// Returns the layout of a picture in `area`, without any animation.
    package func restingLayout(in area: Rect) -> ClusterLayout {
        ClusterLayout(
            snapshot, columns: area.columns, rows: area.rows,
            options: ClusterLayout.Options(hasOnlyNames: valueForm == .hidden, hasRivals: hasRivals)
        )
    }

    /// Returns the layout for this frame, in which the nodes may be on their way to new places.
    func currentLayout(columns: Int, rows: Int) -> ClusterLayout {
        let layout = restingLayout(in: Rect(columns: columns, rows: rows))
        // Groups stay where they are.
        guard let transition, !layout.isGrouped else { return layout }
        return layout.interpolated(transition, columns: columns, rows: rows)
    }

    /// Returns the lines between the nodes of `layout`. If the nodes are in groups, the plan has
    /// only the groups' frames and no lines, because `GroupLayout` routes the lines between groups.
    func linkPlan(for layout: ClusterLayout, columns: Int, rows: Int) -> LinkPlan {
        let boxes = layout.groups?.groups.map(\.frame) ?? layout.positions.indices.map(layout.area)
        let hasLines = snapshot.showsLinks && !layout.isGrouped
        // The lowest rows may belong to the bar that counts the hops in a large tree.
        let rowsAboveHopBar = layout.hopBar?.row ?? rows
        var input = LinkPlan.Input(
            boxes: boxes + layout.services, neighbors: hasLines ? drawnNeighbors : [],
            bounds: Rect(columns: columns, rows: rowsAboveHopBar), glyphs: glyphs,
            names: snapshot.names)
        input.isMoving = transition.map { $0.share < 1 } ?? false

        // The lines can change in any frame if the nodes choose their own links, or if only those
        // of the selected node are drawn. They are then routed without regard to the topology.
        input.isVolatile = snapshot.hasVolatileLinks || snapshot.showsOneMesh
        guard !input.isVolatile else { return LinkPlan.plan(for: input) }

        // Tell the router about the shapes for which it has special routes.
        let overlay = snapshot.drawnOverlay
        if case .tree(let arity) = overlay.base.outline {
            input.arity = arity
            // Removing a node renumbers the later nodes, but they keep their places in the tree.
            // `ranks` gives those places, which are the nodes' numbers before any removal.
            if overlay.fixedNodeCount == boxes.count, !layout.isGrouped {
                input.ranks = boxes.indices.map { overlay.editNumber(of: NodeID($0)) }
            }
        }
        // The `heap` topology is drawn as a tree, but also has links from the leaves back up.
        input.isHeap = overlay.base.hasLinksOutsideTree
        // A line of nodes winds through the rows like a snake.
        input.isSerpentine = overlay.base.outline == .line
        // The links that edits have added to the topology's regular shape, its `base`.
        input.added = overlay.addedArcs
        return LinkPlan.plan(for: input)
    }

    // MARK: Finding things in the picture

    /// The entry of `ClusterPicture.messageAt` for a cell without a message.
    private static let noMessage: Int32 = -1

    /// Returns the message that is drawn at a cell of the screen or right beside it; nil if there
    /// is none. `area` is the one that `draw(on:in:)` gets.
    package func message(atColumn column: Int, row: Int, in area: Rect) -> InFlightMessage? {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard picture.contains(Point(column: column, row: row)) else { return nil }
        let layout = currentLayout(columns: picture.columns, rows: picture.rows)
        guard !layout.isUngroupedTerritory else { return nil }

        // A picture records the cells of its messages while it is drawn, so draw it again.
        let drawn = ClusterPicture(
            self, layout: layout, columns: picture.columns, rows: picture.rows)
        let cell = Point(column: column - picture.column, row: row - picture.row)
        let isOnNodeOrLabel = drawn.isCovered(cell) && drawn.messageAt[cell] == Self.noMessage
        return isOnNodeOrLabel ? nil : drawn.message(near: cell)
    }

    /// Returns the cells of the line from one node to another in a picture of the size of `area`,
    /// counted from the picture's top left corner; nil if no such line is drawn.
    package func line(from source: NodeID, to destination: NodeID, inPicture area: Rect) -> [Point]?
    {
        let layout = currentLayout(columns: area.columns, rows: area.rows)
        guard !layout.isTerritory else { return nil }
        let plan = linkPlan(for: layout, columns: area.columns, rows: area.rows)
        guard let index = plan.link(from: source, to: destination) else { return nil }
        return plan.links[index].route(from: source).steps.map(\.cell)
    }
}
