package import ArgumentParser
import CCourses
import Files
import Formats
import Synchronization
import Text

/// A built-in lesson, such as `basics` or `puzzles`: a Markdown file of the folder `Courses`, which
/// the module `CCourses` embeds in the program.
///
/// Courses are embedded because each program is a single file. With `#embed` in `courses.c`, they
/// remain Markdown files, and the compiler notices when they change. SwiftPM's `embedInCode` would
/// add seconds to the build.
///
/// The claims of a course must hold with 95 of 100 seeds, unless they say "in this run".
/// `test_lesson_seeds.py` checks this.
package struct Course: Sendable {
    package let name: String
    /// The position among the embedded files.
    private let index: Int32

    package static let all = BuiltInNames.courseNames.enumerated().map { index, name in
        Course(name: name, index: Int32(index))
    }

    private static let parsedLessonsByName = Mutex<[String: Lesson]>([:])

    /// The names of all courses for a message, separated by commas.
    fileprivate static var listOfNames: String { all.map(\.name).joined(separator: ", ") }

    /// The Markdown text.
    var text: String { unsafe String(cString: course_text(index)) }

    /// The lesson, which is parsed on first use.
    package var lesson: Lesson {
        if let lesson = Self.parsedLessonsByName.withLock({ $0[name] }) { return lesson }

        do {
            let lesson = try Lesson(text, name: name)
            Self.parsedLessonsByName.withLock { $0[name] = lesson }
            return lesson
        } catch {
            preconditionFailure("a built-in course is invalid: \(error)")
        }
    }
}

/// Finds the lesson that a command such as `lesson puzzles two-links` asks for.
extension Lesson {
    /// The course that opens by default. Its chapters can be opened by their numbers alone.
    package static var defaultCourse: Lesson { Course.all[0].lesson }

    /// The words for completion: the chapters of the default course, and the courses.
    package static var completions: [String] {
        defaultCourse.chapters.map(\.name) + Course.all.map(\.name)
    }

    /// Returns the course or the file called `name`; nil if it is neither. A name that looks like a
    /// path, such as `mine.md`, counts as a file even if the file is missing.
    ///
    /// Throws the errors of `init(path:)`.
    package static func named(_ name: String) throws -> Lesson? {
        if let course = Course.all.first(where: { $0.name == name.lowercased() }) {
            return course.lesson
        }

        let isStandardInput = name == "-"
        let looksLikePath = name.contains { $0 == "." || $0 == "/" }
        guard isStandardInput || looksLikePath || LineFile.exists(at: name) else { return nil }
        return try Lesson(path: name)
    }

    /// Returns the lesson that one or two words name, and the index of the chapter if they name a
    /// chapter. Two words are a course or a file and its chapter: `puzzles 3`. A single word is the
    /// first of these that exists:
    ///
    /// 1. A chapter of the default course: `grid`, or `3`.
    /// 2. A course or a file: `puzzles`, or `mine.md`.
    /// 3. The name of a chapter of another course: `two-links`.
    ///
    /// Throws a `ValidationError` that says what exists, or the errors of `init(path:)`.
    package static func find(_ word: String, chapter: String? = nil) throws -> (Lesson, Int?) {
        guard let chapter else { return try find(singleWord: word) }

        guard let lesson = try named(word) else { throw notFoundError(for: word) }
        return (lesson, try lesson.index(of: chapter))
    }

    private static func find(singleWord word: String) throws -> (Lesson, Int?) {
        // 1. A chapter of the default course. The error lists its chapters.
        let noSuchChapter: any Error
        do {
            return (defaultCourse, try defaultCourse.index(of: word))
        } catch {
            noSuchChapter = error
        }

        // 2. A course or a file.
        if let lesson = try named(word) { return (lesson, nil) }

        // 3. A chapter of another course, but not by its number.
        if Int(word) == nil {
            for course in Course.all {
                if let index = try? course.lesson.index(of: word) { return (course.lesson, index) }
            }
        }

        let isMisspelledCourse = word.closestMatch(among: Course.all.map(\.name)) != nil
        if isMisspelledCourse { throw notFoundError(for: word) }
        throw ValidationError("\(noSuchChapter); courses are \(Course.listOfNames)")
    }

    /// Returns the error for a word that names no lesson:
    /// `there is no course or file 'puzzle'; did you mean 'puzzles'?`
    package static func notFoundError(for word: String) -> ValidationError {
        let advice = word.didYouMeanSuffix(
            among: Course.all.map(\.name), or: ": courses are \(Course.listOfNames)")
        return ValidationError("there is no course or file '\(word.shortened(to: 40))'" + advice)
    }
}
