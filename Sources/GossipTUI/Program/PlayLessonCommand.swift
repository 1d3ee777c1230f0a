import ArgumentParser
import Engine
import Files
import Formats
import Lessons

/// `gossip-tui lesson`: plays a built-in course, or a lesson from a file.
struct PlayLessonCommand: FirstWordCommand {
    static let word = "lesson"

    static func command(called name: String) -> CommandConfiguration {
        CommandConfiguration(
            commandName: name,
            abstract: "Learn how gossip spreads, in chapters and puzzles.",
            discussion: """
                A chapter runs a cluster, asks a question, and answers it with numbers from the \
                run. In a puzzle, you change the cluster until it meets a goal. The key c lists the \
                courses and their chapters. A lesson of your own is a Markdown file, which is \
                reloaded when you save it; 'gossip-lab lesson' checks it.
                """)
    }

    @Argument(
        help: ArgumentHelp(
            "A course, a Markdown file, or a chapter by name or number. The courses are "
                + "\(Course.all.map(\.name).joined(separator: ", ")). (default: basics)"),
        completion: .list(Lesson.completions))
    var lesson: String?

    @Argument(help: "The chapter of that course or file. (default: where you left off)")
    var chapter: String?

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "The moves with which a puzzle begins, such as 'link n0 n24, link n4 n20'.",
            valueName: "moves"))
    var solution: String?

    @Flag(help: "Advance automatically, for a talk.")
    var auto = false

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @OptionGroup(title: "Output without a terminal") var output: PrintOptions

    func run() throws {
        let configuration = try screen.configuration(readsDefaultFile: !output.isRequested)
        let (lesson, index) = try findLessonAndChapter()
        let namedChapter = index.map { lesson.chapters[$0] }
        let attempt = try solution.map { try Self.attempt($0, at: namedChapter) }

        if try output.printIfRequested(lesson, chapter: index ?? 0, attempt, configuration) {
            return
        }

        // The dashboard needs a run to open on, which `startLesson` replaces with the chapter's
        // run. If no chapter is named, it starts the chapter at which the user left off.
        let initialRun = ClusterRun(lesson.chapters[index ?? 0].scenes[0])
        try screen.openDashboard(on: initialRun, speed: .opening, configuration) { model in
            // Running a chapter may take long. It is deferred until the dashboard reads keys, so
            // that the user can quit meanwhile.
            model.startLesson(
                lesson, chapter: index, attempt: attempt, playsItself: auto, speed: screen.speed,
                isDeferred: true)
        }
    }

    /// Returns the lesson, and the index of the chapter if one is named.
    private func findLessonAndChapter() throws -> (lesson: Lesson, index: Int?) {
        guard let lesson else { return (Lesson.defaultCourse, nil) }

        do {
            return try Lesson.find(lesson, chapter: chapter)
        } catch let invalid as InvalidLesson {
            for error in invalid.errors {
                StandardError.writeLine(error.diagnostic(in: invalid.file))
            }
            throw ExitCode.usageError
        } catch let error as ValidationError {
            let message = "\(error)"
            let isQuestion = message.last == "?"
            throw ValidationError(isQuestion ? message : message + ".")
        }
    }

    /// Reads the `moves` of `--solution`. Throws a `ValidationError` unless `chapter` is a puzzle
    /// in which they can be played.
    private static func attempt(_ moves: String, at chapter: Chapter?) throws -> Attempt {
        guard let chapter, let puzzle = chapter.puzzle else {
            throw ValidationError("'--solution' needs a puzzle: name it after its course or file.")
        }
        do {
            let attempt = try puzzle.attempt(moves)
            // Grading is only a check here: it throws if the moves cannot be played.
            _ = try Grade(attempt, in: chapter)
            return attempt
        } catch {
            throw ValidationError("'--solution': \(error)")
        }
    }
}
