import Engine
import Formats
import Text

/// The table of a sweep, with a row for each combination, and as many columns as fit.
struct SweepTable {
    private typealias Combination = SweepReport.Combination

    private struct Column {
        /// The heading, on two lines.
        let head: (String, String)
        let cells: [String]
        /// True if the column may be left out of a table that is too wide.
        var isOptional: Bool
        /// The metric whose means are the cells; nil for any other column.
        var metric: Metric?

        init(
            _ head: (String, String), of rows: [Combination], isOptional: Bool = false,
            cell: (Combination) -> String
        ) {
            (self.head, cells, self.isOptional) = (head, rows.map(cell), isOptional)
        }

        /// The same column, which is never left out.
        var required: Column {
            var column = self
            column.isOptional = false
            return column
        }

        var width: Int { ([head.0, head.1] + cells).reduce(0) { max($0, $1.displayWidth) } }
    }

    /// The maximum number of rows. A longer table shows only the Pareto front, or its first rows if
    /// there is no front.
    private static let maxRows = 60

    private let report: SweepReport
    private let names: CombinationNames
    private let goals: GoalEvaluation
    private let plusMinus: String
    private let front: Set<Int>
    private let isAboutDeliveries: Bool

    init(_ report: SweepReport, _ names: CombinationNames, _ goals: GoalEvaluation, isUTF8: Bool) {
        self.report = report
        self.names = names
        self.goals = goals
        plusMinus = isUTF8 ? "±" : "+-"
        // A Pareto front across cluster sizes is meaningless: the smallest always wins.
        let hasFront =
            report.chosenAxes != nil || !names.isNodeCountSweep && !report.endsAtConvergence
        front = hasFront ? Set(report.paretoFronts(names).joined()) : []
        isAboutDeliveries = report.isAboutDeliveries
    }

    /// Returns the table in lines of at most `columns` characters, unless the options alone are
    /// wider.
    func lines(columns: Int) -> [String] {
        var indices = Array(
            report.combinations.indices
                .filter { !isShortened || front.isEmpty || front.contains($0) }
                .prefix(Self.maxRows))
        if report.chosenAxes != nil {
            indices = indices.grouped { names.seriesName(of: report.combinations[$0]) }
                .flatMap(\.elements)
        }
        let columns = fitting(indices, in: columns)
        var lines = [columns.map(\.head.0), columns.map(\.head.1)].map {
            ("  " + row($0, of: columns)).trimmingTrailingBlanks
        }
        let series = indices.map { names.seriesName(of: report.combinations[$0]) }
        let ends = zip(series, series.dropFirst()).map { $0 != $1 }
        // Blank lines separate the series, if the rows of each series are together.
        let hasGaps =
            names.lineOption != nil && !isShortened
            && ends.count(where: \.self) + 1 == Set(series).count
        for (row, index) in indices.enumerated() {
            let mark = front.contains(index) ? "* " : "  "
            let cells = columns.map { $0.cells[row] }
            lines.append((mark + self.row(cells, of: columns)).trimmingTrailingBlanks)
            if hasGaps && row < ends.count && ends[row] { lines.append("") }
        }
        return lines + [""] + notes
    }

    private var isShortened: Bool { report.combinations.count > Self.maxRows }

