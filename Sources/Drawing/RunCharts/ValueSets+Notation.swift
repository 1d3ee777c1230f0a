package import Engine
import Text

/// The values of a single node, written as a set, in which each range is one *word*.
extension ValueSets {
    /// Returns the values of `node` as a set, such as `{0-30 32}`, after the text `start`, in at
    /// most `rows` lines. An ellipsis replaces the middle of a long set: `{0-30 32 … 97-99}`.
    ///
    /// Values that a real node is only presumed to hold are faint and in parentheses.
    package func lines(of node: NodeID, after start: StyledText, columns: Int, rows: Int)
        -> [StyledText]
    {
        let held = ranges.values(of: node, separatesPresumed: true)
        func word(_ index: Int) -> StyledText {
            let text = held[index].values.setNotation
            return held[index].isPresumed ? .faint("(\(text))") : .metric(text)
        }
        guard let lastIndex = held.indices.last else { return [start + .label("{}")] }
        let lastWord = word(lastIndex) + .label("}")

        var finishedLines: [StyledText] = []
        var line = start + .label("{")
        var lineHasWords = false
        var isInLastRow: Bool { finishedLines.count + 1 >= rows }
        for index in held.indices {
            let next = index == lastIndex ? lastWord : word(index)

            if lineHasWords, !isInLastRow, line.columns + 1 + next.columns > columns {
                finishedLines.append(line)
                line = .label(" ")
                lineHasWords = false
            }
            let blank = lineHasWords ? " " : ""

            // In the last row, a word must leave room for the last word, and for an ellipsis if
            // other words come between them. If it does not, the set is cut short here.
            if isInLastRow, index < lastIndex {
                let separatorColumns = index == lastIndex - 1 ? " ".count : " … ".count
                let reservedColumns = separatorColumns + lastWord.columns
                if line.columns + blank.count + next.columns + reservedColumns > columns {
                    return finishedLines + [line + .label("\(blank)… ") + lastWord]
                }
            }

            line += .label(blank) + next
            lineHasWords = true
        }
        return finishedLines + [line]
    }
}
