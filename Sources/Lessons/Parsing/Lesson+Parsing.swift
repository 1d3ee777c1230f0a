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
        let document: MarkdownDocument
        do {
            document = try MarkdownDocument(text)
        } catch {
            throw InvalidLesson(file: name, errors: [error])
        }
        let blocks = document.blocks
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
                let chapter = try LessonError.attributingToLine(blocks[start].line) {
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
        let summary = preface.first { $0.kind == .paragraph }
        self.init(
            name: name, title: title.plain.title, summary: summary?.plain.title ?? "",
            chapters: chapters)
        let titles = [title, summary].compactMap(\.self) + starts.map { blocks[$0] }
        let all: [LessonError] =
            document.remarks + titles.flatMap(\.plain.remarks) + Self.remarks(on: preface)
            + chapters.flatMap(\.texts).flatMap(\.remarks)
        var known = Set<LessonError>()
        remarks = all.filter { known.insert($0).inserted }.sorted { $0.line < $1.line }
    }

    /// Returns a remark for each block above the first chapter that looks like a chapter's code.
    private static func remarks(on preface: ArraySlice<MarkdownBlock>) -> [LessonError] {
        preface.filter(\.isScenario).map {
            LessonError(line: $0.line, "this block is not run: begin its chapter with '## '")
        }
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
