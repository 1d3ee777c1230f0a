import Engine
import Text

/// The node names from which a `SpreadPicture` picks the longest that fit.
extension ClusterSnapshot {
    /// The result of `nameVersions` for each list of full-length names.
    private static let versionCache = Cache<[String], [[String]]>()

    /// The widths to which names are abbreviated, in the order in which a picture tries them.
    private static let abbreviatedWidths = [12, 8, 6, 4]

    /// The names of all nodes in ever shorter versions: `nameVersions[version][node.index]`. Empty
    /// in a cluster that is too large to be drawn node by node.
    ///
    /// The first version is the `ShortNames`, which lack the words that all long names share.
    /// Names such as `n0` and `n1` then shrink to their numbers: `[["n0", "n1"], ["0", "1"]]`.
    /// Other names are abbreviated to each of the `abbreviatedWidths` that shortens any of them.
    var nameVersions: [[String]] {
        guard nodeStates.count <= SpreadLayout.maxNodeCount, let short = ShortNames.of(self) else {
            return []
        }
        return Self.versionCache.value(for: short.names) {
            let whole = short.names.map(\.terminalEscaped)

            let numbers = whole.map { String($0.trimmingPrefix("n")) }
            let numbersIdentifyNodes =
                Set(numbers).count == whole.count && numbers.allSatisfy { Int($0) != nil }
            if numbersIdentifyNodes { return [whole, numbers] }

            let shorterWidths = Self.abbreviatedWidths.filter { $0 < short.columns }
            return [whole] + shorterWidths.map(whole.abbreviated)
        }
    }
}
