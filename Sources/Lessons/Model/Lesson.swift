import ArgumentParser
package import Files
import Formats
import Text

/// The chapters of one Markdown file. A built-in lesson is a `Course`.
///
/// This is the entry to the module `Lessons`, which reads, runs and grades lessons without a
/// screen. Markdown goes in, and `Lesson+Parsing.swift` turns it into `Chapter`s. Running a chapter
/// gives a `ChapterResult`, whose measurements the chapter's text can quote. An attempt at a
/// `Puzzle` gets a `Grade`. A `WorkBudget` limits the work, and `Course` provides the built-in
/// lessons. Read `Chapter.swift` next.
package struct Lesson: Hashable, Sendable {
    /// The name on a command line: that of a course, or the path of a file.
    package let name: String
    /// The path without symbolic links; nil for a course.
    package internal(set) var path: String?
    /// The state of the file when it was read, by which a later edit is noticed; nil for a course
    /// or a stream, such as a pipe.
    package internal(set) var version: FileVersion?
    package let title: String
    /// The first paragraph above the chapters; empty if there is none.
    package let summary: String
    /// At least one chapter; the first one has number 1.
    package let chapters: [Chapter]
    /// Warnings about the parts of the file that the screen cannot show as GitHub does, and
    /// about commands for clients that are off, in the order of their lines.
    package let remarks: [LessonError]

    /// The key under which the learner's progress is stored.
    package var id: String { path ?? name }

    /// Returns the index of the chapter with this name or number: `two-links`, or `3`.
    ///
    /// Throws a `ValidationError` that lists all chapters.
    package func index(of text: String) throws -> Int {
        if let number = Int(text), number > 0, number <= chapters.count { return number - 1 }

        let word = text.lowercased()
        if let index = chapters.firstIndex(where: { $0.names.contains(word) }) { return index }

        let names = chapters.map(\.name)
        let suggestion = word.closestMatch(among: names).map { "; perhaps '\($0)'?" } ?? ":"
        throw ValidationError(
            "there is no chapter '\(text.shortened(to: 40))'\(suggestion) chapters are 1 to "
                + "\(names.count), or \(names.joined(separator: ", "))")
    }

    /// Returns the arguments of `gossip-tui` that open a puzzle with a solution, as in
    /// `lesson puzzles first-link --solution 'link n0 n5'`.
    package func arguments(for attempt: Attempt, at chapter: Chapter) -> [String] {
        // The command is meant to be shared, and an absolute path means nothing on another
        // computer.
        let file = name.hasPrefix("/") ? String(name.split(separator: "/").last ?? "") : name
        return ["lesson", file.asPathArgument, chapter.name, "--solution", attempt.movesText]
    }
}
