import Drawing
import Engine
import Text

/// A dot plot that compares two topologies. Each dot is an origin, placed by the hops that a flood
/// from there needs to reach the last node. If links differ, the axis shows computed times instead.
///
/// The winning topology comes first. In the loser's row, a star marks an *exception*: an origin
/// from which the loser is faster.
///
/// ```
///      4    5    6    7    8
/// heap ●●●● ●×21
/// grid ★    ●●●● ●×8  ●×8  ●●●●
/// ```
///
/// The dots of a bin may wrap over several lines, up to the `depth` that the caller allows. If they
/// still do not fit, the bin shows their number: `●×21`.
struct OriginPlot {
    /// The origins of one topology that fall into one section of the axis.
    private struct Bin {
        var count = 0
        /// The number of exceptions among them.
        var starCount = 0
    }

    /// The bins of one topology.
    private struct Row {
        let name: StyledText
        let bins: [Bin]
        let style: Style
    }

    /// The columns that a topology's name may take even in a very narrow plot.
    private static let minNameLimit = 5

    let unit: String
    private let axis: Axis
    private let rows: [Row]
    private let marks: (dot: Unicode.Scalar, star: Unicode.Scalar, timesSign: String)

    /// Creates the plot for `columns` cells. The present topology, that of `scenario`, is
    /// highlighted.
    ///
    /// Nil if the topologies cannot be compared origin by origin, as when they have different
    /// nodes or one of them is not connected.
    init?(_ comparison: TopologyComparison, in scenario: Scenario, glyphs: GlyphSet, columns: Int) {
        let winnerAndLoser = comparison.ranking
        let floods = winnerAndLoser.flatMap(\.profile.floods)
        let scale = FloodScale(of: floods, overEqualLinks: scenario.network.hasSingleMeanLatency)
        unit = scale.unit

        let nameLimit = max(Self.minNameLimit, columns / 3)
        let names = winnerAndLoser.map { $0.topology.title.shortened(to: nameLimit) }

        let hasCommonOrigin = comparison.origin != nil
        guard hasCommonOrigin,
            let axis = Axis(
                lengths: floods.map(scale.length), scale: scale,
                originCount: winnerAndLoser.map(\.profile.floods.count).max() ?? 0,
                longestName: names.map(\.displayWidth).max() ?? 0, columns: columns)
        else { return nil }
        self.axis = axis

        let exceptions = Set(
            comparison.floodsWhereLoserIsFaster().map { loserFlood, _ in loserFlood.origin })
        rows = zip(winnerAndLoser, names).map { topology, name in
            let isLoser = topology.topology == comparison.loser.topology
            var bins = [Bin](repeating: Bin(), count: axis.binCount)
            for flood in topology.profile.floods {
                let index = axis.binIndex(of: scale.length(of: flood))
                bins[index].count += 1
                if isLoser && exceptions.contains(flood.origin) { bins[index].starCount += 1 }
            }
            let isPresent = topology.topology == scenario.topology
            return Row(
                name: StyledText(name, isPresent ? .metric : .plain), bins: bins,
                style: isPresent ? .bar : .plain)
        }

        let star: Unicode.Scalar = glyphs == .blocks ? "*" : "★"
        marks = glyphs == .ascii ? ("o", "*", "x") : ("●", star, "×")
    }

    /// The mark of an origin.
    var dot: String { String(marks.dot) }

    /// Returns the star for a legend; nil if the plot has no stars at this `depth`.
    func star(depth: Int) -> StyledText? {
        showsStars(depth: depth) ? .sign(marks.star, .metric) : nil
    }

    /// Returns true if there are exceptions, and all of them can be drawn as stars. A bin that
    /// shrinks to a count has a single mark, and so cannot mix stars and dots. If any bin would
    /// have to, the whole plot goes without stars.
    private func showsStars(depth: Int) -> Bool {
        let starred = rows.flatMap(\.bins).filter { $0.starCount > 0 }
        return !starred.isEmpty
            && starred.allSatisfy { $0.starCount == $0.count || fits($0, depth: depth) }
    }

    /// The number of marks in one line of a bin. A blank separates them from the next bin.
    private var marksPerLine: Int { axis.binColumns - 1 }

    private func fits(_ bin: Bin, depth: Int) -> Bool { bin.count <= depth * marksPerLine }

