import Engine

/// The layout of a topology to which the user has added nodes, or from which nodes were removed.
///
/// As far as possible, edits leave the other nodes where they are: a removed node leaves a gap, and
/// `AddedNodePlacer` finds each added node a place near its first neighbours.
///
/// Removing a node changes the IDs of later nodes, so edits name nodes by "edit numbers", which
/// never change: first the nodes of the unedited base, then the added nodes in order.
///
/// In a fixed shape such as a grid, all nodes have one size, and the layout's `widths` and `labels`
/// are empty. In a free graph, a `NodeForm` derives each node's width from its label, and both
/// arrays have an entry per node (except that dots, nodes of one cell, have no labels).
extension ClusterLayout {
    /// The largest number of added nodes for which places are searched.
    private static let maxAddedNodes = 200

    /// Applies the edits of a topology to layouts of its base, which the caller offers with ever
    /// smaller nodes until one has room for the added nodes.
    struct EditApplier {
        private let overlay: Overlay
        private let area: Rect
        /// The first layout that was offered, which is what the user saw before the edits.
        private var original: ClusterLayout?

        init(overlay: Overlay, area: Rect) {
            self.overlay = overlay
            self.area = area
        }

        /// Returns `base` with the edits; nil if an added node has no room. `form` is that of a
        /// free graph, and nil for a fixed shape.
        mutating func tryEdits(on base: ClusterLayout, form: NodeForm?) -> ClusterLayout? {
            if let original {
                // Rather than move the nodes, first let them shrink at their original positions.
                let inPlace = base.withPositions(of: original)?
                    .applyingEdits(of: overlay, form: form, in: area)
                if let inPlace { return inPlace }
            } else {
                original = base
            }
            return base.applyingEdits(of: overlay, form: form, in: area)
        }
    }

    /// Returns this layout with the positions of `other`; nil if any node is larger here than in
    /// `other`, and so might not fit there.
    private func withPositions(of other: ClusterLayout) -> ClusterLayout? {
        let isNoWider = positions.indices.allSatisfy {
            area(of: $0).columns <= other.area(of: $0).columns
        }
        guard isNoWider, nodeSize.rows <= other.nodeSize.rows else { return nil }
        var layout = self
        layout.positions = other.positions
        return layout
    }

    /// Returns the layout of `overlay`, given that this is the layout of its base; nil if an added
    /// node has no room.
    private func applyingEdits(of overlay: Overlay, form: NodeForm?, in area: Rect)
        -> ClusterLayout?
    {
        let edits = overlay.edits
        guard let nodeCount = overlay.requiredNodeCount, edits.contains(where: \.changesNodes)
        else {
            return self
        }
        guard edits.count(where: { $0 == .addNode }) <= Self.maxAddedNodes else { return nil }
        // Entry i is the edit number of node i, after all edits.
        let survivors = (0..<nodeCount).map { overlay.editNumber(of: NodeID($0)) }

        // Replay the edits. During the loop, the layout's arrays are indexed by edit number.
        var layout = self
        var placer = AddedNodePlacer(self, of: overlay.base, in: area)
        for (index, edit) in edits.enumerated() {
            if case .removeNode(let number) = edit { placer.remove(number) }
            guard edit == .addNode else { continue }

            let number = layout.positions.count
            var width = nodeSize.columns
            if let form {
                // A free graph stores the label and the width of each node.
                if nodeSize != .dot {
                    let name = Self.name(ofNumber: number, in: overlay, survivors: survivors)
                    let label = Self.shortened(name, to: form.labelColumns)
                    width = form.width(of: label)
                    layout.labels.append(label)
                }
                layout.widths.append(width)
            }

            let neighbors = Self.firstNeighbors(of: number, in: edits[(index + 1)...])
            let unplacedBox = Rect(columns: width, rows: nodeSize.rows)
            guard let box = placer.add(unplacedBox, linkedTo: neighbors) else { return nil }
            layout.positions.append(box.middle)
            // The new node may lie between rows, so the arrow keys no longer move row by row.
            layout.isInRows = false
        }

        layout.keepOnly(survivors)
        return layout
    }

    /// Shortens a single name by the rules for a graph's labels, which work on a whole list.
    private static func shortened(_ name: String, to columns: Int) -> String {
        [name].abbreviated(to: columns)[0]
    }

    /// Returns the name of the node with this edit number. A node that a later edit removes has no
    /// name any more, so it is named after its number.
    private static func name(ofNumber number: Int, in overlay: Overlay, survivors: [Int]) -> String
    {
        guard let node = survivors.firstIndex(of: number) else { return "n\(number)" }
        return overlay.nodeNames[NodeID(node)]
    }

    /// Returns the edit numbers of an added node's first neighbours: the older nodes that are named
    /// together with it in the link edits right after its addition.
    private static func firstNeighbors(of number: Int, in laterEdits: ArraySlice<TopologyEdit>)
        -> [Int]
    {
        let linkEdits = laterEdits.prefix { !$0.changesNodes && $0.editNumbers.contains(number) }
        return linkEdits.flatMap(\.editNumbers).filter { $0 < number }
    }

    /// Drops the removed nodes, so that the arrays are indexed by node, and not by edit number.
    private mutating func keepOnly(_ survivors: [Int]) {
        positions = survivors.map { positions[$0] }
        if !labels.isEmpty { labels = survivors.map { labels[$0] } }
        if !widths.isEmpty { widths = survivors.map { widths[$0] } }
    }
}
