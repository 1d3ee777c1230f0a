import Lessons
import Text

/// Repairs the rows of a `SubmissionTable` in which a comma without quotes has split a cell.
///
///     Name,Solution                   the header
///     Ada,link n0 n4, link n0 n8      a split solution
///     Lovelace, Ada,link n0 n6        a split name
///
/// A *solution* is a list of *moves*, such as `link n0 n4`. A cell has either the bare moves, or a
/// *command* with them: `gossip-tui lesson … --solution 'link n0 n6'`. An *attempt* is text that
/// some puzzle accepts as its moves. The `scanner` recognizes all of these.
struct CellJoiner {
    /// The cells of a row, and the number of its line.
    typealias Row = SubmissionTable.Row

    /// The meaning of each column.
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
        // The number of cells that the row still has too many. Each join removes one.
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
        // Other text that fits into its column is a cell of its own.
        let isMove = scanner.beginsWithMove(piece)
        guard isMove || isOutOfPlace else { return false }

        // An empty piece adds nothing, and a piece with a command is a solution of its own.
        guard !piece.isEmpty, scanner.commands(in: piece).isEmpty else { return false }

        // The first case: the quote is still open.
        let command = scanner.commands(in: cell).last
        if let command, command.hasOpenQuote { return true }

        // The second case: `cell` has a command without quotes, or bare moves.
        let endsInUnquotedMoves = command?.isUnquoted ?? scanner.beginsWithMove(cell)
        guard isOutOfPlace, endsInUnquotedMoves else { return false }

        // A piece that does not begin with a move must make sense together with the moves so far.
        let movesSoFar = command?.solution.moves ?? cell
        return isMove || scanner.isAttempt("\(movesSoFar), \(piece)")
    }

    // MARK: Names

    /// Returns `row` with the cells joined that a comma in the name has split.
    func rejoiningName(in row: Row, column nameColumn: Int) -> Row {
        // The solution belongs below a heading such as `Solution`, or else in the last column.
        let expectedColumn = headings.firstIndex(where: \.isSolution) ?? headings.count - 1
        guard nameColumn < expectedColumn,
            let actualColumn = row.cells.firstIndex(where: scanner.hasSolution)
        else { return row }

        // Each comma in the name adds a cell, and moves the solution one column to the right.
        let commaCount = min(actualColumn - expectedColumn, row.cells.count - headings.count)
        guard commaCount > 0 else { return row }

        var row = row
        let parts = nameColumn...(nameColumn + commaCount)
        row.cells.replaceSubrange(parts, with: [row.cells[parts].joined(separator: ", ")])
        return row
    }
}
