import Files
package import Formats
import Text

/// Reads a lesson from Markdown: a `#` title, a paragraph that summarizes the lesson, and a chapter
/// for each `##` heading.
extension Lesson {
    private static let maxByteCount = 500_000

    /// Reads the lesson in the file at `path`.
    ///
    /// Throws `InvalidLesson`, or an `InputFailure` if the file cannot be read.
    package init(path: String, within budget: WorkBudget = WorkBudget()) throws {
        // The file's version lets the caller notice edits. It is taken first, so that an edit
        // during the reading is noticed too.
        let version = FileVersion(path: path)
        let text: String
        do {
            text = try TextFile(path: path).text
        } catch {
            throw InputFailure("\(path): \(error)")
        }

        // A stream, such as a pipe, has neither a version nor a folder with the lesson's files.
        let resolvedPath = FileIdentity.resolved(path)
        let isRegularFile = !TextFile.mayBlock(path: path)
        let files: FileScope = isRegularFile ? .folder(resolvedPath.pathParts.folder) : .nowhere

        try self.init(text, name: path, files: files, within: budget)
        self.path = resolvedPath
        self.version = isRegularFile ? version : nil
    }

    /// Parses `text`, whose options may read the `files` in that scope, such as a topology. The
    /// error has the first mistake of each chapter.
    package init(
        _ text: String, name: String, files: FileScope = .nowhere,
        within budget: WorkBudget = WorkBudget()
    ) throws(InvalidLesson) {
        let outline: LessonOutline
        do {
            outline = LessonOutline(try Self.document(in: text))
        } catch {
            throw InvalidLesson(file: name, errors: [error])
        }

        var errors: [LessonError] = []
        if let error = outline.missingHeadingError { errors.append(error) }

        var chapters: [Chapter] = []
        var lineOfName: [String: Int] = [:]
        // The chapter that exhausts the budget reports the error, and later chapters are skipped.
        for source in outline.chapters where !budget.isExhausted {
            do {
                let chapter = try Self.chapter(from: source, files: files, within: budget)
                try Self.checkNames(of: chapter, among: lineOfName)
                for chapterName in chapter.names { lineOfName[chapterName] = chapter.line }
                chapters.append(chapter)
            } catch {
                errors.append(error)
            }
        }
        guard let title = outline.title, errors.isEmpty else {
            throw InvalidLesson(file: name, errors: errors)
        }

        var allRemarks = outline.remarks + chapters.flatMap(\.texts).flatMap(\.remarks)
        for chapter in chapters {
            guard let note = chapter.idleClientsNote else { continue }
            allRemarks.append(LessonError(line: chapter.line, note))
        }
        var seen = Set<LessonError>()
        let distinctRemarks = allRemarks.filter { seen.insert($0).inserted }
        self.init(
            name: name, title: title.plainLine, summary: outline.summary?.plainLine ?? "",
            chapters: chapters, remarks: distinctRemarks.sorted { $0.line < $1.line })
    }

    private static func document(in text: String) throws(LessonError) -> MarkdownDocument {
        guard text.utf8.count <= maxByteCount else {
            throw LessonError(line: 1, "a lesson has at most 500 kB: divide it into several files")
        }
        return try MarkdownDocument(text)
    }

    private static func chapter(
        from source: LessonOutline.ChapterSource, files: FileScope, within budget: WorkBudget
    ) throws(LessonError) -> Chapter {
        try LessonError.attributingToLine(source.heading.line) {
            try FileScope.$current.withValue(files) {
                try Chapter(heading: source.heading, Array(source.body), budget: budget)
            }
        }
    }

    private static func checkNames(of chapter: Chapter, among lineOfName: [String: Int])
        throws(LessonError)
    {
        for name in chapter.names {
            guard let otherLine = lineOfName[name] else { continue }
            throw LessonError(
                line: chapter.line,
                "the chapter in line \(otherLine) is called '\(name)' too: give one another 'name'")
        }
    }
}

extension MarkdownBlock {
    fileprivate var plainLine: String { plain.title }
}

/// The blocks of a lesson's Markdown, divided at the `##` headings.
private struct LessonOutline {
    struct ChapterSource {
        let heading: MarkdownBlock
        let body: ArraySlice<MarkdownBlock>
    }

    private let document: MarkdownDocument
    /// The blocks above the first chapter.
    private let preface: ArraySlice<MarkdownBlock>
    let chapters: [ChapterSource]

    init(_ document: MarkdownDocument) {
        let blocks = document.blocks
        let starts = blocks.indices.filter { blocks[$0].headingLevel == 2 }
        let ends = starts.dropFirst() + [blocks.count]

        self.document = document
        preface = blocks[..<(starts.first ?? blocks.count)]
        chapters = zip(starts, ends).map { start, end in
            ChapterSource(heading: blocks[start], body: blocks[(start + 1)..<end])
        }
    }

    var title: MarkdownBlock? { preface.first { $0.headingLevel == 1 } }

    var summary: MarkdownBlock? { preface.first { $0.kind == .paragraph } }

    /// The mistake if the lesson has no title or no chapter; otherwise nil.
    var missingHeadingError: LessonError? {
        if title == nil {
            return LessonError(line: 1, "a lesson begins with its title, as in '# Gossip'")
        }
        guard chapters.isEmpty else { return nil }

        // Point at the second block, which is normally the first below the title.
        let line = document.blocks.dropFirst().first?.line ?? 1
        return LessonError(line: line, "a lesson needs a chapter, as in '## A grid'")
    }

    /// The remarks on everything but the texts of the chapters.
    var remarks: [LessonError] {
        let headlines = [title, summary].compactMap(\.self) + chapters.map(\.heading)
        let onHeadlines = headlines.flatMap(\.plain.remarks)
        let onMisplacedCode = preface.filter(\.isScenario).map {
            LessonError(line: $0.line, "this block is not run: begin its chapter with '## '")
        }
        return document.remarks + onHeadlines + onMisplacedCode
    }
}
