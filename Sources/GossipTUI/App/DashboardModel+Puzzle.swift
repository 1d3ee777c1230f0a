import ArgumentParser
import Engine
import Lessons

/// Playing a puzzle. Every move starts the run again, and is graded at once.
extension DashboardModel {
    /// Handles `effect` if it belongs to the puzzle that `previous` shows. Returns false if it does
    /// not.
    mutating func playPuzzle(_ effect: Effect, from previous: RunState) -> Bool {
        guard var shown = previous.mode.chapter, let puzzle = shown.puzzle,
            let current = shown.attempts?.current.attempt
        else { return false }
        do {
            switch try request(for: effect) {
            case nil: return false
            case .replay?: show(shown)
            case .undo?:
                guard shown.attempts?.undo() == true else {
                    throw ValidationError("there is no move to undo")
                }
                showAttempt(of: shown)
            case .share?:
                guard !current.moves.isEmpty else { throw ValidationError("make a move first") }
                announce(share(Self.command(for: current, in: shown)))
            case .move(let move)?:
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
            state.run = previous
            state.run.selection.linkStart = nil
            announce(Notice("\(error)".replacing("\n", with: " ")))
        }
        return true
    }

    /// The meaning of an effect in a puzzle.
    private enum PuzzleRequest {
        case replay
        case undo
        case share
        /// Turns the current attempt into the next one.
        case move(@Sendable (Puzzle, Attempt) throws -> Attempt)
    }

    /// Returns the meaning of `effect` in a puzzle; nil if it has its usual meaning.
    private func request(for effect: Effect) throws -> PuzzleRequest? {
        switch effect {
        case .puzzle(.replay): return .replay
        case .puzzle(.undo): return .undo
        case .share: return .share
        case .puzzle(.reset): return .move { puzzle, _ in puzzle.untouched }
        case .puzzle(.add(let moves)): return .move { try $0.attempt($1.line + "," + moves) }
        case .puzzle(.refuse):
            return .move { puzzle, _ in throw ValidationError(puzzle.restriction) }
        case .restart(let scenario):
            return .move { try $0.attempt($1, changedTo: scenario.seeded($1.scenario.seed)) }
        case .commands(let commands):
            return .move { puzzle, current in
                try commands.reduce(current) { try puzzle.attempt($0, applying: $1) }
            }
        case .message(.alter(let command)):
            let move = try byLink(command)
            return .move { try $0.attempt($1, applying: .message(move)) }
        case .quit, .seek, .step, .stepBack, .advance, .message, .hideEarlierRun, .closeComparison,
            .open, .start, .replay, .endRace, .openLesson, .showMinimalRun, .popRun, .export,
            .saveTopology:
            return nil
        }
    }

    /// Returns `command` for the first message on its message's link, since numbers change from
    /// attempt to attempt.
    private func byLink(_ command: MessageCommand) throws -> MessageCommand {
        guard let number = command.number else { return command }
        guard let record = clusters.first.history.run.message(number: number) else {
            throw ValidationError("there is no message \(number)")
        }
        return MessageCommand(command.effect, .next(from: record.source, to: record.destination))
    }

    /// Shows the current attempt of a chapter, and remembers it.
    private mutating func showAttempt(of chapter: ChapterState) {
        let known = state.run.mode.chapter?.knownGrades ?? []
        var shown = chapter
        shown.showsMore = false
        show(shown)
        state.notice.clear()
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
