import Engine
import Files
import Formats
import Lessons
import Text

/// The table of `gossip-lab lesson --runs`: a row for each claim of a lesson.
struct SeedSensitivityTable {
    let lesson: Lesson
    let seedCount: Int
    let isCSV: Bool

    private static let header = "chapter,line,kind,claim,holds,seeds,measure,min,max,result"

    /// Runs the chapters and prints their rows, one chapter after the other. Returns the mistakes:
    /// those of the usual check, and the claims that depend on the seed without saying so.
    func runAndPrint() throws -> [LessonError] {
        try StandardOutput.writeLine(
            isCSV ? Self.header : "\(lesson.title), with \(seedCount.withNoun("seed"))")
        var mistakes: [LessonError] = []
        for (index, chapter) in lesson.chapters.enumerated() {
            let own: ChapterResult
            do {
                own = try ChapterResult(chapter)
            } catch {
                mistakes.append(error)
                continue
            }
            let sensitivity = SeedSensitivity(chapter, ownSeedResult: own, seedCount: seedCount)
            mistakes += (chapter.mistakes(in: own) + sensitivity.mistakes).sorted {
                $0.line < $1.line
            }
            let heading = "\("\(index + 1)".rightAligned(to: 3))  \(chapter.name)"
            let lines =
                isCSV
                ? sensitivity.claims.map { row(of: $0, in: chapter, sensitivity) }
                : [heading] + sensitivity.claims.map { line(of: $0, in: sensitivity) }
            for line in lines {
                try isCSV ? StandardOutput.writeRawLine(line) : StandardOutput.writeLine(line)
            }
        }
        if mistakes.isEmpty, !isCSV {
            try StandardOutput.writeLine(
                "Every claim holds with at least \(SeedSensitivity.requiredPercentage) % of the "
                    + "seeds, or its text says \"in this run\".")
        }
        return mistakes
    }

    /// Returns a line such as ` 59 of 100  answer: about 25 (unreached: 13 to 39)  DEPENDS …`.
    private func line(of claim: SeedSensitivity.Claim, in sensitivity: SeedSensitivity) -> String {
        let share = "\(claim.passingSeedCount) of \(seedCount)"
        let start = (claim.kind == .number ? "" : share)
            .rightAligned(to: "     \(seedCount) of \(seedCount)".count)
        let ends = [claim.valueRange?.lowerBound, claim.valueRange?.upperBound]
        let (low, high) = (
            claim.quantity?.metric.text(of: ends[0], distinctFrom: ends[1]) ?? "",
            claim.quantity?.metric.text(of: ends[1], distinctFrom: ends[0]) ?? ""
        )
        guard claim.kind != .number else {
            let gaps =
                claim.passingSeedCount < seedCount ? "; it has a value with \(share) seeds" : ""
            return "\(start)  \(claim.text): "
                + (low == high ? "always \(low)" : "\(low) to \(high)") + gaps
        }
        let values = low == high ? "" : " (\(claim.quantity?.text ?? ""): \(low) to \(high))"
        let remark =
            !sensitivity.dependsOnSeed(claim)
            ? "" : claim.isLimitedToShownRun ? "  \"in this run\"" : "  DEPENDS ON THE SEED"
        return "\(start)  \(claim.kind.rawValue): \(claim.text.terminalEscaped)\(values)\(remark)"
    }

    /// Returns a row of CSV. Times are in milliseconds, and shares from 0 to 1.
    private func row(
        of claim: SeedSensitivity.Claim, in chapter: Chapter, _ sensitivity: SeedSensitivity
    ) -> String {
        let result =
            !sensitivity.dependsOnSeed(claim)
            ? "ok" : claim.isLimitedToShownRun ? "in this run" : "depends on the seed"
        let cells: [String] = [
            chapter.name, "\(claim.line)", claim.kind.rawValue, claim.text,
            "\(claim.passingSeedCount)",
            "\(seedCount)", claim.quantity?.text ?? "",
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
