import Lessons
import Text

/// A scanner that finds the solutions of a lesson's puzzles in text that students wrote.
///
/// A solution is a list of moves, each of which begins with a *verb*. It comes in three forms:
///
/// - a command: `gossip-tui lesson lesson.md shortcut --solution 'link n0 n6'`;
/// - bare moves: `link n0 n4, link n0 n8`;
/// - a sentence: `my answer is link n0 n6`.
///
/// The text is often a cell of a table. A `heading` is then that of its column, or else a label
/// (the text before a colon) before the moves. It may say which puzzle is meant.
struct SolutionScanner {
    /// The number of characters in which the first two words of a move are looked for.
    private static var maxMoveStartLength: Int { 100 }
    /// The number of verbs in a sentence that are tried as the start of its moves.
    private static var maxTriedVerbCount: Int { 3 }

    /// The lesson's chapters that have a puzzle. A puzzle goes by the names of its chapter.
    private let chapters: [Chapter]
    private let lessonName: String
    private let lessonTitle: String
    private let verbs: Set<String>

    init(for lesson: Lesson) {
        chapters = lesson.chapters.filter { $0.puzzle != nil }
        lessonName = lesson.name.pathParts.name
        lessonTitle = lesson.title
        let changes = chapters.flatMap { $0.puzzle?.allowedChanges ?? [] }
        verbs = Set(changes.flatMap(\.verbs))
    }

    func hasSolution(_ text: String) -> Bool {
        beginsWithMove(text) || !commands(in: text).isEmpty
    }

    // MARK: Bare moves

    /// Returns true if `text` begins with the verb of a move that some puzzle allows, and another
    /// word: `link n0 n6`, or `1. Link n0 n6` in a list.
    func beginsWithMove(_ text: String) -> Bool {
        let start = String(text.prefix(Self.maxMoveStartLength)).withoutListMarker
        let words = start.split { $0.isWhitespace || $0 == "=" }
        guard words.count > 1 else { return false }

        // Skip what precedes the letters, such as the quote in `'link n0 n6'`.
        let verb = words[0].drop { !$0.isLetter }.lowercased()
        return verbs.contains(verb)
    }

    /// Returns true if some puzzle accepts `text` as one or more moves, whether or not they solve
    /// it. Text that begins with a digit, other than in a list marker, is never accepted.
    func isAttempt(_ text: String) -> Bool {
        let moves = Self.cleanedMoves(text)
        guard let first = moves.first, !first.isNumber else { return false }

        return chapters.contains { chapter in
            guard let attempt = try? chapter.puzzle?.attempt(moves) else { return false }
            return !attempt.moves.isEmpty
        }
    }

    /// Returns all of `text` as a solution, such as `link n0 n4, link n0 n8`; nil unless it begins
    /// with a move or some puzzle accepts it. The moves need not be valid.
    func bareSolution(in text: String, below heading: String = "") -> Submission.Solution? {
        guard beginsWithMove(text) || isAttempt(text) else { return nil }
        return Submission.Solution(
            puzzleName: defaultPuzzleName(below: heading), moves: Self.cleanedMoves(text))
    }

    /// Returns the solution in a sentence, such as `my answer is link n0 n6`: the text from its
    /// first move on. Returns nil if it has no move.
    func solution(inSentence text: String, below heading: String = "") -> Submission.Solution? {
        let sentence = Self.cleanedMoves(text.clipped)
        let words = sentence.split(whereSeparator: \.isWhitespace)
        let possibleMoves = zip(words, words.dropFirst()).filter { verb, argument in
            beginsWithMove("\(verb) \(argument)")
        }

        for (verb, argument) in possibleMoves.prefix(Self.maxTriedVerbCount) {
            let moves = String(sentence[verb.startIndex...])
            // The verb may be an ordinary word, as in `the link between them`. In a move, a word
            // with a digit follows it, or else a puzzle accepts the text.
            guard argument.contains(where: \.isNumber) || isAttempt(moves) else { continue }
            return bareSolution(in: moves, below: heading)
        }
        return nil
    }

    /// Returns the lines of `text` joined by commas, without list markers, backticks and the quotes
    /// around it.
    private static func cleanedMoves(_ text: String) -> String {
        let items = text.lines.map(\.withASCIIPunctuation.trimmed.withoutListMarker)
        let moves = items.filter { !$0.isEmpty }.joined(separator: ", ").filter { $0 != "`" }

        guard let first = moves.first, "'\"".contains(first), moves.last == first else {
            return moves
        }
        return String(moves.dropFirst().dropLast())
    }

    // MARK: Puzzles

    /// Returns the name of the puzzle whose name or title is `text`; nil if there is none.
    private func puzzleName(matching text: String) -> String? {
        let text = text.lowercased()
        return chapters.first { $0.names.contains(text) || $0.title.lowercased() == text }?.name
    }

    /// Returns the puzzle for a solution that names none: the lesson's only puzzle, or else the
    /// only puzzle that `heading` mentions, as `Answer to shortcut` does. Otherwise returns "".
    private func defaultPuzzleName(below heading: String) -> String {
        guard chapters.count > 1 else { return chapters.first?.name ?? "" }

        // `ColumnHeading` serves here only to split a text into words in lower case.
        let headingWords = ColumnHeading(heading).words
        let mentioned = chapters.filter { chapter in
            let names = chapter.names + [chapter.title]
            return names.contains { name in
                // The words of the name must stand in the heading one after the other.
                let nameWords = ColumnHeading(name).words
                return headingWords.contains(nameWords)
            }
        }
        return mentioned.count == 1 ? mentioned[0].name : ""
    }

    // MARK: Commands

    /// A solution, with the text around it, which may have the student's name:
    ///
    ///     Ada: gossip-tui lesson lesson.md shortcut --solution 'link n0 n6' (second try)
    ///     └───┘                            └──────┘             └────────┘ └───────────┘
    ///     textBefore                       puzzle               moves      textAfter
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

    // MARK: Lines of a list

    /// The length of the start of a line that is searched for names and labels before bare moves.
    private static let maxLengthBeforeMoves = 200
    /// The number of characters that are examined to decide whether a move begins with them.
    private static var examinedMoveLength: Int { 100 }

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

extension Puzzle.Change {
    /// The verbs of the moves that make this kind of change. The verb for a setting is its name, as
    /// in `batch-interval 50ms`.
    fileprivate var verbs: [String] {
        switch self {
        case .links: ["link", "unlink"]
        case .drops: ["drop"]
        case .crashes: ["kill"]
        case .setting(let name): [name]
        }
    }
}
