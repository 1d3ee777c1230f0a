import Drawing

extension CursesScreen {
    /// Chooses the pens for the cells of a row from left to right.
    ///
    /// Each change of pen costs an escape sequence. A blank looks the same in most pens, so it
    /// keeps the current pen if it can: two red words with a plain blank between them are sent all
    /// in red.
    struct PenTracker {
        private var pen: Pen
        /// The style to which `pen` is known to belong; nil if unknown. Further cells in this style
        /// need no lookup.
        private var styleOfPen: Style?

        init(pen: Pen) { self.pen = pen }

        @inline(__always)
        mutating func choosePen(for cell: Cell, from pens: [Style: Pen]) -> Pen {
            if cell.style == styleOfPen { return pen }

            let penOfCell = pens[cell.style] ?? pen
            let canKeepPen = cell.glyph == " " && !penOfCell.showsInBlanks && !pen.showsInBlanks
            if canKeepPen {
                styleOfPen = nil
            } else {
                pen = penOfCell
                styleOfPen = cell.style
            }
            return pen
        }
    }
}
