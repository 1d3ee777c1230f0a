/// The evidence on whether a square table of numbers is a matrix or a short edge list.
///
/// The three weighted links `0 1 4`, `1 2 3` and `2 0 5` are square too. `values[i][j]` is the
/// number in row i and column j, without any header or labels. In a matrix, 0 means no link.
extension AdjacencyMatrix {
    /// True if all entries are 0 or 1.
    var isBinary: Bool {
        values.allSatisfy { row in row.allSatisfy { $0 == 0 || $0 == 1 } }
    }

    /// True if the first two columns could be the ends of links: pairs of whole numbers from 0
    /// upwards, without a self-loop or a repeated pair.
    var couldBeEdgeList: Bool {
        // With a header or labels, `values` is only a part of the table, so it rules out nothing.
        if hasNames { return true }

        let links = values.map { [$0[0], $0[1]] }
        guard Set(links).count == links.count else { return false }
        return links.allSatisfy { ends in
            ends[0] != ends[1] && ends.allSatisfy { $0 >= 0 && $0.rounded() == $0 }
        }
    }

    /// True if the entries have a pattern that is typical of a matrix. A small edge list may have a
    /// pattern by chance, so the smaller the table is, the fewer patterns count.
    var hasTypicalEntries: Bool {
        // At any size: shares that sum to 1, as in the rows `0.5 0.5` and `0.25 0.75`.
        let hasFractions = values.contains { $0.contains(where: Self.isFraction) }
        if hasFractions && isStochastic { return true }
        guard nodeCount > 2 else { return false }

        // From three rows on: a row that begins with a fraction, since no node is called 0.25.
        if !hasNames && values.contains(where: { Self.isFraction($0[0]) }) { return true }

        // From three rows on: only zeros and ones, or zeros on the diagonal.
        let hasZeroDiagonal = values.indices.allSatisfy { values[$0][$0] == 0 }
        if isBinary || hasZeroDiagonal { return true }

        // From four rows on, symmetry is enough. Three rows such as `1 2 3`, `2 4 5` and `3 5 6`
        // are symmetric, but may well be links.
        if nodeCount > 3 { return hasSymmetricZeros || isSymmetric }
        return isSymmetric && !couldBeEdgeList
    }

    private static func isFraction(_ value: Double) -> Bool { value > 0 && value < 1 }

    /// True if all rows or all columns sum to about 1, as the shares in gossip averaging do.
    private var isStochastic: Bool {
        func isAboutOne(_ sum: Double) -> Bool { abs(sum - 1) < 0.05 }

        if values.allSatisfy({ isAboutOne($0.reduce(0, +)) }) { return true }
        return values.indices.allSatisfy { column in
            isAboutOne(values.reduce(0) { sum, row in sum + row[column] })
        }
    }

    private var isSymmetric: Bool {
        values.indices.allSatisfy { row in
            (0..<row).allSatisfy { column in values[row][column] == values[column][row] }
        }
    }

    /// True if several pairs of nodes have no link, and no pair has a link in one direction only.
    private var hasSymmetricZeros: Bool {
        var unlinkedPairCount = 0
        for row in values.indices {
            for column in 0..<row {
                let isZero = values[row][column] == 0
                let isMirrorZero = values[column][row] == 0
                if isZero != isMirrorZero { return false }
                if isZero { unlinkedPairCount += 1 }
            }
        }
        return unlinkedPairCount > 1
    }
}
