import Text

/// The place of a link's label, such as `80 ms`. A position is the label's first cell.
///
/// ```
///    80 ms
/// ───────────      ───80 ms───
/// beside the line  inline, if there is no room beside the line
/// ```
extension GroupLink {
    /// The cells of a line that must stay visible on each side of an inline label.
    private static let inlineLabelMargin = 2

    /// Returns the best free position beside the line, or else the inline position; nil if there
    /// is no room for either. `links` are all links with their lines, and the labels placed so far.
    func bestLabelPosition(
        among links: [GroupLink], _ groups: [GroupLayout.Group], in picture: Rect
    ) -> Point? {
        let free = positionsBesideLine.first { position in
            hasRoomForLabel(at: position, among: links, groups, in: picture)
        }
        return free ?? inlineLabelPosition
    }

    /// The candidate positions of the label, best first: from the middle of the line outwards,
    /// above or below a horizontal line, and to the left or right of any other.
    private var positionsBesideLine: [Point] {
        let middleIndex = Double(cells.count - 1) / 2
        let middleFirst = cells.indices.sorted { one, other in
            abs(Double(one) - middleIndex) < abs(Double(other) - middleIndex)
        }
        let isHorizontal = cells.first?.row == cells.last?.row
        return middleFirst.flatMap { index -> [Point] in
            let cell = cells[index]
            if isHorizontal {
                let centred = cell.column - label.displayWidth / 2
                return [cell.row - 1, cell.row + 1].map { Point(column: centred, row: $0) }
            }
            let gap = 1  // A blank cell stays between the line and the label.
            let startOnLeft = cell.column - gap - label.displayWidth
            let startOnRight = (cell.column + 1) + gap
            return [startOnLeft, startOnRight].map { Point(column: $0, row: cell.row) }
        }
    }

    private func labelArea(at position: Point) -> Rect {
        Rect(column: position.column, row: position.row, columns: label.displayWidth, rows: 1)
    }

    /// True if a label at `position` is in the picture, covers no line, and touches neither a
    /// frame, nor another label, nor the picture's right edge.
    private func hasRoomForLabel(
        at position: Point, among links: [GroupLink], _ groups: [GroupLayout.Group],
        in picture: Rect
    ) -> Bool {
        let area = labelArea(at: position)
        guard picture.contains(position), area.endColumn < picture.endColumn else { return false }
        if groups.contains(where: { $0.frame.touches(area) }) { return false }

        for link in links {
            if link.cells.contains(where: area.contains) { return false }
            if let taken = link.labelPosition, link.labelArea(at: taken).touches(area) {
                return false
            }
        }
        return true
    }

    /// The position of a label that is written on the line itself, as in `──80 ms──`, in the middle
    /// of the longest horizontal segment; nil if that segment is too short.
    private var inlineLabelPosition: Point? {
        // Of equally long segments, the one furthest down wins.
        let segments = Dictionary(grouping: cells, by: \.row).values
        let longest = segments.max { ($0.count, $0[0].row) < ($1.count, $1[0].row) }
        guard let longest, longest.count >= label.displayWidth + 2 * Self.inlineLabelMargin,
            let left = longest.map(\.column).min()
        else { return nil }
        return Point(column: left + (longest.count - label.displayWidth) / 2, row: longest[0].row)
    }
}

extension Rect {
    /// True if the areas share a cell, or are side by side in a row.
    fileprivate func touches(_ other: Rect) -> Bool {
        column <= other.endColumn && other.column <= endColumn && row < other.endRow
            && other.row < endRow
    }
}
