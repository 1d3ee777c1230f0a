import Files
package import Settings
import Text

extension Lesson {
    /// Reads the lesson in the file at `path`.
    ///
    /// Throws `InvalidLesson`, or an `InputFailure` if the file cannot be read.
    package init(path: String) throws {
        // The version comes first, so that a change during the reading is noticed later.
        let version = FileVersion(path: path)
        let text: String
        do {
            text = try TextFile(path: path).text
        } catch {
            throw InputFailure("\(path): \(error)")
        }
        let resolved = FileIdentity.resolved(path)
        let folder = String(resolved[...(resolved.lastIndex(of: "/") ?? resolved.startIndex)])
        let isRegular = !TextFile.mayBlock(path: path)
        try self.init(text, name: path, files: isRegular ? .folder(folder) : .nowhere)
        (self.path, self.version) = (resolved, isRegular ? version : nil)
    }

    /// Parses `text`, whose scenarios may read `files`. The error has the first mistake of each
    /// chapter.
    package init(_ text: String, name: String, files: FileScope = .nowhere)
        throws(InvalidLesson)
    {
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
        for (start, end) in zip(starts, starts.dropFirst() + [blocks.count]) {
            do {
                let chapter = try LessonError.at(blocks[start].line) {
                    try FileScope.$current.withValue(files) {
                        try Chapter(heading: blocks[start], Array(blocks[start + 1..<end]))
                    }
                }
                try Self.checkNames(of: chapter, among: chapters)
                chapters.append(chapter)
            } catch {
                errors.append(error)
            }
        }
        guard let title, errors.isEmpty else { throw InvalidLesson(file: name, errors: errors) }
        self.init(
            name: name, title: title.text.withoutMarkup.visible,
            summary: preface.first { $0.kind == .paragraph }?.text.withoutMarkup.visible ?? "",
            chapters: chapters)
    }

    private static func checkNames(of chapter: Chapter, among others: [Chapter]) throws(LessonError)
    {
        for name in chapter.names {
            guard let other = others.first(where: { $0.names.contains(name) }) else { continue }
            throw LessonError(
                line: chapter.line,
                "the chapter in line \(other.line) is called '\(name)' too: give one another 'name'"
            )
        }
    }
}
