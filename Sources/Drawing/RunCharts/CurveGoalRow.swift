import Text

/// The row of a `CurveChart` that stands for the goal: all nodes have the value. Each complete
/// curve has its mark at its finishing time, and a label beside it.
///
/// ```
///     pull 12 ○    ● push 16
/// ```
struct CurveGoalRow {
    /// The chart's curves, four at most.
    let curves: [CurveChart.Curve]
    /// Entry i is the symbol and the style of curve i.
    let marks: [Cell]
    let area: Rect

    /// The mark of a complete curve in the row.
    private struct Finish {
        let curveIndex: Int
        let time: Double
        let column: Int
    }

    /// Draws the marks, and then labels them in the room that is left.
    /// `offsetOfTime` returns the column of a time, counted from the left of the row.
    func draw(on canvas: inout Canvas, offsetOfTime: (Double) -> Int) {
        var finishes: [Finish] = []
        for (index, curve) in curves.enumerated() {
            guard let last = curve.points.last, last.share >= 1 else { continue }

            // If another mark has taken its column, a mark moves to the nearest free column. With
            // four curves at most, it need not move by more than three.
            let wanted = area.column + offsetOfTime(last.x)
            let column = [0, 1, -1, 2, -2, 3, -3].map { wanted + $0 }.first {
                area.columnRange.contains($0) && canvas[$0, area.row] == .blank
            }
            guard let column else { continue }
            canvas[column, area.row] = marks[index]
            finishes.append(Finish(curveIndex: index, time: last.x, column: column))
        }

        for finish in finishes.sorted(by: { $0.column < $1.column }) {
            drawLabel(of: finish, on: &canvas)
        }
    }

    /// Writes the curve's name and finishing time beside its mark, or only the time if both do not
    /// fit or there is just one curve. The text goes left of the mark if possible, and else right.
    private func drawLabel(of finish: Finish, on canvas: inout Canvas) {
        /// Returns true if `text` stays in the row, and has two free cells on each side. The
        /// curve's own mark may be in one of these cells.
        func fits(_ text: String, at start: Int) -> Bool {
            let end = start + text.displayWidth
            guard start >= area.column, end <= area.endColumn else { return false }
            return (start - 2..<end + 2).allSatisfy { column in
                column == finish.column || !area.columnRange.contains(column)
                    || canvas[column, area.row] == .blank
            }
        }

        let time = finish.time.withNoDecimals
        let name = curves[finish.curveIndex].name
        let style = marks[finish.curveIndex].style
        let texts = curves.count == 1 ? [time] : ["\(name) \(time)", time]
        for text in texts {
            let left = finish.column - 1 - text.displayWidth
            let right = finish.column + 2
            for start in [left, right] where fits(text, at: start) {
                return canvas.write(text, column: start, row: area.row, style: style)
            }
        }
    }
}
