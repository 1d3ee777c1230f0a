import Engine

/// The places of things in the picture of a cluster: the `ClusterLayout` of the nodes, and the
/// `LinkPlan` of the lines between them.
///
/// Nodes are *grouped* if they are drawn in frames, one for each group such as a data centre.
extension ClusterPane {
    /// Returns the layout of a picture in `area`, without any animation.
    package func restingLayout(in area: Rect) -> ClusterLayout {
        // `hasRivals` is true in a race, where the maps of several clusters stand side by side.
        let options = ClusterLayout.Options(
            hasOnlyNames: valueForm == .hidden, hasRivals: hasRivals)
        return ClusterLayout(snapshot, columns: area.columns, rows: area.rows, options: options)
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
        // `services` are further boxes below the nodes, such as that of a key-value store.
        var input = LinkPlan.Input(
            boxes: boxes + layout.services, neighbors: hasLines ? drawnNeighbors : [],
            bounds: Rect(columns: columns, rows: rowsAboveHopBar), glyphs: glyphs,
            names: snapshot.names)
        // The `share` of a transition is its progress, from 0 to 1.
        input.isMoving = transition.map { $0.share < 1 } ?? false

        // Lines that can change in any frame are routed without regard to the topology.
        let nodesChooseLinks = snapshot.hasVolatileLinks
        input.isVolatile = nodesChooseLinks || drawsOnlyLinksOfSelectedNode
        guard !input.isVolatile else { return LinkPlan.plan(for: input) }

        // Tell the router about the shapes for which it has special routes.
        let overlay = snapshot.drawnOverlay
        if case .tree(let arity) = overlay.base.outline {
            input.arity = arity
            if !layout.isGrouped { input.ranks = treePlaces(in: overlay, nodeCount: boxes.count) }
        }
        // The `heap` topology is drawn as a tree, but also has links from the leaves back up.
        input.isHeap = overlay.base.hasLinksOutsideTree
        // A line of nodes winds through the rows like a snake.
        input.isSerpentine = overlay.base.outline == .line
        // The links that edits have added to the topology's regular shape, its `base`.
        input.added = overlay.addedArcs
        return LinkPlan.plan(for: input)
    }

    private var drawsOnlyLinksOfSelectedNode: Bool { snapshot.showsOneMesh }

    /// Returns each node's place in the tree, counted level by level; empty to use its index.
    ///
    /// The two differ once the user has removed a node. Without node 1 of four, the others have the
    /// indices 0, 1 and 2, but keep the places 0, 2 and 3. Edits to the topology refer to nodes by
    /// these original numbers, hence the name `editNumber`.
    private func treePlaces(in overlay: Overlay, nodeCount: Int) -> [Int] {
        // Removing a node fixes the size of a topology, so one without a fixed size has lost none.
        // If it is fixed to another size, its edits do not describe the nodes that are drawn.
        guard overlay.fixedNodeCount == nodeCount else { return [] }
        return (0..<nodeCount).map { overlay.editNumber(of: NodeID($0)) }
    }
}
