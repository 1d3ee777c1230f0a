import Engine
import Text

extension ClusterSnapshot {
    private static let versionCache = Cache<[String], [[String]]>()

    /// The names of all nodes in ever shorter versions, the `ShortNames` first; empty in a cluster
    /// that is too large to be drawn node by node.
    var nameVersions: [[String]] {
        guard nodeStates.count <= SpreadLayout.maxNodeCount, let short = ShortNames.of(self) else {
            return []
        }
        return Self.versionCache.value(for: short.names) {
            let whole = short.names.map(\.visible)
            let numbers = whole.map { String($0.trimmingPrefix("n")) }
            if Set(numbers).count == whole.count, numbers.allSatisfy({ Int($0) != nil }) {
                return [whole, numbers]
            }
            return [whole] + [12, 8, 6, 4].filter { $0 < short.columns }.map(whole.abbreviated)
        }
    }
}
