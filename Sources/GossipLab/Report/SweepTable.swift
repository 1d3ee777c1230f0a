import Engine
import Formats
import Text

/// The table of a sweep, with a row for each combination of options, and as many columns as fit.
///
///                                 stable    stable      true  within  within
///       topology       msgs/op   p50, ms   max, ms   max, ms      3d      3e
///       grid      28.97 ± 2.39  445 ± 32  800 ± 32   807 ± 7     0/2     0/2
///     * tree4     12.41 ± 1.02  357 ± 51  502 ± 13  512 ± 17     2/2     2/2
///
///     * on the Pareto front: nothing else is both cheaper and faster
///     means over seeds, with 95 % confidence intervals
///
/// This type chooses the rows, lays them out, and writes the notes; `SweepColumns` fills the cells.
/// `CombinationNames` divides the rows into series.
struct SweepTable {
    /// The maximum number of rows. A longer table shows only the Pareto front, or its first rows if
    /// there is no front.
    private static let maxRows = 60
    /// The blanks before each column. Before the first, they are the room for the mark `*`.
    private static let gap = "  "

    private let report: SweepReport
    private let names: CombinationNames
    private let evaluation: GoalEvaluation
    private let isUTF8: Bool
    /// The indices of the combinations on a Pareto front; empty if there is no front.
    private let front: Set<Int>

    init(
        _ report: SweepReport, _ names: CombinationNames, _ evaluation: GoalEvaluation,
        isUTF8: Bool
    ) {
        self.report = report
        self.names = names
        self.evaluation = evaluation
        self.isUTF8 = isUTF8

        let mayHaveFront = report.chosenAxes != nil || Self.hasStandardFront(report, names)
        front = mayHaveFront ? Set(report.paretoFronts(names).joined()) : []
    }

    /// Two kinds of sweeps have no front on the standard axes: a sweep over the node count, whose
    /// sizes do not compete, and a sweep whose runs end at convergence, which has no trade-off.
    private static func hasStandardFront(_ report: SweepReport, _ names: CombinationNames) -> Bool {
        report.chosenAxes == nil && !names.isNodeCountSweep && !report.endsAtConvergence
    }

    /// Returns the table and its notes. The table's lines have at most `width` characters, unless
    /// the columns that are never left out need more.
    func lines(columns width: Int) -> [String] {
        let indices = shownIndices
        let rows = indices.map { report.combinations[$0] }
        let columns = columns(for: rows, fitting: width)
        let rowsBeforeBlankLines = rowsBeforeBlankLines(among: rows)

        var lines = [
            line(columns.map(\.upperHeading), in: columns),
            line(columns.map(\.lowerHeading), in: columns),
        ]
        for (row, index) in indices.enumerated() {
            let cells = columns.map { $0.cells[row] }
            lines.append(line(cells, in: columns, isOnFront: front.contains(index)))
            if rowsBeforeBlankLines.contains(row) { lines.append("") }
        }

        lines.append("")
        return lines + notes
    }

    // MARK: Layout

    private var isShortened: Bool { report.combinations.count > Self.maxRows }

    /// The indices of the combinations that get a row, from top to bottom.
    private var shownIndices: [Int] {
        let showsOnlyFront = isShortened && !front.isEmpty
        let candidates = showsOnlyFront ? front.sorted() : Array(report.combinations.indices)
        let indices = Array(candidates.prefix(Self.maxRows))

        guard report.chosenAxes != nil else { return indices }
        let series = indices.grouped { names.seriesName(of: report.combinations[$0]) }
        return series.flatMap(\.elements)
    }

    /// Returns the positions in `rows` after which another series begins; none if the table is
    /// shortened, or if the rows of some series are not together.
    private func rowsBeforeBlankLines(among rows: [SweepReport.Combination]) -> [Int] {
        let hasSeries = names.optionAlongChartLines != nil
        guard hasSeries, !isShortened else { return [] }

        let seriesNames = rows.map { names.seriesName(of: $0) }
        let boundaries = rows.indices.dropLast().filter { seriesNames[$0] != seriesNames[$0 + 1] }
        let isEachSeriesTogether = boundaries.count + 1 == Set(seriesNames).count
        return isEachSeriesTogether ? boundaries : []
    }

