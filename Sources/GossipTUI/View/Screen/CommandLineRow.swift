import Drawing
import Engine
import Text

/// The command that the user is typing, with suggestions. It takes the place of the `Footer`'s
/// keys. The first column is a margin.
///
///      :topology he█  heap
///       │          │  └ suggestionColumn
///       │          └ cursorColumn
///       └ textColumn
struct CommandLineRow {
    let line: CommandLine
    /// The race that Enter would start, such as `grid against heap`; nil if none is offered.
    let offeredRace: String?
    let row: Int
    /// The columns of the row after the margin.
    let width: Int

    private static let colonColumn = 1
    private static let textColumn = 2
    /// The blank columns before the suggestions, and between two of them.
    private static let gap = 2
    /// The width of a command's name in the list that explains the common commands.
    private static let commandColumns = 16

    /// The most characters before the cursor. The colon and the cursor take a column each.
    private var roomBeforeCursor: Int { max(0, width - 2) }

    /// The number of characters that are scrolled out to the left to keep the cursor in view.
    private var hiddenCount: Int { max(0, line.cursor - roomBeforeCursor) }

    private var cursorColumn: Int { Self.textColumn + line.cursor - hiddenCount }

    private var suggestionColumn: Int {
        let columnAfterText = Self.textColumn + line.text.displayWidth - hiddenCount
        let columnAfterCursor = cursorColumn + 1
        return max(columnAfterText, columnAfterCursor) + Self.gap
    }

    private var roomForSuggestions: Int { max(0, Self.colonColumn + width - suggestionColumn) }

    func draw(on canvas: inout Canvas) {
        canvas.write(":", column: Self.colonColumn, row: row, style: .key, width: width)
        canvas.write(
            String(line.text.dropFirst(hiddenCount)), column: Self.textColumn, row: row,
            style: line.isSelected ? .selected : .plain, width: roomBeforeCursor + 1)
        canvas[cursorColumn, row].style = .selected

        switch suggestions {
        case .beside(let text):
            writeBeside(text, on: &canvas)
        case .above(let lines):
            writeAbove(lines, on: &canvas)
        case .aboveAndBeside(let lines, let text):
            writeAbove(lines, on: &canvas)
            writeBeside(text, on: &canvas)
        }
    }

    private func writeBeside(_ text: StyledText, on canvas: inout Canvas) {
        canvas.write(text, column: suggestionColumn, row: row, width: roomForSuggestions)
    }

    /// Writes lines right above the command. They cover at most two thirds of the screen.
    private func writeAbove(_ lines: [StyledText], on canvas: inout Canvas) {
        let maxRows = max(1, canvas.rows * 2 / 3)
        let area = canvas.bounds.topRows(row).bottomRows(min(lines.count, maxRows))
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    // MARK: Suggestions

    private enum Suggestions {
        case beside(StyledText)
        case above([StyledText])
        case aboveAndBeside([StyledText], StyledText)
    }

    private var suggestions: Suggestions {
        if let offeredRace { return keys(forRace: offeredRace) }
        // An empty line offers the common commands, until the second Tab lists all.
        return line.offersCommonWords ? commonCommands : completionList
    }

    private func keys(forRace race: String) -> Suggestions {
        let offer: [StyledText] = [
            .key("Enter", "races \(race)"), .key("Tab", "lists other rivals"),
            .key("Esc", "closes"),
        ]
        return .beside(.joining(offer, by: "   ", within: roomForSuggestions))
    }

    /// The names of the common commands or, after the first Tab, a list that explains them.
    private var commonCommands: Suggestions {
        let hasPressedTab = line.tabCount > 0
        if hasPressedTab {
            let explanations = TypedCommand.common.map { command, meaning in
                StyledText(command.padded(to: Self.commandColumns), .key) + .label(meaning)
            }
            return .aboveAndBeside(explanations, .key("Tab", "for all"))
        }

        let tabHint = StyledText.key("Tab", "explains")
        let names = StyledText.joining(
            completions.map(StyledText.faint),
            within: roomForSuggestions - tabHint.columns - Self.gap)
        return .beside(.joining([names, tabHint], within: roomForSuggestions))
    }

    /// The completions: beside the command if all fit, or else above it. In the screen's top row,
    /// they are cut off instead.
    private var completionList: Suggestions {
        let words = completions
        let parts = words.map(StyledText.faint)
        let all = StyledText.joining(parts)
        if all.columns <= roomForSuggestions { return .beside(all) }

        let hasRowsAbove = row != 0
        if hasRowsAbove {
            return .above(words.joined(separator: "  ").wrapped(to: width, style: .label))
        }
        let ellipsis = StyledText.faint("  …")
        return .beside(
            StyledText.joining(parts, within: roomForSuggestions - ellipsis.columns) + ellipsis)
    }

    /// The words that Tab can complete, or an example if there are none.
    private var completions: [String] {
        let candidates = line.candidates
        // `partition` also takes a list of nodes, which only its example shows.
        let showsExample = candidates.isEmpty || line.text == "partition "
        guard showsExample, let example = line.example else { return candidates }
        return [example] + candidates
    }
}
