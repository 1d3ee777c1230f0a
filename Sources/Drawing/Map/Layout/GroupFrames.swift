import Text

/// The frames of a `GroupLayout`. They have one size, and stand in centred rows. Five groups with
/// gaps for links between them:
///
/// ```
/// ╭────╮    ╭────╮    ╭────╮
/// ╰────╯    ╰────╯    ╰────╯
///
///      ╭────╮    ╭────╮
///      ╰────╯    ╰────╯
/// ```
struct GroupFrames {
    typealias Group = GroupLayout.Group

    /// The groups with their `frame` and `gridPosition` set.
    let groups: [Group]
    /// True if the gaps between the frames have room for links.
    let isLinked: Bool

    /// The largest number of groups with links between them. More links would be indistinguishable.
    private static let maxLinkedGroups = 9
    /// The largest number of groups that count as few. Few groups get wide gaps between their
    /// frames, and keep their links even if their nodes then have no room for names.
    private static let maxFewGroups = 6
    /// The largest number of linked groups that are best arranged in two rows.
    private static let maxGroupsInTwoRows = 8
    /// The most rows between two rows of linked frames.
    private static let maxRowGap = 4
    /// The smallest frame, which has room for a short name and one row of nodes.
    private static let smallestFrame = (columns: 8, rows: 3)

    /// Places the frames, with room for `links` if possible; nil if the frames do not fit.
    /// `nameColumns` is the width of the longest node name.
    init?(_ groups: [Group], in picture: Rect, links: [GroupLink], nameColumns: Int) {
        // A gap must hold a label, such as `80 ms`, with a blank cell on either side.
        let linkGap = (links.map(\.label.displayWidth).max() ?? 0) + 2

        if groups.count <= Self.maxFewGroups {
            guard let linked = Self.framed(groups, in: picture, gap: linkGap, isLinked: true)
            else { return nil }
            self.groups = linked
            isLinked = true
        } else if groups.count <= Self.maxLinkedGroups,
            let linked = Self.framed(groups, in: picture, gap: linkGap, isLinked: true),
            GroupLayout.nodeSize(in: linked, nameColumns: nameColumns) != nil
        {
            self.groups = linked
            isLinked = true
        } else {
            guard let unlinked = Self.framed(groups, in: picture, gap: 1, isLinked: false)
            else { return nil }
            self.groups = unlinked
            isLinked = false
        }
    }

    /// Returns the groups with their frames, all of one size; nil if there is no room for them.
    /// `gap` is the least number of columns between two frames.
    private static func framed(
        _ groups: [Group], in picture: Rect, gap: Int, isLinked: Bool
    ) -> [Group]? {
        // Between few groups, the gap grows to a sixth of the picture's width, but stays between
        // the least gap and twice that.
        let hasWideGaps = isLinked && groups.count <= maxFewGroups
        let wideGap = max(gap, min(2 * gap, picture.columns / 6))
        let columnGap = hasWideGaps ? wideGap : gap
        // Vertical links get an eighth of the picture's height, within limits.
        let rowGap = isLinked ? max(1, min(picture.rows / 8, maxRowGap)) : 0

        for lengths in rowLengths(of: groups.count, isLinked: isLinked) {
            let longest = lengths.max() ?? 1
            // In a row of three or more frames, the link between the outer frames must pass above
            // the middle. It needs one row for its line, and one for its label.
            let hasLinkAbove = isLinked && longest > 2
            let top = hasLinkAbove ? 2 : 0
            let width = (picture.columns - (longest - 1) * columnGap) / longest
            let height = (picture.rows - top - (lengths.count - 1) * rowGap) / lengths.count
            guard width >= smallestFrame.columns, height >= smallestFrame.rows else { continue }

            var placed = groups
            var next = 0
            for (row, length) in lengths.enumerated() {
                let left = (picture.columns - length * width - (length - 1) * columnGap) / 2
                for column in 0..<length {
                    placed[next].gridPosition = Point(column: column, row: row)
                    placed[next].frame = Rect(
                        column: left + column * (width + columnGap),
                        row: top + row * (height + rowGap), columns: width, rows: height)
                    next += 1
                }
            }
            return placed
        }
        return nil
    }

    /// Returns the ways to divide `count` groups into rows, the best first. Each lists the number
    /// of groups in each row: for five groups, `[3, 2]` comes first.
    private static func rowLengths(of count: Int, isLinked: Bool) -> [[Int]] {
        // Many groups go into a square grid: nine groups take √9 = 3 rows.
        let bestRowCount =
            if count <= 2 {
                1
            } else if isLinked && count <= maxGroupsInTwoRows {
                2
            } else {
                Int(Double(count).squareRoot().rounded())
            }
        // The other numbers of rows are for pictures that are too low or too narrow for the best.
        let rowCounts = (1...count).sorted { abs($0 - bestRowCount) < abs($1 - bestRowCount) }
        let choices = rowCounts.map { rowCount in
            // The first rows each take one of the groups that are left over.
            (0..<rowCount).map { row in count / rowCount + (row < count % rowCount ? 1 : 0) }
        }
        // Four groups in a square would have crossing diagonals. With three groups in a row and one
        // below, no links need to cross.
        return count == 4 ? [[3, 1]] + choices : choices
    }
}
