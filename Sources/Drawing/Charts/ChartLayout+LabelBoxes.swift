import Engine

/// The candidate boxes for the labels of a chart, among which `ChartLabeler` chooses.
///
/// There are three kinds of chart: a large one in pixels, a large one in cells, and the small one
/// in the dashboard, which is also in cells.
extension ChartLayout {
    /// The distance from the edge of a cell to its middle, where points and corners lie.
    private static let halfCell = 0.5

    /// Returns boxes for the `name` of a challenge, along the upper border of the area that its
    /// `limits` allow, the best first.
    func boxes(for name: String, atBorderOf limits: ChallengeLimits) -> [Box] {
        let corner = corner(of: limits)
        let width = Double(name.count) * unit.characterSize.width

        // In cells, the name goes on the border. In pixels, it goes a little below the border or,
        // failing that, above it.
        let padding = 4.0
        let yOffsets =
            unit == .cell ? [-Self.halfCell] : [padding, -padding - unit.characterSize.height]

        // At each height, there are five candidates, from right to left:
        //
        //     ╌╌╌╌[ 5 ][ 4 ][ 3 ][ 2 ][ 1 ]┐
        let right = corner.x - unit.characterSize.width / 2
        return yOffsets.flatMap { yOffset in
            (1...5).map { count in
                let left = right - Double(count) * width
                return Box(
                    x: left, y: corner.y + yOffset, width: width, height: unit.characterSize.height)
            }
        }
    }

    /// Returns boxes for `text` beside `mark`, the best first.
    func boxes(for text: String, beside mark: Mark) -> [Box] {
        let width = Double(text.count) * unit.characterSize.width
        let height = unit.characterSize.height
        func box(_ x: Double, _ y: Double) -> Box {
            unit == .cell
                ? Box(x: x.rounded(), y: y.rounded(), width: width, height: height)
                : Box(x: x, y: y, width: width, height: height)
        }

        // The coordinates of the box's top left corner, for each side of the point.
        let place = mark.place
        let distance = labelDistance(from: mark)
        let left = place.x - distance.x - width
        let right = place.x + distance.x
        let above = place.y - distance.y - height
        let below = place.y + distance.y
        let middleX = place.x - width / 2
        let middleY = place.y - height / 2
        let sides = [
            box(right, middleY), box(middleX, above), box(left, middleY), box(middleX, below),
        ]

        // The diagonal boxes are a third of a line closer to the point's row.
        let upper = above + height / 3
        let lower = below - height / 3
        let diagonals = [box(right, upper), box(right, lower), box(left, upper), box(left, lower)]
        guard chart.isSmall else { return sides + diagonals }

        // In a small chart, a label above or below may also start or end in its point's column.
        let starting = place.x - Self.halfCell
        let ending = place.x + Self.halfCell - width
        let aligned = [
            box(ending, below), box(starting, above), box(starting, below), box(ending, above),
        ]
        return sides + diagonals + aligned
    }

    /// Returns the distance from `mark` to its label, which is larger if the mark has a ring. In
    /// SVG, a ring surrounds the best point for a challenge.
    func labelDistance(from mark: Mark) -> (x: Double, y: Double) {
        let hasRing = unit == .pixel && mark.point.isBest
        let ringWidth = hasRing ? 5.0 : 0
        return (unit.gap.x + ringWidth, unit.gap.y + ringWidth)
    }

    /// Returns true if a label in `box` could be mistaken for another point's: the box is above or
    /// below `mark`, and in the same row as a nearby point. This applies only to small charts.
    /// Large charts have colours and letters that prevent the confusion.
    func isMisleading(_ box: Box, for mark: Mark) -> Bool {
        func isInRowOfBox(_ place: Point) -> Bool {
            box.y <= place.y && place.y <= box.y + box.height
        }
        guard chart.isSmall, !isInRowOfBox(mark.place) else { return false }

        let nearDistance = 8 * unit.characterSize.width
        return marks.contains { other in
            if other.place == mark.place || chart.series[other.series].isBackground { return false }
            guard isInRowOfBox(other.place) else { return false }
            let x = other.place.x
            return box.x - nearDistance <= x && x <= box.x + box.width + nearDistance
        }
    }
}
