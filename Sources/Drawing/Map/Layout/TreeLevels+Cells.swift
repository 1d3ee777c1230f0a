/// The mapping between the nodes of a large tree and the cells that show them as patches of colour.
///
/// Each level of the tree lies in a *band*, a block of rows. A *slot* is a place for a node in a
/// level, counted from the left. Only the last level can have empty slots, at its right end. The
/// slots are spread evenly over the band's columns, so that children are below their parents. If
/// there are more slots than columns, they fill the band column by column:
///
/// ```
/// 0 2 4 6    eight slots in a band of four columns and two rows
/// 1 3 5 7
/// ```
///
/// A node of a *forked* level, one of the top levels that have lines between them, is a single
/// cell. In any other band, the lowest level fills the whole width of its slots. If higher levels
/// share that band, each of their nodes takes only the middle column of its slot:
///
/// ```
/// . . A . . . B .    two levels that share one row of eight cells;
/// c c d d e e f f    the third cell stands for both A and d
/// ```
extension TreeLevels: Territory {
    func middle(of node: Int) -> Point {
        let level = levels.firstIndex { node < $0.upperBound } ?? levels.count - 1
        let area = (bands.first { $0.levels.contains(level) } ?? bands[0]).area
        let slot = node - levels[level].lowerBound
        let slotsInLevel = slotCount(of: level)
        guard slotsInLevel > area.columns else {
            return Point(column: column(ofSlot: slot, in: level), row: area.middle.row)
        }

        // Several nodes share a column, and are spread over its rows.
        let column = slot * area.columns / slotsInLevel
        let slots = Self.part(column, of: area.columns, in: slotsInLevel)
        let row = (slot - slots.lowerBound) * area.rows / slots.count
        return Point(column: area.column + column, row: area.row + row)
    }

    func nodes(in cell: Point) -> [Range<Int>] {
        guard let band = bands.first(where: { cell.row < $0.area.endRow }), band.area.contains(cell)
        else { return [] }

        return band.levels.compactMap { level in
            let nodes = nodes(of: level, withSlotsAt: cell, in: band)
            guard let first = nodes.first else { return nil }

            let fillsSlots = level >= forkedLevelCount && level == band.deepestLevel
            if fillsSlots { return nodes }

            // Nodes that share a cell have the same middle column.
            let isMiddleColumn = middle(of: first).column == cell.column
            return isMiddleColumn ? nodes : nil
        }
    }

    /// Returns the node that decides on which side of a partition a cell lies. A row without nodes
    /// belongs to the band below it, so that the wall between the sides has no gaps.
    func owner(of cell: Point) -> Int? {
        guard let band = bands.first(where: { cell.row < $0.area.endRow }),
            band.area.columnRange.contains(cell.column)
        else { return nil }
        return nodes(of: band.deepestLevel, withSlotsAt: cell, in: band).first
    }

    /// Returns the nodes of `level` whose slots cover a cell of its band.
    private func nodes(of level: Int, withSlotsAt cell: Point, in band: Band) -> Range<Int> {
        let area = band.area
        let slotsOfColumn = Self.part(
            cell.column - area.column, of: area.columns, in: slotCount(of: level))
        // The empty row above the band counts as its first row.
        let rowInBand = max(0, cell.row - area.row)
        let withinColumn = Self.part(rowInBand, of: area.rows, in: slotsOfColumn.count)
        let first = levels[level].lowerBound + slotsOfColumn.lowerBound + withinColumn.lowerBound
        // `levels[level]` has the nodes that exist, so clamping drops the empty slots.
        return (first..<first + withinColumn.count).clamped(to: levels[level])
    }

    /// Divides `0..<count` into `partCount` parts, and returns the part at `index`. Element e is in
    /// part `e * partCount / count`, so five elements in two parts are `0..<3` and `3..<5`.
    private static func part(_ index: Int, of partCount: Int, in count: Int) -> Range<Int> {
        func firstElement(ofPart part: Int) -> Int { (part * count + partCount - 1) / partCount }
        let start = firstElement(ofPart: index)
        let end = firstElement(ofPart: index + 1)

        // With fewer elements than parts, a part that would be empty repeats the previous element.
        return min(start, end - 1)..<end
    }

    /// Returns the middle column of a node in a level that has a column for each.
    private func column(ofSlot slot: Int, in level: Int) -> Int {
        let area = bands[0].area  // All bands have the same columns.
        let left = slot * area.columns / slotCount(of: level)
        let right = (slot + 1) * area.columns / slotCount(of: level)
        return area.column + (left + right) / 2
    }
}
