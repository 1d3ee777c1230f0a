import Engine
import Files
import Formats
import Lessons
import Text

/// The table of `gossip-lab lesson --runs`: a row for each claim of a lesson.
///
/// A *claim* is a statement that a run confirms or refutes, such as the answer that the author has
/// marked as right. Its row says with how many seeds it holds, so that the author finds the claims
/// that are true only by chance. Such a claim is allowed if its text says "in this run".
///
/// A placeholder in a text, such as `{unreached}`, is a claim of the kind `.number`.
struct SeedSensitivityTable {
    let lesson: Lesson
    let seedCount: Int
    let isCSV: Bool

    private static let csvHeader = "chapter,line,kind,claim,holds,seeds,measure,min,max,result"

    /// Runs the chapters and prints their rows, one chapter after the other. Returns the mistakes:
    /// those that a check without `--runs` finds too, and the claims that depend on the seed
    /// without saying so.
    func runAndPrint() throws -> [LessonError] {
        try StandardOutput.writeLine(
            isCSV ? Self.csvHeader : "\(lesson.title), with \(seedCount.withNoun("seed"))")

        var mistakes: [LessonError] = []
        for (index, chapter) in lesson.chapters.enumerated() {
            mistakes += try runAndPrint(chapter, number: index + 1)
        }

        if mistakes.isEmpty, !isCSV {
            try StandardOutput.writeLine(
                "Every claim holds with at least \(RunTally.requiredPercentage) % of the "
                    + "seeds, or its text says \"in this run\".")
        }
        return mistakes
    }

    /// Prints the rows of one chapter, and returns its mistakes in the order of their lines. A
    /// chapter that cannot be run has no rows.
    private func runAndPrint(_ chapter: Chapter, number: Int) throws -> [LessonError] {
        let result: ChapterResult
        do {
            result = try ChapterResult(chapter)
        } catch {
            return [error]
        }
        let sensitivity = SeedSensitivity(chapter, ownSeedResult: result, seedCount: seedCount)
        let mistakes = chapter.mistakes(in: result) + sensitivity.mistakes

        if isCSV {
            for claim in sensitivity.claims {
                try StandardOutput.writeRawLine(csvRow(of: claim, in: chapter, sensitivity))
            }
        } else {
            try StandardOutput.writeLine("\(String(number).rightAligned(to: 3))  \(chapter.name)")
            for claim in sensitivity.claims {
                try StandardOutput.writeLine(line(of: claim, in: sensitivity))
            }
        }
        return mistakes.sorted { $0.line < $1.line }
    }

    /// Returns a line such as ` 59 of 100  answer: about 25 (unreached: 13 to 39)  DEPENDS …`.
    private func line(of claim: SeedSensitivity.Claim, in sensitivity: SeedSensitivity) -> String {
        let share = "\(claim.passingSeedCount) of \(seedCount)"
        let shareWidth = "     \(seedCount) of \(seedCount)".count
        let (low, high) = boundTexts(of: claim)

        // A placeholder is never wrong, so its line has no share of seeds in front, but only its
        // values: `{unreached}: 13 to 39` or `{unreached}: always 25`. For a placeholder, a seed
        // passes if the run gives it any value.
        if claim.kind == .number {
            let values = low == high ? "always \(low)" : "\(low) to \(high)"
            let hasGaps = claim.passingSeedCount < seedCount
            let gaps = hasGaps ? "; it has a value with \(share) seeds" : ""
            let indent = String(repeating: " ", count: shareWidth)
            return "\(indent)  \(claim.text): \(values)\(gaps)"
        }

        var line = share.rightAligned(to: shareWidth)
        line += "  \(claim.kind.rawValue): \(claim.text.terminalEscaped)"
        if low != high { line += " (\(claim.quantity?.text ?? ""): \(low) to \(high))" }
        if sensitivity.dependsOnSeed(claim) {
            line += claim.isLimitedToShownRun ? "  \"in this run\"" : "  DEPENDS ON THE SEED"
        }
        return line
    }

    /// Returns the least and the greatest value of the claim's quantity; both are empty if the
    /// claim is about no quantity.
    private func boundTexts(of claim: SeedSensitivity.Claim) -> (low: String, high: String) {
        guard let metric = claim.quantity?.metric else { return ("", "") }
        let low = claim.valueRange?.lowerBound
        let high = claim.valueRange?.upperBound
        return (metric.text(of: low, distinctFrom: high), metric.text(of: high, distinctFrom: low))
    }

    /// Times are in milliseconds, and shares from 0 to 1.
    private func csvRow(
        of claim: SeedSensitivity.Claim, in chapter: Chapter, _ sensitivity: SeedSensitivity
    ) -> String {
        var result = "ok"
        if sensitivity.dependsOnSeed(claim) {
            result = claim.isLimitedToShownRun ? "in this run" : "depends on the seed"
        }
        let cells: [String] = [
            chapter.name, "\(claim.line)", claim.kind.rawValue, claim.text,
            "\(claim.passingSeedCount)", "\(seedCount)", claim.quantity?.text ?? "",
            claim.valueRange?.lowerBound.csvNumber ?? "",
            claim.valueRange?.upperBound.csvNumber ?? "", result,
        ]
        return cells.csvRow
    }
}

extension Double {
    /// The value of a metric in a cell of CSV: at most six decimals, or `inf`.
    var csvNumber: String { isFinite ? ((self * 1e6).rounded() / 1e6).compactText : "inf" }
}
