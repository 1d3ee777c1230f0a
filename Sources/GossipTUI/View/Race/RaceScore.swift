import Drawing
import Text

/// The score of a race, in large letters below the clusters or in one line.
///
/// ```
///  █▀▀ █▀█ █ █▀▄  ▀█    ▄    ▀█ █▀▀  █ █ █▀▀ █▀█ █▀█
///  █ █ █▀▄ █ █ █   █    ▄     █ █▀█  █▀█ █▀  █▀█ █▀▀   3 ties
/// ```
struct RaceScore {
    let names: [String]
    let outcomes: [RaceCourse.Outcome]
    /// A remark on the heats that the slower cluster won; nil for none.
    let remark: String?

    private var wins: [Int] { names.indices.map { side in outcomes.count { $0 == .first(side) } } }

    /// The cluster that has won the most heats; nil for a tie.
    private var leader: Int? {
        let wins = wins
        let best = wins.indices.filter { wins[$0] == wins.max() }
        return best.count == 1 ? best[0] : nil
    }

    private var draws: String? {
        let count = outcomes.count { $0 == .tie }
        return count > 0 ? count.grouped("tie") : nil
    }

    /// The score in one line.
    var line: StyledText {
        let clusters = names.indices.map { side in
            StyledText("\(names[side]) \(wins[side])", leader == side ? .tree : .title)
        }
        return .joining([.label("first so far")] + clusters + [.label(draws ?? "")], by: "   ")
    }

    /// Draws the score, in large letters if `hasLargeLetters` is true, there are two clusters, and
    /// the font covers both names.
    func draw(on canvas: inout Canvas, in area: Rect, hasLargeLetters: Bool) {
        let texts = [
            LargeText("\(names[0].uppercased()) \(wins[0])", size: .half),
            LargeText("\(wins[1]) \(names[1].uppercased())", size: .half),
        ]
        guard hasLargeLetters, names.count == 2, area.rows > LargeText.halfRows,
            texts.allSatisfy({ $0.isComplete && $0.columns < area.columns / 2 - 16 })
        else {
            return canvas.writeLine(line, in: area.line(area.rows / 2).inset(columns: 2))
        }
        let middle = area.columns / 2
        LargeText(":", size: .half).draw(
            on: &canvas, in: area.droppingColumns(middle), style: .label)
        for (side, start) in [middle - 4 - texts[0].columns, middle + 5].enumerated() {
            let style: Style = leader == side ? .informed : .metric
            texts[side].draw(on: &canvas, in: area.droppingColumns(start), style: style)
        }
        canvas.write("first so far", column: area.column + 2, row: area.row + 1, style: .label)
        for (row, note) in [draws, remark].compactMap(\.self).enumerated() {
            let start = area.endColumn - 2 - note.columns
            canvas.write(note, column: start, row: area.row + row, style: .label)
        }
    }
}
