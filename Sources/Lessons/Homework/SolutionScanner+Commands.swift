import Lessons
import Text

/// Finds the solutions that students have handed in as commands. The text around a command may have
/// the student's name, so it is kept:
///
///     Ada: gossip-tui lesson lesson.md shortcut --solution 'link n0 n6' (second try)
///     └───┘                            └──────┘             └────────┘ └───────────┘
///     textBefore                       puzzle               moves      textAfter
///
/// `gossip-tui` is this program, and `lesson.md` is the lesson that has the puzzle. The text may
/// come from a *cell* of a table.
extension SolutionScanner {
    /// A solution, with the text before its command and after it.
    struct Match {
        let textBefore: String
        let solution: Submission.Solution
        let textAfter: String
        /// True if no quote marks the end of the moves.
        var isUnquoted = true

        /// True for `--solution 'link n0 n4,`. The solution then has no moves.
        var hasOpenQuote: Bool { solution.moves == nil }
    }

    /// The text that precedes `--solution`.
    private struct CommandHead {
        /// The text before the command, which may have the student's name.
        let textBefore: String
        /// Nil if the command names no puzzle.
        let puzzleName: String?
    }

    static let solutionOption = "--solution"

    /// The number of characters before `--solution` that are searched for the program's name.
    private static var maxCommandLength: Int { 400 }
    /// The number of scalars that `Match.textAfter` keeps.
    private static var maxLengthAfterMoves: Int { 400 }

    /// Returns the solution of each command in `text`, such as `shortcut --solution 'link n0 n6'`.
    ///
    /// A solution that names no puzzle belongs to the lesson's only puzzle, or else to the puzzle
    /// that is named in `heading`, the heading of the text's column.
    func commands(in text: String, below heading: String = "") -> [Match] {
        // This quick test leaves out the dashes, which a word processor may have made `–solution`.
        guard text.containsBytes("solution") else { return [] }

        // Search scalars, because a quote and a combining mark after it make one `Character`.
        var rest = text.withASCIIPunctuation.onOneLine.unicodeScalars[...]
        var matches: [Match] = []
        while let option = rest.firstRange(of: Self.solutionOption.unicodeScalars) {
            let head = commandHead(in: Substring(rest[..<option.lowerBound]).trimmed)
            rest = rest[option.upperBound...].drop { $0 == " " || $0 == "=" }

            // The moves may be in single or double quotes. In CSV, a double quote is written twice.
            let quote = ["'", "\"\"", "\""].first { rest.starts(with: $0.unicodeScalars) }
            // Nil if the quote is not closed.
            let moves = Self.takeMoves(from: &rest, quotedBy: quote)

            let puzzleName = head.puzzleName ?? defaultPuzzleName(below: heading)
            matches.append(
                Match(
                    textBefore: head.textBefore,
                    solution: Submission.Solution(puzzleName: puzzleName, moves: moves),
                    textAfter: moves == nil ? "" : String(rest.prefix(Self.maxLengthAfterMoves)),
                    isUnquoted: quote == nil))
        }
        return matches
    }

    /// Splits `Ada: gossip-tui lesson lesson.md shortcut`, or just `Ada: shortcut`, into `Ada: `
    /// and the name of the puzzle.
    private func commandHead(in text: String) -> CommandHead {
        // Matches `/usr/bin/gossip-tui lesson`, `scripts/run lesson` or just `lesson `.
        let programPattern = #/[^\s,;"]*([Gg]ossip-tui|scripts/run)\S*\s+lesson\b|lesson /#
            .matchingSemantics(.unicodeScalar)

        let commandStart: String.Index
        let arguments: Substring
        // The search takes quadratic time in a long word, so it is limited to the end of the text.
        if let program = text.suffix(Self.maxCommandLength).firstRange(of: programPattern) {
            commandStart = program.lowerBound
            arguments = text[program.upperBound...]
        } else {
            // Without the program, the command is the last word: `shortcut` in `Ada: shortcut`.
            let lastWord = text.reversed().prefix {
                $0.isLetter || $0.isNumber || "-./".contains($0)
            }
            arguments = text.suffix(lastWord.count)
            commandStart = arguments.startIndex
        }
        return CommandHead(
            textBefore: String(text.unicodeScalars[..<commandStart]),
            puzzleName: puzzleName(inArguments: arguments))
    }

    /// Returns the last word before any option, as `shortcut` in `lesson.md shortcut --seed 7`.
    /// Returns nil if that word is the lesson's name or a path.
    private func puzzleName(inArguments arguments: Substring) -> String? {
        let words = arguments.split(whereSeparator: \.isWhitespace).prefix { !$0.hasPrefix("--") }
        guard let lastWord = words.last else { return nil }

        let name = String(lastWord.filter { !"'\"".contains($0) })
        let isLesson = name == lessonName || name.contains(where: "./".contains)
        return isLesson ? nil : name
    }

    /// Removes `'link n0 n6'` or `link n0 n6` from the start of `text`, and returns the moves.
    /// If the quote is not closed, removes only the quote and returns nil.
    private static func takeMoves(
        from text: inout Substring.UnicodeScalarView, quotedBy quote: String?
    ) -> String? {
        let moves: Substring.UnicodeScalarView
        if let quote = quote?.unicodeScalars {
            text = text.dropFirst(quote.count)
            guard let end = text.firstRange(of: quote)?.lowerBound else { return nil }
            moves = text[..<end]
            text = text[end...].dropFirst(quote.count)
        } else {
            let end = endOfUnquotedMoves(in: text)
            moves = text[..<end]
            text = text[end...]
        }
        // Undo CSV's doubling of the double quotes within the moves.
        return String(moves).replacingBytes(of: "\"\"", with: "\"")
    }

    /// Returns the end of moves without quotes around them. They end with their cell, or where the
    /// next command begins:
    ///
    ///     link n0 n6| Ada |               at a bar, a tab or a backtick
    ///     link n0 n6",Ada                 at the quote that closes a cell of CSV
    ///     link n0 n6 gossip-tui lesson    at the next command
    private static func endOfUnquotedMoves(in text: Substring.UnicodeScalarView) -> String.Index {
        let nextOption = text.firstRange(of: solutionOption.unicodeScalars)
        let limit = nextOption?.lowerBound ?? text.endIndex
        let cell = text[..<limit].prefix { $0 != "\t" && $0 != "`" && $0 != "|" }

        // The quotes around names, as in `link "Bad Ems" n6`, come in pairs. If one is left over,
        // the last quote closes the cell.
        let quoteCount = cell.count { $0 == "\"" }
        if !quoteCount.isMultiple(of: 2), let closingQuote = cell.lastIndex(of: "\"") {
            return closingQuote
        }
        return cell.firstRange(of: "gossip-tui".unicodeScalars)?.lowerBound ?? cell.endIndex
    }
}
