import Engine

/// The lesson.
extension DashboardState {
    /// Starts a chapter.
    mutating func start(chapter index: Int) -> Action? {
        let chapter = Lesson.chapters[index]
        reset(nodeCount: chapter.scenes[0].scenario.nodeCount)
        mode = .watching
        lesson = LessonProgress(index: index)
        speed = preferences.lessonSpeed ?? chapter.speed
        if chapter.scenes.count > 1 {
            var rival = snapshot
            rival.scenario = chapter.scenes[1].scenario
            race = Race(names: chapter.scenes.map(\.name), rivals: [rival])
        }
        return .start(chapter.scenes)
    }

    /// Leaves the lesson, and keeps the chapter's cluster running on the main screen.
    mutating func leaveLesson() -> Action? {
        preferences.latestChapter = lesson?.index ?? 0
        if let race, let scenes = lesson?.chapter.scenes {
            return start(race: scenes.map(\.scenario), names: race.names)
        }
        lesson = nil
        notice = "Try anything. \(keys.label(for: .lesson(nil))) opens the lesson again."
        return nil
    }

    /// Goes to the question, then to the answer, then to the next chapter.
    mutating func lessonForward() -> Action? {
        guard let lesson else { return nil }
        let chapter = lesson.chapter
        switch lesson.stage(at: now) {
        case .watching:
            return .advance(Waypoint(limit: .zero + chapter.questionTime, resumesPlayback: true))
        case .asking: self.lesson?.answer(nil)
        case .answering:
            return .advance(Waypoint(limit: .zero + chapter.answerTime, resumesPlayback: true))
        case .answered:
            if lesson.index + 1 < Lesson.chapters.count { return start(chapter: lesson.index + 1) }
        }
        return nil
    }

    /// Computes the chapter's solution once the run has reached the answer time.
    mutating func updateLesson() {
        guard let lesson, lesson.isAnswerWanted, lesson.solution == nil,
            snapshot.now.sinceStart >= lesson.chapter.answerTime
        else { return }
        let solution = lesson.chapter.solve(snapshots)
        self.lesson?.solution = solution
    }

    /// True if the lesson waits for an answer.
    var isAsking: Bool { lesson?.stage(at: now) == .asking }
}
