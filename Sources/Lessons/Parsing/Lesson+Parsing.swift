import Files
package import Formats
import Text

extension Lesson {
    /// Reads the lesson in the file at `path`.
    ///
    /// Throws `InvalidLesson`, or an `InputFailure` if the file cannot be read.
    package init(path: String, within budget: WorkBudget = WorkBudget()) throws {
        // The version comes first, so that a change during the reading is noticed later.
        let version = FileVersion(path: path)
        let text: String
        do {
            text = try TextFile(path: path).text
        } catch {
            throw InputFailure("\(path): \(error)")
        }
        let resolved = FileIdentity.resolved(path)
        let folder = resolved.pathParts.folder
        let isRegular = !TextFile.mayBlock(path: path)
        try self.init(
            text, name: path, files: isRegular ? .folder(folder) : .nowhere, within: budget)
        (self.path, self.version) = (resolved, isRegular ? version : nil)
    }

    /// Parses `text`, whose scenarios may read `files`. The error has the first mistake of each
    /// chapter.
    package init(
        _ text: String, name: String, files: FileScope = .nowhere,
        within budget: WorkBudget = WorkBudget()
    ) throws(InvalidLesson) {
        guard text.utf8.count <= 500_000 else {
            let error = LessonError(
                line: 1, "a lesson has at most 500 kB: divide it into several files")
            throw InvalidLesson(file: name, errors: [error])
        }
        let blocks: [MarkdownBlock]
        do {
            blocks = try MarkdownBlock.blocks(in: text)
        } catch {
            throw InvalidLesson(file: name, errors: [error])
        }
        let starts = blocks.indices.filter { blocks[$0].headingLevel == 2 }
        let preface = blocks[..<(starts.first ?? blocks.count)]
        let title = preface.first { $0.headingLevel == 1 }
        var errors: [LessonError] = []
        if title == nil {
            errors.append(LessonError(line: 1, "a lesson begins with its title, as in '# Gossip'"))
        } else if starts.isEmpty {
            let line = blocks.dropFirst().first?.line ?? 1
            errors.append(LessonError(line: line, "a lesson needs a chapter, as in '## A grid'"))
        }
        var chapters: [Chapter] = []
        var lineOfName: [String: Int] = [:]
        for (start, end) in zip(starts, starts.dropFirst() + [blocks.count])
        where !budget.isExhausted {
            do {
                let chapter = try LessonError.at(blocks[start].line) {
                    try FileScope.$current.withValue(files) {
                        try Chapter(
                            heading: blocks[start], Array(blocks[start + 1..<end]), budget: budget)
                    }
                }
                try Self.checkNames(of: chapter, among: lineOfName)
                for name in chapter.names { lineOfName[name] = chapter.line }
                chapters.append(chapter)
            } catch {
                errors.append(error)
            }
        }
        guard let title, errors.isEmpty else { throw InvalidLesson(file: name, errors: errors) }
        let summary = preface.first { $0.kind == .paragraph }?.text ?? ""
        self.init(
            name: name, title: title.text.withoutMarkup.clipped.visible,
            summary: summary.withoutMarkup.clipped.visible, chapters: chapters)
    }

    private static func checkNames(of chapter: Chapter, among lineOfName: [String: Int])
        throws(LessonError)
    {
        for name in chapter.names {
            guard let other = lineOfName[name] else { continue }
            throw LessonError(
                line: chapter.line,
                "the chapter in line \(other) is called '\(name)' too: give one another 'name'"
            )
        }
    }
}
