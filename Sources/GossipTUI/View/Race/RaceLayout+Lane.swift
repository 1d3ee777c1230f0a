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
        /// The part of the upper edge for the cluster's name and status.
        let title: Rect
        /// The cluster's map, or the tree along which the current value travelled.
        let picture: Rect
        /// The place of the picture's legend.
        let legend: LegendPlace
        /// The line about the current value.
        let progress: Rect
        /// The line across the frame, with the histogram's title; nil if there is no room for it.
        let divider: Rect?
        /// The histogram of all values.
        let histogram: Rect

        enum LegendPlace {
            /// In the upper edge, to the right of the status.
            case upperEdge
            /// In an area below the picture, which may be empty.
            case belowPicture(Rect)

            var isInUpperEdge: Bool { if case .upperEdge = self { true } else { false } }
        }

        private enum Form {
            case tall, medium, low, veryLow

            private static let minRowsForTall = 25
            private static let minRowsForMedium = 11
            /// The upper edge (1), a picture large enough to show links (6), the progress (1) and
            /// the histogram (2).
            private static let minRowsForLow = 1 + 6 + 1 + 2
            /// The least width at which the upper edge holds both the title and the progress.
            private static let minColumnsForVeryLow = 40

            init(rows: Int, columns: Int) {
                if rows >= Self.minRowsForTall {
                    self = .tall
                } else if rows >= Self.minRowsForMedium {
                    self = .medium
                } else if rows >= Self.minRowsForLow {
                    self = .low
                } else {
                    let fitsProgressInEdge = columns >= Self.minColumnsForVeryLow
                    self = fitsProgressInEdge ? .veryLow : .low
                }
            }
        }

        /// The width of the progress in the upper edge.
        private static let progressColumnsInEdge = 17

        /// Divides `frame` from the bottom up.
        ///
        /// `plannedRows` decides the height of the histogram and, with the frame's width, the form.
        /// It is the same for all lanes of a race. The frame has at least that many rows.
        init(in frame: Rect, plannedRows: Int) {
            let form = Form(rows: plannedRows, columns: frame.columns)
            let hasDivider = form == .tall || form == .medium

            self.frame = frame
            histogram =
                form == .tall
                ? Self.tallHistogram(in: frame, plannedRows: plannedRows)
                : Self.smallHistogram(in: frame, plannedRows: plannedRows, hasDivider: hasDivider)
            let histogramOffset = histogram.row - frame.row
            divider = hasDivider ? frame.line(histogramOffset - 1) : nil

            // The other parts share the upper edge, between `╭` and `─╮`, and the rows below it.
            let edge = frame.line(0).leftColumns(frame.columns - 2).droppingColumns(1)
            let inside = frame.insideBorder
            let body = inside.topRows((divider ?? histogram).row - inside.row)

            switch form {
            case .tall:
                title = edge
                progress = body.bottomRows(1).inset(columns: 1)
                let legendAndProgress = body.bottomRows(2).inset(columns: 1)
                legend = .belowPicture(legendAndProgress.line(0))
                picture = body.topRows(legendAndProgress.row - body.row)
            case .medium, .low:
                title = edge
                progress = body.bottomRows(1).inset(columns: 1)
                legend = .upperEdge
                picture = body.topRows(progress.row - body.row)
            case .veryLow:
                title = edge.leftColumns(edge.columns - Self.progressColumnsInEdge)
                progress = edge.droppingColumns(title.columns)
                let edgeAndHistogramRows = 1 + histogram.rows
                picture = body.topRows(plannedRows - edgeAndHistogramRows)
                // The edge is full, so there is a legend only if the frame is taller than planned.
                legend = .belowPicture(body.droppingRows(picture.rows).inset(columns: 1))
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
