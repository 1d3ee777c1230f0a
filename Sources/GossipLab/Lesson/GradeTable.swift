import Engine
import Formats
import Homework
import Lessons
import Text

/// The grades of a class: a row for each submission, as `gossip-lab lesson --grade` prints them.
///
/// A row says whether a student's moves solve a puzzle, and compares their score with that of the
/// lesson's sample solution, which is the best known. A `Grader` makes the rows.
struct GradeTable {
    /// The results, from the worst to the best. A student's best row counts, so `undecided` is
    /// last: it could be better than any other.
    enum Verdict: Comparable {
        case absent
        /// The solution cannot be read, or breaks the rules.
        case invalid
        case unsolved
        case solved
        /// The submission could be read in another way, or a part of it could not be read.
        case undecided

        var text: String {
            switch self {
            case .absent: "no solution"
            case .invalid: "invalid"
            case .unsolved: "not solved"
            case .solved: "solved"
            case .undecided: "undecided"
            }
        }
    }

    struct Scores {
        /// The measure by which the puzzle ranks solutions, such as the network's diameter.
        let metric: Metric
        /// The student's score; nil if the puzzle is not solved, or if the metric has no value.
        let own: Double?
        let sample: Double?
    }

    struct Row {
        var submission: Submission
        /// The name of the puzzle's chapter, or the student's own word if there is no such puzzle.
        var puzzleName = ""
        var verdict = Verdict.invalid
        /// Nil unless the solution was run for a puzzle that has a score.
        var scores: Scores?
        var remark = ""

        /// The score for people; empty if there is none. It gets more digits if it would otherwise
        /// look equal to a different score of the sample solution.
        var scoreText: String {
            guard let scores, let own = scores.own else { return "" }
            return scores.metric.text(of: own, distinctFrom: scores.sample)
        }

        /// The score of the sample solution for people; empty if there is none.
        var sampleScoreText: String {
            guard let scores, let sample = scores.sample else { return "" }
            return scores.metric.text(of: sample, distinctFrom: scores.own)
        }
    }

    /// The form of a line in a file of submissions.
    static let exampleLine = "NAME: gossip-tui lesson FILE PUZZLE --solution 'link n0 n24'"

    private(set) var rows: [Row] = []

    /// Throws if the sample solution of a puzzle among the submissions is wrong.
    ///
    /// Each solution has its own limit on simulation work, because a grade must not depend on other
    /// submissions. The time for a class therefore grows with the number of different solutions.
    init(_ submissions: [Submission], in lesson: Lesson) throws(LessonError) {
        var grader = Grader(lesson: lesson)
        for submission in submissions { rows.append(try grader.row(for: submission)) }
    }

    var undecidedCount: Int { rows.count { $0.verdict == .undecided } }

    // MARK: Output

    var lines: [String] {
        // Two students may share a name, and differ only in their ID, such as an e-mail address.
        let submissionsByName = Dictionary(
            grouping: rows.map(\.submission), by: \.student.studentKey)
        let idCountsByName = submissionsByName.mapValues { Set($0.map(\.id.studentKey)).count }

        let header = ["line", "student", "puzzle", "result", "score", "best", "remark"]
        let cells: [[String]] = rows.map { row in
            [
                row.submission.sourceLocation.shortened(to: 60),
                Self.studentCell(for: row.submission, idCountsByName: idCountsByName),
                row.puzzleName.terminalEscaped.shortened(to: 24),
                row.verdict.text,
                row.scoreText,
                row.sampleScoreText,
                row.remark.terminalEscaped,
            ]
        }
        return Self.aligned([header] + cells)
    }

    /// Returns the student's name. If that is missing or shared, the ID follows: `Ada (b@x.org)`.
    private static func studentCell(for submission: Submission, idCountsByName: [String: Int])
        -> String
    {
        let name = submission.student
        let isNameUnique = !name.isEmpty && idCountsByName[name.studentKey] == 1

        var cell = name.shortened(to: 40)
        if !isNameUnique, !submission.id.isEmpty { cell += " (\(submission.id.shortened(to: 40)))" }
        return cell.trimmed
    }

    /// The number of submissions that solve their puzzle: "Solutions: 2 of 4 solved."
    var summaryLine: String {
        let solvedCount = rows.count { $0.verdict == .solved }
        let absentCount = rows.count { $0.verdict == .absent }
        var summary = "Solutions: \(solvedCount) of \(rows.count - absentCount) solved"
        if undecidedCount > 0 { summary += ", \(undecidedCount) undecided" }
        guard absentCount > 0 else { return summary + "." }
        return "\(summary); \(absentCount.withNoun("line")) without a solution."
    }

    /// The table as CSV. Times are in milliseconds, and shares from 0 to 1.
    var csv: String {
        let header = "line,student,puzzle,result,measure,score,best,remark,moves,id,file"
        let lines = rows.map { row in
            let submission = row.submission
            let cells: [String] = [
                "\(submission.line)", submission.student, row.puzzleName, row.verdict.text,
                row.scores?.metric.name ?? "", Self.csvCell(row.scores?.own),
                Self.csvCell(row.scores?.sample), row.remark, submission.solution?.moves ?? "",
                submission.id, submission.file,
            ]
            return cells.csvRow
        }
        return ([header] + lines).joined(separator: "\n")
    }

    static func csvCell(_ score: Double?) -> String {
        score?.csvNumber ?? ""
    }

    static func aligned(_ rows: [[String]]) -> [String] {
        var widths = rows[0].indices.map { column in
            rows.map { $0[column].displayWidth }.max() ?? 0
        }
        // The remark is last, and needs no padding however long another one is.
        widths[widths.count - 1] = 0

        return rows.map { cells in
            let paddedCells = zip(cells, widths).map { cell, width in cell.padded(to: width + 2) }
            return paddedCells.joined().trimmingTrailingBlanks
        }
    }
}