    /// Returns the axis, and at most `depth` lines for each topology.
    func lines(depth: Int) -> [StyledText] {
        let showsStars = showsStars(depth: depth)
        return [.label(axis.line)]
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
                line = line.padded(to: axis.firstColumn(ofBin: index)) + binLines[level]
            }
            return line
        }
    }

    /// Returns the marks of a bin, stars first, in at most `depth` lines; or else their count.
    private func lines(of bin: Bin, depth: Int, style: Style) -> [StyledText] {
        guard fits(bin, depth: depth) else {
            let mark: StyledText =
                bin.starCount > 0 ? .sign(marks.star, .metric) : .sign(marks.dot, style)
            return [mark + StyledText("\(marks.timesSign)\(bin.count)", style)]
        }

        return stride(from: 0, to: bin.count, by: marksPerLine).map { start in
            let count = min(marksPerLine, bin.count - start)
            let starCount = min(count, max(0, bin.starCount - start))
            return .sign(marks.star, .metric, count: starCount)
                + .sign(marks.dot, style, count: count - starCount)
        }
    }

    // MARK: The axis

    /// The horizontal axis. It divides the lengths of floods (see `FloodScale`) into as many equal
    /// bins as fit side by side.
    ///
    /// If there is room, the axis is *exact*: all floods of a bin have the same length. Otherwise a
    /// bin covers a range, and is labelled with the round number at which that range ends:
    ///
    ///     exact:            4    5    6    7    8
    ///     otherwise:  up to 200  400  600  800
    ///
    /// The columns before the first bin are left for the names of the topologies.
    private struct Axis {
        /// The division of lengths into bins. The last bin ends at `top`, and each earlier bin ends
        /// one `step` lower.
        private struct Binning {
            let top: Int64
            let step: Int64

            /// Returns the number of bins from the bin of `length` to the last bin, inclusive. If
            /// `top` is 800 and `step` is 200, that is 3 for 350: the bins up to 400, 600 and 800.
            func binCount(from length: Int64) -> Int { Int((top - length) / step) + 1 }

            /// Returns the lengths at which the last `count` bins end, ascending.
            func ends(ofLast count: Int) -> [Int64] {
                (0..<count).reversed().map { stepsBelowTop in top - Int64(stepsBelowTop) * step }
            }
        }

        /// The horizontal space, which the names of the topologies and the bins share.
        private struct Space {
            /// The width of the column of names, including the blank after it.
            let nameColumns: Int
            /// The columns for all bins, each with the blank after it.
            let roomForBins: Int

            init(columns: Int, longestName: Int) {
                nameColumns = longestName + 1
                // The blank after the last bin may lie outside the plot, which gains a column.
                roomForBins = columns - nameColumns + 1
            }
        }

        /// The words at the start of an axis that is not exact. They stand above the names.
        private static let upTo = "up to"
        /// The width beyond which a bin does not grow to fill spare room.
        private static let maxStretchedBinColumns = 14

        let binCount: Int
        /// The width of a bin, including the blank after it.
        let binColumns: Int
        /// The axis as text: the label of each bin, above that bin's first column.
        let line: String
        private let nameColumns: Int
        private let binning: Binning

        /// Creates an axis for `lengths` in `columns` cells; nil if there are no lengths.
        /// `originCount` is the largest number of dots that one bin may have to hold.
        init?(lengths: [Int64], scale: FloodScale, originCount: Int, longestName: Int, columns: Int)
        {
            guard let longest = lengths.max(), let shortest = lengths.min() else { return nil }

            // A bin must be wide enough for the top label, and for a count such as `●×21`.
            func minColumnsPerBin(of binning: Binning) -> Int {
                let countColumns = "●×\(originCount)".count
                return max(scale.label(binning.top).displayWidth, countColumns) + 1
            }

            // 1. Try the exact axis.
            var binning = Self.exactBinning(of: lengths, longest: longest)
            var space = Space(columns: columns, longestName: longestName)
            let maxExactBins = space.roomForBins / minColumnsPerBin(of: binning)
            let isExact = binning.binCount(from: shortest) <= maxExactBins

            // 2. If it does not fit, make room for "up to", and take the smallest round step whose
            //    bins fit. The round steps are 1, 2, 5, 10, 20 and so on.
            if !isExact {
                space = Space(
                    columns: columns, longestName: max(longestName, Self.upTo.displayWidth))
                for step in Int64.roundNumbers {
                    let longestRoundedUp = (longest + step - 1) / step * step
                    binning = Binning(top: longestRoundedUp, step: step)
                    let maxBins = max(1, space.roomForBins / minColumnsPerBin(of: binning))
                    if binning.binCount(from: shortest) <= maxBins { break }
                }
            }

            // 3. Stretch the bins over the space, and label them.
            self.binning = binning
            nameColumns = space.nameColumns
            binCount = binning.binCount(from: shortest)
            let stretchedColumns = min(space.roomForBins / binCount, Self.maxStretchedBinColumns)
            binColumns = max(minColumnsPerBin(of: binning), stretchedColumns)

            var line = (isExact ? "" : Self.upTo).padded(to: nameColumns)
            for end in binning.ends(ofLast: binCount) {
                line += scale.label(end).padded(to: binColumns)
            }
            self.line = line.trimmingTrailingBlanks
        }

        /// Returns the bin that holds `length`; the leftmost bin is 0.
        func binIndex(of length: Int64) -> Int { binCount - binning.binCount(from: length) }

        func firstColumn(ofBin index: Int) -> Int { nameColumns + index * binColumns }

        /// Returns the binning with the largest step at which each of the `lengths` ends a bin. For
        /// 400, 600 and 1,000, the step is 200.
        private static func exactBinning(of lengths: [Int64], longest: Int64) -> Binning {
            let distancesFromTop = lengths.map { longest - $0 }
            let step = distancesFromTop.reduce(0, greatestCommonDivisor)
            return Binning(top: longest, step: max(1, step))
        }

        private static func greatestCommonDivisor(_ one: Int64, _ other: Int64) -> Int64 {
            other == 0 ? one : greatestCommonDivisor(other, one % other)
        }
    }
}
