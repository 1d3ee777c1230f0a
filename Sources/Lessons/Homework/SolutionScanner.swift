import Lessons
import Text

/// A scanner that finds solutions in text: the commands that the dashboard prints, and bare moves.
struct SolutionScanner {
    /// A solution, with the text before its command and after it.
    struct Match {
        let textBefore: String
        let solution: Submission.Solution
        let textAfter: String
        /// True if no quote marks the end of the moves.
        var isUnquoted = true
    }

    static let solutionOption = "--solution"

    private let chapters: [Chapter]
    private let lessonName: String
    let lessonTitle: String
    /// The first words of the moves that the puzzles allow.
    private let verbs: Set<String>

    init(for lesson: Lesson) {
        chapters = lesson.chapters.filter { $0.puzzle != nil }
        (lessonName, lessonTitle) = (lesson.name.pathParts.name, lesson.title)
        let changes = chapters.flatMap { $0.puzzle?.allowedChanges ?? [] }
        verbs = Set(changes.flatMap(\.verbs))
    }

    // MARK: Commands

    /// Returns the solution of each command in `text`. A solution that names no puzzle belongs to
    /// the puzzle that `heading` names, or to the only one.
    func commands(in text: String, below heading: String = "") -> [Match] {
        guard text.containsBytes("solution") else { return [] }
        // A `Character` would hide a quote before a combining mark.
        var rest = text.withASCIIPunctuation.onOneLine.unicodeScalars[...]
        var found: [Match] = []
        while let option = rest.firstRange(of: Self.solutionOption.unicodeScalars) {
            let (before, word) = start(of: Substring(rest[..<option.lowerBound]).trimmed)
            rest = rest[option.upperBound...].drop { $0 == " " || $0 == "=" }
            // CSV doubles a double quote.
            let quote = ["'", "\"\"", "\""].map(\.unicodeScalars).first { rest.starts(with: $0) }
            rest = rest.dropFirst(quote?.count ?? 0)
            let end =
                if let quote { rest.firstRange(of: quote)?.lowerBound } else {
                    endOfUnquotedMoves(in: rest)
                }
            let moves = end.map { String(rest[..<$0]).replacingBytes(of: "\"\"", with: "\"") }
            if let end { rest = rest[end...].dropFirst(quote?.count ?? 0) }
            found.append(
                Match(
                    textBefore: before,
                    solution: .init(puzzleName: word ?? puzzle(below: heading), moves: moves),
                    textAfter: moves == nil ? "" : String(rest.prefix(400)),
                    isUnquoted: quote == nil))
        }
        return found
    }

    /// Returns the text before a command that `head` begins, and its word for the puzzle.
    private func start(of head: String) -> (before: String, puzzle: String?) {
        // The search takes quadratic time in a long word.
        let command = head.suffix(400).firstRange(
            of: #/[^\s,;"]*([Gg]ossip-tui|scripts/run)\S*\s+lesson\b|lesson /#
                .matchingSemantics(.unicodeScalar))
        let lastWord = head.reversed().prefix { $0.isLetter || $0.isNumber || "-./".contains($0) }
        let arguments = command.map { head[$0.upperBound...] } ?? head.suffix(lastWord.count)
        let word = arguments.split(whereSeparator: \.isWhitespace).prefix { !$0.hasPrefix("--") }
            .last.map { String($0.filter { !"'\"".contains($0) }) }
        let isLesson = word.map { $0 == lessonName || $0.contains(where: "./".contains) } ?? true
        return (
            String(head.unicodeScalars[..<(command?.lowerBound ?? arguments.startIndex)]),
            isLesson ? nil : word
        )
    }

    /// Returns the end of the cell, or the start of the next command.
    private func endOfUnquotedMoves(in text: Substring.UnicodeScalarView) -> String.Index {
        let limit =
            text.firstRange(of: Self.solutionOption.unicodeScalars)?.lowerBound ?? text.endIndex
        let own = text[..<limit].prefix { $0 != "\t" && $0 != "`" && $0 != "|" }
        // Names of nodes have two quotes, and the end of a cell has one.
        let isInCell = !own.count(where: { $0 == "\"" }).isMultiple(of: 2)
        return (isInCell ? own.lastIndex(of: "\"") : nil)
            ?? own.firstRange(of: "gossip-tui".unicodeScalars)?.lowerBound ?? own.endIndex
    }

