import Formats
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

    /// Text as scalars: a `Character` would hide a quote or a comma before a combining mark.
    private typealias Scalars = Substring.UnicodeScalarView

    private static let option = "--solution"

    /// Returns the submissions in `text`, which is a table with a header, or lines as people mail
    /// them. Only blank lines, comments and the header are left out.
    package static func all(in text: String) -> [Submission] {
        // Chat programs export HTML.
        let entities = [("&gt;", ">"), ("&#39;", "'"), ("&#x27;", "'"), ("&apos;", "'")]
        let text = entities.reduce(text) { $0.replacingBytes(of: $1.0, with: $1.1) }
        let hasSolution = { (row: TableRow) in
            row.fields.contains { $0.withoutTypography.has(option) }
        }
        guard let table = Table(csv: text), !hasSolution(table.header),
            table.body.contains(where: hasSolution)
        else { return all(inLines: text.lines.map(\.withoutTypography.trimmed)) }
        let header = table.header.fields
        let nameColumns = header.indices.filter {
            ["name", "student"].contains(where: header[$0].lowercased().contains)
        }
        return table.body.flatMap { row -> [Submission] in
            let fields = row.fields.map(\.trimmed)
            guard !fields.allSatisfy(\.isEmpty) else { return [] }
            let found = fields.map { solutions(in: $0.withoutTypography).map(\.solution) }
            let others = fields.indices.filter { found[$0].isEmpty }
            let named = others.filter(nameColumns.contains)
            let cells = (named.isEmpty ? others : named).map { fields[$0] }.filter { !$0.isEmpty }
            let student = cells.joined(separator: named.isEmpty ? ", " : " ").visible
            let all: [Solution?] = Array(found.joined())
            return (all.isEmpty ? [nil] : all).map {
                Self(line: row.line, student: student, solution: $0)
            }
        }
    }

    private static func all(inLines source: [String]) -> [Submission] {
        let lines = source.map { String($0.unicodeScalars.drop { $0 == ">" || $0 == " " }) }
        var (submissions, index) = ([Submission](), 0)
        while index < lines.count {
            var text = lines[index]
            let number = index + 1
            index += 1
            let isComment = text.unicodeScalars.first == "#" && !text.has(option)
            if isComment || text.utf8.allSatisfy(",;\t\"`".utf8.contains) { continue }
            while index < lines.count, index - number < 20, continues(text, with: lines[index]) {
                (text, index) = (text + " " + lines[index], index + 1)
            }
            let found = solutions(in: text)
            // A name may stand above its solutions.
            var student =
                found.first.map { name(in: $0.before) } ?? name(in: text.unicodeScalars[...])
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
    private static func continues(_ text: String, with next: String) -> Bool {
        guard !next.isEmpty, !next.has("gossip-tui"), !next.has(": ") else { return false }
        guard let last = solutions(in: text).last else {
            return text.has("gossip-tui") || text.has("lesson ") && next.has(option)
        }
        return !next.has(option) && (last.solution.moves == nil || text.hasSuffix(option))
    }

    /// Returns each solution in `text`, with the text before its command and after it.
    private static func solutions(in text: String)
        -> [(before: Scalars, solution: Solution, after: Scalars)]
    {
        var rest = text.onOneLine.unicodeScalars[...]
        var found: [(before: Scalars, solution: Solution, after: Scalars)] = []
        while let option = rest.firstRange(of: option.unicodeScalars) {
            let head = Substring(rest[..<option.lowerBound]).trimmed[...]
            let puzzle = String(
                head.reversed().prefix { $0.isLetter || $0.isNumber || $0 == "-" }.reversed())
            // The search takes quadratic time in a long word.
            let command = head.suffix(400).firstRange(
                of: #/[^\s,;"]*(gossip-tui|scripts/run)\S*\s+lesson |lesson /#.matchingSemantics(
                    .unicodeScalar))
            rest = rest[option.upperBound...].drop { $0 == " " || $0 == "=" }
            // CSV doubles a double quote.
            let quote = ["'", "\"\"", "\""].map(\.unicodeScalars).first { rest.starts(with: $0) }
            rest = rest.dropFirst(quote?.count ?? 0)
            let end =
                if let quote { rest.firstRange(of: quote)?.lowerBound } else {
                    rest.firstIndex { $0 == "\"" || $0 == "\t" } ?? rest.endIndex
                }
            let moves = end.map { String(rest[..<$0]).replacingBytes(of: "\"\"", with: "\"") }
            if let end { rest = rest[end...].dropFirst(quote?.count ?? 0) }
            let before =
                command.map { head.unicodeScalars[..<$0.lowerBound] }
                ?? head.dropLast(puzzle.count).unicodeScalars
            let after = moves == nil ? rest.prefix(0) : rest
            found.append((before, Solution(puzzle: puzzle, moves: moves), after))
        }
        return found
    }

    /// Returns the cells of `text` without their quotes, joined by commas.
    private static func name(in text: Scalars) -> String {
        text.split(whereSeparator: ",;\t".unicodeScalars.contains).map { cell in
            let words = String(cell.filter { !"\"`$".unicodeScalars.contains($0) }).trimmed
            return words.hasSuffix(":") ? words.dropLast().trimmed : words
        }.filter { !$0.isEmpty }.joined(separator: ", ").visible
    }
}

extension String {
    /// Returns true if the text contains the bytes of `part`.
    fileprivate func has(_ part: String) -> Bool { utf8.firstRange(of: part.utf8) != nil }
}
