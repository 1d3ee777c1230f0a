import Engine
import Text

extension ClusterSnapshot {
    private struct NameKey: Equatable, Sendable {
        let names: NodeNames
        let overlay: Overlay
        let nodeCount: Int
    }

    private static let nameCache = Cache<NameKey, [[String]]>()

    /// The names of all nodes in ever shorter versions, the whole names first; empty in a cluster
    /// that is too large to be drawn node by node.
    var nameVersions: [[String]] {
        let nodeCount = nodeStates.count
        guard nodeCount <= SpreadLayout.maxNodeCount else { return [] }
        let key = NameKey(names: names, overlay: overlay, nodeCount: nodeCount)
        return Self.nameCache.value(for: key) {
            let whole = (0..<nodeCount).map(NodeID.init).map { node in
                // Only a sentence needs a word before a bare number.
                (label(of: node) == "node \(names[node])" ? names[node] : label(of: node)).visible
            }
            let numbers = whole.map { String($0.trimmingPrefix("n")) }
            if Set(numbers).count == nodeCount, numbers.allSatisfy({ Int($0) != nil }) {
                return [whole, numbers]
            }
            let longest = whole.map(\.columns).max() ?? 0
            return [whole] + [12, 8, 6, 4].filter { $0 < longest }.map(whole.abbreviated)
        }
    }
}
