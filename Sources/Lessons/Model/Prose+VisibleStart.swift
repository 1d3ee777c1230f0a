/// Cuts a lesson's text down to its start, so that a huge text takes no longer to lay out than a
/// text that just fills the screen.
///
/// The text consists of `blocks`, which are paragraphs and tables. A paragraph or a table's cell is
/// a list of *parts*: plain text, and placeholders such as `{max}` for numbers from the run.
extension Prose {
    /// The start of the text: more rows and characters than any screen shows.
    var visibleStart: [Block] {
        var budget = Budget()
        return blocks.prefix(Budget.maxBlockCount).map { budget.take($0) }
    }

    /// The amount of text that may still be kept. All blocks draw on one budget.
    private struct Budget {
        static let maxBlockCount = 20
        /// The cost of a part apart from its text, so that placeholders use up the budget too.
        private static let bytesPerPart = 4

        var tableRowsLeft = 20
        var bytesLeft = 8_000

        /// Returns as much of `block` as the budget covers, and deducts it.
        mutating func take(_ block: Block) -> Block {
            switch block {
            case .paragraph(let parts, let marker, let indent):
                return .paragraph(take(parts), marker: marker, indent: indent)
            case .table(let rows, let alignments):
                // Each cell takes at least one column of the screen, so a row cannot show more
                // cells than `maxTableWidth`, which is in such columns.
                let maxCellCount = Prose.maxTableWidth
                var keptRows: [Row] = []
                for row in rows.prefix(tableRowsLeft) {
                    keptRows.append(row.prefix(maxCellCount).map { cell in take(cell) })
                }
                tableRowsLeft -= keptRows.count
                return .table(keptRows, alignments)
            }
        }

        /// Returns the parts of a paragraph or a cell until the bytes are used up.
        private mutating func take(_ parts: [Part]) -> [Part] {
            var kept: [Part] = []
            for part in parts {
                guard bytesLeft > 0 else { break }
                bytesLeft -= Self.bytesPerPart
                if case .text(let text) = part {
                    // A single part may be huge too: `clipped` keeps a screenful of it.
                    kept.append(.text(text.clipped))
                    bytesLeft -= text.utf8.count
                } else {
                    kept.append(part)
                }
            }
            return kept
        }
    }
}
