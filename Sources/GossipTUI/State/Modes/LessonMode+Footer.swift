import Drawing
import Engine
import Lessons

/// The keys that the footer of a lesson offers, such as `→ continue   ← back   Esc leave`.
///
/// A lesson's own keys are not in the main screen's key table, so they are listed here by hand.
/// They must agree with `action(for:in:)`. `LessonScreen` shows as many entries as fit.
extension LessonMode {
    struct Entry {
        /// The entry's key; nil if it stands for several keys.
        let key: Key?
        let label: String
        let word: String

        init(_ key: Key, _ word: String) {
            self.key = key
            label = key.label
            self.word = word
        }

        init(keys label: String, _ word: String) {
            key = nil
            self.label = label
            self.word = word
        }
    }

    /// Returns the entries of the footer, most important first.
    func footerEntries(in state: DashboardState, isNarrow: Bool) -> [Entry] {
        let isCourseListOpen = chapterState.contentsSelection != nil
        if isCourseListOpen { return Self.courseListEntries }
        guard let puzzle = chapterState.puzzle else {
            return chapterEntries(in: state, isNarrow: isNarrow)
        }
        return moveEntries(of: puzzle, in: state) + otherEntries(of: puzzle, in: state)
    }

    private static var courseListEntries: [Entry] {
        [
            Entry(keys: "↑ ↓", "choose"), Entry(keys: "← →", "course or chapter"),
            Entry(.enter, "open"), Entry(.escape, "close"), Entry("q", "quit"),
        ]
    }

    // MARK: A chapter

    private func chapterEntries(in state: DashboardState, isNarrow: Bool) -> [Entry] {
        let stage = chapterState.stage(at: state.run.cluster.now)
        let chapter = chapterState.chapter
        var entries: [Entry] = []

        // Moving through the chapter.
        if stage == .asking {
            let choiceCount = chapter.question?.choices.count ?? 0
            entries.append(Entry(keys: "1-\(choiceCount)", "choose"))
        }
        let isEndOfLesson = stage == .answered && chapterState.step.next == nil
        if !isEndOfLesson { entries.append(Entry(.right, forwardWord(at: stage))) }
        let canGoBack = backwardAction != nil
        if canGoBack { entries.append(Entry(.left, "back")) }
        if !stage.holdsClock {
            let isPaused = state.run.clock.playback == .paused
            entries.append(Entry(" ", isPaused ? "resume" : "pause"))
        }

        // `m` swaps the answer for further reading, or the question for the text before it.
        let hasFurtherReading = !chapter.furtherReadingOrHint.isEmpty
        if stage == .answered && hasFurtherReading {
            entries.append(Entry("m", chapterState.showsMore ? "less" : "more"))
        }
        if stage == .asking {
            entries.append(Entry("m", chapterState.showsMore ? "question" : "text"))
        }

        if chapter.view.hasCurves {
            entries.append(Entry("y", chapterState.curveMeasure.other.word))
        }

        // The keys of every stage.
        entries.append(Entry(.escape, "leave"))
        if let spread = spreadEntry(in: state) { entries.append(spread) }
        entries.append(Entry("c", "courses"))
        entries.append(Entry("R", "again"))
        entries.append(Entry("L", isNarrow ? "keep" : "keep this cluster"))
        return entries
    }

    /// Returns the word for the right arrow, which names what comes next.
    private func forwardWord(at stage: ChapterState.Stage) -> String {
        let hasQuestion = chapterState.chapter.question != nil
        // A chapter's `exercise` is the puzzle that follows it.
        let isFollowedByPuzzle = chapterState.step.exercise != nil
        return switch stage {
        case .watching, .asking, .playingToAnswer: "continue"
        case .reading: hasQuestion ? "question" : "continue"
        case .answered: isFollowedByPuzzle ? "puzzle" : "next"
        }
    }

    // MARK: A puzzle

    /// Returns the entries for the moves that `puzzle` allows, such as `a or drag: link`. The
    /// footer shows each word after its key, which is why a word may begin with "or".
    private func moveEntries(of puzzle: Puzzle, in state: DashboardState) -> [Entry] {
        var entries: [Entry] = []
        func offer(_ action: Action, _ word: String) {
            if let key = boundKey(for: action, in: state) { entries.append(Entry(key, word)) }
        }

        if puzzle.allowedChanges.contains(.links) { offer(.cluster(.pickLinkEnd), "or drag: link") }
        if puzzle.allowedChanges.contains(.drops) {
            offer(.message(.alter(.drop)), puzzle.dragDropsMessage ? "or drag: drop" : "drop")
        }
        if puzzle.allowedChanges.contains(.crashes) {
            offer(.cluster(.killOrRestart), "or click: crash")
        }
        if !state.menu.parameters.isEmpty { offer(.menu(.open), "settings") }
        return entries
    }

    private func otherEntries(of puzzle: Puzzle, in state: DashboardState) -> [Entry] {
        let grade = chapterState.attempts?.current
        let moves = grade?.attempt.moves ?? []
        let hasMoves = !moves.isEmpty
        let isSolved = grade?.isSolved ?? false

        // If ← and → move the selection, `p` and `n` turn pages instead.
        let previousKey: Key = chapterState.selectsWithArrows ? "p" : .left
        let nextKey: Key = chapterState.selectsWithArrows ? "n" : .right
        let hasMovesOnNodes =
            puzzle.dragDropsMessage || puzzle.allowedChanges.contains(.links)
            || puzzle.allowedChanges.contains(.crashes)

        var entries: [Entry] = []
        if !chapterState.isLast { entries.append(Entry(nextKey, isSolved ? "next" : "skip")) }
        if isSolved { entries.append(Entry("s", "share")) }
        if hasMoves { entries.append(Entry("u", "undo")) }
        if let word = proofOrHintWord {
            entries.append(Entry("m", chapterState.showsMore ? "back" : word))
        }
        if hasMovesOnNodes && !chapterState.selectsWithArrows {
            entries.append(Entry(keys: "↑ ↓", "select"))
        }

        if let spread = spreadEntry(in: state) { entries.append(spread) }
        entries.append(Entry("c", "courses"))
        entries.append(Entry(.escape, "leave"))
        if hasMoves { entries.append(Entry("R", "reset")) }
        entries.append(Entry(" ", "replay"))
        let isFirstStep = chapterState.previousStepChapterIndex == nil
        if !isFirstStep { entries.append(Entry(previousKey, "previous")) }
        return entries
    }

    /// The word for the text that `m` opens in a puzzle; nil if there is none. The proof that the
    /// best score is optimal replaces the hint once the user has reached that score.
    private var proofOrHintWord: String? {
        if chapterState.hasBestScore && chapterState.proof != nil { return "proof" }
        let hasHint = !chapterState.chapter.furtherReadingOrHint.isEmpty
        return hasHint ? "hint" : nil
    }

    // MARK: Keys of the main screen

    /// Returns the entry that switches between the map and the spread; nil if the lesson has no key
    /// for that.
    private func spreadEntry(in state: DashboardState) -> Entry? {
        guard let key = boundKey(for: .view(.toggleSpread), in: state) else { return nil }

        // The user may have bound the spread to a key that means something else in a lesson.
        let keepsMeaning = action(for: key, in: state) == .view(.toggleSpread)
        // While the help is open, the key only closes the help, but its entry should stay.
        guard keepsMeaning || chapterState.showsHelp else { return nil }
        return Entry(key, state.run.views.showsSpread ? "map" : "spread")
    }

    private func boundKey(for action: Action, in state: DashboardState) -> Key? {
        state.keys.mainScreen.first { $0.action == action }?.keys.first
    }
}
