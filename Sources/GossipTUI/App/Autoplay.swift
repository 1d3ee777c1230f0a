import Engine
import Lessons

/// The timer of an autoplaying lesson, which advances after enough time to read each page.
///
/// A page is one stage of a chapter, such as its question or its answer. The model calls `isOver`
/// in each turn, and moves on when that returns true. The next call then finds a new page, and sets
/// its `deadline`.
struct Autoplay {
    private struct Page: Equatable {
        let chapterIndex: Int
        let stage: ChapterState.Stage
    }

    /// The time to continue; nil while the run is not ready, and at the end.
    private(set) var deadline: ContinuousClock.Instant?
    /// The page for which the deadline was set.
    private var page: Page?

    /// The reading time for one character, which includes some time to think.
    private static let timePerCharacter = Duration.milliseconds(56)
    /// The shortest reading time for a text.
    private static let minReadingTime = Duration.seconds(4)

    /// Returns true, once, when the time for the page on the screen is over. `shown` is nil outside
    /// a lesson, and `instant` is the cluster's time.
    mutating func isOver(
        _ shown: ChapterState?, at now: ContinuousClock.Instant, of instant: Instant
    ) -> Bool {
        guard let shown else {
            page = nil
            deadline = nil
            return false
        }

        let current = Page(chapterIndex: shown.index, stage: shown.stage(at: instant))
        if page != current {
            page = current
            deadline = duration(of: current.stage, in: shown).map { now + $0 }
        }

        guard let deadline, now >= deadline else { return false }
        self.deadline = nil
        return true
    }

    /// Returns the time for a page. Nil if no timer ends it: while the run plays, and at the answer
    /// of a puzzle or of the last chapter.
    private func duration(of stage: ChapterState.Stage, in shown: ChapterState) -> Duration? {
        let chapter = shown.chapter
        switch stage {
        case .watching, .answering: return nil

        case .reading:
            // The text has been on the screen while the run played.
            let rest = readingTime(of: [chapter.introduction], in: shown) - shown.playingTime
            return max(Self.minReadingTime / 2, rest)

        case .asking:
            let texts = chapter.question.map { [$0.text] + $0.choices.map(\.text) } ?? []
            return readingTime(of: texts, in: shown)

        case .answered:
            guard !shown.isLast, chapter.puzzle == nil else { return nil }
            let text = chapter.explanation.isEmpty ? chapter.introduction : chapter.explanation
            return readingTime(of: [text], in: shown)
        }
    }

    private func readingTime(of texts: [Prose], in shown: ChapterState) -> Duration {
        let characterCount = texts.map { $0.text(shown.readings) }.joined().count
        return max(Self.minReadingTime, Self.timePerCharacter * characterCount)
    }
}
