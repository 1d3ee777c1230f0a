import Engine
import Text

/// The node names from which a `SpreadPicture` picks the longest that fit.
extension ClusterSnapshot {
    private static let versionCache = Cache<[String], [[String]]>()

    /// The names of all nodes in ever shorter versions, the `ShortNames` first; empty in a cluster
    /// that is too large to be drawn node by node.
    ///
    /// Names such as `n0` and `n1` shrink to their numbers: `[["n0", "n1"], ["0", "1"]]`. Other
    /// names are abbreviated to 12, 8, 6 and 4 columns, as far as that shortens them.
    var nameVersions: [[String]] {
        guard nodeStates.count <= SpreadLayout.maxNodeCount, let short = ShortNames.of(self) else {
            return []
        }
        return Self.versionCache.value(for: short.names) {
            let whole = short.names.map(\.visible)
            let numbers = whole.map { String($0.trimmingPrefix("n")) }
            let numbersIdentifyNodes =
                Set(numbers).count == whole.count && numbers.allSatisfy { Int($0) != nil }
            if numbersIdentifyNodes { return [whole, numbers] }

            let shorterWidths = [12, 8, 6, 4].filter { $0 < short.columns }
            return [whole] + shorterWidths.map(whole.abbreviated)
        }
    }
}
