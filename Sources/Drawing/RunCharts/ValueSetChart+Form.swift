/// The choice of the form in which the chart shows which nodes hold which values.
///
/// The forms are compared by their *capacity*: the number of entries (values, or ranges of values)
/// for which they have room. It depends only on the area and the nodes, so the form stays while
/// values come and go.
extension ValueSetChart {
    enum Form: Equatable {
        /// A row for each node. Rows that do not fit continue in further *blocks* to the right.
        case rowPerNode(blockCount: Int)
        /// A column for each node. Columns that do not fit continue in further *bands* below.
        case columnPerNode(bandCount: Int)
        /// A line for each entry, with a bar and the names or the number of its holders.
        case list
    }

    /// The least capacity for which `rowPerNode` is used.
    private static let minRowFormCapacity = 2
    /// The capacity with which `rowPerNode` wins even if `columnPerNode` has more.
    private static let ampleCapacity = 6

    /// Returns the first form that applies:
    ///
    /// 1. `rowPerNode`, if it has room for 2 entries, and also for 6 or as many as `columnPerNode`.
    /// 2. `columnPerNode`, if it has room for 2 entries, or for 1 with all nodes in a single band.
    /// 3. `list`.
    func bestForm(for shortNames: ShortNames) -> Form {
        guard let blockCount = neededBlockCount, let bandCount = neededBandCount else {
            return .list
        }
        let rowCapacity = rowFormCapacity(blockCount: blockCount)
        let columnCapacity = columnFormCapacity(bandCount: bandCount, names: shortNames)

        let areRowsPreferred = rowCapacity >= Self.ampleCapacity || rowCapacity >= columnCapacity
        if rowCapacity >= Self.minRowFormCapacity, areRowsPreferred {
            return .rowPerNode(blockCount: blockCount)
        }

        let minColumnCapacity = bandCount == 1 ? 1 : 2
        if columnCapacity >= minColumnCapacity { return .columnPerNode(bandCount: bandCount) }
        return .list
    }

    // MARK: A row for each node

    /// The width that is assumed for an entry: three digits and a gap.
    private static let assumedEntryColumns = 4
    /// The width that is assumed to stay free in each block.
    private static let assumedMarginColumns = 2

    /// The number of blocks that `rowPerNode` needs; nil if no node fits below the row of headings.
    private var neededBlockCount: Int? {
        let nodesPerBlock = area.rows - 1
        guard nodesPerBlock > 0 else { return nil }
        return states.count.dividedRoundingUp(by: nodesPerBlock)
    }

    /// Estimates the number of entries that fit beside the names in a block.
    private func rowFormCapacity(blockCount: Int) -> Int {
        let room = area.columns / blockCount - nameColumns - Self.assumedMarginColumns
        return room / Self.assumedEntryColumns
    }

    // MARK: A column for each node

    /// The number of bands that `columnPerNode` needs; nil if the area is too narrow for it.
    private var neededBandCount: Int? {
        // The nodes stand in groups of five. If they need several bands, no group is divided.
        var nodesPerBand = area.columns - Self.minLabelColumns
        if states.count > nodesPerBand { nodesPerBand -= nodesPerBand % Self.groupSize }
        guard nodesPerBand > 0 else { return nil }
        return states.count.dividedRoundingUp(by: nodesPerBand)
    }

    /// Returns the number of entries that fit into a band; zero if the names do not suit the form.
    private func columnFormCapacity(bandCount: Int, names: ShortNames) -> Int {
        // Only the first node of a group is named. That name must be narrower than the group, and
        // the others must follow from it, as n6 and n7 do from n5.
        let canNameGroups = names.areConsecutive && names.columns < Self.groupSize
        return canNameGroups ? entriesPerBand(bandCount: bandCount) : 0
    }
}
