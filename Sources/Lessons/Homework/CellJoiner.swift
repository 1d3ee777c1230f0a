import Lessons
import Text

/// Repairs the rows of a `SubmissionTable` in which a comma without quotes has split a cell.
///
///     Name,Solution                   the header
///     Ada,link n0 n4, link n0 n8      a split solution
///     Lovelace, Ada,link n0 n6        a split name
struct CellJoiner {
    typealias Row = SubmissionTable.Row

    let headings: [ColumnHeading]
    let scanner: SolutionScanner

    /// The size in bytes from which a cell is not joined with further cells.
    private static let maxJoinedCellSize = 10_000

    // MARK: Solutions

    /// Returns `row` as plain text, with the cells joined that a comma between moves has split.
    ///
    /// Each *piece*, a cell as it was read, continues the cell before it or begins a new one.
    func rejoiningMoves(in row: Row) -> Row {
        var pieces = row.cells.map(\.withoutHTML.trimmed)
        // Empty cells beyond the last column do not show that a cell was split.
        while pieces.count > headings.count, pieces.last == "" { pieces.removeLast() }

        var cells: [String] = []
        // The number of cells that the row has beyond its columns. Each join removes one.
        var surplusCount = pieces.count - headings.count
        for piece in pieces {
            let isOutOfPlace = surplusCount > 0 || isMisplacedMove(piece, inColumn: cells.count)
            if let last = cells.last, last.utf8.count < Self.maxJoinedCellSize,
                continues(last, with: piece, isOutOfPlace: isOutOfPlace)
            {
                cells[cells.count - 1] += ", " + piece
                surplusCount -= 1
            } else {
                cells.append(piece)
            }
        }
        return Row(line: row.line, cells: cells)
    }

    /// Returns true if `piece` is a move in a column that is for other text, such as `Email`.
    private func isMisplacedMove(_ piece: String, inColumn column: Int) -> Bool {
        guard column < headings.count else { return false }

        let heading = headings[column]
        let isForOtherText =
            heading.isComment || heading.isName || heading.isEmailAddress || heading.isID
        return isForOtherText && scanner.beginsWithMove(piece) && scanner.isAttempt(piece)
    }

    /// Returns true if `piece` continues the solution in `cell`. It does in two cases:
    ///
    ///     cell                      piece
    ///     --solution 'link n0 n4    link n0 n8'    the quote is still open
    ///     link n0 n4                link n0 n8     no quotes, and the piece is out of place
    ///
    /// - Parameter isOutOfPlace: True if the row has too many cells, or if `piece` is a move in a
    ///   column for other text.
    private func continues(_ cell: String, with piece: String, isOutOfPlace: Bool) -> Bool {
        // Three kinds of piece continue nothing: text in its right place that is no move, an empty
        // piece, and a piece with a command, which is a solution of its own.
        let isMove = scanner.beginsWithMove(piece)
        let isOtherTextInPlace = !isMove && !isOutOfPlace
        if isOtherTextInPlace || piece.isEmpty { return false }
        let hasOwnCommand = !scanner.commands(in: piece).isEmpty
        if hasOwnCommand { return false }

        // The first case: the quote is still open.
        let lastCommand = scanner.commands(in: cell).last
        if let lastCommand, lastCommand.hasOpenQuote { return true }

        // The second case: `cell` ends in moves without quotes, and the piece is out of place.
        let endsInUnquotedMoves =
            if let lastCommand {
                // `--solution link n0 n4`
                lastCommand.isUnquoted
            } else {
                // `link n0 n4`
                scanner.beginsWithMove(cell)
            }
        guard endsInUnquotedMoves, isOutOfPlace else { return false }
        if isMove { return true }

        // Any other piece must make sense together with the moves so far.
        let movesSoFar = lastCommand?.solution.moves ?? cell
        return scanner.isAttempt("\(movesSoFar), \(piece)")
    }

    // MARK: Names

    func rejoiningName(in row: Row, column nameColumn: Int) -> Row {
        // The solution belongs below a heading such as `Solution`, or else in the last column.
        let expectedColumn = headings.firstIndex(where: \.isSolution) ?? headings.count - 1
        guard nameColumn < expectedColumn,
            let actualColumn = row.cells.firstIndex(where: scanner.hasSolution)
        else { return row }

        // Each comma in the name moves the solution one column to the right, and adds a cell.
        // Only a comma with both effects counts.
        let shift = actualColumn - expectedColumn
        let surplusCount = row.cells.count - headings.count
        let commaCount = min(shift, surplusCount)
        guard commaCount > 0 else { return row }

        var row = row
        let parts = nameColumn...(nameColumn + commaCount)
        row.cells.replaceSubrange(parts, with: [row.cells[parts].joined(separator: ", ")])
        return row
    }
}
