package import Engine
import Text

extension ClusterSnapshot {
    /// Returns the name of a node for a sentence. As on the map, a label that is not unique comes
    /// before the name: `AMES 14`. A bare number would read as a count, so it becomes `node 14`.
    package func label(of node: NodeID) -> String {
        let name = names[node]
        let number = overlay.editNumber(of: node)
        let labels = overlay.base.givenGraph?.graph.labels ?? []
        if labels.indices.contains(number), let label = labels[number],
            labels.count(where: { $0 == label }) > 1, label != name
        {
            return "\(label.visible) \(name)"
        }
        return name.allSatisfy(\.isNumber) ? "node \(name)" : name
    }
}
