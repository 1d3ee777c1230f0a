package import ArgumentParser
import CCourses
import Files
import Formats
import Synchronization
import Text

/// A built-in lesson: a file of the folder `Courses`, which `CCourses` embeds in the program.
///
/// Courses are embedded because each program is a single file. With `#embed` in `courses.c`, they
/// remain Markdown files, and the compiler notices when they change. SwiftPM's `embedInCode` would
/// add seconds to the build.
///
/// The claims of a course must hold with 95 of 100 seeds, unless they say "in this run".
/// `test_lesson_seeds.py` checks this.
package struct Course: Sendable {
    package let name: String
    private let index: Int32

    package static let all = BuiltInNames.courseNames.enumerated().map { index, name in
        Course(name: name, index: Int32(index))
    }

    private static let parsed = Mutex<[String: Lesson]>([:])

    /// The Markdown text.
    var text: String { unsafe String(cString: course_text(index)) }

    /// The lesson, which is parsed on first use.
    package var lesson: Lesson {
        if let lesson = Self.parsed.withLock({ $0[name] }) { return lesson }
        do {
            let lesson = try Lesson(text, name: name)
            Self.parsed.withLock { $0[name] = lesson }
            return lesson
        } catch {
            preconditionFailure("a built-in course is invalid: \(error)")
        }
    }
}

extension Lesson {
    /// The course that opens by default, and whose chapters have numbers of their own.
    package static var defaultCourse: Lesson { Course.all[0].lesson }

    /// The words for completion: the chapters of the first course, and the courses.
    package static var completions: [String] {
        defaultCourse.chapters.map(\.name) + Course.all.map(\.name)
    }

    /// Returns the course or the file called `name`; nil if it is neither.
    ///
    /// Throws the errors of `init(path:)`.
    package static func named(_ name: String) throws -> Lesson? {
        if let course = Course.all.first(where: { $0.name == name.lowercased() }) {
            return course.lesson
        }
        let isFile = name == "-" || name.contains(where: "./".contains) || LineFile.exists(at: name)
        return isFile ? try Lesson(path: name) : nil
    }

    /// Returns the lesson and the index of the chapter that one or two words name: a chapter of the
    /// first course, a course or a file with an optional chapter, or a chapter of another course.
    ///
    /// Throws a `ValidationError` that says what exists, or the errors of `init(path:)`.
    package static func find(_ word: String, chapter: String? = nil) throws -> (Lesson, Int?) {
        if chapter == nil, let index = try? defaultCourse.index(of: word) {
            return (defaultCourse, index)
        }
        if let lesson = try named(word) { return (lesson, try chapter.map(lesson.index)) }
        guard chapter == nil else { throw notFoundError(for: word) }
        for course in Course.all where Int(word) == nil {
            if let index = try? course.lesson.index(of: word) { return (course.lesson, index) }
        }
        let names = Course.all.map(\.name)
        if word.closestMatch(among: names) != nil { throw notFoundError(for: word) }
        do {
            return (defaultCourse, try defaultCourse.index(of: word))
        } catch {
            throw ValidationError("\(error); courses are \(names.joined(separator: ", "))")
        }
    }

    /// Returns the error for a word that names no lesson.
    package static func notFoundError(for word: String) -> ValidationError {
        let names = Course.all.map(\.name)
        return ValidationError(
            "there is no course or file '\(word.shortened(to: 40))'"
                + word.didYouMeanSuffix(
                    among: names, or: ": courses are \(names.joined(separator: ", "))"))
    }
}
