import Engine
import Lessons

/// The timer of an autoplaying lesson, which advances after enough time to read each page.
struct Autoplay {
    /// The time to continue; nil while the run is not ready, and at the end.
    private(set) var deadline: ContinuousClock.Instant?
    /// The page for which the deadline was set.
    private var page: (index: Int, stage: ChapterState.Stage)?

    /// The time for a character, which includes some time to think, and the minimum for a page.
    private static let perCharacter = Duration.milliseconds(56)
    private static let minimum = Duration.seconds(4)

    /// Returns true once the time for the current page is over. `instant` is the cluster's time.
    mutating func isOver(
        _ lesson: ChapterState?, at now: ContinuousClock.Instant, of instant: Instant
    ) -> Bool {
        guard let lesson else {
            (page, deadline) = (nil, nil)
            return false
        }
        let stage = lesson.stage(at: instant)
        if page.map({ $0 != (lesson.index, stage) }) ?? true {
            page = (lesson.index, stage)
            deadline = span(for: lesson, stage).map { now + $0 }
        }
        guard let deadline, now >= deadline else { return false }
        self.deadline = nil
        return true
    }

    /// The time for a page; nil if it depends on the run, and in a puzzle.
    private func span(for lesson: ChapterState, _ stage: ChapterState.Stage) -> Duration? {
        switch stage {
        case .watching, .answering: return nil
        case .reading:
            // The text has been on the screen while the run played.
            let rest = span(for: [lesson.chapter.introduction], in: lesson) - lesson.playingTime
            return max(Self.minimum / 2, rest)
        case .asking:
            let question = lesson.chapter.question
            return span(
                for: (question.map { [$0.text] + $0.choices.map(\.text) }) ?? [], in: lesson)
        case .answered:
            let chapter = lesson.chapter
            let text = chapter.explanation.isEmpty ? chapter.introduction : chapter.explanation
            return lesson.isLast || chapter.puzzle != nil ? nil : span(for: [text], in: lesson)
        }
    }

    private func span(for texts: [Prose], in lesson: ChapterState) -> Duration {
        max(
            Self.minimum, Self.perCharacter * texts.map { $0.text(lesson.readings) }.joined().count
        )
    }
}
