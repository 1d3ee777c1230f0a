import ArgumentParser
import Engine
import Lessons

/// Playing a puzzle. Every move starts the run again, and is graded at once.
extension DashboardModel {
    /// Returns the first attempt at the puzzle of `chapter`: the given one, or else the stored one
    /// if the puzzle still allows it. Nil if the chapter is no puzzle.
    static func attempts(
        at chapter: Chapter, _ result: ChapterResult, from given: Attempt?,
        _ record: LearnerProgress.Record
    )
        -> PuzzleAttempts?
    {
        guard let puzzle = chapter.puzzle, let start = result.start else { return nil }
        let grade = { (line: String?) in
            line.flatMap { try? Grade(puzzle.attempt($0), in: chapter) }
        }
        let best = grade(record.best).flatMap { $0.isSolved ? $0 : nil }
        let line = given?.line ?? record.attempt
        return PuzzleAttempts(
            (line == record.best ? best : nil) ?? grade(line) ?? start, best: best)
    }

    /// Handles `rest`, the follow-up of `action`, if it is a move in the puzzle that `previous`
    /// shows. Returns false if it is not.
    mutating func playPuzzle(_ rest: Action, of action: Action, from previous: DashboardState)
        -> Bool
    {
        guard var shown = previous.lesson, let puzzle = shown.puzzle,
            let current = shown.attempts?.current.attempt
        else { return false }
        do {
            switch rest {
            case .puzzle(.replay): show(shown)
            case .puzzle(.undo):
                guard shown.attempts?.undo() == true else {
                    throw ValidationError("there is no move to undo")
                }
                showAttempt(of: shown)
            case .share:
                guard !current.moves.isEmpty else { throw ValidationError("make a move first") }
                copiedText = Self.command(for: current, in: shown)
                showNotice(copiedText ?? "", for: Self.longNoticeDuration)
            default:
                // Leaving the lesson restarts the cluster, too.
                if case .restart = rest, action == .play { return false }
                guard let next = try attempt(after: current, at: puzzle, doing: rest) else {
                    return false
                }
                guard next != current, let grade = try Grade(next, in: shown.chapter) else {
                    break
                }
                shown.attempts?.add(grade, at: puzzle)
                showAttempt(of: shown)
            }
        } catch {
            // A typed setting has already reset the screen for a new run.
            let (mode, line) = (state.mode, state.commandLine)
            state = previous
            (state.mode, state.commandLine, state.linkStart) = (mode, line, nil)
            state.notice = "\(error)".replacing("\n", with: " ")
        }
        return true
    }

    /// Returns the attempt that `action` makes of `current`; nil if the action is no move.
    private func attempt(after current: Attempt, at puzzle: Puzzle, doing action: Action) throws
        -> Attempt?
    {
        switch action {
        case .puzzle(.reset): return puzzle.untouched
        case .puzzle(.add(let moves)): return try puzzle.attempt(current.line + "," + moves)
        case .restart(let scenario):
            return try puzzle.attempt(current, changedTo: scenario.seeded(current.scenario.seed))
        case .commands(let commands):
            return try commands.reduce(current) { try puzzle.attempt($0, applying: $1) }
        case .message(.alter(let effect, .number(let number)?)):
            guard let record = clusters.first.history.run.message(number: number) else {
                throw ValidationError("there is no message \(number)")
            }
            let target = MessageCommand.Target.next(from: record.source, to: record.destination)
            return try puzzle.attempt(current, applying: .message(MessageCommand(effect, target)))
        case .message(.alter(let effect, let target?)):
            return try puzzle.attempt(current, applying: .message(MessageCommand(effect, target)))
        case .puzzle(.refuse): throw ValidationError(puzzle.restriction)
        default: return nil
        }
    }

    /// Shows the current attempt of a chapter, and remembers it.
    private mutating func showAttempt(of chapter: ChapterState) {
        var shown = chapter
        shown.showsMore = false
        show(shown)
        state.notice = nil
        guard let puzzle = shown.puzzle, let attempts = shown.attempts else { return }
        updateRecord(of: shown) { record in
            record.attempt = attempts.current.attempt.line
            guard let best = attempts.best, best == attempts.current,
                best.attempt.line != record.best
            else { return }
            // Another dashboard may have saved a better solution.
            let stored = record.best.flatMap { try? Grade(puzzle.attempt($0), in: chapter.chapter) }
            if best.beats(stored, in: puzzle) {
                (record.isDone, record.best) = (true, best.attempt.line)
            }
        }
        guard let best = attempts.best?.attempt else { return }
        let (lesson, name) = (shown.lesson.id, shown.chapter.name)
        solutions.removeAll { $0.lesson == lesson && $0.puzzle == name }
        solutions.append((lesson, name, Self.command(for: best, in: shown)))
    }

    private static func command(for attempt: Attempt, in shown: ChapterState) -> String {
        ClusterRun.command(shown.lesson.arguments(for: attempt, at: shown.chapter))
    }
}
