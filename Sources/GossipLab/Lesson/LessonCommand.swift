import ArgumentParser
import Engine
import Files
import Formats
import Lessons
import Text

/// `gossip-lab lesson`: checks a lesson, writes its copy for students, or grades their solutions.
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
            the lesson is right, whatever the grades, 1 if it has mistakes, 2 when the options are \
            wrong or a file cannot be read.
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
        guard !handout || grade == nil && seeds == nil && format == .text else {
            throw ValidationError("'--handout' prints a lesson: leave the other options out.")
        }
        guard format == .text || grade != nil || seeds != nil else {
            throw ValidationError(
                "'--format csv' is for tables: add '--grade FILE' or '--runs N'.")
        }
        if grade == nil, let option = grading.firstGivenOption {
            throw ValidationError("'\(option)' is for grades: add '--grade FILE'.")
        }
        guard grade == nil || seeds == nil else {
            throw ValidationError(
                "'--runs' checks a lesson. To grade with several seeds, give the puzzle a line "
                    + "'seeds: 10'.")
        }
        guard lesson != "-" || grade != "-" else {
            throw ValidationError("standard input is either the lesson or the solutions.")
        }
        try checkFilesDiffer(inputs: [lesson, grade].compactMap(\.self))
    }

    func run() throws {
        let lesson: Lesson
        do {
            guard let found = try Lesson.named(self.lesson) else {
                throw Lesson.notFoundError(for: self.lesson)
            }
            if handout {
                let copy = try Handout(of: found)
                try StandardOutput.writeRawLine(copy.text)
                return copy.warnings.forEach { StandardError.writeLine("gossip-lab: \($0)") }
            }
            lesson = found
        } catch let invalid as InvalidLesson {
            throw failure(invalid.errors)
        }
        if let seeds {
            let table = SeedSensitivityTable(
                lesson: lesson, seedCount: seeds, isCSV: format == .csv)
            let mistakes = try table.runAndPrint()
            guard mistakes.isEmpty else { throw failure(mistakes) }
            return
        }
        guard let grade else { return try check(lesson) }
        do {
            try grading.printGrades(grade, in: lesson, isCSV: format == .csv)
        } catch let mistake as LessonError {
            throw failure([mistake])
        }
    }

    /// Prints a line for each chapter, and then the mistakes.
    private func check(_ lesson: Lesson) throws {
        try StandardOutput.writeLine(lesson.title)
        let width = min(80, lesson.chapters.map(\.name.displayWidth).max() ?? 0)
        var mistakes: [LessonError] = []
        for (index, chapter) in lesson.chapters.enumerated() {
            let (own, words) = Self.check(chapter)
            mistakes += own
            let line = "\("\(index + 1)".rightAligned(to: 3))  \(chapter.name.padded(to: width))  "
            try StandardOutput.writeLine(
                (line + (own.isEmpty ? "ok     " : "WRONG  ") + words).trimmingTrailingBlanks)
        }
        for remark in lesson.remarks {
            try StandardOutput.writeLine(remark.diagnostic(asRemarkIn: self.lesson))
        }
        guard mistakes.isEmpty else { throw failure(mistakes) }
        let count = lesson.remarks.count
        try StandardOutput.writeLine(
            "No mistakes in \(lesson.chapters.count.withNoun("chapter"))"
                + (count == 0 ? "." : ", but \(count.withNoun("remark")) on the Markdown."))
    }

    /// Returns the mistakes of a chapter, and its answer or its best known score.
    private static func check(_ chapter: Chapter)
        -> (mistakes: [LessonError], words: String)
    {
        do {
            let result = try ChapterResult(chapter)
            let mistakes = chapter.mistakes(in: result)
            if let question = chapter.question, let answer = question.correctChoiceIndex,
                result.confirms(question)
            {
                return (
                    mistakes,
                    "answer: \(question.choices[answer].text.singleLineText(result.readings))"
                )
            }
            guard let puzzle = chapter.puzzle, let best = result.solutionGrade else {
                return (mistakes, "")
            }
            guard let quantity = puzzle.score?.quantity else { return (mistakes, "puzzle") }
            let score = "\(quantity.text) \(quantity.metric.text(of: best.score))"
            return (mistakes, "puzzle: \(score), \(puzzle.proof == nil ? "best known" : "optimal")")
        } catch {
            return ([error], "")
        }
    }

    /// Prints `mistakes`, and returns the exit status for them.
    private func failure(_ mistakes: [LessonError]) -> ExitCode {
        for mistake in mistakes { StandardError.writeLine(mistake.diagnostic(in: lesson)) }
        return .invalidRun
    }
}