    // MARK: Bare moves

    /// Returns true if `text` begins like a move that some puzzle allows, also in a list.
    func beginsWithMove(_ text: String) -> Bool {
        let words = String(text.prefix(100)).withoutListMarker.split {
            $0.isWhitespace || $0 == "="
        }
        guard words.count > 1 else { return false }
        return verbs.contains(words[0].drop { !$0.isLetter }.lowercased())
    }

    /// Returns true if some puzzle accepts `text` as its moves.
    func isAttempt(_ text: String) -> Bool {
        let moves = Self.moves(in: text)
        guard moves.first?.isNumber == false else { return false }
        return chapters.contains { (try? $0.puzzle?.attempt(moves))?.moves.isEmpty == false }
    }

    /// Returns the solution in a text that has only moves, right or wrong; nil for other text.
    func bareSolution(in text: String, below heading: String = "") -> Submission.Solution? {
        guard beginsWithMove(text) || isAttempt(text) else { return nil }
        return Submission.Solution(puzzleName: puzzle(below: heading), moves: Self.moves(in: text))
    }

    /// Returns the solution in a sentence, such as "my answer is link n0 n6": the text from its
    /// first move on. Returns nil if it has no move.
    func solution(inSentence text: String, below heading: String = "") -> Submission.Solution? {
        let sentence = Self.moves(in: text.clipped)
        let words = sentence.split(whereSeparator: \.isWhitespace)
        let starts = zip(words, words.dropFirst()).filter { beginsWithMove("\($0) \($1)") }
        for (verb, argument) in starts.prefix(3) {
            let moves = String(sentence[verb.startIndex...])
            // A sentence may have a word such as "link", too.
            guard argument.contains(where: \.isNumber) || isAttempt(moves) else { continue }
            return bareSolution(in: moves, below: heading)
        }
        return nil
    }

    /// Returns `text` in one line, without the markers of a list and the quotes around it.
    private static func moves(in text: String) -> String {
        let lines = text.lines.map(\.withASCIIPunctuation.trimmed.withoutListMarker).filter {
            !$0.isEmpty
        }
        let moves = lines.joined(separator: ", ").filter { $0 != "`" }
        let isQuoted = moves.first == moves.last && moves.first.map("'\"".contains) == true
        return isQuoted ? String(moves.dropFirst().dropLast()) : moves
    }

    // MARK: Puzzles

    /// Returns the name of the puzzle whose name or title is `text`; nil if there is none.
    func puzzleName(matching text: String) -> String? {
        let text = text.lowercased()
        return chapters.first { $0.names.contains(text) || $0.title.lowercased() == text }?.name
    }

    /// Returns the name of the only puzzle, or of the only one in `heading`; otherwise "".
    private func puzzle(below heading: String) -> String {
        guard chapters.count > 1 else { return chapters.first?.name ?? "" }
        let words = ColumnHeading(heading).words
        let named = chapters.filter { chapter in
            (chapter.names + [chapter.title]).contains { words.contains(ColumnHeading($0).words) }
        }
        return named.count == 1 ? named[0].name : ""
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
        let start = dropFirst(first == "(" ? 1 : 0)
        let digits = start.prefix(3).prefix(while: \.isNumber)
        let closing = start.dropFirst(Swift.max(1, digits.count))
        let isNumbered = closing.first == ")" || closing.first == "." && !digits.isEmpty
        guard !bullets.isEmpty || isNumbered else { return self }
        let rest = bullets.isEmpty ? closing.dropFirst() : self[bullets.endIndex...]
        // Neither `1.5` nor an option such as `--topology` begins an item.
        let isItem =
            rest.first?.isWhitespace == true || bullets.count < 2 && rest.first?.isLetter == true
        return isItem ? rest.trimmed : self
    }
}
