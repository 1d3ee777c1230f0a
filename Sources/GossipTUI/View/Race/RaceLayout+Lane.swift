import Drawing

extension RaceLayout {
    /// The parts of one cluster's frame in a race. A lane has one of four forms, by its size:
    ///
    /// ```
    ///  tall             medium           low              very low
    ///  ╭ title ─────╮   ╭ title ─────╮   ╭ title ─────╮   ╭ title ─ progress ╮
    ///  │ picture    │   │ picture    │   │ picture    │   │ picture          │
    ///  │ legend     │   │ progress   │   │ progress   │   │ histogram        │
    ///  │ progress   │   ├ divider ───┤   │ histogram  │   ╰ its axis ────────╯
    ///  ├ divider ───┤   │ histogram  │   ╰ its axis ──╯
    ///  │ histogram  │   ╰ its axis ──╯
    ///  ╰────────────╯
    /// ```
    struct Lane {
        let frame: Rect
        /// The part of the upper edge in which the name and the status are written, from the left.
        let title: Rect
        /// The cluster's map, or its *spread*: the tree along which the current value travelled.
        let picture: Rect
        /// The area for the picture's legend. Nil means that the legend goes into the upper edge,
        /// to the right of the status. An area without rows means that no legend is drawn.
        ///
        ///     tall          the row above the progress
        ///     medium, low   nil
        ///     very low      any spare rows below the picture; not nil, as the edge is taken
        let legend: Rect?
        /// The line about the current value.
        let progress: Rect
        /// The line across the frame, with the histogram's title; nil if there is no room for it.
        let divider: Rect?
        /// The histogram of all values.
        let histogram: Rect

        private enum Form {
            case tall, medium, low, veryLow

            init(rows: Int, columns: Int) {
                if rows >= 25 {
                    self = .tall
                } else if rows >= 11 {
                    self = .medium
                } else if rows >= 10 {
                    self = .low
                } else {
                    // Below 10 rows, the low form leaves the picture fewer than 6, too few to draw
                    // its links. The very low form gains a row by moving the progress into the
                    // upper edge. That takes 40 columns, so a narrower lane stays low despite its
                    // small picture.
                    self = columns >= 40 ? .veryLow : .low
                }
            }
        }

        /// The width of the progress in the upper edge.
        private static let progressColumnsInEdge = 17
        /// The columns at the right end of an edge that stay free of text: a dash and the corner.
        private static let edgeEndColumns = 2

        /// Divides `frame` from the bottom up.
        ///
        /// The frames of a race may differ in height, but their lanes should look alike. So all get
        /// the same `plannedRows`, which is at most the height of the lowest frame. It decides the
        /// form and the height of the histogram.
        init(in frame: Rect, plannedRows: Int) {
            let form = Form(rows: plannedRows, columns: frame.columns)
            let isTall = form == .tall
            let hasDivider = form == .tall || form == .medium

            self.frame = frame
            histogram =
                isTall
                ? Self.tallHistogram(in: frame, plannedRows: plannedRows)
                : Self.smallHistogram(in: frame, plannedRows: plannedRows, hasDivider: hasDivider)
            let histogramOffset = histogram.row - frame.row
            divider = hasDivider ? frame.line(histogramOffset - 1) : nil

            let upperEdge = frame.line(0)
            let upperPart = frame.insideBorder.topRows(
                (divider ?? histogram).row - frame.insideBorder.row)
            if form == .veryLow {
                let progressEnd = frame.columns - Self.edgeEndColumns
                let progressStart = progressEnd - Self.progressColumnsInEdge
                progress = upperEdge.leftColumns(progressEnd).droppingColumns(progressStart)

                // A title's area normally ends at the corner, so the last `edgeEndColumns` of the
                // area get no text. Here those blank columns overlap the progress. In a frame of 40
                // columns, the progress follows the first 21. The title gets 23, and its text stays
                // within the 21.
                title = upperEdge.leftColumns(progressStart + Self.edgeEndColumns)

                // The edge has one row, and the histogram has two. The picture takes the rest of
                // `plannedRows`. If the frame has more rows than planned, the legend gets the
                // surplus.
                let rowsOfUpperEdgeAndHistogram = 1 + 2
                picture = upperPart.topRows(plannedRows - rowsOfUpperEdgeAndHistogram)
                legend = upperPart.droppingRows(picture.rows).inset(columns: 1)
            } else {
                title = upperEdge
                progress = upperPart.bottomRows(1).inset(columns: 1)
                let lineAboveProgress = progress.line(-1)
                legend = isTall ? lineAboveProgress : nil
                picture = upperPart.topRows((legend ?? progress).row - upperPart.row)
            }
        }

        /// Returns a histogram inside the frame. As a lane grows from 25 to 28 rows, the picture
        /// gets the new rows, and the histogram keeps 5. Beyond that, the histogram gets them, up
        /// to a third of the lane.
        private static func tallHistogram(in frame: Rect, plannedRows: Int) -> Rect {
            let leastRows = 5
            let laneRowsBeforeGrowth = 28
            let furtherRows = max(0, plannedRows - laneRowsBeforeGrowth)
            let rows = min(leastRows + furtherRows, plannedRows / 3)
            return PaneFrame.contentArea(of: frame).bottomRows(rows)
        }

        /// Returns a histogram of about a fifth of the lane, with its axis in the lower edge.
        private static func smallHistogram(in frame: Rect, plannedRows: Int, hasDivider: Bool)
            -> Rect
        {
            let leastRows = hasDivider ? 3 : 2
            return frame.inset(columns: 2).bottomRows(max(leastRows, plannedRows / 5))
        }
    }
}