    private func columns(for rows: [SweepReport.Combination], fitting width: Int) -> [SweepColumn] {
        var columns = SweepColumns(rows: rows, of: report, names, evaluation, isUTF8: isUTF8).all
        var tableWidth = columns.reduce(0) { $0 + Self.gap.count + $1.width }
        while tableWidth > width, let index = columns.lastIndex(where: \.isOptional) {
            let removed = columns.remove(at: index)
            tableWidth -= Self.gap.count + removed.width
        }
        return columns
    }

    private func line(
        _ cells: [String], in columns: [SweepColumn], isOnFront: Bool = false
    ) -> String {
        let alignedCells = cells.enumerated().map { index, cell in
            let width = columns[index].width
            let isOption = index < names.shownOptions.count
            return isOption ? cell.padded(to: width) : cell.rightAligned(to: width)
        }
        let mark = isOnFront ? "* " : Self.gap
        return (mark + alignedCells.joined(separator: Self.gap)).trimmingTrailingBlanks
    }

    // MARK: Notes

    private var notes: [String] {
        var notes: [String] = []
        if let frontNote { notes.append(frontNote) }
        if let reason = reasonForPartialMeans {
            notes.append("(1) mean over this many runs: the others \(reason)")
        }
        notes += challengeNotes
        if !evaluation.goals.isEmpty { notes.append(GoalText.ruleNote) }

        let intervals = report.hasSeveralSeeds ? ", with 95 % confidence intervals" : ""
        notes.append("means over seeds\(intervals)")
        return notes
    }

    /// The meaning of `*`, and which rows a shortened table has kept; nil if neither applies.
    private var frontNote: String? {
        guard isShortened else {
            return front.isEmpty ? nil : "* on the Pareto front: \(frontDefinition)"
        }

        let total = "\(report.combinations.count) combinations"
        if !front.isEmpty {
            return "* the Pareto front, \(front.count) of \(total): \(frontDefinition)"
        }

        let note = "the first \(Self.maxRows) of \(total)"
        let isNoneValid = !report.combinations.contains(where: \.isValid)
        if Self.hasStandardFront(report, names) && isNoneValid {
            return "\(note): none is valid in all runs, so there is no front"
        }
        return note
    }

    private var frontDefinition: String {
        let conditions = names.conditionOptions.joined(separator: ", ")
        let subject = conditions.isEmpty ? "nothing else" : "nothing with this \(conditions)"
        let better = report.chosenAxes == nil ? "both cheaper and faster" : "lower on both axes"
        return "\(subject) is \(better)"
    }

    /// The reason why a mean is over only some of its runs, as in the cell `27.0 (1)`; nil if there
    /// is no such mean of the rounds or of the axes.
    private var reasonForPartialMeans: String? {
        // Only a run that has converged has a number of rounds.
        if report.isMeasuredInRounds {
            let hasUnconvergedRuns = report.combinations.contains { combination in
                combination.outcomes.mean(of: .rounds).count < combination.outcomes.count
            }
            return hasUnconvergedRuns ? "did not converge" : nil
        }

        // A time is infinite if the run never got to the event that it measures.
        let axes = report.axes
        let hasPartialMeans = report.combinations.contains { combination in
            let measuredCount = combination.measuredCount(by: axes)
            return measuredCount > 0 && measuredCount < combination.outcomes.count
        }
        guard hasPartialMeans else { return nil }

        let hasInfiniteValues = report.combinations.contains { combination in
            combination.hasInfiniteValue(of: axes.x) || combination.hasInfiniteValue(of: axes.y)
        }
        return hasInfiniteValues ? "never got that far" : "had nothing to measure"
    }

    /// The notes on columns such as `within 3d`, which count the runs that pass a challenge.
    private var challengeNotes: [String] {
        var results: [ChallengeResult] = []
        for combination in report.combinations {
            for challenge in report.challenges where report.takesPart(combination, in: challenge) {
                results.append(combination.result(in: challenge))
            }
        }

        var notes: [String] = []
        // A row may pass although its cell shows `2/3`, because the third run did not count.
        let hasPassWithIgnoredRuns = results.contains { result in
            result.overallVerdict == .passed && result.passedCount < result.verdicts.count
        }
        if hasPassWithIgnoredRuns {
            notes.append("runs without a lasting partition neither pass nor fail")
        }

        let notJudged = results.map(\.overallVerdict).first { !$0.gaps.isEmpty }
        if let notJudged, let reason = notJudged.reasons.first {
            notes.append("? \(notJudged.label): \(reason)")
        }
        return notes
    }
}
