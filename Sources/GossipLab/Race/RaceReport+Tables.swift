import Charts
import Engine
import Formats
import Text

/// The two tables in the text of a race: the options in which the contenders differ, and their
/// metrics.
///
///                           A: grid                      B: heap
///     topology              grid                         heap
///
///     mean of 3 runs              grid      heap     A - B    ± 95 %    A/B  better
///     msgs/op                    20.10     12.87      7.23    ± 0.14   1.56  heap
///     valid runs                     3         3         0                   -
///
/// With more than two contenders, there is only a table of metrics, with the mean of each.
extension RaceReport {
    /// The width of the first column in the tables of two contenders.
    fileprivate static var titleWidth: Int { 22 }

    // MARK: Differences

    var differenceLines: [String] {
        let heading = DifferenceRow(title: "", a: heading(of: .a), b: heading(of: .b))
        return ([heading] + differenceRows).flatMap(\.lines)
    }

    /// Returns `A: grid`, or only `A` if that is the contender's name.
    private func heading(of side: Side) -> String {
        let name = self[side].name
        return name == side.letter ? name : "\(side.letter): \(name)"
    }

    private var differenceRows: [DifferenceRow] {
        var rows: [DifferenceRow] = []
        for (inA, inB) in zip(a.scenario.settingValues, b.scenario.settingValues) {
            guard inA.value != inB.value else { continue }
            let title = Setting.usualName(of: inA.name)
            rows.append(DifferenceRow(title: title, a: inA.value.tableText, b: inB.value.tableText))
        }

        // Two settings have the title `protocol`: the built-in rule and the protocol file. One row
        // with the names that users type replaces them.
        let protocols = DifferenceRow(
            title: "protocol", a: a.scenario.protocolName, b: b.scenario.protocolName)
        if protocols.a != protocols.b {
            let index = rows.firstIndex { $0.title == protocols.title } ?? 0
            rows.removeAll { $0.title == protocols.title }
            rows.insert(protocols, at: index)
        }

        guard rows.isEmpty else { return rows }

        // Contenders with equal settings may have read different versions of a file.
        return [a.scenario, b.scenario].filesWithSeveralVersions.map { file, _ in
            DifferenceRow(title: file.option, a: "the file's contents differ", b: "")
        }
    }

    // MARK: Metrics

    /// The words that say that the numbers are means; nil for a single seed.
    var meansText: String? {
        heats.count > 1 ? "mean of \(heats.count.groupedWithNoun("run"))" : nil
    }

    /// The metrics that get a row. A latency's argument is its quantile, so 1 is the maximum.
    var tableMetrics: [Metric] {
        let recorded = heats.flatMap { [$0.a, $0.b] }.protocolMetrics.filter(Self.isRecorded)

        // Without clients, there are neither operations nor latencies.
        guard a.scenario.hasClients else { return [.messages, .bytes] + recorded }

        var metrics = [Metric.messagesPerOperation, .messagesPerBroadcast, .bytesPerOperation]
        metrics += [0.5, 0.95, 0.99, 1].map { .latency($0) }
        metrics += [.meanDeliveryLatency, .deliveryLatency(0.95), .duplicatesPerNode]

        // The challenges limit the stable latency. Show it too if a contender has the cluster and
        // the load of a challenge.
        let resemblesChallenge = Side.allCases.contains { side in
            ChallengeLimits.areMeant(for: self[side].scenario)
        }
        if resemblesChallenge {
            metrics += [0.5, 1].map { .stableLatency($0) }
        }

        let bothEndAtConvergence = a.scenario.endsAtConvergence && b.scenario.endsAtConvergence
        if bothEndAtConvergence {
            let areRoundsMeasured = comparison(by: .rounds).a.mean != nil
            if areRoundsMeasured { metrics.append(.rounds) }
        }

        let hasInvalidRuns = sidesWithoutInvalidRuns.count < 2
        if hasInvalidRuns { metrics += [.reachedShare, .lost, .incomplete] }
        return metrics + recorded
    }

    private var sidesWithoutInvalidRuns: [Side] { verdict.complete }

    /// Returns true for a number that a user's protocol records. Such metrics have the unit `real`.
    private static func isRecorded(_ metric: Metric) -> Bool { metric.unit == .real }

    /// Returns the number of valid runs; a dash if all `outcomes` ended early.
    private static func validCell(of outcomes: [RunOutcome]) -> String {
        let haveAllEndedEarly = !outcomes.isEmpty && outcomes.withVerdict.isEmpty
        return haveAllEndedEarly ? "-" : "\(validCount(of: outcomes))"
    }

    private static func validCount(of outcomes: [RunOutcome]) -> Int {
        outcomes.withVerdict.count(where: \.isValid)
    }

    private static func mean(of metric: Metric, in outcomes: [RunOutcome]) -> Double? {
        outcomes.mean(of: metric).mean
    }

    // MARK: Metrics of two contenders

    /// The width of a column with means or their difference.
    private static var cellWidth: Int { 9 }
    private static var ratioWidth: Int { 6 }

    var tableLines: [String] {
        let headings = [columnName(of: .a), columnName(of: .b), "A - B", "± 95 %", "A/B"]
        var lines = [Self.row(meansText ?? "", headings, better: "better")]
        for metric in tableMetrics {
            lines.append(Self.isRecorded(metric) ? row(ofRecorded: metric) : row(of: metric))
        }
        lines.append(validRunsRow)
        return lines
    }

