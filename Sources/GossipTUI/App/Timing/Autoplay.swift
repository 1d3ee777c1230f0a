import Engine
import Lessons

/// The timer of an autoplaying lesson, which advances after enough time to read each page.
///
/// A *page* is one stage of a chapter, such as its question or its answer.
struct Autoplay {
    private struct Page: Equatable {
        let chapterIndex: Int
        let stage: ChapterState.Stage
    }

    /// The wall time at which to leave the page; nil if no timer is running.
    private(set) var deadline: ContinuousClock.Instant?
    private var page: Page?

    /// The reading time for one character, which includes some time to think.
    private static let timePerCharacter = Duration.milliseconds(56)
    private static let minReadingTime = Duration.seconds(4)
    /// The shortest wait at an introduction that the user could read while the run played.
    private static let minPauseAfterPlaying = minReadingTime / 2

    /// Starts the timer if the screen has a new page. Returns true, once for each page, when its
    /// time is over.
    ///
    /// `shown` is the chapter on the screen, or nil outside a lesson. Its stage depends on the
    /// simulated time, `clusterTime`.
    mutating func pollPageTimer(
        _ shown: ChapterState?, wallTime now: ContinuousClock.Instant,
        simulatedTime clusterTime: Instant
    ) -> Bool {
        guard let shown else {
            page = nil
            deadline = nil
            return false
        }

        let current = Page(chapterIndex: shown.index, stage: shown.stage(at: clusterTime))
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
        case .watching, .playingToAnswer: return nil

        case .reading:
            // The run has stopped, and the chapter's introduction is still shown. It was already on
            // the screen while the run played, so that time counts.
            let remaining = readingTime(of: [chapter.introduction], in: shown) - shown.playingTime
            return max(Self.minPauseAfterPlaying, remaining)

        case .asking:
            var texts: [Prose] = []
            if let question = chapter.question {
                texts = [question.text] + question.choices.map(\.text)
            }
            return readingTime(of: texts, in: shown)

        case .answered:
            guard !shown.isLast, chapter.puzzle == nil else { return nil }
            let text = chapter.explanation.isEmpty ? chapter.introduction : chapter.explanation
            return readingTime(of: [text], in: shown)
        }
    }

    /// Returns the time to read `texts`, with the numbers that they quote from the run filled in.
    private func readingTime(of texts: [Prose], in shown: ChapterState) -> Duration {
        let characterCount = texts.map { $0.singleLineText(shown.readings) }.joined().count
        return max(Self.minReadingTime, Self.timePerCharacter * characterCount)
    }
}
