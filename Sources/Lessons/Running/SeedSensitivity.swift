package import Engine
import Formats
import Search
import Text

/// The claims of a chapter, checked with consecutive seeds from the chapter's own seed on.
///
/// A claim such as `check: unreached = 3` may hold only by the luck of one seed. It is a mistake if
/// it holds with fewer than 95 % of the seeds, unless the text has a *qualifier* such as "in this
/// run".
package struct SeedSensitivity: Sendable {
    /// A statement of the chapter that a run confirms or refutes, or a number in its text.
    package struct Claim: Sendable {
        package enum Kind: String, Sendable {
            /// The chapter can be run. It is listed only if that fails with some seed.
            case run
            /// The condition of a `check:` line holds.
            case check
            /// The answer that the author has marked in a question is right, and no other is.
            case answer
            /// The author's sample solution of a puzzle meets the goal.
            case solution
            /// A placeholder. It shows the value of the run on the screen, so it is never wrong.
            case number
        }

        package let kind: Kind
        package let line: Int
        package let text: String
        /// The number of seeds with which the claim holds, or the number has a value.
        package fileprivate(set) var passingSeedCount = 0
        /// The quantity that the claim is about, and its values with all seeds.
        package let quantity: Quantity?
        package fileprivate(set) var valueRange: ClosedRange<Double>?
        /// True if the text has a qualifier, which limits the claim to the run on the screen.
        package let isLimitedToShownRun: Bool
    }

    private static let qualifiers = ["in this run", "in these runs"]

    package let seedCount: Int
    /// The claims in the order of their lines.
    package let claims: [Claim]

    /// Runs `chapter` with `seedCount` seeds, on all cores. `ownSeedResult` is the result that the
    /// learner sees. It only supplies the numbers for quoting an answer.
    package init(_ chapter: Chapter, ownSeedResult: ChapterResult, seedCount: Int) {
        let outcomes = Array(0..<seedCount).concurrentMap(chunkSize: 1) { offset in
            Result { () throws(LessonError) in
                try ChapterResult(chapter.shiftingSeed(by: UInt64(offset)))
            }
        }

        var results: [ChapterResult] = []
        var errors: [LessonError] = []
        for outcome in outcomes {
            switch outcome {
            case .success(let result): results.append(result)
            case .failure(let error): errors.append(error)
            }
        }

        var claims: [Claim] = []
        if let error = errors.first {
            let claim = Claim(
                kind: .run, line: error.line, text: error.message, passingSeedCount: results.count,
                quantity: nil, isLimitedToShownRun: Self.hasQualifier(chapter.texts))
            claims.append(claim)
        }
        claims += Self.checkClaims(of: chapter, in: results)
        if let claim = Self.answerClaim(of: chapter, in: results, shownResult: ownSeedResult) {
            claims.append(claim)
        }
        if let claim = Self.solutionClaim(of: chapter, in: results) { claims.append(claim) }
        claims += Self.numberClaims(of: chapter, in: results)

        self.seedCount = seedCount
        self.claims = claims.sorted { $0.line < $1.line }
    }

    /// Returns true if `claim` holds with too few seeds to stand without a qualifier.
    package func dependsOnSeed(_ claim: Claim) -> Bool {
        claim.kind != .number && !RunTally(claim.passingSeedCount, of: seedCount).isEnough
    }

    /// The claims that depend on the seed, and whose text does not say so:
    ///
    ///     'unreached = 3' holds with 4 of 20 seeds: make that 95 %, or write 'in this run' in
    ///     a text
    package var mistakes: [LessonError] {
        claims.filter { dependsOnSeed($0) && !$0.isLimitedToShownRun }.map { claim in
            let subject =
                switch claim.kind {
                case .run: "the chapter runs"
                case .answer: "the marked answer holds"
                case .solution: "the solution meets the goal"
                case .check, .number: "'\(claim.text)' holds"
                }
            let advice =
                switch claim.kind {
                case .answer: "'in this run' in the question"
                case .solution: "'in these runs' in a text"
                case .run, .check, .number: "'in this run' in a text"
                }
            let seeds = "\(claim.passingSeedCount) of \(seedCount.withNoun("seed"))"
            let enough = "\(RunTally.requiredPercentage) %"
            return LessonError(
                line: claim.line,
                "\(subject) with \(seeds): make that \(enough), or write \(advice)"
            )
        }
    }
}

// MARK: - Judging each kind of claim in the results of all seeds

