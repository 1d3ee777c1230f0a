import Engine

/// The places of things in the picture of a cluster: the `ClusterLayout` of the nodes, and the
/// `LinkPlan` of the lines between them.
///
/// Nodes are *grouped* if they are drawn in frames, one for each group such as a data centre.
extension ClusterPane {
    /// Returns the layout of a picture in `area`, without any animation.
    package func layoutWithoutAnimation(in area: Rect) -> ClusterLayout {
        // Nodes that show no values need no room for more than their names. `isSideBySide` is true in
        // a race, where the maps of several clusters stand side by side.
        let hidesValues = valueForm == .hidden
        let options = ClusterLayout.Options(hasOnlyNames: hidesValues, hasRivals: isSideBySide)
        return ClusterLayout(snapshot, columns: area.columns, rows: area.rows, options: options)
    }

    /// Returns the layout for this frame, in which the nodes may be on their way to new places.
    func currentLayout(columns: Int, rows: Int) -> ClusterLayout {
        let layout = layoutWithoutAnimation(in: Rect(columns: columns, rows: rows))
        // Groups stay where they are.
        guard let transition, !layout.isGrouped else { return layout }
        return layout.interpolated(transition, columns: columns, rows: rows)
    }

    /// Returns the lines between the nodes of `layout`.
    ///
    /// Grouped nodes get no lines from the plan, because `GroupLayout` joins their frames. The
    /// picture still needs a plan then, to look up which cells the frames cover.
    func linkPlan(for layout: ClusterLayout, columns: Int, rows: Int) -> LinkPlan {
        let boxes = layout.groups?.groups.map(\.frame) ?? layout.positions.indices.map(layout.area)
        let hasLines = snapshot.showsLinks && !layout.isGrouped
        // The lowest rows may belong to the bar that counts the hops in a large tree.
        let rowsAboveHopBar = layout.hopBarArea?.row ?? rows
        // `serviceAreas` are further boxes below the nodes, such as that of a key-value store.
        var input = LinkPlan.Input(
            boxes: boxes + layout.serviceAreas, neighbors: hasLines ? drawnNeighbors : [],
            bounds: Rect(columns: columns, rows: rowsAboveHopBar), glyphs: glyphs,
            names: snapshot.names)
        // The `progress` of a transition is its progress, from 0 to 1.
        input.isMoving = transition.map { $0.progress < 1 } ?? false

        // Lines that can change in any frame are routed without regard to the topology.
        let nodesChooseLinks = snapshot.hasVolatileLinks
        input.isVolatile = nodesChooseLinks || drawsOnlyLinksOfSelectedNode
        if !input.isVolatile { describeTopology(in: &input, for: layout) }
        return LinkPlan.plan(for: input)
    }

    /// Notes the topology's shape in `input`, so that any lines can take routes that suit it.
    private func describeTopology(in input: inout LinkPlan.Input, for layout: ClusterLayout) {
        let overlay = snapshot.drawnOverlay
        if case .tree(let arity) = overlay.base.outline {
            input.arity = arity
            if !layout.isGrouped {
                input.heapOrderIndices = treePlaces(in: overlay, nodeCount: layout.positions.count)
            }
        }
        // The `heap` topology is drawn as a tree, but also has links from the leaves back up.
        input.isHeap = overlay.base.hasLinksOutsideTree
        // A line of nodes winds through the rows like a snake.
        input.isSerpentine = overlay.base.outline == .line
        // The links that edits have added to the topology's regular shape, its `base`.
        input.addedArcs = overlay.addedArcs
    }

    /// True if the nodes choose their own peers, and have too many links to draw them all. The map
    /// then shows one *mesh*: the links between the selected node and its peers.
    private var drawsOnlyLinksOfSelectedNode: Bool { snapshot.showsLinksOfOneNodeOnly }

    /// Returns each node's *rank*, which is its place in the tree, counted level by level. An empty
    /// result means that each node's index serves as its rank.
    ///
    /// Rank and index differ once the user has removed a node. Without node 1 of four, the others
    /// have the indices 0, 1 and 2, but keep the ranks 0, 2 and 3. `editNumber` returns that rank.
    private func treePlaces(in overlay: Overlay, nodeCount: Int) -> [Int] {
        // Removing a node fixes the size of a topology, so `fixedNodeCount` has three cases:
        // - Nil: no node was removed, and the indices are the ranks.
        // - `nodeCount`: the ranks come from the topology.
        // - Another number: the topology does not describe these nodes, so the indices must do.
        //   This can happen with real processes, whose number the topology does not control.
        guard overlay.fixedNodeCount == nodeCount else { return [] }
        return (0..<nodeCount).map { overlay.editNumber(of: NodeID($0)) }
    }
}
