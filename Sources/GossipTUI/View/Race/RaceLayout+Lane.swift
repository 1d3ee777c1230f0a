import Drawing

extension RaceLayout {
    /// The parts of one cluster's frame in a race. These are the main forms:
    ///
    /// ```
    ///  tall             medium           very low
    ///  ╭ title ─────╮   ╭ title ─────╮   ╭ title ─ progress ╮
    ///  │ picture    │   │ picture    │   │ picture          │
    ///  │ legend     │   │ progress   │   │ histogram        │
    ///  │ progress   │   ├ divider ───┤   ╰ its axis ────────╯
    ///  ├ divider ───┤   │ histogram  │
    ///  │ histogram  │   ╰ its axis ──╯
    ///  ╰────────────╯
    /// ```
    struct Lane {
        let frame: Rect
        /// The part of the upper edge for the name and the status.
        let title: Rect
        /// The cluster's map, or its *spread*: the tree along which the current value travelled.
        let picture: Rect
        /// The area for the picture's legend, by the form of the lane:
        ///
        /// - Tall: a line of its own.
        /// - Medium: nil, which puts the legend into the upper edge, beside the name.
        /// - Very low: the edge is full, so the legend gets the rows by which the frame is higher
        ///   than the shortest frame of the race. Without such a row, the area is empty.
        let legend: Rect?
        /// The line about the current value.
        let progress: Rect
        /// The line across the frame, with the histogram's title; nil if there is no room for it.
        let divider: Rect?
        /// The histogram of all values.
        let histogram: Rect

        /// The least height of a tall lane, and of a lane with a divider.
        private static let minTallRows = 25
        private static let minRowsForDivider = 11
        /// A lane lower than this has its progress in the upper edge, if it is wide enough.
        private static let minRowsForProgressLine = 10
        private static let minColumnsForProgressInEdge = 40
        /// The width of the progress in the upper edge.
        private static let progressColumnsInEdge = 17
        /// The columns at the right end of an edge that stay free of text: a dash and the corner.
        private static let edgeEndColumns = 2

        /// Divides `frame` from the bottom up. The form is chosen as if the frame's height were
        /// `plannedRows`, so that frames of different heights can look alike.
        init(in frame: Rect, plannedRows: Int) {
            let isTall = plannedRows >= Self.minTallRows
            let hasDivider = plannedRows >= Self.minRowsForDivider
            // In a very low lane, a line for the progress would leave the map too few rows to draw
            // the links between its nodes.
            let hasProgressInEdge =
                plannedRows < Self.minRowsForProgressLine
                && frame.columns >= Self.minColumnsForProgressInEdge

            self.frame = frame
            histogram =
                isTall
                ? Self.tallHistogram(in: frame, plannedRows: plannedRows)
                : Self.smallHistogram(in: frame, plannedRows: plannedRows, hasDivider: hasDivider)
            let histogramOffset = histogram.row - frame.row
            divider = hasDivider ? frame.line(histogramOffset - 1) : nil

            let upperEdge = frame.line(0)
            let upperPart = frame.inner.highest((divider ?? histogram).row - frame.inner.row)
            if hasProgressInEdge {
                let progressEnd = frame.columns - Self.edgeEndColumns
                let progressStart = progressEnd - Self.progressColumnsInEdge
                progress = upperEdge.leftmost(progressEnd).droppingColumns(progressStart)

                // A title is written as if it had a whole edge, with the end left free. Add that
                // end, so that its text can reach up to the progress.
                title = upperEdge.leftmost(progressStart + Self.edgeEndColumns)

                // The edge has one row, and the histogram of so low a lane has two.
                let rowsOfUpperEdgeAndHistogram = 1 + 2
                picture = upperPart.highest(plannedRows - rowsOfUpperEdgeAndHistogram)
                legend = upperPart.droppingRows(picture.rows).inset(columns: 1)
            } else {
                title = upperEdge
                progress = upperPart.lowest(1).inset(columns: 1)
                let lineAboveProgress = progress.line(-1)
                legend = isTall ? lineAboveProgress : nil
                picture = upperPart.highest((legend ?? progress).row - upperPart.row)
            }
        }

        /// Returns a histogram inside the frame. As a lane grows from 25 to 28 rows, the picture
        /// gets the new rows, and the histogram keeps 5. Beyond that, the histogram gets them, up
        /// to a third of the lane. These numbers are a matter of taste.
        private static func tallHistogram(in frame: Rect, plannedRows: Int) -> Rect {
            let leastRows = 5
            let laneRowsBeforeGrowth = 28
            let furtherRows = max(0, plannedRows - laneRowsBeforeGrowth)
            let rows = min(leastRows + furtherRows, plannedRows / 3)
            return PaneFrame.inside(of: frame).lowest(rows)
        }

        /// Returns a histogram of about a fifth of the lane, with its axis in the lower edge.
        private static func smallHistogram(in frame: Rect, plannedRows: Int, hasDivider: Bool)
            -> Rect
        {
            let leastRows = hasDivider ? 3 : 2
            return frame.inset(columns: 2).lowest(max(leastRows, plannedRows / 5))
        }
    }
}
