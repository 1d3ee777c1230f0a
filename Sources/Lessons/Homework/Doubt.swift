import Lessons

/// The reason why a `Submission` could be read in another way, which may give another grade.
///
/// The description says how to change the file so that only one reading is left. Associated texts
/// are names of students, unless they have a label.
package enum Doubt: Hashable, Sendable, CustomStringConvertible {
    /// The solution has no name, although others have.
    case noName
    /// The solution has no name, and follows one of this student.
    case followsSolution(of: String)
    /// The list begins with a solution and ends with a name.
    case namesMayFollow
    /// The line between a name and the next solution looks like a name too.
    case nextNameMayBeTitle(String, after: String)
    /// The solution has another name than the sender of the message.
    case otherName(String, sender: String)
    /// The name stands in the middle of a line, after another student's solution.
    case nameWithinLine(String)
    /// The sender only quotes a solution.
    case onlyQuoted
    /// The line was joined to the moves above it.
    case mayBeAnotherSolution(line: String)
    /// The line was joined to a command that still has no end.
    case unfinishedCommand(line: String)
    /// The moves follow earlier ones for the same puzzle, after some other text.
    case mayBeMoreMoves
    case withinSentence
    case aboveHeader
    case extraCells
    /// The row has different solutions of one puzzle in the two columns.
    case twoColumns(String, String)

    package var description: String {
        switch self {
        case .noName:
            "the solution has no name: put one before it"
        case .followsSolution(let student):
            "the solution may be from \(student.excerpt), or from someone else: put a name "
                + "before it"
        case .namesMayFollow:
            "the first solution has no name, so names may follow their solutions: put each first"
        case .nextNameMayBeTitle(let next, let student):
            "\(next.excerpt) may have the solution of \(student.excerpt): delete the name that is "
                + "no student's, or write 'NAME: none' for a student without a solution"
        case .otherName(let name, let sender):
            "the text of \(sender.excerpt) has a solution of \(name.excerpt): delete that name, or "
                + "move the solution to its student"
        case .nameWithinLine(let name):
            "the solution may be from \(name.excerpt): put each student in a new line"
        case .onlyQuoted:
            "the only solution is quoted: delete the '>' before it, or the whole quotation"
        case .mayBeAnotherSolution(let line):
            "\(line.excerpt) may be more moves, or another solution: end the line above it with a "
                + "comma, put a name before it, or delete it"
        case .unfinishedCommand(let line):
            "\(line.excerpt) may continue the unfinished command above it: finish or delete that "
                + "command"
        case .mayBeMoreMoves:
            "these may be more moves, or another attempt: put the moves that count in one line, "
                + "and delete the others"
        case .withinSentence:
            "the moves are part of a sentence: leave only the moves that count"
        case .aboveHeader:
            "the row is above the header: move it below, or delete it"
        case .extraCells:
            "the row has more cells than the header: put quotes around a cell with a separator"
        case .twoColumns(let first, let second):
            "\(first) and \(second) have different solutions of one puzzle: delete one"
        }
    }
}
