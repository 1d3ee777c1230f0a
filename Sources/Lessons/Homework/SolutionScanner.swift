import Lessons
import Text

/// A scanner that finds the solutions of a lesson's puzzles in text that students wrote.
///
/// A solution is a list of *moves*, such as `link n0 n6`. It comes in three forms:
///
/// - a command: `gossip-tui lesson lesson.md shortcut --solution 'link n0 n6'`;
/// - bare moves: `link n0 n4, link n0 n8`;
/// - a sentence: `my answer is link n0 n6`.
///
/// The text is often a *cell* of a table. A `heading` is then that of its column, or else a label
/// before the moves. It may say which puzzle is meant.
struct SolutionScanner {
    /// A solution, with the text before its command and after it.
    struct Match {
        let textBefore: String
        let solution: Submission.Solution
        let textAfter: String
        /// True if no quote marks the end of the moves.
        var isUnquoted = true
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
    /// The number of characters in which the first two words of a move are looked for.
    private static var maxMoveStartLength: Int { 100 }
    /// The number of verbs in a sentence that are tried as the start of its moves.
    private static var maxTriedVerbCount: Int { 3 }

    /// The chapters that have a puzzle.
    private let chapters: [Chapter]
    private let lessonName: String
    let lessonTitle: String
    /// The first words of the moves that the puzzles allow.
    private let verbs: Set<String>

    init(for lesson: Lesson) {
        chapters = lesson.chapters.filter { $0.puzzle != nil }
        lessonName = lesson.name.pathParts.name
        lessonTitle = lesson.title
        let changes = chapters.flatMap { $0.puzzle?.allowedChanges ?? [] }
        verbs = Set(changes.flatMap(\.verbs))
    }

    /// Returns true if `text` has a command, or begins with a move.
    func hasSolution(_ text: String) -> Bool {
        beginsWithMove(text) || !commands(in: text).isEmpty
    }

    // MARK: Commands

    /// Returns the solution of each command in `text`, such as `shortcut --solution 'link n0 n6'`.
    ///
    /// A solution that names no puzzle belongs to the puzzle that `heading` names, or to the only
    /// one.
    func commands(in text: String, below heading: String = "") -> [Match] {
        // The dashes may not be ASCII yet: `–solution`.
        guard text.containsBytes("solution") else { return [] }

        // A `Character` would hide a quote before a combining mark.
        var rest = text.withASCIIPunctuation.onOneLine.unicodeScalars[...]
        var matches: [Match] = []
        while let option = rest.firstRange(of: Self.solutionOption.unicodeScalars) {
            let head = commandHead(in: Substring(rest[..<option.lowerBound]).trimmed)
            rest = rest[option.upperBound...].drop { $0 == " " || $0 == "=" }

            // CSV doubles a double quote.
            let quote = ["'", "\"\"", "\""].first { rest.starts(with: $0.unicodeScalars) }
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

    // MARK: Bare moves

    /// Returns true if `text` begins with the verb of a move that some puzzle allows, and another
    /// word: `link n0 n6`, or `1. Link n0 n6` in a list.
    func beginsWithMove(_ text: String) -> Bool {
        let start = String(text.prefix(Self.maxMoveStartLength)).withoutListMarker
        let words = start.split { $0.isWhitespace || $0 == "=" }
        guard words.count > 1 else { return false }

        let verb = words[0].drop { !$0.isLetter }.lowercased()
        return verbs.contains(verb)
    }

    /// Returns true if some puzzle accepts `text` as its moves.
    func isAttempt(_ text: String) -> Bool {
        let moves = Self.cleanedMoves(text)
        guard let first = moves.first, !first.isNumber else { return false }

        return chapters.contains { chapter in
            guard let attempt = try? chapter.puzzle?.attempt(moves) else { return false }
            return !attempt.moves.isEmpty
        }
    }

    /// Returns the solution in a text that has only moves, right or wrong, such as
    /// `link n0 n4, link n0 n8`; nil for other text.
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
    func puzzleName(matching text: String) -> String? {
        let text = text.lowercased()
        return chapters.first { $0.names.contains(text) || $0.title.lowercased() == text }?.name
    }

    /// Returns the name of the only puzzle, or of the only one in `heading`; otherwise "".
    private func defaultPuzzleName(below heading: String) -> String {
        guard chapters.count > 1 else { return chapters.first?.name ?? "" }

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
}

extension Puzzle.Change {
    /// The first words of the moves of this kind.
    fileprivate var verbs: [String] {
        switch self {
        case .links: ["link", "unlink"]
        case .drops: ["drop"]
        case .crashes: ["kill"]
        case .setting(let name): [name]
        }
    }
}

extension String {
    /// The text without the bullet or the number of an item: `-`, `•`, `1.`, `(2)` or `a)`.
    var withoutListMarker: String {
        let bullets = prefix { "-*+•◦‣▪·–—".contains($0) }
        let afterMarker = bullets.isEmpty ? afterItemNumber : self[bullets.endIndex...]
        guard let afterMarker, let first = afterMarker.first else { return self }

        // Neither `1.5` nor an option such as `--topology` begins an item.
        let isItem = first.isWhitespace || (bullets.count < 2 && first.isLetter)
        return isItem ? afterMarker.trimmed : self
    }

    /// The text after `1.`, `(2)` or `a)`; nil if it begins otherwise.
    private var afterItemNumber: Substring? {
        let afterParenthesis = dropFirst(first == "(" ? 1 : 0)
        let digits = afterParenthesis.prefix(3).prefix(while: \.isNumber)
        // Without digits, the number is one character, such as `a`.
        let afterNumber = afterParenthesis.dropFirst(Swift.max(1, digits.count))

        let isClosed = afterNumber.first == ")" || (afterNumber.first == "." && !digits.isEmpty)
        return isClosed ? afterNumber.dropFirst() : nil
    }
}
