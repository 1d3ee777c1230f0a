import Engine

/// The layout of a topology to which the user has added nodes, or from which nodes were removed.
///
/// The unedited topology, `topology.base`, is laid out first, and the edits are then replayed on
/// that layout. As far as possible, the other nodes stay where they are: a removed node leaves a
/// gap, and `AddedNodePlacer` finds each added node a place near its first neighbours.
///
/// Edits name nodes by their edit numbers (`ClusterTopology.editNumber(of:)`), which never change:
/// first the nodes of the unedited topology, then the added nodes in order.
extension ClusterLayout {
    /// The largest number of added nodes for which places are searched.
    private static let maxAddedNodes = 200

    /// Applies the edits to *candidates*: layouts of the unedited topology. The caller offers
    /// candidates with ever smaller nodes, until one has room for the added nodes.
    struct EditApplier {
        private let topology: ClusterTopology
        private let picture: Rect
        /// The candidate with the largest nodes, which the user saw before the edits.
        private var firstCandidate: ClusterLayout?

        init(topology: ClusterTopology, area: Rect) {
            self.topology = topology
            picture = area
        }

        /// Returns `candidate` with the edits; nil if an added node has no room.
        ///
        /// `form` is nil in a fixed outline, where all nodes have one size.
        mutating func tryEdits(on candidate: ClusterLayout, form: NodeForm?) -> ClusterLayout? {
            guard let firstCandidate else {
                firstCandidate = candidate
                return candidate.applyingEdits(of: topology, form: form, in: picture)
            }

            // Prefer to shrink the nodes where the user saw them. Move them only if that fails.
            let shrunkInPlace = candidate.withPositions(of: firstCandidate)
            if let edited = shrunkInPlace?.applyingEdits(of: topology, form: form, in: picture) {
                return edited
            }
            return candidate.applyingEdits(of: topology, form: form, in: picture)
        }
    }

    /// Returns this unedited layout with the edits of `topology`; nil if an added node has no room.
    private func applyingEdits(of topology: ClusterTopology, form: NodeForm?, in picture: Rect)
        -> ClusterLayout?
    {
        let edits = topology.edits
        guard edits.contains(where: \.changesNodes) else { return self }
        // A topology with added or removed nodes dictates the size of the cluster.
        guard let nodeCountAfterEdits = topology.requiredNodeCount else { return self }
        guard edits.count(where: { $0 == .addNode }) <= Self.maxAddedNodes else { return nil }

        // The edit numbers of the nodes that are left after all edits, in the order of their IDs.
        let survivors = (0..<nodeCountAfterEdits).map { topology.editNumber(of: NodeID($0)) }

        // Append the added nodes. Removed nodes stay in `layout` until the end, so that a node's
        // index in it is its edit number.
        var layout = self
        var placer = AddedNodePlacer(self, of: topology.base, in: picture)
        for (index, edit) in edits.enumerated() {
            if case .removeNode(let number) = edit { placer.remove(number) }
            guard edit == .addNode else { continue }

            let number = layout.positions.count
            var label: String?
            var width = nodeSize.columns
            if let form, nodeSize != .dot {
                let name = Self.name(ofNumber: number, in: topology, survivors: survivors)
                let shortened = [name].abbreviated(to: form.labelColumns)[0]
                label = shortened
                width = form.width(of: shortened)
            }

            let neighbors = Self.firstNeighbors(of: number, in: edits[(index + 1)...])
            let unplacedBox = Rect(columns: width, rows: nodeSize.rows)
            guard let box = placer.add(unplacedBox, linkedTo: neighbors) else { return nil }
            layout.appendNode(at: box.middle, label: label, width: form == nil ? nil : width)
        }

        layout.keepOnly(survivors)
        return layout
    }

    /// Returns the name of the node with this edit number. A node that a later edit removes has no
    /// name any more, so it is named after its number.
    private static func name(ofNumber number: Int, in topology: ClusterTopology, survivors: [Int])
        -> String
    {
        guard let node = survivors.firstIndex(of: number) else { return "n\(number)" }
        return topology.nodeNames[NodeID(node)]
    }

    /// Returns the edit numbers of an added node's first neighbours: the older nodes that are named
    /// together with it in the link edits right after its addition.
    private static func firstNeighbors(of number: Int, in laterEdits: ArraySlice<TopologyEdit>)
        -> [Int]
    {
        let linkEdits = laterEdits.prefix { !$0.changesNodes && $0.editNumbers.contains(number) }
        return linkEdits.flatMap(\.editNumbers).filter { $0 < number }
    }
}
