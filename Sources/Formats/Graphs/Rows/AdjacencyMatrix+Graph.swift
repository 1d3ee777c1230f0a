import Text

/// The links that the entries of a matrix stand for.
///
/// An entry of 0 is a missing link. Routing exercises also write a missing link as -1, or as a
/// large cost that stands for infinity. With the row `0 5 999 1`, the first node has links to the
/// second and the fourth node.
extension AdjacencyMatrix {
    /// The size from which an entry that stands out is never taken for a weight.
    private static var certainInfinity: Double { 1e9 }

    /// Returns the links, with a warning if an entry other than 0 is a missing link, such as
    /// `the entry -1 is taken for a missing link, as 0 is`.
    ///
    /// `isFormatGiven` is true if the user has passed `--topology-format matrix`. An entry that may
    /// stand for infinity is read by the first rule that applies:
    ///
    /// 1. From 10⁹ on, it is a missing link.
    /// 2. If the format is given, it is a weight.
    /// 3. The customary 999, 9999 and so on are missing links.
    /// 4. Any other entry, such as 99 or 1000, could be either, and is an error.
    func graph(
        isFormatGiven: Bool
    ) throws(GraphFileError) -> (graph: NeighborListGraph, warning: GraphFileError?) {
        let entries = entriesOffDiagonal
        guard let large = Self.possibleInfinity(among: entries) else {
            let hasTwoSigns = entries.contains(-1) && entries.contains(0) && !isLaplacian
            let warning = GraphFileError("the entry -1 is taken for a missing link, as 0 is")
            return (links(omitting: nil), hasTwoSigns ? warning : nil)
        }

        let text = large.compactText
        if large < Self.certainInfinity {
            if isFormatGiven { return (links(omitting: nil), nil) }
            guard text.hasPrefix("999") else {
                throw GraphFileError(
                    "the entry \(text) could be a weight or a missing link: write 0 for a missing "
                        + "link, or give '--topology-format matrix' for a weight")
            }
        }
        let warning = GraphFileError("the entry \(text) is taken for a missing link, as 0 is")
        return (links(omitting: large), warning)
    }

    private func links(omitting infinity: Double?) -> NeighborListGraph {
        let isMinusOneLink = isLaplacian
        func isLink(_ value: Double) -> Bool {
            value != 0 && value != infinity && (value != -1 || isMinusOneLink)
        }
        let isWeighted = entriesOffDiagonal.contains { isLink($0) && abs($0) != 1 }

        // In a matrix of 0 and 1, a 1 on the diagonal is a self-loop. In a matrix of weights, the
        // diagonal is ignored: in gossip averaging, it is the share that a node does not send.
        let keepsDiagonal = isBinary

        let lists = values.indices.map { row in
            let columns = values.indices.filter { column in
                isLink(values[row][column]) && (column != row || keepsDiagonal)
            }
            let neighbors = columns.map { column in
                let weightText = isWeighted ? rows[row][column] : nil
                return NeighborList.Neighbor(names[column], weight: weightText)
            }
            return NeighborList(node: names[row], neighbors: neighbors, line: rows[row].line)
        }
        return NeighborListGraph(lists)
    }

    private var entriesOffDiagonal: [Double] {
        var entries: [Double] = []
        for row in values.indices {
            for column in values.indices where column != row { entries.append(values[row][column]) }
        }
        return entries
    }

    /// True if there are positive entries, but only on the diagonal, as in the rows `1 -1 0`,
    /// `-1 2 -1` and `0 -1 1`. Such a matrix is a graph's Laplacian, in which -1 is a link.
    private var isLaplacian: Bool {
        values.indices.contains { values[$0][$0] > 0 } && entriesOffDiagonal.allSatisfy { $0 <= 0 }
    }

    /// Returns the largest of the `entries` off the diagonal if it may stand for infinity, as 999
    /// does among small costs.
    private static func possibleInfinity(among entries: [Double]) -> Double? {
        // A matrix with a 0 among these entries already has a way to write a missing link.
        guard let largest = entries.max(), largest >= 99, !entries.contains(0) else { return nil }

        // The entry must be far above all others: 99 beside 20, but not beside 30.
        guard let secondLargest = entries.filter({ $0 < largest }).max(),
            largest > 4 * secondLargest
        else { return nil }
        if largest >= certainInfinity { return largest }

        // Below 10⁹, it must be repeated, and look like 999 or 5000, not like 1234.
        let digits = largest.compactText.utf8
        let isAllNines = digits.allSatisfy { $0.ascii == "9" }
        let isRound = digits.dropFirst().allSatisfy { $0.ascii == "0" }
        let isRepeated = entries.count { $0 == largest } > 1
        return isRepeated && (isAllNines || isRound) ? largest : nil
    }
}
