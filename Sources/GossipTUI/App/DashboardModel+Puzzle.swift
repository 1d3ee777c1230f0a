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
        guard var progress = previous.lesson, let puzzle = progress.puzzle,
            let current = progress.attempts?.current.attempt
        else { return false }
        do {
            switch rest {
            case .puzzle(.replay): show(progress)
            case .puzzle(.undo):
                guard progress.attempts?.undo() == true else {
                    throw ValidationError("there is no move to undo")
                }
                record(progress)
            case .share:
                guard !current.moves.isEmpty else { throw ValidationError("make a move first") }
                copiedText = Self.command(for: current, in: progress)
                showNotice(copiedText ?? "", for: Self.longNoticeDuration)
            default:
                // Leaving the lesson restarts the cluster, too.
                if case .restart = rest, action == .play { return false }
                guard let next = try attempt(after: current, at: puzzle, doing: rest) else {
                    return false
                }
                guard next != current, let grade = try Grade(next, in: progress.chapter) else {
                    break
                }
                progress.attempts?.add(grade, at: puzzle)
                record(progress)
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

    /// Shows the current attempt of `progress`, and remembers it.
    private mutating func record(_ progress: LessonProgress) {
        var progress = progress
        progress.showsMore = false
        show(progress)
        state.notice = nil
        var record = state.preferences.catalog.progress[progress.chapter, of: progress.lesson]
        record.attempt = progress.attempts?.current.attempt.line
        if let best = progress.attempts?.best?.attempt {
            (record.isDone, record.best) = (true, best.line)
            let puzzle = [record.lesson, record.chapter]
            solutions.removeAll { $0.puzzle == puzzle }
            solutions.append((puzzle, Self.command(for: best, in: progress)))
        }
        save(record)
    }

    private static func command(for attempt: Attempt, in progress: LessonProgress) -> String {
        ClusterRun.command(progress.lesson.arguments(for: attempt, at: progress.chapter))
    }
}
