import Text

/// A solution as a student sends it: the command that the dashboard printed, with a name.
package struct Submission: Hashable, Sendable {
    package struct Solution: Hashable, Sendable {
        /// The word for the puzzle.
        package let puzzle: String
        /// The moves; nil if their quote is not closed, so that some may be missing.
        package let moves: String?
    }

    /// The number of the line, from 1.
    package let line: Int
    /// The student's name, or else the text around the command; empty if there is none.
    package let student: String
    /// Nil for a line or a row that has no solution.
    package let solution: Solution?

    private static let option = "--solution"

    /// Returns the submissions in `text`, which is a table with a header, or lines as people mail
    /// them. Only blank lines, comments and the header are left out.
    package static func all(in text: String) -> [Submission] {
        // Chat programs export HTML.
        let entities = [("&gt;", ">"), ("&#39;", "'"), ("&#x27;", "'"), ("&apos;", "'")]
        let lines = entities.reduce(text) { $0.replacing($1.0, with: $1.1) }.lines
        guard let table = CSVTable(lines),
            !table.header.contains(where: { $0.withoutTypography.contains(option) }),
            table.rows.contains(where: {
                $0.cells.contains { $0.withoutTypography.contains(option) }
            })
        else { return all(inLines: lines.map(\.withoutTypography.trimmed)) }
        let nameColumns = table.header.indices.filter {
            ["name", "student"].contains(where: table.header[$0].lowercased().contains)
        }
        return table.rows.flatMap { row in
            let found = row.cells.map { solutions(in: $0.withoutTypography).map(\.solution) }
            let others = row.cells.indices.filter { found[$0].isEmpty }
            let named = others.filter(nameColumns.contains)
            let cells = (named.isEmpty ? others : named).map { row.cells[$0] }.filter {
                !$0.isEmpty
            }
            let student = cells.joined(separator: named.isEmpty ? ", " : " ").visible
            let all: [Solution?] = Array(found.joined())
            return (all.isEmpty ? [nil] : all).map {
                Self(line: row.line, student: student, solution: $0)
            }
        }
    }

    private static func all(inLines source: [String]) -> [Submission] {
        let lines = source.map { $0.drop { $0 == ">" || $0 == " " } }
        var (submissions, index) = ([Submission](), 0)
        while index < lines.count {
            var text = String(lines[index])
            let number = index + 1
            index += 1
            let isComment = text.hasPrefix("#") && !text.contains(option)
            if isComment || text.allSatisfy(",;\t\"`".contains) { continue }
            while index < lines.count, index - number < 20, continues(text, with: lines[index]) {
                (text, index) = (text + " " + lines[index], index + 1)
            }
            let found = solutions(in: text)
            // A name may stand above its solutions.
            var student = found.first.map { name(in: $0.before) } ?? name(in: text[...])
            if student.isEmpty, let first = found.first, found.count == 1 {
                student = name(in: first.after)
            }
            if student.isEmpty, !found.isEmpty, let last = submissions.last,
                !lines[last.line..<number - 1].contains("")
            {
                student = last.student
                if last.solution == nil { submissions.removeLast() }
            }
            let all: [Solution?] = found.map(\.solution)
            submissions += (all.isEmpty ? [nil] : all).map {
                Self(line: number, student: student, solution: $0)
            }
        }
        return submissions
    }

    /// Returns true if `next` is the rest of a command that a mail program has wrapped.
    private static func continues(_ text: String, with next: Substring) -> Bool {
        guard !next.isEmpty, !next.contains("gossip-tui"), !next.contains(": ") else {
            return false
        }
        guard let last = solutions(in: text).last else {
            return text.contains("gossip-tui") || text.contains("lesson ") && next.contains(option)
        }
        return !next.contains(option) && (last.solution.moves == nil || text.hasSuffix(option))
    }

    /// Returns each solution in `text`, with the text before its command and after it.
    private static func solutions(in text: String)
        -> [(before: Substring, solution: Solution, after: Substring)]
    {
        var rest = text.replacing("\n", with: " ")[...]
        var found: [(before: Substring, solution: Solution, after: Substring)] = []
        while let option = rest.firstRange(of: option) {
            let head = rest[..<option.lowerBound].trimmed[...]
            let puzzle = head.reversed().prefix { $0.isLetter || $0.isNumber || $0 == "-" }
            // The search takes quadratic time in a long word.
            let command = head.suffix(400).firstRange(
                of: #/[^\s,;"]*(gossip-tui|scripts/run)\S*\s+lesson |lesson /#)
            rest = rest[option.upperBound...].drop { $0 == " " || $0 == "=" }
            // CSV doubles a double quote.
            let quote = ["'", "\"\"", "\""].first { rest.hasPrefix($0) }
            rest = rest.dropFirst(quote?.count ?? 0)
            let end =
                if let quote { rest.firstRange(of: quote)?.lowerBound } else {
                    rest.firstIndex(where: "\"\t".contains) ?? rest.endIndex
                }
            let moves = end.map { String(rest[..<$0]).replacing("\"\"", with: "\"") }
            rest = end.map { rest[$0...].dropFirst(quote?.count ?? 0) } ?? rest.dropFirst(0)
            let before = command.map { head[..<$0.lowerBound] } ?? head.dropLast(puzzle.count)
            let after = moves == nil ? "" : rest
            found.append((before, Solution(puzzle: String(puzzle.reversed()), moves: moves), after))
        }
        return found
    }

    /// Returns the cells of `text` without their quotes, joined by commas.
    private static func name(in text: Substring) -> String {
        text.split { ",;\t".contains($0) }.map { cell in
            let words = cell.filter { !"\"`$".contains($0) }.trimmed
            return words.hasSuffix(":") ? words.dropLast().trimmed : words
        }.filter { !$0.isEmpty }.joined(separator: ", ").visible
    }
}