extension SeedSensitivity {
    private static func checkClaims(of chapter: Chapter, in results: [ChapterResult]) -> [Claim] {
        let isQualified = hasQualifier(chapter.texts)
        return chapter.checks.map { check in
            var claim = Claim(
                kind: .check, line: check.lineNumber, text: check.statement,
                quantity: check.quantity, isLimitedToShownRun: isQualified)
            for readings in results.map(\.readings) {
                claim.record(holds: check.holds(in: readings), value: readings[check.quantity])
            }
            return claim
        }
    }

    /// Returns nil if the chapter has no question with a marked answer. `shownResult` fills the
    /// placeholders in the text of the answer.
    private static func answerClaim(
        of chapter: Chapter, in results: [ChapterResult], shownResult: ChapterResult
    ) -> Claim? {
        guard let question = chapter.question, let answerIndex = question.correctChoiceIndex else {
            return nil
        }
        let answer = question.choices[answerIndex]
        let quantity = answer.conditions.first?.quantity

        // The qualifier counts only in the question or in the marked answer.
        var claim = Claim(
            kind: .answer, line: answer.text.line,
            text: answer.text.singleLineText(shownResult.readings), quantity: quantity,
            isLimitedToShownRun: hasQualifier([question.text, answer.text]))
        for readings in results.map(\.readings) {
            let isOnlyRightAnswer = question.matchingChoiceIndices(in: readings) == [answerIndex]
            claim.record(holds: isOnlyRightAnswer, value: quantity.flatMap { readings[$0] })
        }
        return claim
    }

    /// Returns nil if the chapter has no puzzle with a sample solution.
    private static func solutionClaim(of chapter: Chapter, in results: [ChapterResult]) -> Claim? {
        guard let puzzle = chapter.puzzle, let solution = puzzle.solution else { return nil }

        var claim = Claim(
            kind: .solution, line: puzzle.solutionLine, text: solution.clipped.terminalEscaped,
            quantity: puzzle.score?.quantity, isLimitedToShownRun: hasQualifier(chapter.texts))
        for grade in results.compactMap(\.solutionGrade) {
            claim.record(holds: grade.isSolved, value: grade.score)
        }
        return claim
    }

    /// Returns a claim for each distinct placeholder of each text.
    private static func numberClaims(of chapter: Chapter, in results: [ChapterResult]) -> [Claim] {
        var claims: [Claim] = []
        for text in chapter.texts {
            // A puzzle's explanation describes the sample solution.
            let isExplanation = text.line == chapter.explanation.line
            let readingsBySeed = results.map { result in
                if isExplanation, let solution = result.solutionGrade { return solution.readings }
                return result.readings
            }

            var seen = Set<Quantity>()
            for quantity in text.quantities where seen.insert(quantity).inserted {
                var claim = Claim(
                    kind: .number, line: text.line, text: "{\(quantity.text)}", quantity: quantity,
                    isLimitedToShownRun: false)
                for readings in readingsBySeed {
                    claim.record(holds: readings[quantity] != nil, value: readings[quantity])
                }
                claims.append(claim)
            }
        }
        return claims
    }

    private static func hasQualifier(_ texts: [Prose]) -> Bool {
        texts.contains { text in
            // The placeholders' values do not matter here.
            let words = text.singleLineText([:]).lowercased()
            return qualifiers.contains { words.contains($0) }
        }
    }
}

extension SeedSensitivity.Claim {
    fileprivate mutating func record(holds: Bool, value: Double?) {
        if holds { passingSeedCount += 1 }

        guard let value, !value.isNaN else { return }
        let range = valueRange ?? (value...value)
        valueRange = min(value, range.lowerBound)...max(value, range.upperBound)
    }
}

extension Chapter {
    /// Returns the chapter with `offset` added to all seeds. A puzzle that demands several seeds is
    /// reduced to its first, so that each result is that of a single seed.
    fileprivate func shiftingSeed(by offset: UInt64) -> Chapter {
        var chapter = self
        for index in scenes.indices { chapter.scenes[index].scenario.seed &+= offset }
        chapter.puzzle?.initialScene.scenario.seed &+= offset
        chapter.puzzle?.seedCount = 1
        return chapter
    }
}

extension Condition {
    /// The condition without the values of a run: `max = 800 ms`.
    fileprivate var statement: String {
        let boundText =
            switch bound {
            case .quantity(let other): other.text
            // Print the limit with extra digits. `text` adds them if they are needed to tell two
            // numbers apart, so it is given an almost equal second number.
            case .number(let limit): quantity.metric.text(of: limit, distinctFrom: limit + 1e-8)
            }
        return "\(quantity.text) \(relation.rawValue) \(boundText)"
    }
}
