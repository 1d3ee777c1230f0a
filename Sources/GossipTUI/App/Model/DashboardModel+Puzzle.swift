import ArgumentParser
import Engine
import Lessons

/// Playing a puzzle of a lesson.
///
/// In a puzzle, a key that would change the running cluster is a *move* instead. The moves so far
/// make an `Attempt`. Each new attempt is graded at once, and starts the run again.
extension DashboardModel {
    /// Turns the current attempt into the next attempt. Throws if the puzzle forbids the move.
    private typealias Move = @Sendable (Puzzle, Attempt) throws -> Attempt

    private enum PuzzleRequest {
        case replay
        case undo
        case share
        case move(Move)
    }

    /// Handles `effect` if it has a special meaning in the puzzle on the screen, and returns true
    /// if so. `previous` is the screen's state before the action that led to the effect.
    mutating func handleInPuzzle(_ effect: Effect, from previous: RunState) -> Bool {
        guard var shown = previous.mode.chapter, let puzzle = shown.puzzle,
            let current = shown.attempts?.current.attempt
        else { return false }

        do {
            guard let request = try request(for: effect) else { return false }

            switch request {
            case .replay: playFromStart(shown)
            case .undo:
                let hasUndone = shown.attempts?.undo() ?? false
                guard hasUndone else { throw ValidationError("there is no move to undo") }
                showAttempt(of: shown)
            case .share:
                guard !current.moves.isEmpty else { throw ValidationError("make a move first") }
                announce(share(Self.command(for: current, in: shown)))
            case .move(let move):
                if let grade = try grade(move, after: current, at: puzzle, in: shown) {
                    shown.attempts?.add(grade, at: puzzle)
                    showAttempt(of: shown)
                }
            }
        } catch {
            // The request is refused. Restore the screen's state, because an action such as a typed
            // setting has already reset it for a new run. Only a half-drawn link is not restored.
            state.run = previous
            state.run.selection.linkStart = nil
            announce(Notice("\(error)".replacing("\n", with: " ")))
        }
        return true
    }

    /// Returns the grade of the attempt that `move` leads to; nil if the move changes nothing.
    private func grade(
        _ move: @escaping Move, after current: Attempt, at puzzle: Puzzle, in shown: ChapterState
    ) throws -> Grade? {
        let chapter = shown.chapter
        let knownGrades = shown.knownGrades
        return try slowWork.run(for: shown.lesson) { budget -> Grade? in
            let next = try move(puzzle, current)
            guard next != current else { return nil }
            if let known = knownGrades.first(where: { $0.attempt == next }) { return known }
            return try Grade(next, in: chapter, within: budget)
        }
    }

    // MARK: From an effect to a request

    /// Returns the meaning of `effect` in a puzzle; nil if it has its usual meaning.
    private func request(for effect: Effect) throws -> PuzzleRequest? {
        switch effect {
        case .puzzle(.replay): return .replay
        case .puzzle(.undo): return .undo
        case .share: return .share
        case .puzzle(.reset): return .move { puzzle, _ in puzzle.emptyAttempt }
        case .puzzle(.add(let moves)):
            return .move { puzzle, current in try puzzle.attempt(current.movesText + "," + moves) }
        case .puzzle(.explainAllowedMoves):
            return .move { puzzle, _ in throw ValidationError(puzzle.disallowedMoveMessage) }
        // A setting that would start a new run. The attempt gets the setting, but keeps its seed.
        case .restart(let scenario):
            return .move { puzzle, current in
                try puzzle.attempt(current, changedTo: scenario.seeded(current.scenario.seed))
            }
        case .commands(let commands):
            return .move { puzzle, current in
                try commands.reduce(current) { attempt, command in
                    try puzzle.attempt(attempt, applying: command)
                }
            }
        case .message(.alter(let command)):
            let linkCommand = try addressedByLink(command)
            return .move { puzzle, current in
                try puzzle.attempt(current, applying: .message(linkCommand))
            }
        case .quit, .seek, .step, .stepBack, .advance, .message, .discardEarlierRun,
            .closeComparison,
            .open, .start, .replay, .endRace, .openLesson, .showMinimalRun, .popRun, .export,
            .saveTopology:
            return nil
        }
    }

    /// Returns `command` with its message's link in place of the message's number, because numbers
    /// change from attempt to attempt. It then applies to the first message on that link.
    private func addressedByLink(_ command: MessageCommand) throws -> MessageCommand {
        guard let number = command.number else { return command }
        guard let record = clusters.first.history.run.message(number: number) else {
            throw ValidationError("there is no message \(number)")
        }
        return MessageCommand(command.effect, .next(from: record.source, to: record.destination))
    }

    // MARK: After a move

    private mutating func showAttempt(of updated: ChapterState) {
        let gradesBeforeMove = state.run.mode.chapter?.knownGrades ?? []
        var shown = updated
        shown.showsMore = false
        playFromStart(shown)
        state.notice.clear()
        saveAttempt(of: shown, reusing: gradesBeforeMove)
    }

    /// Saves the current attempt in the user's progress, and also as the best solution if it is
    /// that. `knownGrades` are the grades of attempts that need not be simulated again.
    private mutating func saveAttempt(of shown: ChapterState, reusing knownGrades: [Grade]) {
        guard let puzzle = shown.puzzle, let attempts = shown.attempts else { return }
        let current = attempts.current
        let line = current.attempt.movesText

        updateRecord(of: shown) { record in
            record.latestAttempt = line

            let isUnsavedBest = current == attempts.best && line != record.bestSolution
            guard isUnsavedBest else { return }

            // Another dashboard that shares the file may have saved a better solution meanwhile.
            let savedGrade = Grade.of(record.bestSolution, in: shown.chapter, known: knownGrades)
            if current.beats(savedGrade, in: puzzle) {
                record.isDone = true
                record.bestSolution = line
            }
        }

        if let best = attempts.best {
            let command = Self.command(for: best.attempt, in: shown)
            progressStore.noteSolution(of: shown, openedBy: command)
        }
    }

    private static func command(for attempt: Attempt, in shown: ChapterState) -> String {
        ClusterRun.command(shown.lesson.arguments(for: attempt, at: shown.chapter))
    }
}
