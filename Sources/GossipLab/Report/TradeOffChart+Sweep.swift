import Charts
import Engine
import Text

/// The scatter plot of a sweep.
///
/// Each combination is a point, and each series has its own letter. `CombinationNames` supplies the
/// labels, the series and the panels.
extension TradeOffChart {
    // MARK: From a report

    /// Pass `names` to avoid computing them again.
    init(_ report: SweepReport, _ names: CombinationNames? = nil) {
        let names = names ?? CombinationNames(report)
        let hasChosenAxes = report.chosenAxes != nil

        // No series gets the letter x, which marks points whose runs lost values. On chosen axes, a
        // number may follow the letter, as in `a16`; there, i, l and o would look like digits.
        let reservedLetters = hasChosenAxes ? "ilox" : "x"
        let groups = Self.points(of: report, names).grouped(by: \.seriesName)
        let letters = Self.letters(for: groups.map(\.key), without: reservedLetters)
        let series = zip(groups, letters).map { group, letter in
            Series(name: group.key, sign: letter, points: group.elements.map(\.point))
        }

        let numericOption = names.optionAlongChartLines
        self.init(
            series, isChallenge: report.isChallenge, hasLines: numericOption != nil,
            subtitle: Self.subtitle(of: report, names), axes: report.chosenAxes)

        // The legend then says what the labels are: `after a letter: --fanout`.
        if hasChosenAxes, let numericOption { labelOptionName = "--\(numericOption)" }
    }

    private static func points(
        of report: SweepReport, _ names: CombinationNames
    ) -> [(seriesName: String, point: Point)] {
        let axes = report.axes
        let front = Set(report.paretoFronts(names).joined())
        let panelOptions = names.panelOptions(of: report)
        let winners = report.challengeSets.map { set in
            (challengeName: set.name, scenario: report.cheapest(passing: set.challenges)?.scenario)
        }

        var points: [(seriesName: String, point: Point)] = []
        for (index, combination) in report.combinations.enumerated() {
            // The label is the numeric option's value, `50ms`, or else the combination's name.
            let name = names.name(of: combination)
            let optionValue = names.pointLabel(of: combination)
            let label = optionValue.isEmpty ? name : optionValue
            guard var point = Point(combination, on: axes, label: label, name: name) else {
                continue
            }

            if front.contains(index) { point.rank = .front }
            for winner in winners where winner.scenario == combination.scenario {
                point.bestForChallenges.append(winner.challengeName)
            }
            point.panel = names.text(of: combination, for: panelOptions)
            points.append((names.seriesName(of: combination, without: panelOptions), point))
        }
        return points
    }

    /// Returns the common options and the number of seeds: `25 nodes, 100 op/s; means of 20 seeds`.
    private static func subtitle(of report: SweepReport, _ names: CombinationNames) -> String {
        var parts = [names.subtitle]
        if report.hasSeveralSeeds { parts.append("means of \(report.seedCountText) seeds") }
        return parts.filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// Returns a letter for each series: its initial if that is unique and not `reserved`,
    /// otherwise the next free letter. `grid`, `tree2` and `tree4` get g, a and b.
    private static func letters(for names: [String], without reserved: String) -> [Character] {
        let fallback: Character = "o"
        let initials = names.map { name in
            name.lowercased().first { $0.isASCII && $0.isLetter } ?? fallback
        }
        let usableInitials = initials.filter { initial in
            let isUnique = initials.count { $0 == initial } == 1
            return isUnique && !reserved.contains(initial)
        }

        var freeLetters: Substring = "abcdefghijklmnopqrstuvwxyz"
        freeLetters.removeAll { usableInitials.contains($0) || reserved.contains($0) }
        return initials.map { initial in
            if usableInitials.contains(initial) { return initial }
            return freeLetters.popFirst() ?? fallback
        }
    }

    // MARK: As text

    private static let maxTextColumns = 118
    private static let rowsOfSinglePlot = 22
    private static let rowsPerPanel = 12
    private static let legendIndent = 6

    /// The plots are at most `columns` wide.
    func text(columns: Int, isUTF8: Bool) -> String {
        guard !points.isEmpty else { return "no combination has the statistics for a chart" }

        let panels = panels
        let plots = panels.map { panel in
            CellChart(
                panel.chart, columns: min(columns, Self.maxTextColumns),
                rows: panels.count > 1 ? Self.rowsPerPanel : Self.rowsOfSinglePlot,
                isASCII: !isUTF8)
        }

        var lines: [String] = []
        let hasDefaultAxes = axes == nil
        let heading = hasDefaultAxes ? "msgs/op" : yHeading
        for (panel, plot) in zip(panels, plots) {
            lines.append(panel.name.isEmpty ? heading : "\(panel.name): \(heading)")
            for cells in plot.rows {
                let characters = cells.map { $0?.character ?? " " }
                lines.append(String(characters).trimmingTrailingBlanks)
            }
        }

        let width = plots[0].rows[0].count
        lines.append(xTitle.replacing("maximum", with: "max").rightAligned(to: width))
        lines.append("")
        lines += legendLines(for: plots, width: width)
        return lines.joined(separator: "\n")
    }

    /// Returns the legend: `g grid   h heap   t tree4   CAPITAL on the front`.
    private func legendLines(for plots: [CellChart], width: Int) -> [String] {
        let gap = "   "
        let indent = String(repeating: " ", count: Self.legendIndent)
        let legend = legendEntries(for: plots).joined(separator: gap)
        return legend.wrapped(to: width - Self.legendIndent, separator: gap).map { indent + $0 }
    }

    private func legendEntries(for plots: [CellChart]) -> [String] {
        var entries: [String] = []
        for (index, series) in series.enumerated() where !series.name.isEmpty {
            var entry = "\(series.sign) \(series.name)"
            // If other points cover a whole series, say where it is: `push (under B)`.
            let covers = plots.lazy.compactMap { $0.coveringCharacter(ofSeries: index) }
            if let cover = covers.first { entry += " (under \(cover))" }
            entries.append(entry)
        }

        if let labelOptionName {
            let place = appendsLabelsToSigns ? "after" : "beside"
            entries.append("\(place) a letter: \(labelOptionName)")
        }
        if points.contains(where: { $0.rank == .front }) { entries.append("CAPITAL on the front") }
        if points.contains(where: { $0.rank == .incomparable }) {
            entries.append("x values lost or unmeasured")
        }
        if let sign = plots[0].referenceSign {
            entries.append("\(sign) reference: a well-run hub, by true latency")
        }
        return entries
    }
}
