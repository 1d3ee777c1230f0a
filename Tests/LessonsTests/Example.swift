import Testing

@testable import Lessons

/// Lessons for tests.
enum Example {
    /// Returns a lesson of one chapter. Its fields begin in line 4, and `text` follows them.
    static func source(_ fields: String, _ text: String = "Watch.") -> String {
        "# Title\n## Chapter\n```gossip\n\(fields)\n```\n\(text)\n"
    }

    static func chapter(_ fields: String, _ text: String = "Watch.") throws -> Chapter {
        try Lesson(source(fields, text), name: "mine.md").chapters[0]
    }

    /// Returns the mistakes that reading and checking find, as `line: message`.
    static func mistakes(in source: String) -> [String] {
        var errors: [LessonError] = []
        do {
            for chapter in try Lesson(source, name: "mine.md").chapters {
                do {
                    errors += chapter.mistakes(in: try ChapterResult(chapter))
                } catch {
                    errors.append(error)
                }
            }
        } catch {
            errors = error.errors
        }
        return errors.map { "\($0.line): \($0.message)" }
    }

    /// Returns `text` with the numbers of the run that `fields` describe.
    static func filled(_ text: String, _ fields: String) throws -> String {
        let chapter = try chapter(fields, text)
        return chapter.introduction.singleLineText(try ChapterResult(chapter).readings)
    }

    static let question = """
        Watch.
        ### When?
        - [ ] soon `max < 800ms`
        - [x] after 800 ms `max = 800ms`

        It took {max}.
        """

    static let puzzle = """
        scenario: --topology ring --node-count 12
        do: broadcast n0@0.3
        change: links
        goal: max <= 300ms
        minimize: added-links
        solution: link n0 n6
        """
}
