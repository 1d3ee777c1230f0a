import ArgumentParser
import Engine
import Files
import Formats
import Lessons
import Text

/// `gossip-lab lesson`: checks a lesson, writes its copy for students, or grades their solutions.
///
/// The command does one of four things:
///
///     gossip-lab lesson mine.md                    runs each chapter, and reports the mistakes
///     gossip-lab lesson mine.md --runs 100         does so with many seeds
///     gossip-lab lesson mine.md --handout          prints the copy for students
///     gossip-lab lesson mine.md --grade class.csv  grades the students' solutions
struct LessonCommand: ParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text, csv
    }

    static let configuration = CommandConfiguration(
        commandName: "lesson",
        abstract: "Check a lesson, hand it out, or grade its puzzles.",
        discussion: """
            The check runs every chapter. The marked answers must be what the runs show, each \
            sample solution must solve its puzzle, and the texts must fit 80x24. Exit status: 0 if \
            the lesson is right, 1 if it has mistakes, a grade is undecided or the handout would \
            give an answer away, 2 when the options are wrong or a file cannot be read.
            """)

    @Argument(
        help: ArgumentHelp(
            "A Markdown file, or a course: \(Course.all.map(\.name).joined(separator: ", ")).",
            valueName: "file"), completion: .file())
    var lesson: String

    @Flag(help: "Print a copy for students, without solutions, marked answers and explanations.")
    var handout = false

    @Option(
        help: ArgumentHelp(
            "Grade the solutions in this file or folder; - is standard input.",
            discussion: """
                A solution is the command that the dashboard prints, or its moves. The file is a \
                list with names, a CSV file with a header, a chat log or e-mails. A folder has a \
                file or a folder for each student.
                """, valueName: "file"), completion: .file())
    var grade: String?

    @OptionGroup var grading: GradeOptions

    @Option(
        runs:
            "Check each claim with this many seeds. It must hold with 95 % of them, unless the text "
            + "says 'in this run'.", in: 1...1_000)
    var seeds: Int?

    @Option(help: "The format of the grades, or of the claims with --runs.")
    var format = Format.text

    func validate() throws {
        let asksForTable = grade != nil || seeds != nil
        if handout, asksForTable || format != .text {
            throw ValidationError("'--handout' prints a lesson: leave the other options out.")
        }
        if format != .text, !asksForTable {
            throw ValidationError(
                "'--format csv' is for tables: add '--grade FILE' or '--runs N'.")
        }
        if grade == nil, let option = grading.firstGivenOption {
            throw ValidationError("'\(option)' is for grades: add '--grade FILE'.")
        }
        if grade != nil, seeds != nil {
            throw ValidationError(
                "'--runs' checks a lesson. To grade with several seeds, give the puzzle a line "
                    + "'seeds: 10'.")
        }
        if lesson == "-", grade == "-" {
            throw ValidationError("standard input is either the lesson or the solutions.")
        }
    }

    func run() throws {
        let lesson = try readLesson()
        if handout {
            try printHandout(of: lesson)
        } else if let seeds {
            try check(lesson, seedCount: seeds)
        } else if let grade {
            try printGrades(ofSolutionsAt: grade, in: lesson)
        } else {
            try check(lesson)
        }
    }

    /// The argument that names the lesson: a file, or a built-in course.
    private var lessonName: String { lesson }

    private func readLesson() throws -> Lesson {
        do {
            guard let found = try Lesson.named(lessonName) else {
                throw Lesson.notFoundError(for: lessonName)
            }
            return found
        } catch let invalid as InvalidLesson {
            throw report(invalid.errors)
        }
    }

    private func printHandout(of lesson: Lesson) throws {
        do {
            let copy = try Handout(of: lesson)
            try StandardOutput.writeRawLine(copy.text)
            for note in copy.notes { StandardError.writeLine("gossip-lab: \(note)") }
        } catch let invalid as InvalidLesson {
            throw report(invalid.errors)
        }
    }

    private func printGrades(ofSolutionsAt path: String, in lesson: Lesson) throws {
        do {
            let areDecided = try grading.printGrades(path, in: lesson, isCSV: format == .csv)
            if !areDecided { throw ExitCode.invalidRun }
        } catch let mistake as LessonError {
            throw report([mistake])
        }
    }

    private func report(_ mistakes: [LessonError]) -> ExitCode {
        for mistake in mistakes { StandardError.writeLine(mistake.diagnostic(in: lessonName)) }
        return .invalidRun  // Exit status 1.
    }

    // MARK: Checking

    private func check(_ lesson: Lesson, seedCount: Int) throws {
        let table = SeedSensitivityTable(
            lesson: lesson, seedCount: seedCount, isCSV: format == .csv)
        let mistakes = try table.runAndPrint()
        guard mistakes.isEmpty else { throw report(mistakes) }
    }

    private func check(_ lesson: Lesson) throws {
        try StandardOutput.writeLine(lesson.title)

        let nameWidth = min(80, lesson.chapters.map(\.name.displayWidth).max() ?? 0)
        var mistakes: [LessonError] = []
        for (index, chapter) in lesson.chapters.enumerated() {
            let outcome = Self.check(chapter)
            mistakes += outcome.mistakes

            let number = String(index + 1).rightAligned(to: 3)
            let name = chapter.name.padded(to: nameWidth)
            let status = outcome.mistakes.isEmpty ? "ok   " : "WRONG"
            let line = "\(number)  \(name)  \(status)  \(outcome.summary)"
            try StandardOutput.writeLine(line.trimmingTrailingBlanks)
        }

        // A remark is no mistake: it warns, for example, of Markdown that the screen cannot show.
        for remark in lesson.remarks {
            try StandardOutput.writeLine(remark.diagnostic(asRemarkIn: lessonName))
        }
        guard mistakes.isEmpty else { throw report(mistakes) }

        let remarkCount = lesson.remarks.count
        let ending =
            remarkCount == 0 ? "." : ", but \(remarkCount.withNoun("remark")) on the Markdown."
        try StandardOutput.writeLine(
            "No mistakes in \(lesson.chapters.count.withNoun("chapter"))\(ending)")
    }

    private static func check(_ chapter: Chapter) -> (mistakes: [LessonError], summary: String) {
        do {
            let result = try ChapterResult(chapter)
            return (chapter.mistakes(in: result), summary(of: chapter, result: result))
        } catch {
            return ([error], "")
        }
    }

    /// Returns the marked answer if the run confirms it, as in `answer: about 25`, or else the
    /// score of a puzzle's sample solution; empty if the chapter has neither.
    private static func summary(of chapter: Chapter, result: ChapterResult) -> String {
        if let question = chapter.question, let answerIndex = question.correctChoiceIndex,
            result.confirms(question)
        {
            let answer = question.choices[answerIndex].text.singleLineText(result.readings)
            return "answer: \(answer)"
        }

        guard let puzzle = chapter.puzzle, let sample = result.solutionGrade else { return "" }
        guard let quantity = puzzle.score?.quantity else { return "puzzle" }
        let score = "\(quantity.text) \(quantity.metric.text(of: sample.score))"
        let isProvenOptimal = puzzle.proof != nil
        let rank = isProvenOptimal ? "optimal" : "best known"
        return "puzzle: \(score), \(rank)"
    }
}