    private var notes: [String] {
        var notes: [String] = []
        let axes = report.axes
        var rule = "nothing else is both cheaper and faster"
        if report.chosenAxes != nil {
            let conditions = names.conditionOptions.joined(separator: ", ")
            rule =
                "nothing \(conditions.isEmpty ? "else" : "with this \(conditions)") is lower on both axes"
        }
        if isShortened && front.isEmpty {
            notes.append(
                "the first \(Self.maxRows) of \(report.combinations.count) combinations"
                    + (names.isNodeCountSweep || report.chosenAxes != nil
                        ? "" : ": none is valid in all runs, so there is no front")
            )
        } else if isShortened {
            notes.append(
                "* the Pareto front, \(front.count) of \(report.combinations.count) combinations: "
                    + rule)
        } else if !front.isEmpty {
            notes.append("* on the Pareto front: \(rule)")
        }
        if report.endsAtConvergence && report.hasRounds {
            if report.combinations.contains(where: {
                $0.outcomes.mean(of: .rounds).count < $0.outcomes.count
            }) {
                notes.append("(1) mean over this many runs: the others did not converge")
            }
        } else if report.combinations.contains(where: {
            (1..<max(1, $0.outcomes.count)).contains($0.measuredCount(by: axes))
        }) {
            let isInfinite = report.combinations.contains {
                $0.isInfinite(axes.x) || $0.isInfinite(axes.y)
            }
            let reason = isInfinite ? "never got that far" : "had nothing to measure"
            notes.append("(1) mean over this many runs: the others \(reason)")
        }
        let results = report.combinations.flatMap { combination in
            report.challenges.filter { report.takesPart(combination, in: $0) }.map(
                combination.result)
        }
        if results.contains(where: {
            $0.overallVerdict == .passed && $0.passedCount < $0.verdicts.count
        }) {
            notes.append("runs without a lasting partition neither pass nor fail")
        }
        if let open = results.map(\.overallVerdict).first(where: { !$0.gaps.isEmpty }),
            let reason = open.reasons.first
        {
            notes.append("? \(open.label): \(reason)")
        }
        let hasIntervals = report.combinations.contains { $0.outcomes.count > 1 }
        notes.append("means over seeds\(hasIntervals ? ", with 95 % confidence intervals" : "")")
        return notes
    }

    // MARK: Columns

    private func fitting(_ indices: [Int], in width: Int) -> [Column] {
        var columns = columns(of: indices.map { report.combinations[$0] })
        while columns.reduce(0, { $0 + $1.width + 2 }) > width,
            let index = columns.lastIndex(where: \.isOptional)
        {
            columns.remove(at: index)
        }
        return columns
    }

    private func columns(of rows: [Combination]) -> [Column] {
        func share(_ count: Int, of combination: Combination) -> String {
            "\(count)/\(combination.outcomes.count)"
        }
        var columns = names.shownOptions.map { name in
            Column(Self.head(Setting.usualName(of: name)), of: rows) {
                names.value(of: name, in: $0)
            }
        }
        columns += reachColumns(of: rows)
        let chosen = [report.chosenAxes?.y, report.chosenAxes?.x].compactMap(\.self)
        var usual =
            !report.hasClients
            ? [column(("messages", "per run"), .messages, in: rows)]
            : isAboutDeliveries ? deliveryColumns(of: rows) : latencyColumns(of: rows)
        usual += fileColumns(of: rows)
        let isShown = { (column: Column, quantity: Quantity) in
            column.metric == quantity.metric && quantity.instant == nil
        }
        let leading = chosen.filter { quantity in
            report.hasClients || !usual.contains { isShown($0, quantity) }
        }
        columns += leading.filter { !names.shownOptions.contains($0.metric.name) }.map { quantity in
            usual.first { isShown($0, quantity) }?.required ?? column(of: quantity, in: rows)
        }
        columns += usual.filter { column in !leading.contains { isShown(column, $0) } }
        let cost: Metric = isAboutDeliveries ? .duplicatesPerNode : .messagesPerOperation
        let shown = [cost, .rounds, .residue].map { Quantity($0) }
        for quantity in goals.quantities where !shown.contains(quantity) {
            let unit = quantity.metric.unit == .share ? ", %" : ""
            columns.append(
                Column(("goal:", quantity.text + unit), of: rows) {
                    quantity.text(of: quantity.estimate(in: $0.outcomes))
                })
        }
        if !goals.goals.isEmpty {
            columns.append(
                Column(("meets", "goals"), of: rows) {
                    if goals.isUnknown(for: $0) { return "?" }
                    return goals.isMet(by: $0) ? "yes" : "no"
                })
        }
        if !rows.allSatisfy(\.isValid) {
            columns.append(
                Column(("valid", "runs"), of: rows) {
                    share($0.outcomes.withVerdict.count(where: \.isValid), of: $0)
                })
        }
        columns += report.challenges.map { challenge in
            Column(("within", challenge.name), of: rows) {
                guard report.takesPart($0, in: challenge) else { return "-" }
                let result = $0.result(in: challenge)
                return result.overallVerdict.gaps.isEmpty ? share(result.passedCount, of: $0) : "?"
            }
        }
        return columns
    }

