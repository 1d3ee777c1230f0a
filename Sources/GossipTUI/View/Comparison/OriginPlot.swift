import Drawing
import Engine
import Text

/// A dot plot in `ChangeSummaryPane` that compares two topologies from all origins. Each dot is an
/// origin, placed by the hops that a flood from there needs to reach the last node. If links
/// differ, the axis shows computed times instead.
///
/// The winning topology comes first. In the loser's row, a star marks an *exception*: an origin
/// from which the loser is faster.
///
/// ```
///      4    5    6    7    8
/// heap ●●●● ●×21
/// grid ★    ●●●● ●×8  ●×8  ●●●●
/// ```
struct OriginPlot {
    /// The origins whose floods take equally long.
    private struct Bin {
        var count = 0
        var starCount = 0
    }

    /// The bins of one topology.
    private struct Row {
        let name: StyledText
        let bins: [Bin]
        /// The style of the dots.
        let style: Style
    }

    /// The division of flood lengths into bins. The last bin ends at `top`, and each earlier bin
    /// ends one `step` lower.
    private struct Binning {
        let top: Int64
        let step: Int64

        /// Returns the number of whole steps from `length` up to `top`.
        func stepsBelowTop(_ length: Int64) -> Int { Int((top - length) / step) }
    }

    /// The unit of the axis.
    let unit: String
    /// The labels of the bins, ascending: each is the longest time of its bin.
    private let labels: [String]
    /// True if all times of a bin are equal.
    private let isExact: Bool
    private let rows: [Row]
    private let nameColumns: Int
    private let binColumns: Int
    private let marks: (dot: Unicode.Scalar, star: Unicode.Scalar, times: String)

    /// Creates the plot for `columns` cells; nil if a topology has no floods. The topology of
    /// `scenario` is highlighted.
    init?(_ comparison: TopologyComparison, in scenario: Scenario, glyphs: GlyphSet, columns: Int) {
        let floods = comparison.ranking.flatMap(\.profile.floods)
        let scale = FloodScale(of: floods, overEqualLinks: scenario.network.hasEqualLinks)
        let lengths = floods.map(scale.length)
        guard comparison.origin != nil, let longest = lengths.max(), let shortest = lengths.min()
        else { return nil }
        unit = scale.unit

        let names = comparison.ranking.map { $0.overlay.title.shortened(to: max(5, columns / 3)) }
        let longestName = names.map(\.columns).max() ?? 0

        // A bin must be wide enough for its label, and for a count such as `●×21`.
        let originCount = comparison.ranking.map(\.profile.floods.count).max() ?? 0
        func minBinColumns(top: Int64) -> Int {
            max(scale.number(top).columns, "\(originCount)".columns + 2) + 1
        }

        // With this step, every length is the end of a bin. The plot is exact if those bins fit.
        let exactStep = max(1, lengths.reduce(0) { Self.greatestCommonDivisor($0, longest - $1) })
        var binning = Binning(top: longest, step: exactStep)
        let maxExactBins = (columns - longestName) / minBinColumns(top: longest)
        isExact = binning.stepsBelowTop(shortest) < maxExactBins
        nameColumns = max(longestName, isExact ? 0 : Self.upTo.columns) + 1
        let room = columns - nameColumns + 1

        // Otherwise, take the smallest round step whose bins fit. They end at round numbers.
        if !isExact {
            for step in Int64.roundNumbers {
                binning = Binning(top: (longest + step - 1) / step * step, step: step)
                let maxBins = max(1, room / minBinColumns(top: binning.top))
                if binning.stepsBelowTop(shortest) < maxBins { break }
            }
        }
        let binCount = binning.stepsBelowTop(shortest) + 1
        binColumns = max(minBinColumns(top: binning.top), min(room / binCount, 14))
        labels = (0..<binCount).reversed().map {
            scale.number(binning.top - Int64($0) * binning.step)
        }

        // Sort the origins of each topology into the bins.
        let exceptions = Set(comparison.exceptions().map(\.own.origin))
        rows = zip(comparison.ranking, names).map { topology, name in
            let isLoser = topology.overlay == comparison.loser.overlay
            var bins = [Bin](repeating: Bin(), count: binCount)
            for flood in topology.profile.floods {
                let index = binCount - 1 - binning.stepsBelowTop(scale.length(of: flood))
                bins[index].count += 1
                if isLoser && exceptions.contains(flood.origin) { bins[index].starCount += 1 }
            }
            let isPresent = topology.overlay == scenario.overlay
            return Row(
                name: StyledText(name, isPresent ? .metric : .plain), bins: bins,
                style: isPresent ? .bar : .plain)
        }

        let star: Unicode.Scalar = glyphs == .blocks ? "*" : "★"
        marks = glyphs == .ascii ? ("o", "*", "x") : ("●", star, "×")
    }

