/// The mapping between the nodes of a large tree and the cells that show them as patches of colour.
///
/// A *band* is a block of rows that shows one level of the tree, or several levels laid over each
/// other in the same cells.
///
/// A *slot* is a place for a node in a level, counted from the left. Only the last level can have
/// empty slots, at its right end. The slots of a level are spread evenly over the band's columns,
/// so that children are below their parents. If there are more slots than columns, they fill the
/// band column by column:
///
/// ```
/// row 0   0 2 4 6    eight slots in a band of four columns and two rows
/// row 1   1 3 5 7
/// ```
///
/// The nodes of a band's deepest level fill their slots. Those of its other levels take only the
/// middle column of theirs. In this band of a single row, the cell in column 2 shows both A and d:
///
/// ```
/// column          0 1 2 3 4 5 6 7
/// upper level     . . A . . . B .
/// deepest level   c c d d e e f f
/// ```
///
/// The top levels are an exception. They are *forked*: drawn as a tree, with lines between them.
/// Each has a band to itself, but its nodes take only the middle column.
extension TreeLevels: Territory {
    /// Returns the middle of the cells that show `node`.
    func middle(of node: Int) -> Point {
        let level = levels.firstIndex { node < $0.upperBound } ?? levels.count - 1
        let area = (bands.first { $0.levels.contains(level) } ?? bands[0]).area
        let slot = node - levels[level].lowerBound
        let slotsInLevel = slotCount(of: level)

        let hasColumnForEachSlot = slotsInLevel <= area.columns
        if hasColumnForEachSlot {
            let left = slot * area.columns / slotsInLevel
            let right = (slot + 1) * area.columns / slotsInLevel
            return Point(column: area.column + (left + right) / 2, row: area.middle.row)
        }

        // Divide the slots among the columns, and then the slots of one column among the rows.
        let byColumn = EvenDivision(slotCount: slotsInLevel, partCount: area.columns)
        let column = byColumn.part(ofSlot: slot)
        let slotsOfColumn = byColumn.slots(ofPart: column)
        let byRow = EvenDivision(slotCount: slotsOfColumn.count, partCount: area.rows)
        let row = byRow.part(ofSlot: slot - slotsOfColumn.lowerBound)
        return Point(column: area.column + column, row: area.row + row)
    }

    /// Returns the nodes that a cell shows, as one range for each level that has any there.
    func nodes(in cell: Point) -> [Range<Int>] {
        guard let band = band(atOrBelowRow: cell.row), band.area.contains(cell) else { return [] }

        return band.levels.compactMap { level in
            let candidates = nodesWithSlots(at: cell, level: level, in: band)
            guard let first = candidates.first else { return nil }

            let isForked = level < forkedLevelCount
            let fillsSlots = !isForked && level == band.deepestLevel
            if fillsSlots { return candidates }

            // The candidates share this cell, so the first one's middle column is that of all.
            let isMiddleColumn = middle(of: first).column == cell.column
            return isMiddleColumn ? candidates : nil
        }
    }

    /// Returns the node that decides on which side of a network partition a cell lies. A row
    /// between two bands belongs to the band below, so that the line between the sides has no gaps.
    func owner(of cell: Point) -> Int? {
        guard let band = band(atOrBelowRow: cell.row), band.area.columnRange.contains(cell.column)
        else { return nil }
        return nodesWithSlots(at: cell, level: band.deepestLevel, in: band).first
    }

    /// Returns the band that contains `row`, or else the next band below it.
    private func band(atOrBelowRow row: Int) -> Band? { bands.first { row < $0.area.endRow } }

    /// Returns the nodes of `level` whose slots cover `cell`. A cell above the band counts as being
    /// in its first row.
    private func nodesWithSlots(at cell: Point, level: Int, in band: Band) -> Range<Int> {
        let area = band.area
        let byColumn = EvenDivision(slotCount: slotCount(of: level), partCount: area.columns)
        let slotsOfColumn = byColumn.slots(ofPart: cell.column - area.column)
        let byRow = EvenDivision(slotCount: slotsOfColumn.count, partCount: area.rows)
        let withinColumn = byRow.slots(ofPart: max(0, cell.row - area.row))

        let firstSlot = slotsOfColumn.lowerBound + withinColumn.lowerBound
        let firstNode = levels[level].lowerBound + firstSlot
        // `levels[level]` has the nodes that exist, so clamping drops the empty slots.
        return (firstNode..<firstNode + withinColumn.count).clamped(to: levels[level])
    }
}

/// The division of the slots `0..<slotCount` into nearly equal parts, such as the columns of a
/// band. Five slots in two parts are `0..<3` and `3..<5`.
private struct EvenDivision {
    let slotCount: Int
    let partCount: Int

    func part(ofSlot slot: Int) -> Int { slot * partCount / slotCount }

    /// Returns the slots of a part. A part without a slot of its own repeats the previous slot, so
    /// two slots in four parts are 0, 0, 1 and 1.
    func slots(ofPart part: Int) -> Range<Int> {
        let start = boundary(beforePart: part)
        let end = boundary(beforePart: part + 1)
        return start < end ? start..<end : (end - 1)..<end
    }

    /// Returns `part * slotCount / partCount`, rounded up.
    private func boundary(beforePart part: Int) -> Int {
        (part * slotCount + partCount - 1) / partCount
    }
}