    /// Returns the columns for the nodes that are down, the rounds and the reach, where they apply.
    private func reachColumns(of rows: [Combination]) -> [Column] {
        var columns: [Column] = []
        if rows.contains(where: { $0.outcomes.mean(of: .down).mean ?? 0 > 0 }) {
            columns.append(
                Column(("nodes", "down"), of: rows) { combination in
                    let mean = combination.outcomes.mean(of: .down).mean ?? 0
                    return mean.fixed(mean == mean.rounded() ? 0 : 1)
                })
        }
        if report.hasRounds {
            columns.append(
                Column(("", "rounds"), of: rows) { text($0.outcomes.mean(of: .rounds), of: $0, 1) })
        }
        let shares = rows.compactMap { $0.outcomes.mean(of: .reachedShare).mean }
        let isReachWanted = report.hasRounds || goals.goals.contains { $0.metric == .residue }
        if shares.contains(where: { isReachWanted || $0 < 1 }) {
            columns.append(
                Column(("reached,", "%"), of: rows, isOptional: !isReachWanted) { combination in
                    combination.outcomes.mean(of: .reachedShare).mean.map { ($0 * 100).fixed(2) }
                        ?? "-"
                })
        }
        // A restarted node has forgotten its values, so the reach in the end says little.
        let hasForgotten = rows.contains {
            let delivered = $0.outcomes.mean(of: .deliveredShare).mean ?? 0
            return delivered > $0.outcomes.mean(of: .reachedShare).mean ?? 1
        }
        if hasForgotten {
            columns.append(
                Column(("delivered,", "%"), of: rows) {
                    $0.outcomes.mean(of: .deliveredShare).mean.map { ($0 * 100).fixed(2) } ?? "-"
                })
        }
        return columns
    }

    /// Returns the columns for messages, and for the time until all nodes have a value.
    private func latencyColumns(of rows: [Combination]) -> [Column] {
        let cost =
            report.endsAtConvergence
            ? Column(("messages", "per node"), of: rows) { text($0.messagesPerNode, of: $0, 1) }
            : column(("", "msgs/op"), .messagesPerOperation, in: rows)
        // The rounds are the latency.
        if report.endsAtConvergence && report.hasRounds { return [cost] }
        if report.isChallenge {
            return [
                cost, column(("stable", "p50, ms"), .stableLatency(0.5), in: rows),
                column(("stable", "max, ms"), .stableLatency(1), in: rows),
                column(("true", "max, ms"), .latency(1), in: rows, isOptional: true),
            ]
        }
        return [
            cost, column(("median,", "ms"), .latency(0.5), in: rows),
            column(("p99,", "ms"), .latency(0.99), in: rows, isOptional: true),
            column(("max,", "ms"), .latency(1), in: rows),
        ]
    }

    /// Returns the columns for a protocol file's numbers and marks. Means are never left out.
    private func fileColumns(of rows: [Combination]) -> [Column] {
        let metrics = report.fileMetrics.filter { metric in
            !metric.name.hasSuffix(".count")
                || rows.contains {
                    $0.outcomes.mean(of: metric).mean != Double($0.scenario.nodeCount)
                }
        }
        let isExtreme = { (metric: Metric) in
            [".min", ".max"].contains(where: metric.name.hasSuffix)
        }
        return (metrics.filter { !isExtreme($0) } + metrics.filter(isExtreme)).map { metric in
            let name = metric.name.prefix { $0 != "." }
            let statistic = String(metric.name.dropFirst(name.count + 1))
            return column(
                (String(name), statistic), metric, in: rows, isOptional: statistic != "mean")
        }
    }

