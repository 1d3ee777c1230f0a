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
/// The top levels (`forkedLevelCount` of them) are *forked*: their nodes are single cells, with
/// lines between them. Lower levels may have to share a band, and then lie on top of each other.
/// The lowest level of the band paints the whole width of its slots. A node of a higher level takes
/// just the middle column of its slot. Here, two levels share one row of eight cells:
///
/// ```
/// . . A . . . B .    the higher level, with the nodes A and B
/// c c d d e e f f    the lowest level; the third cell stands for both A and d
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
            // The candidates are the nodes of this level whose slots cover the cell.
            let candidates = nodes(of: level, at: cell, in: band)
            guard let first = candidates.first else { return nil }

            // The lowest level of a band paints its whole slots, unless that level is forked.
            let fillsBand = level >= forkedLevelCount && level == band.levels.upperBound - 1
            if fillsBand { return candidates }

            // In any other level, a node takes only its middle column. Testing the first candidate
            // is enough: a cell has several only if they are stacked in this very column.
            return middle(of: first).column == cell.column ? candidates : nil
        }
    }

    /// Returns the node that decides on which side of a partition a cell lies. A row without nodes
    /// belongs to the band below it, so that the wall between the sides has no gaps.
    func owner(of cell: Point) -> Int? {
        guard let band = bands.first(where: { cell.row < $0.area.endRow }),
            band.area.columnRange.contains(cell.column)
        else { return nil }
        return nodes(of: band.levels.upperBound - 1, at: cell, in: band).first
    }

    /// Returns the nodes of `level` at a cell of its band. They fill the band column by column.
    private func nodes(of level: Int, at cell: Point, in band: Band) -> Range<Int> {
        let area = band.area
        let slotsOfColumn = Self.part(
            cell.column - area.column, of: area.columns, in: slotCount(of: level))
        // `owner(of:)` also asks for the empty row above the band, which counts as its first row.
        let rowInBand = max(0, cell.row - area.row)
        let withinColumn = Self.part(rowInBand, of: area.rows, in: slotsOfColumn.count)
        let first = levels[level].lowerBound + slotsOfColumn.lowerBound + withinColumn.lowerBound
        // `levels[level]` has the nodes that exist, so clamping drops the empty slots.
        return (first..<first + withinColumn.count).clamped(to: levels[level])
    }

    /// Divides `0..<count` into `partCount` parts, and returns the part at `index`. Five elements
    /// in two parts are `0..<3` and `3..<5`.
    ///
    /// Element e belongs to the part `e * partCount / count`, rounded down, which is how
    /// `middle(of:)` finds a slot's column. This is the inverse, so it rounds up: the second part
    /// above begins at 2.5, and its first whole element is 3.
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
