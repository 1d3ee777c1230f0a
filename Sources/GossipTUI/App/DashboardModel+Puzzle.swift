import ArgumentParser
import Engine
import Lessons

/// Playing a puzzle. Every move starts the run again, and is graded at once.
extension DashboardModel {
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
                guard let move = try self.move(for: rest) else { return false }
                let (chapter, known) = (shown.chapter, shown.knownGrades)
                let grade = try compute(for: shown.lesson) { budget -> Grade? in
                    let next = try move(puzzle, current)
                    guard next != current else { return nil }
                    return try known.first { $0.attempt == next }
                        ?? Grade(next, in: chapter, within: budget)
                }
                guard let grade else { break }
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

    /// Turns the current attempt at a puzzle into the next one.
    private typealias Move = @Sendable (Puzzle, Attempt) throws -> Attempt

    /// Returns the move that `action` stands for; nil if it is no move.
    private func move(for action: Action) throws -> Move? {
        switch action {
        case .puzzle(.reset): return { puzzle, _ in puzzle.untouched }
        case .puzzle(.add(let moves)): return { try $0.attempt($1.line + "," + moves) }
        case .restart(let scenario):
            return { try $0.attempt($1, changedTo: scenario.seeded($1.scenario.seed)) }
        case .commands(let commands):
            return { puzzle, current in
                try commands.reduce(current) { try puzzle.attempt($0, applying: $1) }
            }
        case .message(.alter(let effect, .number(let number)?)):
            guard let record = clusters.first.history.run.message(number: number) else {
                throw ValidationError("there is no message \(number)")
            }
            let target = MessageCommand.Target.next(from: record.source, to: record.destination)
            return { try $0.attempt($1, applying: .message(MessageCommand(effect, target))) }
        case .message(.alter(let effect, let target?)):
            return { try $0.attempt($1, applying: .message(MessageCommand(effect, target))) }
        case .puzzle(.refuse): return { puzzle, _ in throw ValidationError(puzzle.restriction) }
        default: return nil
        }
    }

    /// Shows the current attempt of a chapter, and remembers it.
    private mutating func showAttempt(of chapter: ChapterState) {
        let known = state.lesson?.knownGrades ?? []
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
            let stored = Grade.of(record.best, in: chapter.chapter, known: known)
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
