package import Files
import JSON

/// The chapters of lessons that the user has opened and completed, and their attempts at puzzles.
///
/// The file `progress.ndjson` has one line for each chapter's `Record`, with the most recently
/// used chapter last. A line looks like this, without the break:
///
///     {"format":1,"lesson":"puzzles","chapter":"first-link","done":true,
///      "attempt":"link n0 n4","best":"link n0 n5","correct":false}
///
/// A record has the moves of a solution but never its score, which could go stale. Of an answer, it
/// has only whether it was right, so an author can reorder the choices.
package struct LearnerProgress: Hashable, Sendable {
    package struct Record: Hashable, Sendable {
        /// The `id` of the lesson, and the name of the chapter.
        package let lesson: String
        package let chapter: String
        /// True once the chapter's puzzle is solved or, if it has none, it was watched to its end.
        package var isDone = false
        package var isCorrect = false
        /// The moves of the latest attempt at a puzzle, and of the best solution.
        package var latestAttempt: String?
        package var bestSolution: String?
    }

    /// In the order of their last use.
    private var records: [Record] = []

    package init() {}

    /// Reads the file at `path`. A missing file gives no progress. Invalid lines are skipped.
    package init(path: String) {
        guard let lines = try? Self.lines(at: path) else { return }
        records = lines.compactMap(Record.init(line:))
    }

    /// The record of a chapter; a new one if it was never opened.
    package subscript(chapter: Chapter, of lesson: Lesson) -> Record {
        let new = Record(lesson: lesson.id, chapter: chapter.name)
        return records.last(where: new.isOfSameChapter) ?? new
    }

    /// Returns the index of the chapter at which to resume: the most recently used chapter or, if
    /// that is done, the next unfinished chapter. A completed lesson begins again.
    package func chapterIndexToResume(in lesson: Lesson) -> Int {
        let latestName = records.last { $0.lesson == lesson.id }?.chapter
        let latestIndex = lesson.chapters.firstIndex { $0.name == latestName } ?? 0

        // After the last chapter, the search wraps around to the first.
        let searchOrder = Array(latestIndex..<lesson.chapters.count) + Array(0..<latestIndex)
        return searchOrder.first { !self[lesson.chapters[$0], of: lesson].isDone } ?? 0
    }

    /// Changes the record of a chapter, which becomes the most recent one.
    package mutating func update(
        _ chapter: Chapter, of lesson: Lesson, _ change: (inout Record) -> Void
    ) {
        var record = self[chapter, of: lesson]
        change(&record)

        records.removeAll(where: record.isOfSameChapter)
        records.append(record)
    }

    /// Changes the record of a chapter in the file at `path`, and returns the file's progress.
    ///
    /// The file is read again, because another instance of the program may have changed it. Lines
    /// that are not records stay.
    package static func update(
        _ chapter: Chapter, of lesson: Lesson, at path: String, _ change: (inout Record) -> Void
    ) throws(SystemFailure) -> LearnerProgress {
        // Opening the file locks out other writers until `finish`, so it comes before the reading.
        // `.anything` allows replacing the file, whatever it contains.
        var file = try AtomicFile(path: path, mayReplaceKinds: [.anything])
        let oldLines = try lines(at: path)
        let oldRecords = oldLines.map(Record.init(line:))

        var progress = LearnerProgress()
        progress.records = oldRecords.compactMap(\.self)
        progress.update(chapter, of: lesson, change)
        let newRecord = progress[chapter, of: lesson]

        var newLines: [String] = []
        for (line, record) in zip(oldLines, oldRecords) {
            if let record, record.isOfSameChapter(newRecord) { continue }
            newLines.append(line)
        }
        newLines.append(newRecord.line)

        try file.write(newLines.joined(separator: "\n") + "\n")
        try file.finish()
        return progress
    }

    /// Returns the lines that are not empty; none if the file is missing, a pipe or a device.
    private static func lines(at path: String) throws(SystemFailure) -> [String] {
        guard LineFile.exists(at: path), !TextFile.mayBlock(path: path) else { return [] }
        return try TextFile(path: path).text.lines.filter { !$0.isEmpty }
    }
}

extension LearnerProgress.Record {
    /// Parses a line of the file; nil if it is not a record, or has another format.
    fileprivate init?(line: String) {
        guard let json = try? JSONValue(parsing: Array(line.utf8)[...]),
            json.value(at: "format")?.integer == 1
        else { return nil }

        func string(_ key: String) -> String? {
            guard case .string(let text)? = json.value(at: key) else { return nil }
            return text
        }
        func isTrue(_ key: String) -> Bool { json.value(at: key) == .bool(true) }

        guard let lesson = string("lesson"), let chapter = string("chapter") else { return nil }
        self.init(
            lesson: lesson, chapter: chapter, isDone: isTrue("done"), isCorrect: isTrue("correct"),
            latestAttempt: string("attempt"), bestSolution: string("best"))
    }

    fileprivate var line: String {
        let json: JSONValue = [
            "format": 1,
            "lesson": .string(lesson),
            "chapter": .string(chapter),
            "done": .bool(isDone),
            "attempt": latestAttempt.map(JSONValue.string) ?? .null,
            "best": bestSolution.map(JSONValue.string) ?? .null,
            "correct": .bool(isCorrect),
        ]
        return json.description
    }

    fileprivate func isOfSameChapter(_ other: Self) -> Bool {
        lesson == other.lesson && chapter == other.chapter
    }
}