    private func deliveryColumns(of rows: [Combination]) -> [Column] {
        var columns = [
            column(("delivery", "mean, ms"), .meanDeliveryLatency, in: rows, isOptional: true),
            column(("duplicates", "per node"), .duplicatesPerNode, in: rows, isOptional: true),
            column(("delivery", "p95, ms"), .deliveryLatency(0.95), in: rows, isOptional: true),
            column(of: Quantity(.bytes), in: rows, isOptional: true),
            column(("", "msgs/op"), .messagesPerOperation, in: rows, isOptional: true),
        ]
        // Clients that send values at an interval do not read.
        if rows.contains(where: { $0.scenario.workload.valueInterval != nil }) {
            columns.removeLast()
        }
        return columns
    }

    private func column(
        _ head: (String, String), _ metric: Metric, in rows: [Combination], isOptional: Bool = false
    ) -> Column {
        var column = Column(head, of: rows, isOptional: isOptional) {
            text($0.outcomes.mean(of: metric), of: $0, metric.tableCellText)
        }
        column.metric = metric
        return column
    }

    /// Returns the column of any quantity, under its name.
    private func column(
        of quantity: Quantity, in rows: [Combination], isOptional: Bool = false
    ) -> Column {
        let metric = quantity.metric
        let head =
            metric.isTime || metric.unit == .share
            ? (quantity.text + ",", metric.isTime ? "ms" : "%") : Self.head(quantity.text)
        var column = Column(head, of: rows, isOptional: isOptional) { combination in
            let estimate = combination.mean(of: quantity)
            if estimate.count == 0, combination.isInfinite(quantity) { return metric.infinityText }
            guard metric.unit != .bytes else { return estimate.mean?.byteText ?? "-" }
            return text(estimate, of: combination, metric.tableCellText)
        }
        column.metric = metric
        return column
    }

    /// Returns an option's name on two lines, broken at a hyphen.
    private static func head(_ option: String) -> (String, String) {
        guard option.count > 10, let hyphen = option.firstIndex(of: "-") else {
            return ("", option)
        }
        return (String(option[...hyphen]), String(option[option.index(after: hyphen)...]))
    }

    private func text(
        _ estimate: MeanEstimate, of combination: SweepReport.Combination, _ decimals: Int
    ) -> String {
        text(estimate, of: combination) { $0.fixed(decimals) }
    }

    /// Returns a mean with its margin of error, or with the number of runs if only some of them
    /// have the metric.
    private func text(
        _ estimate: MeanEstimate, of combination: SweepReport.Combination,
        _ format: (Double) -> String
    ) -> String {
        guard let mean = estimate.mean else { return "-" }
        guard estimate.count == combination.outcomes.count else {
            return "\(format(mean)) (\(estimate.count))"
        }
        guard let marginOfError = estimate.marginOfError else { return format(mean) }
        return "\(format(mean)) \(plusMinus) \(format(marginOfError))"
    }

    /// Returns a line with left-aligned names and right-aligned metrics.
    private func row(_ cells: [String], of columns: [Column]) -> String {
        zip(cells, columns).enumerated().map { index, pair in
            let (cell, column) = pair
            return index < names.shownOptions.count
                ? cell.padded(to: column.width) : cell.rightAligned(to: column.width)
        }.joined(separator: "  ")
    }
}

extension SweepReport.Combination {
    /// Returns true if `quantity` is infinite, or "never", in some run.
    fileprivate func isInfinite(_ quantity: Quantity) -> Bool {
        outcomes.contains { $0.value(of: quantity) == .infinity }
    }
}
