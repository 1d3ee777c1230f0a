import CCourses
import Formats
import Synchronization

/// A built-in lesson, such as `basics` or `puzzles`: a Markdown file of the folder `Courses`, which
/// the module `CCourses` embeds in the program.
///
/// Courses are embedded because each program is shipped as a single executable file. With `#embed`
/// in `courses.c`, they remain Markdown files, and the compiler notices when they change. SwiftPM's
/// `embedInCode` would add seconds to the build.
///
/// A course makes claims about simulated runs, which depend on a random seed. Each claim must hold
/// with 95 of 100 seeds, unless it says "in this run". `test_lesson_seeds.py` checks this.
package struct Course: Sendable {
    package let name: String
    /// The position among the embedded files, which `course_text` in `courses.c` takes.
    private let index: Int32

    /// All courses, in the order of the embedded files.
    package static let all = BuiltInNames.courseNames.enumerated().map { index, name in
        Course(name: name, index: Int32(index))
    }

    private static let parsedLessonsByName = Mutex<[String: Lesson]>([:])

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
