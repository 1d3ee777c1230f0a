package import Files
import JSON

/// The chapters that the user has opened and completed, and their attempts at puzzles.
///
/// The file has one JSON object per line and chapter, with the most recently used chapter last.
///
/// It stores the moves of a solution but never its score, which could go stale. Of an answer, it
/// stores only whether it was right, so an author can reorder the choices.
package struct LearnerProgress: Hashable, Sendable {
    package struct Record: Hashable, Sendable {
        /// The `id` of the lesson, and the name of the chapter.
        package let lesson: String
        package let chapter: String
        /// True once the puzzle is solved, or another chapter was watched to its end.
        package var isDone = false
        /// True once the chapter's question was answered correctly.
        package var isCorrect = false
        /// The moves of the latest attempt at a puzzle, and of the best solution.
        package var latestAttempt: String?
        package var bestSolution: String?
    }

    private var records: [Record] = []

    package init() {}

    /// Reads the file at `path`. A missing file, or a line that is no record, gives no progress.
    package init(path: String) {
        records = ((try? Self.lines(at: path)) ?? []).compactMap(Record.init(line:))
    }

    /// The record of a chapter; a new one if it was never opened.
    package subscript(chapter: Chapter, of lesson: Lesson) -> Record {
        let new = Record(lesson: lesson.id, chapter: chapter.name)
        return records.last(where: new.isOfSameChapter) ?? new
    }

    /// Returns the index of the chapter at which to resume: the most recent one, or if that is
    /// done, the next that is not. A completed lesson begins again.
    package func chapterIndexToResume(in lesson: Lesson) -> Int {
        let name = records.last { $0.lesson == lesson.id }?.chapter
        let latest = lesson.chapters.firstIndex { $0.name == name } ?? 0
        let order = Array(latest..<lesson.chapters.count) + Array(0..<latest)
        return order.first { !self[lesson.chapters[$0], of: lesson].isDone } ?? 0
    }

    /// Changes the record of a chapter, which becomes the most recent one.
    package mutating func update(
        _ chapter: Chapter, of lesson: Lesson, _ change: (inout Record) -> Void
    ) {
        var record = self[chapter, of: lesson]
        change(&record)
        records = records.filter { !record.isOfSameChapter($0) } + [record]
    }

    /// Like `update`, for the file at `path`, and returns its progress. The file is read again,
    /// because another dashboard may have changed it. Lines that are no records stay.
    package static func update(
        _ chapter: Chapter, of lesson: Lesson, at path: String, _ change: (inout Record) -> Void
    ) throws(SystemFailure) -> LearnerProgress {
        var file = try AtomicFile(path: path, mayReplaceKinds: [.anything])
        let lines = try lines(at: path).map { ($0, Record(line: $0)) }
        var progress = LearnerProgress()
        progress.records = lines.compactMap(\.1)
        progress.update(chapter, of: lesson, change)
        let record = progress[chapter, of: lesson]
        let kept = lines.filter { $1.map(record.isOfSameChapter) != true }.map(\.0)
        try file.write((kept + [record.line, ""]).joined(separator: "\n"))
        try file.finish()
        return progress
    }

    private static func lines(at path: String) throws(SystemFailure) -> [String] {
        guard LineFile.exists(at: path), !TextFile.mayBlock(path: path) else { return [] }
        return try TextFile(path: path).text.lines.filter { !$0.isEmpty }
    }
}

extension LearnerProgress.Record {
    fileprivate init?(line: String) {
        guard let json = try? JSONValue(parsing: Array(line.utf8)[...]),
            json.value(at: "format")?.integer == 1
        else { return nil }
        let text = { (key: String) -> String? in
            if case .string(let text)? = json.value(at: key) { text } else { nil }
        }
        guard let lesson = text("lesson"), let chapter = text("chapter") else { return nil }
        self.init(
            lesson: lesson, chapter: chapter, isDone: json.value(at: "done") == true,
            isCorrect: json.value(at: "correct") == true, latestAttempt: text("attempt"),
            bestSolution: text("best"))
    }

    fileprivate var line: String {
        let json: JSONValue = [
            "format": 1, "lesson": .string(lesson), "chapter": .string(chapter),
            "done": .bool(isDone), "attempt": latestAttempt.map(JSONValue.string) ?? .null,
            "best": bestSolution.map(JSONValue.string) ?? .null, "correct": .bool(isCorrect),
        ]
        return json.description
    }

    fileprivate func isOfSameChapter(_ other: Self) -> Bool {
        lesson == other.lesson && chapter == other.chapter
    }
}