    /// Returns the name of a contender, or its letter if either name is too long for a column; a
    /// dash for no side.
    private func columnName(of side: Side?) -> String {
        guard let side else { return "-" }
        let doNamesFit = a.name.count <= Self.cellWidth && b.name.count <= Self.cellWidth
        return doNamesFit ? self[side].name : side.letter
    }

    private func row(of metric: Metric) -> String {
        let title = metric.shortHeading.replacing("delivery latency", with: "delivery")
        let cells = comparison(by: metric).cells(scale: metric.displayFactor)
        return Self.row(title, cells, better: columnName(of: betterSide(in: metric)))
    }

    /// Returns the row of a number that a protocol records. It names no better side, because only
    /// the user knows if more is better.
    private func row(ofRecorded metric: Metric) -> String {
        let difference = comparison(by: metric).difference
        let numbers = [
            Self.mean(of: metric, in: outcomes(of: .a)),
            Self.mean(of: metric, in: outcomes(of: .b)),
            difference.mean,
            difference.marginOfError,
        ]
        let cells = numbers.map { number in number.map(metric.tableCellText) ?? "-" }
        let noRatio = ""
        return Self.row(metric.name, cells + [noRatio], better: "-")
    }

    private var validRunsRow: String {
        let runsOfA = outcomes(of: .a)
        let runsOfB = outcomes(of: .b)
        let difference = Self.validCount(of: runsOfA) - Self.validCount(of: runsOfB)

        // The cells for the margin of error and the ratio stay empty.
        let cells = [
            Self.validCell(of: runsOfA), Self.validCell(of: runsOfB),
            endsEarly ? "-" : "\(difference)", "", "",
        ]

        let validSides = sidesWithoutInvalidRuns
        let onlyValidSide = validSides.count == 1 ? validSides[0] : nil
        return Self.row("valid runs", cells, better: columnName(of: onlyValidSide))
    }

    /// Lays out five `cells`: both means, their difference, its margin of error, and their ratio.
    private static func row(_ title: String, _ cells: [String], better: String) -> String {
        let widths = [cellWidth, cellWidth, cellWidth, cellWidth, ratioWidth]
        let columns = zip(cells, widths).map { cell, width in " " + cell.rightAligned(to: width) }
        return title.padded(to: titleWidth) + columns.joined() + "  " + better
    }

    // MARK: Metrics of more contenders

    /// The width of a cell in `SeriesReport.row`.
    private static var seriesCellWidth: Int { 11 }

    /// Returns the table with a column for each contender, and the metrics of all `pairs`.
    static func tableLines(ofPairs pairs: [RaceReport]) -> [String] {
        let entrants = entrants(ofPairs: pairs)
        let names = entrants.map(\.contender.name)
        let doNamesFit = names.allSatisfy { $0.count <= seriesCellWidth }
        let headings = doNamesFit ? names : Array(contenderLetters.prefix(entrants.count))
        var lines = [SeriesReport.row(pairs[0].meansText ?? "", headings)]

        let distinctMetrics = pairs.flatMap(\.tableMetrics).grouped(by: \.name).map(\.elements[0])
        for metric in distinctMetrics {
            let cells = entrants.map { entrant in
                mean(of: metric, in: entrant.outcomes).map(metric.tableCellText) ?? "-"
            }
            lines.append(SeriesReport.row(metric.shortHeading, cells))
        }

        lines.append(SeriesReport.row("valid runs", entrants.map { validCell(of: $0.outcomes) }))
        return lines
    }
}

private struct DifferenceRow {
    private static var valueWidth: Int { 28 }

    let title: String
    let a: String
    let b: String

    /// A long value continues on further lines of its column.
    var lines: [String] {
        let linesOfA = a.onOneLine.wrapped(to: Self.valueWidth)
        let linesOfB = b.onOneLine.wrapped(to: Self.valueWidth)
        return (0..<max(linesOfA.count, linesOfB.count)).map { index in
            let titleCell = index == 0 ? title : ""
            let cellOfA = index < linesOfA.count ? linesOfA[index] : ""
            let cellOfB = index < linesOfB.count ? linesOfB[index] : ""
            let line =
                titleCell.padded(to: RaceReport.titleWidth)
                + cellOfA.padded(to: Self.valueWidth + 1) + cellOfB
            return line.trimmingTrailingBlanks
        }
    }
}

extension RaceReport.Comparison {
    /// Returns the cells of the table: both means, their difference with its margin of error, and
    /// their ratio. All but the ratio are multiplied by `scale`.
    fileprivate func cells(scale: Double) -> [String] {
        let means = [a.mean, b.mean].compactMap(\.self)
        let largest = means.map { ($0 * scale).magnitude }.max() ?? 0
        let decimals = Self.decimals(forNumbersUpTo: largest)

        func cell(_ number: Double?, prefix: String = "") -> String {
            guard let number else { return "-" }
            return prefix + (number * scale).fixed(decimals)
        }
        return [
            cell(a.mean), cell(b.mean), cell(difference.mean),
            cell(difference.marginOfError, prefix: "± "), ratioCell,
        ]
    }

    private static func decimals(forNumbersUpTo largest: Double) -> Int {
        if largest < 100 { return 2 }
        if largest < 10_000 { return 1 }
        return 0
    }

    private var ratioCell: String {
        guard let meanOfA = a.mean, let meanOfB = b.mean, meanOfB != 0 else { return "-" }
        return (meanOfA / meanOfB).fixed(2)
    }
}
