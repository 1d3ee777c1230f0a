/// A student's solution of a puzzle, and where it was found in the files of a class's homework.
/// Each submission becomes one row of the table of grades.
///
/// Students send the command that this program printed for a puzzle, with their name:
///
///     Ada: gossip-tui lesson lesson.md shortcut --solution 'link n0 n4, link n0 n8'
///
/// Here `shortcut` names the puzzle. A student without a solution also gets a submission. So does a
/// *remark*, a line with neither a name nor a solution, such as `Homework 3`.
package struct Submission: Hashable, Sendable {
    package struct Solution: Hashable, Sendable {
        /// The name of the puzzle; empty if neither the solution, its heading nor the lesson tells.
        package let puzzleName: String
        /// The moves; nil if their quote is not closed, so that some may be missing.
        package let moves: String?
    }

    /// The number of the line, from 1.
    package let line: Int
    /// The student's name; empty if there is none.
    package var student: String
    /// The e-mail address or the ID that tells students of one name apart; empty if there is none.
    package var id = ""
    /// Nil for a line or a row that has no solution.
    package var solution: Solution?
    /// The text that the student wrote in place of a solution.
    package var textInsteadOfSolution = ""
    /// True for a title or a remark, whose text is in `student`.
    package var isRemark = false
    /// The file within a folder of submissions; empty if all are in one file.
    package var file = ""
    /// The reason why a file or an attachment, which may have a solution, was not read.
    package var readFailure: String?
    /// Nil if the text leaves no doubt about the student and the moves.
    package var doubt: Doubt?
    /// True if the name is that of the file or the folder, so that no namesake can have written it.
    package var isNamedByFile = false

    /// The line, with its file if it has one: `12` or `ada.txt:1`.
    package var sourceLocation: String { file.isEmpty ? "\(line)" : "\(file):\(line)" }
}
