import Lessons
import Text

/// A scanner that finds the solutions of a lesson's puzzles in text that students wrote.
///
/// A solution is a list of *moves*, such as `link n0 n6`, whose first word is its *verb*. A
/// solution comes in three forms:
///
/// - a command: `gossip-tui lesson lesson.md shortcut --solution 'link n0 n6'`, which
///   `SolutionScanner+Commands.swift` reads;
/// - bare moves: `link n0 n4, link n0 n8`;
/// - a sentence: `my answer is link n0 n6`.
///
/// The text is often a *cell* of a table. A `heading` is then that of its column, or else a label
/// before the moves. It may say which puzzle is meant.
struct SolutionScanner {
    /// The number of characters in which the first two words of a move are looked for.
    private static var maxMoveStartLength: Int { 100 }
    /// The number of verbs in a sentence that are tried as the start of its moves.
    private static var maxTriedVerbCount: Int { 3 }

    /// The lesson's chapters that have a puzzle. A puzzle goes by the names of its chapter.
    private let chapters: [Chapter]
    let lessonName: String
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
    func puzzleName(matching text: String) -> String? {
        let text = text.lowercased()
        return chapters.first { $0.names.contains(text) || $0.title.lowercased() == text }?.name
    }

    /// Returns the puzzle for a solution that names none: the lesson's only puzzle, or else the
    /// only puzzle that `heading` mentions, as `Answer to shortcut` does. Otherwise returns "".
    func defaultPuzzleName(below heading: String) -> String {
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
