package import Engine
import Formats
import Search
import Text

/// The claims of a chapter, checked with consecutive seeds from the chapter's own seed on.
package struct SeedSensitivity: Sendable {
    /// A statement of the chapter that a run confirms or refutes, or a number in its text.
    package struct Claim: Sendable {
        package enum Kind: String, Sendable {
            /// The chapter can be run. It is listed only if that fails with some seed.
            case run
            case check
            /// The marked answer is right, and no other answer is.
            case answer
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
        /// True if the text limits the claim to the run on the screen.
        package let isLimitedToShownRun: Bool
    }

    /// The percentage of the seeds with which a claim must hold, unless it is qualified.
    package static let requiredPercentage = 95

    /// The words by which a text speaks only of the runs on the screen.
    private static let qualifiers = ["in this run", "in these runs"]

    package let seedCount: Int
    /// The claims in the order of their lines.
    package let claims: [Claim]

    /// A claim, and the function that judges it in the result for one seed.
    private typealias Probe = (
        claim: Claim, judge: @Sendable (ChapterResult) -> (holds: Bool, readings: Readings)
    )

    /// Runs `chapter` with `seedCount` seeds, on all cores.
    package init(_ chapter: Chapter, ownSeedResult own: ChapterResult, seedCount: Int) {
        let probes = Self.probes(of: chapter, own: own)
        let results = Array(0..<seedCount).concurrentMap(chunkSize: 1) { offset in
            Result { () throws(LessonError) in
                try ChapterResult(chapter.shiftingSeed(by: UInt64(offset)))
            }
        }
        var claims = probes.map(\.claim)
        var errors: [LessonError] = []
        for result in results {
            switch result {
            case .failure(let error): errors.append(error)
            case .success(let result):
                for (index, probe) in probes.enumerated() {
                    let (holds, readings) = probe.judge(result)
                    claims[index].record(holds, probe.claim.quantity.flatMap { readings[$0] })
                }
            }
        }
        if let error = errors.first {
            let claim = Claim(
                kind: .run, line: error.line, text: error.message,
                passingSeedCount: seedCount - errors.count, quantity: nil,
                isLimitedToShownRun: Self.qualifies(chapter.texts))
            claims.insert(claim, at: 0)
        }
        (self.seedCount, self.claims) = (seedCount, claims.sorted { $0.line < $1.line })
    }

    /// Returns true if `claim` holds with too few seeds to stand without a qualifier.
    package func dependsOnSeed(_ claim: Claim) -> Bool {
        claim.kind != .number && claim.passingSeedCount * 100 < seedCount * Self.requiredPercentage
    }

    /// The claims that depend on the seed, and whose text does not say so.
    package var mistakes: [LessonError] {
        claims.filter { dependsOnSeed($0) && !$0.isLimitedToShownRun }.map { claim in
            let (subject, advice) =
                switch claim.kind {
                case .run: ("the chapter runs", "'in this run' in a text")
                case .answer: ("the marked answer holds", "'in this run' in the question")
                case .solution: ("the solution meets the goal", "'in these runs' in a text")
                case .check, .number: ("'\(claim.text)' holds", "'in this run' in a text")
                }
            return LessonError(
                line: claim.line,
                "\(subject) with \(claim.passingSeedCount) of \(seedCount.withNoun("seed")): make that "
                    + "\(Self.requiredPercentage) %, or write \(advice)")
        }
    }

    private static func probes(of chapter: Chapter, own: ChapterResult) -> [Probe] {
        let isQualified = qualifies(chapter.texts)
        var probes: [Probe] = chapter.checks.map { check in
            let claim = Claim(
                kind: .check, line: check.lineNumber, text: check.statement,
                quantity: check.quantity,
                isLimitedToShownRun: isQualified)
            return (claim, { (check.holds(in: $0.readings), $0.readings) })
        }
        if let question = chapter.question, let answer = question.correctChoiceIndex {
            let choice = question.choices[answer]
            // A learner must know it before choosing.
            let claim = Claim(
                kind: .answer, line: choice.text.line,
                text: choice.text.singleLineText(own.readings),
                quantity: choice.conditions.first?.quantity,
                isLimitedToShownRun: qualifies([question.text, choice.text]))
            probes.append(
                (claim, { (question.shownChoices(in: $0.readings) == [answer], $0.readings) }))
        }
        if let puzzle = chapter.puzzle, let solution = puzzle.solution {
            let claim = Claim(
                kind: .solution, line: puzzle.solutionLine, text: solution.clipped.terminalEscaped,
                quantity: puzzle.score?.quantity, isLimitedToShownRun: isQualified)
            probes.append(
                (claim, { ($0.solutionGrade?.isSolved == true, $0.scoreReadings(of: puzzle)) }))
        }
        for text in chapter.texts {
            var known = Set<Quantity>()
            for quantity in text.quantities where known.insert(quantity).inserted {
                let claim = Claim(
                    kind: .number, line: text.line, text: "{\(quantity.text)}", quantity: quantity,
                    isLimitedToShownRun: false)
                let isOfSample = text.line == chapter.explanation.line
                let judge = { @Sendable (result: ChapterResult) -> (Bool, Readings) in
                    let readings =
                        (isOfSample ? result.solutionGrade?.readings : nil) ?? result.readings
                    return (readings[quantity] != nil, readings)
                }
                probes.append((claim, judge))
            }
        }
        return probes
    }

    private static func qualifies(_ texts: [Prose]) -> Bool {
        texts.contains { text in
            let words = text.singleLineText([:]).lowercased()
            return qualifiers.contains { words.contains($0) }
        }
    }
}

extension SeedSensitivity.Claim {
    fileprivate mutating func record(_ holds: Bool, _ value: Double?) {
        if holds { passingSeedCount += 1 }
        guard let value, !value.isNaN else { return }
        valueRange =
            min(
                value, valueRange?.lowerBound ?? value)...max(
                value, valueRange?.upperBound ?? value)
    }
}

extension Chapter {
    /// Returns the chapter with `offset` added to all seeds. A puzzle has only that one seed.
    fileprivate func shiftingSeed(by offset: UInt64) -> Chapter {
        var chapter = self
        for index in scenes.indices { chapter.scenes[index].scenario.seed &+= offset }
        chapter.puzzle?.initialScene.scenario.seed &+= offset
        chapter.puzzle?.seedCount = 1
        return chapter
    }
}

extension Chapter.Question {
    /// Returns the indices of the choices whose conditions hold.
    fileprivate func shownChoices(in readings: Readings) -> [Int] {
        choices.indices.filter { index in
            let conditions = choices[index].conditions
            return !conditions.isEmpty && conditions.allSatisfy { $0.holds(in: readings) }
        }
    }
}

extension ChapterResult {
    /// Returns the score of the sample solution as a reading.
    fileprivate func scoreReadings(of puzzle: Puzzle) -> Readings {
        guard let quantity = puzzle.score?.quantity, let score = solutionGrade?.score else {
            return [:]
        }
        return [quantity: score]
    }
}

extension Condition {
    /// The condition without the values of a run: `max = 800 ms`.
    fileprivate var statement: String {
        // Beside a number that is nearly the same, the limit has all its digits.
        let number = limit(in: [:]).map { quantity.metric.text(of: $0, distinctFrom: $0 + 1e-8) }
        return "\(quantity.text) \(relation.rawValue) \(number ?? quantities.last?.text ?? "")"
    }
}
