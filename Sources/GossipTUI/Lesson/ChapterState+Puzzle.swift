import Lessons

/// The state of a chapter that is a *puzzle*, in which the user changes the cluster to meet a goal.
///
/// Each attempt is run and gets a `Grade`. The puzzle comes with a *sample* solution, which has the
/// best known score, and may come with a *proof* that no solution is better.
extension ChapterState {
    /// The rules of the puzzle that is being played; nil if the chapter is no puzzle, or until its
    /// results are there.
    var puzzle: Puzzle? {
        guard attempts != nil else { return nil }
        return lesson.chapters[index].puzzle
    }

    /// True if `←` and `→` select the nodes of a puzzle, rather than move through the lesson.
    ///
    /// A presenter's remote may send only these two keys, and must be able to get past a puzzle.
    /// So they select nodes only once the user has selected with another key, or if there is no
    /// other chapter to move to.
    var selectsWithArrows: Bool {
        guard puzzle != nil else { return false }
        return hasSelectedByKey || lesson.chapters.count == 1
    }

    /// The proof that the best known score is optimal; nil if there is none, or if the user has
    /// refuted it by beating the sample solution.
    var proof: String? {
        guard let puzzle else { return nil }
        let isRefuted = attempts?.best?.beats(result?.solutionGrade, in: puzzle) ?? false
        return isRefuted ? nil : puzzle.proof
    }

    /// The grades that are already known, so that the same moves need not be run again. They
    /// include `result.start`, the grade of the puzzle without any move.
    var knownGrades: [Grade] {
        let grades: [Grade?] = [
            attempts?.current, attempts?.best, result?.untouchedGrade, result?.solutionGrade,
        ]
        return grades.compactMap(\.self) + (attempts?.earlier ?? [])
    }

    /// True if the attempt solves the puzzle with the best known score, or a better one.
    var hasBestScore: Bool {
        guard let puzzle, let grade = attempts?.current, grade.isSolved,
            let sample = result?.solutionGrade
        else { return false }
        return !sample.beats(grade, in: puzzle)
    }
}
