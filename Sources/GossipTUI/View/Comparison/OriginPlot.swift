import Drawing
import Engine
import Text

/// A dot plot of the hops to the last node in two topologies, with a dot for each origin. A star
/// is an origin from which the loser is faster. If links differ, it shows computed times.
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

    /// The unit of the axis.
    let unit: String
    /// The labels of the bins, ascending: each is the longest time of its bin.
    private let labels: [String]
    /// True if all times of a bin are equal.
    private let isExact: Bool
    private let rows: [(name: StyledText, bins: [Bin], style: Style)]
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
        self.unit = scale.unit

        let names = comparison.ranking.map { $0.overlay.title.shortened(to: max(5, columns / 3)) }
        let most = comparison.ranking.map(\.profile.floods.count).max() ?? 0
        let widest = names.map(\.columns).max() ?? 0
        let unit = max(1, lengths.reduce(0) { Self.divisor($0, longest - $1) })
        let width = { (top: Int64) in max(scale.number(top).columns, "\(most)".columns + 2) + 1 }
        isExact = (longest - shortest) / unit < (columns - widest) / width(longest)
        nameColumns = max(widest, isExact ? 0 : Self.upTo.columns) + 1
        let room = columns - nameColumns + 1

        // Bins that cover several times end at round numbers.
        var step = unit
        var top = longest
        for round in Int64.roundNumbers where !isExact {
            step = round
            top = (longest + round - 1) / round * round
            if (top - shortest) / step < max(1, room / width(top)) { break }
        }
        let count = Int((top - shortest) / step) + 1
        binColumns = max(width(top), min(room / count, 14))
        labels = (0..<count).reversed().map { scale.number(top - Int64($0) * step) }

        let stars = Set(comparison.exceptions().map(\.own.origin))
        rows = zip(comparison.ranking, names).map { side, name in
            var bins = [Bin](repeating: Bin(), count: count)
            for flood in side.profile.floods {
                let index = count - 1 - Int((top - scale.length(of: flood)) / step)
                bins[index].count += 1
                if side.overlay == comparison.loser.overlay && stars.contains(flood.origin) {
                    bins[index].starCount += 1
                }
            }
            let isPresent = side.overlay == scenario.overlay
            return (StyledText(name, isPresent ? .metric : .plain), bins, isPresent ? .bar : .plain)
        }
        marks = glyphs == .ascii ? ("o", "*", "x") : ("●", glyphs == .blocks ? "*" : "★", "×")
    }

    private static let upTo = "up to"

    /// Returns the greatest common divisor.
    private static func divisor(_ one: Int64, _ other: Int64) -> Int64 {
        other == 0 ? one : divisor(other, one % other)
    }

    /// The mark of an origin.
    var dot: String { String(marks.dot) }

    /// Returns the star if the plot of this `depth` has one for every exception, and otherwise nil.
    func star(depth: Int) -> StyledText? {
        let bins = rows.flatMap(\.bins).filter { $0.starCount > 0 }
        let isShown = bins.allSatisfy { $0.starCount == $0.count || fits($0, depth: depth) }
        return isShown && !bins.isEmpty ? .sign(marks.star, .metric) : nil
    }

    private func fits(_ bin: Bin, depth: Int) -> Bool { bin.count <= depth * (binColumns - 1) }

    /// Returns the axis and at most `depth` lines for each topology. A bin whose dots do not fit
    /// shows their number.
    func lines(depth: Int) -> [StyledText] {
        let start = (isExact ? "" : Self.upTo).padded(to: nameColumns)
        let axis = start + labels.map { $0.padded(to: binColumns) }.joined()
        let hasStars = star(depth: depth) != nil
        return [.label(axis.trimmingTrailingBlanks)]
            + rows.flatMap { name, bins, style in
                let cells = bins.map {
                    lines(
                        of: Bin(count: $0.count, starCount: hasStars ? $0.starCount : 0),
                        depth: depth, style: style)
                }
                return (0..<(cells.map(\.count).max() ?? 0)).map { row in
                    var line = row == 0 ? name : .empty
                    for (index, cell) in cells.enumerated() where row < cell.count {
                        line = line.padded(to: nameColumns + index * binColumns) + cell[row]
                    }
                    return line
                }
            }
    }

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
