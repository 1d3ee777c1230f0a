import Text

/// A line with a solution, as a student sends it: the command that the dashboard printed, with a
/// name before it. The line may be a row of a CSV file.
package struct Submission: Hashable, Sendable {
    /// The number of the line, from 1.
    package let line: Int
    /// The text around the command; empty if there is none.
    package let student: String
    /// The word for the puzzle, and the moves; nil if the line has no solution.
    package let solution: Solution?

    package struct Solution: Hashable, Sendable {
        package let puzzle: String
        package let moves: String
    }

    private static let option = "--solution"

    /// Returns the submissions in `text`, without blank lines, comments and a header.
    package static func all(in text: String) -> [Submission] {
        let lines = text.lines.map(\.withoutTypography.trimmed).enumerated().filter { _, line in
            !line.hasPrefix("#") && !line.hasPrefix("sep=") && !line.allSatisfy(",;\t\"".contains)
        }
        // Every move has a number, and a header has none.
        let hasHeader =
            lines.first.map { !$1.contains(option) && !$1.contains(where: \.isNumber) } ?? false
        return lines.dropFirst(hasHeader ? 1 : 0).map { Submission($1, line: $0 + 1) }
    }

    private init(_ text: String, line: Int) {
        self.line = line
        guard let option = text.firstRange(of: Self.option) else {
            (student, solution) = (Self.name(in: text[...]), nil)
            return
        }
        let head = text[..<option.lowerBound].trimmed[...]
        let puzzle = head.reversed().prefix { $0.isLetter || $0.isNumber || $0 == "-" }
        let command = head.firstRange(of: #/[^\s,;"]*(gossip-tui|scripts/run)\S* lesson |lesson /#)
        let before = command.map { head[..<$0.lowerBound] } ?? head.dropLast(puzzle.count)
        var rest = text[option.upperBound...].drop { $0 == " " || $0 == "=" }
        // CSV doubles a double quote.
        let quote = ["'", "\"\"", "\""].first { rest.hasPrefix($0) }
        rest = rest.dropFirst(quote?.count ?? 0)
        let end =
            quote.flatMap { rest.firstRange(of: $0)?.lowerBound }
            ?? rest.firstIndex(where: "\"\t".contains)
        let names = [before, rest[(end ?? rest.endIndex)...].drop { $0 == "'" }].map(Self.name)
        student = names.filter { !$0.isEmpty }.joined(separator: ", ")
        solution = Solution(
            puzzle: String(puzzle.reversed()), moves: String(rest[..<(end ?? rest.endIndex)]))
    }

    /// Returns the cells of `text` without their quotes, joined by commas.
    private static func name(in text: Substring) -> String {
        text.split { ",;\t".contains($0) }.map { cell in
            let words = cell.filter { !"\"`$".contains($0) }.trimmed
            return words.hasSuffix(":") ? words.dropLast().trimmed : words
        }.filter { !$0.isEmpty }.joined(separator: ", ").visible
    }
}