    /// The start of an axis whose bins cover several lengths.
    private static let upTo = "up to"

    private static func greatestCommonDivisor(_ one: Int64, _ other: Int64) -> Int64 {
        other == 0 ? one : greatestCommonDivisor(other, one % other)
    }

    /// The mark of an origin.
    var dot: String { String(marks.dot) }

    /// Returns the star for a legend; nil if there is no exception, or if a plot with `depth` lines
    /// per topology cannot show all of them. A bin that shrinks to a count has a single mark, and
    /// so cannot mix stars and dots.
    func star(depth: Int) -> StyledText? {
        let bins = rows.flatMap(\.bins).filter { $0.starCount > 0 }
        let isShown = bins.allSatisfy { $0.starCount == $0.count || fits($0, depth: depth) }
        return isShown && !bins.isEmpty ? .sign(marks.star, .metric) : nil
    }

    /// Returns true if `depth` lines have room for every dot of `bin`.
    private func fits(_ bin: Bin, depth: Int) -> Bool { bin.count <= depth * (binColumns - 1) }

    /// Returns the axis and at most `depth` lines for each topology. A bin whose dots do not fit
    /// shows their number.
    func lines(depth: Int) -> [StyledText] {
        let start = (isExact ? "" : Self.upTo).padded(to: nameColumns)
        let axis = start + labels.map { $0.padded(to: binColumns) }.joined()
        let showsStars = star(depth: depth) != nil
        return [.label(axis.trimmingTrailingBlanks)]
            + rows.flatMap { lines(of: $0, depth: depth, showsStars: showsStars) }
    }

    /// Returns the lines of a topology: its name, and its bins side by side.
    private func lines(of row: Row, depth: Int, showsStars: Bool) -> [StyledText] {
        let linesOfBins = row.bins.map { bin in
            let shown = Bin(count: bin.count, starCount: showsStars ? bin.starCount : 0)
            return lines(of: shown, depth: depth, style: row.style)
        }
        let height = linesOfBins.map(\.count).max() ?? 0
        return (0..<height).map { level in
            var line = level == 0 ? row.name : .empty
            for (index, binLines) in linesOfBins.enumerated() where level < binLines.count {
                line = line.padded(to: nameColumns + index * binColumns) + binLines[level]
            }
            return line
        }
    }

    /// Returns the marks of a bin, stars first, in at most `depth` lines; or else their count.
    private func lines(of bin: Bin, depth: Int, style: Style) -> [StyledText] {
        guard fits(bin, depth: depth) else {
            let mark: StyledText =
                bin.starCount > 0 ? .sign(marks.star, .metric) : .sign(marks.dot, style)
            return [mark + StyledText("\(marks.times)\(bin.count)", style)]
        }

        let width = binColumns - 1
        return stride(from: 0, to: bin.count, by: width).map { start in
            let count = min(width, bin.count - start)
            let starCount = min(count, max(0, bin.starCount - start))
            return .sign(marks.star, .metric, count: starCount)
                + .sign(marks.dot, style, count: count - starCount)
        }
    }
}
