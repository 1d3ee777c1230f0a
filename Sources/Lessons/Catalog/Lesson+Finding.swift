package import ArgumentParser
import Files
import Formats
import Text

/// Finding the lesson that a command such as `lesson puzzles two-links` asks for.
extension Lesson {
    /// The course that opens by default. Its chapters can be opened by their numbers alone.
    package static var defaultCourse: Lesson { Course.all[0].lesson }

    /// The words for completion in a shell: the chapters of the default course, and the courses.
    package static var completions: [String] {
        defaultCourse.chapters.map(\.name) + Course.all.map(\.name)
    }

    /// Returns the course or the file called `name`; nil if it is neither. A name that looks like a
    /// path, such as `mine.md`, counts as a file even if the file is missing.
    ///
    /// Throws if the file cannot be read, or is not a valid lesson.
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
    /// Throws a `ValidationError` that says what exists, or the error of reading a file.
    package static func find(_ word: String, chapter: String? = nil) throws -> (Lesson, Int?) {
        guard let chapter else { return try find(singleWord: word) }

        guard let lesson = try named(word) else { throw notFoundError(for: word) }
        return (lesson, try lesson.index(of: chapter))
    }

    private static func find(singleWord word: String) throws -> (Lesson, Int?) {
        // 1. A chapter of the default course. The error, which lists that course's chapters, is
        // kept in case nothing else matches.
        let noSuchChapter: any Error
        do {
            return (defaultCourse, try defaultCourse.index(of: word))
        } catch {
            noSuchChapter = error
        }

        // 2. A course or a file.
        if let lesson = try named(word) { return (lesson, nil) }

        // 3. A chapter of another course, but not by its number.
        let isNumber = Int(word) != nil
        if !isNumber {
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

extension Course {
    fileprivate static var listOfNames: String { all.map(\.name).joined(separator: ", ") }
}
