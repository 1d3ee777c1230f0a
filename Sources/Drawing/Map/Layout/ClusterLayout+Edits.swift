import Engine

/// The layout of a topology to which the user has added nodes, or from which nodes were removed.
///
/// The unedited topology, `overlay.base`, is laid out first, and the edits are then replayed on
/// that layout. As far as possible, the other nodes stay where they are: a removed node leaves a
/// gap, and `AddedNodePlacer` finds each added node a place near its first neighbours.
///
/// Removing a node changes the IDs of later nodes, so edits name nodes by "edit numbers", which
/// never change: first the nodes of the unedited topology, then the added nodes in order.
extension ClusterLayout {
    /// The largest number of added nodes for which places are searched.
    private static let maxAddedNodes = 200

    /// Applies the edits to *candidates*: layouts of the unedited topology. The caller offers
    /// candidates with ever smaller nodes, until one has room for the added nodes.
    struct EditApplier {
        private let overlay: Overlay
        private let picture: Rect
        /// The candidate with the largest nodes, which the user saw before the edits.
        private var firstCandidate: ClusterLayout?

        init(overlay: Overlay, area: Rect) {
            self.overlay = overlay
            picture = area
        }

        /// Returns `candidate` with the edits; nil if an added node has no room.
        ///
        /// `form` is the rule by which each node's width follows from its label. It is nil in a
        /// fixed shape such as a grid, where all nodes have one size.
        mutating func tryEdits(on candidate: ClusterLayout, form: NodeForm?) -> ClusterLayout? {
            guard let firstCandidate else {
                firstCandidate = candidate
                return candidate.applyingEdits(of: overlay, form: form, in: picture)
            }

            // Prefer to shrink the nodes where the user saw them. Move them only if that fails.
            let shrunkInPlace = candidate.withPositions(of: firstCandidate)
            if let edited = shrunkInPlace?.applyingEdits(of: overlay, form: form, in: picture) {
                return edited
            }
            return candidate.applyingEdits(of: overlay, form: form, in: picture)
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

    /// Returns this unedited layout with the edits of `overlay`; nil if an added node has no room.
    private func applyingEdits(of overlay: Overlay, form: NodeForm?, in picture: Rect)
        -> ClusterLayout?
    {
        let edits = overlay.edits
        // Edits of links leave the layout as it is.
        guard edits.contains(where: \.changesNodes) else { return self }
        // A topology with added or removed nodes dictates the size of the cluster.
        guard let nodeCountAfterEdits = overlay.requiredNodeCount else { return self }
        guard edits.count(where: { $0 == .addNode }) <= Self.maxAddedNodes else { return nil }

        // The edit numbers of the nodes that are left after all edits, in the order of their IDs.
        let survivors = (0..<nodeCountAfterEdits).map { overlay.editNumber(of: NodeID($0)) }

        // Append the added nodes. Removed nodes stay in `layout` until the end, so that a node's
        // index in it is its edit number.
        var layout = self
        var placer = AddedNodePlacer(self, of: overlay.base, in: picture)
        for (index, edit) in edits.enumerated() {
            if case .removeNode(let number) = edit { placer.remove(number) }
            guard edit == .addNode else { continue }

            let number = layout.positions.count
            var width = nodeSize.columns
            if let form {
                width = layout.appendLabelAndWidth(
                    ofNumber: number, in: overlay, survivors: survivors, form: form)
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

    /// Records the label and the width of the node with this edit number, and returns the width.
    private mutating func appendLabelAndWidth(
        ofNumber number: Int, in overlay: Overlay, survivors: [Int], form: NodeForm
    ) -> Int {
        // A dot is a node of a single cell, without a label.
        if nodeSize == .dot {
            widths.append(nodeSize.columns)
            return nodeSize.columns
        }

        let name = Self.name(ofNumber: number, in: overlay, survivors: survivors)
        let label = Self.shortened(name, to: form.labelColumns)
        let width = form.width(of: label)
        labels.append(label)
        widths.append(width)
        return width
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

    /// Drops the removed nodes, so that the arrays are indexed by node ID, and not by edit number.
    private mutating func keepOnly(_ survivors: [Int]) {
        positions = survivors.map { positions[$0] }
        // A fixed shape has neither labels nor widths, and dots have no labels.
        if !labels.isEmpty { labels = survivors.map { labels[$0] } }
        if !widths.isEmpty { widths = survivors.map { widths[$0] } }
    }
}
