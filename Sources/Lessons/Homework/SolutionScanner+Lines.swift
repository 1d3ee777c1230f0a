import Lessons
import Text

/// Taking apart one line of a list: `1. Ada - link n0 n6` has the name `Ada` and a solution.
///
/// A solution is a list of *moves*, such as `link n0 n6`. They are part of a *command*, as in
/// `shortcut --solution 'link n0 n6'`, or else they are *bare*. A *label* is the text before a
/// colon, such as `Ada` in `Ada: link n0 n6`. A line from a table has *cells*, with separators such
/// as `|` between them.
///
/// A `Match` is a solution together with the text before and after it.
extension SolutionScanner {
    /// The length of the start of a line that is searched for names and labels before bare moves.
    private static let maxLengthBeforeMoves = 200
    /// The number of characters that are examined to decide whether a move begins with them.
    private static var examinedMoveLength: Int { 100 }

    // MARK: Solutions

    /// Returns the commands in `line`, or else its bare moves.
    func solutions(inLine line: String) -> [Match] {
        let commands = commands(in: line)
        guard commands.isEmpty, let moves = bareMoves(inLine: line) else { return commands }
        return [moves]
    }

    /// Returns the moves that make up the line, or that follow a name or a label, as in
    /// `Ada link n0 n6` and `Ada: final: link n0 n6`.
    func bareMoves(inLine line: String) -> Match? {
        // The last label counts, because it may name the puzzle.
        let (label, textAfterLabel) = Self.splitAtLastLabel(line)
        let hasLabel = !label.isEmpty
        let moves = hasLabel ? textAfterLabel : movesAfterOptionalName(in: line)
        guard let moves else { return nil }

        // A sentence may have a word such as "link", too. So moves need a digit, as in `n6`, or
        // some puzzle must accept them.
        guard moves.contains(where: \.isNumber) || isAttempt(moves) else { return nil }

        // The text must begin with a move. `below` takes a heading that may name the puzzle, such
        // as `Answer to shortcut`; here the label serves as that heading.
        guard let solution = bareSolution(in: moves, below: label) else { return nil }

        let startOfMoves = line.firstRange(of: moves)?.lowerBound ?? line.startIndex
        return Match(textBefore: String(line[..<startOfMoves]), solution: solution, textAfter: "")
    }

    /// Returns `final` and `link n0 n6` for `Ada: final: link n0 n6`. The label is empty if the
    /// line has none.
    private static func splitAtLastLabel(_ line: String) -> (label: String, text: String) {
        var label = ""
        var rest = line
        while let labeled = LabeledText(rest),
            line.utf8.count - rest.utf8.count < maxLengthBeforeMoves
        {
            label = labeled.label
            rest = labeled.text
        }
        return (label, rest)
    }

    /// Returns the text from the first move to the end of its cell: `link n0 n6` for
    /// `| Ada | link n0 n6 |`. Returns nil if there is no move, or if a sentence precedes it.
    private func movesAfterOptionalName(in line: String) -> String? {
        let candidates = line.indices.prefix(Self.maxLengthBeforeMoves)
        guard let start = candidates.first(where: { isStartOfMove($0, in: line) }) else {
            return nil
        }

        let name = studentName(in: String(line[..<start]))
        guard name.isEmpty || name.mayBeStudentName else { return nil }
        return line[start...].prefix { $0 != "|" && $0 != "\t" }.trimmed
    }

    /// Returns true at the `l` of `Ada link n0 n6`, and at the `1` of `1. link n0 n6`.
    private func isStartOfMove(_ index: String.Index, in line: String) -> Bool {
        if let previous = line[..<index].last {
            let beginsWord = previous.isWhitespace || ",;|".contains(previous)
            guard beginsWord else { return false }
        }

        let rest = String(line[index...].prefix(Self.examinedMoveLength))
        guard beginsWithMove(rest) else { return false }
        if index == line.startIndex { return true }

        // Within the line, a number is part of the name: "Group 1. link n0 n6".
        return !rest.hasListMarker
    }

    // MARK: Names and labels

    /// Returns true if `label` names a solution, a puzzle or the lesson, and so no student.
    func isLabelOfSolution(_ label: String) -> Bool {
        // `My answer` is a heading of a solution, and `Corrected version` of a revision.
        let heading = ColumnHeading(label)
        return heading.isSolution || heading.isRevision || puzzleName(matching: label) != nil
            || label.lowercased() == lessonTitle.lowercased()
    }

    /// Returns the name in `text`: its cells joined by commas, without times and labels. It is
    /// `Ada` for each of `Ada: too hard`, `Name: Ada`, `1. Ada` and `10:02;Ada;Answer`.
    func studentName(in text: String) -> String {
        var name = text
        if let labeled = LabeledText(text) {
            let isNameAfterColon = ColumnHeading(labeled.label).isName && !labeled.text.isEmpty
            if isNameAfterColon {
                // `Name: Ada`, or `Name: Ada: too hard`.
                name = LabeledText(labeled.text)?.label ?? labeled.text
            } else {
                // `Ada: too hard`
                name = labeled.label
            }
        }

        // The number of an item, as in `1. Ada` or `1) Ada`, is no part of the name.
        let afterNumber = String(name.drop(while: \.isNumber))
        if afterNumber != name, afterNumber.hasPrefix(". ") || afterNumber.hasPrefix(") ") {
            name = String(afterNumber.dropFirst(2))
        }

        let cells = name[...].split(atScalars: ",;\t|".unicodeScalars.contains)
        return cells.map { String($0).withoutQuotesAndBullets }
            .filter { !$0.isEmpty && !MessageHeader.isTime($0) && !isLabelOfSolution($0) }
            .joined(separator: ", ")
    }
}
