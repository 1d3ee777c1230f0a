package import Engine
import Text

extension ClusterSnapshot {
    /// Returns the way in which a sentence refers to a node, which is usually its name.
    ///
    /// A graph from a file can give its nodes labels. If several nodes share a label, it stands
    /// before the name, as on the map: `AMES 14`. A name that is a bare number would read as a
    /// count, so `14` becomes `node 14`.
    package func label(of node: NodeID) -> String {
        let name = names[node]
        if let label = sharedLabel(of: node), label != name {
            return "\(label.terminalEscaped) \(name)"
        }
        return name.allSatisfy(\.isNumber) ? "node \(name)" : name
    }

    /// Returns the label that the graph's file gives `node`, if another node has the same label.
    private func sharedLabel(of node: NodeID) -> String? {
        // `labels` belongs to the graph as it was read, before the user added or removed any node.
        let labels = topology.base.givenGraph?.graph.labels ?? []
        let originalIndex = topology.editNumber(of: node)
        guard labels.indices.contains(originalIndex), let label = labels[originalIndex] else {
            return nil
        }
        return labels.count(where: { $0 == label }) > 1 ? label : nil
    }
}
