import Engine
import Formats
import Text

/// A column of a `SweepTable`: a heading on two lines, and a cell for each row.
struct SweepColumn {
    let upperHeading: String
    let lowerHeading: String
    let cells: [String]
    /// True if the column may be left out of a table that is too wide.
    fileprivate(set) var isOptional = false
    /// The metric in the cells, by which the column is found if the user chooses it as an axis, as
    /// in `--x-axis messages`; nil for a column that never serves as an axis.
    fileprivate var metric: Metric?

    var width: Int {
        let texts = [upperHeading, lowerHeading] + cells
        return texts.map(\.displayWidth).max() ?? 0
    }

    fileprivate func optional(if condition: Bool = true) -> SweepColumn {
        var column = self
        column.isOptional = condition
        return column
    }

    /// Returns true if the cells are the means of `quantity`; false for any quantity with a time.
    fileprivate func shows(_ quantity: Quantity) -> Bool {
        metric == quantity.metric && quantity.instant == nil
    }

    fileprivate func hasHeading(of other: SweepColumn) -> Bool {
        upperHeading == other.upperHeading && lowerHeading == other.lowerHeading
    }
}

/// The choice of the columns for a sweep's table, and the text of their cells.
///
/// Each row is a combination. From left to right, the columns show the options, how far the values
/// got, the cost and the latency, the goals, and the verdicts on the runs:
///
///                               stable    stable      true  within  within
///     topology       msgs/op   p50, ms   max, ms   max, ms      3d      3e
///     grid      28.97 ± 2.39  445 ± 32  800 ± 32   807 ± 7     0/2     0/2
struct SweepColumns {
    private typealias Combination = SweepReport.Combination

    /// An option or a quantity with a longer name is broken at its first hyphen.
    private static let maxUnbrokenHeadingLength = 10

    private let rows: [Combination]
    private let report: SweepReport
    private let names: CombinationNames
    private let evaluation: GoalEvaluation
    private let plusMinus: String
    /// True if the sweep compares deliveries. Otherwise latency is the time until all nodes have a
    /// value.
    private let isAboutDeliveries: Bool

    /// `rows` are some or all of the combinations in `report`.
    init(
        rows: [SweepReport.Combination], of report: SweepReport, _ names: CombinationNames,
        _ evaluation: GoalEvaluation, isUTF8: Bool
    ) {
        self.rows = rows
        self.report = report
        self.names = names
        self.evaluation = evaluation
        plusMinus = isUTF8 ? "±" : "+-"
        isAboutDeliveries = report.comparesDeliveryLatency
    }

    /// The columns from left to right, however wide they are.
    var all: [SweepColumn] {
        [optionColumns, reachColumns, metricColumns, goalColumns, verdictColumns].flatMap(\.self)
    }

    // MARK: Options and reach

    private var optionColumns: [SweepColumn] {
        names.shownOptions.map { option in
            let heading = Self.heading(for: Setting.usualName(of: option))
            return column(heading.upper, heading.lower) { names.value(of: option, in: $0) }
        }
    }

    private var reachColumns: [SweepColumn] {
        var columns: [SweepColumn] = []

        if rows.contains(where: { ($0.plainMean(of: .down) ?? 0) > 0 }) {
            let down = column("nodes", "down") { row in
                let count = row.plainMean(of: .down) ?? 0
                let isWhole = count == count.rounded()
                return count.fixed(isWhole ? 0 : 1)
            }
            columns.append(down)
        }

        if report.hasRounds {
            columns.append(oneDecimalColumn("", "rounds") { $0.outcomes.mean(of: .rounds) })
        }

        let isReachWanted = report.hasRounds || evaluation.goals.contains { $0.metric == .residue }
        let reachedShares = rows.compactMap { $0.plainMean(of: .reachedShare) }
        let hasMissedNodes = reachedShares.contains { $0 < 1 }
        if hasMissedNodes || (isReachWanted && !reachedShares.isEmpty) {
            columns.append(percentColumn("reached,", .reachedShare).optional(if: !isReachWanted))
        }

        // The reached share counts the nodes that hold a value in the end, and the delivered share
        // those that ever got it. The second is higher if restarted nodes have forgotten values.
        let hasForgottenValues = rows.contains { row in
            let delivered = row.plainMean(of: .deliveredShare) ?? 0
            let reached = row.plainMean(of: .reachedShare) ?? 1
            return delivered > reached
        }
        if hasForgottenValues { columns.append(percentColumn("delivered,", .deliveredShare)) }
        return columns
    }

    // MARK: Cost and latency

    /// The columns for the cost and the latency. Those of chosen axes *lead*: they stand before the
    /// standard ones, y first.
    private var metricColumns: [SweepColumn] {
        let standard = costAndLatencyColumns + protocolFileColumns
        guard let axes = report.chosenAxes else { return standard }

        func standardColumn(for axis: Quantity) -> SweepColumn? {
            standard.first { $0.shows(axis) }
        }

        // In runs without clients, an axis does not lead if it has a standard column, such as
        // `messages`. That column stays in its place.
        var leadingAxes = axes.x == axes.y ? [axes.y] : [axes.y, axes.x]
        if !report.hasClients { leadingAxes.removeAll { standardColumn(for: $0) != nil } }

        var leading: [SweepColumn] = []
        for axis in leadingAxes {
            if isAmongOptionColumns(axis.metric) { continue }
            var column = standardColumn(for: axis) ?? quantityColumn(axis)
            column.isOptional = false
            leading.append(column)
        }

        // The axis `max` replaces the standard column `max`, which leaves out missing values.
        let remaining = standard.filter { column in
            !leadingAxes.contains(where: column.shows)
                && !leading.contains(where: column.hasHeading)
        }
        return leading + remaining
    }

    /// Returns true if `metric` is an option that has a column already, however it is spelled:
    /// `--latency` is the option `latency`, and `fanout` may stand for `gossip-fanout`.
    private func isAmongOptionColumns(_ metric: Metric) -> Bool {
        // The name alone does not tell: `latency` is also a measurement of the run.
        let isOption = metric.subject == .settings
        guard isOption else { return false }

        let spelling = String(metric.name.trimmingPrefix("--"))
        return rows.allSatisfy { row in
            let options = Setting.canonicalNames(for: spelling, in: row.scenario)
            return options.contains(where: names.shownOptions.contains)
        }
    }

    private var costAndLatencyColumns: [SweepColumn] {
        if !report.hasClients { return [meanColumn("messages", "per run", .messages)] }
        if isAboutDeliveries { return deliveryColumns }
        return [messageColumn] + latencyColumns
    }

    private var messageColumn: SweepColumn {
        // A run that ends at convergence spreads a single value, and has no other operations among
        // which to divide the messages.
        if report.endsAtConvergence {
            return oneDecimalColumn("messages", "per node", estimate: \.messagesPerNode)
        }
        return meanColumn("", "msgs/op", .messagesPerOperation)
    }

    private var latencyColumns: [SweepColumn] {
        // For runs that gossip in rounds until convergence, the column `rounds` replaces these.
        if report.isMeasuredInRounds { return [] }

        // A single value has a single latency.
        if report.endsAtConvergence { return [meanColumn("max,", "ms", .latency(1))] }

        let doChallengeLimitsApply = report.isChallenge
        if doChallengeLimitsApply {
            return [
                meanColumn("stable", "p50, ms", .stableLatency(0.5)),
                meanColumn("stable", "max, ms", .stableLatency(1)),
                meanColumn("true", "max, ms", .latency(1)).optional(),
            ]
        }
        return [
            meanColumn("median,", "ms", .latency(0.5)),
            meanColumn("p99,", "ms", .latency(0.99)).optional(),
            meanColumn("max,", "ms", .latency(1)),
        ]
    }

    private var deliveryColumns: [SweepColumn] {
        var columns = [
            meanColumn("delivery", "mean, ms", .meanDeliveryLatency),
            meanColumn("duplicates", "per node", .duplicatesPerNode),
            meanColumn("delivery", "p95, ms", .deliveryLatency(0.95)),
            quantityColumn(Quantity(.bytes)),
        ]

        // Clients with a `valueInterval` only send values, at that interval; they do not read.
        let doAllClientsRead = rows.allSatisfy { $0.scenario.workload.valueInterval == nil }
        if doAllClientsRead { columns.append(meanColumn("", "msgs/op", .messagesPerOperation)) }
        return columns.map { $0.optional() }
    }

    /// The columns for the metrics that a protocol file defines. `estimate.mean` is the statistic
    /// `mean` of the nodes' record `estimate`. Means are never left out.
    private var protocolFileColumns: [SweepColumn] {
        func isExtreme(_ metric: Metric) -> Bool {
            metric.name.hasSuffix(".min") || metric.name.hasSuffix(".max")
        }

        // The extremes come last, so that they are the first of these columns to be left out.
        let metrics = report.fileMetrics.filter { !isCountOfAllNodes($0) }
        let ordered = metrics.filter { !isExtreme($0) } + metrics.filter(isExtreme)

        return ordered.map { metric in
            let record = String(metric.name.prefix { $0 != "." })
            let statistic = String(metric.name.dropFirst(record.count + 1))
            return meanColumn(record, statistic, metric).optional(if: statistic != "mean")
        }
    }

    /// Returns true if `metric`, such as `estimate.count`, only repeats the node count of each row.
    private func isCountOfAllNodes(_ metric: Metric) -> Bool {
        guard metric.name.hasSuffix(".count") else { return false }
        return rows.allSatisfy { $0.plainMean(of: metric) == Double($0.scenario.nodeCount) }
    }

    // MARK: Goals and verdicts

    private var goalColumns: [SweepColumn] {
        // Goals on these metrics are left to the columns for the cost, the rounds and the reach.
        let cost: Metric = isAboutDeliveries ? .duplicatesPerNode : .messagesPerOperation
        let shownElsewhere = [Quantity(cost), Quantity(.rounds), Quantity(.residue)]

        var columns: [SweepColumn] = []
        for quantity in evaluation.quantities where !shownElsewhere.contains(quantity) {
            let unit = quantity.metric.unit == .share ? ", %" : ""
            let goal = column("goal:", quantity.text + unit) { row in
                quantity.cellText(of: evaluation.result(of: row).decisiveValue(of: quantity))
            }
            columns.append(goal)
        }

        if !evaluation.goals.isEmpty {
            let tally = column("within", "goals") { row in
                evaluation.isUnknown(for: row) ? "?" : evaluation.result(of: row).tally.fraction
            }
            let verdict = column("meets", "goals") { row in
                if evaluation.isUnknown(for: row) || row.scenario.modelCaveat != nil { return "?" }
                return evaluation.isMet(by: row) ? "yes" : "no"
            }
            columns += [tally, verdict]
        }
        return columns
    }

    /// The columns that count runs, as in `2/3`: the valid runs, unless all are valid, and the runs
    /// that pass each challenge.
    private var verdictColumns: [SweepColumn] {
        var columns: [SweepColumn] = []
        if !rows.allSatisfy(\.isValid) {
            let valid = column("valid", "runs") { row in
                let validCount = row.outcomes.withVerdict.count(where: \.isValid)
                return "\(validCount)/\(row.outcomes.count)"
            }
            columns.append(valid)
        }

        for challenge in report.challenges {
            let passed = column("within", challenge.name) { row in
                guard report.takesPart(row, in: challenge) else { return "-" }
                let result = row.result(in: challenge)
                let isJudged = result.overallVerdict.gaps.isEmpty
                return isJudged ? "\(result.passedCount)/\(row.outcomes.count)" : "?"
            }
            columns.append(passed)
        }
        return columns
    }

    // MARK: Making columns

    private func column(
        _ upper: String, _ lower: String, showing metric: Metric? = nil,
        cell: (Combination) -> String
    ) -> SweepColumn {
        SweepColumn(upperHeading: upper, lowerHeading: lower, cells: rows.map(cell), metric: metric)
    }

    private func meanColumn(_ upper: String, _ lower: String, _ metric: Metric) -> SweepColumn {
        column(upper, lower, showing: metric) { row in
            text(of: row.outcomes.mean(of: metric), in: row, format: metric.tableCellText)
        }
    }

    private func oneDecimalColumn(
        _ upper: String, _ lower: String, estimate: (Combination) -> MeanEstimate
    ) -> SweepColumn {
        column(upper, lower) { row in
            text(of: estimate(row), in: row, format: { $0.fixed(1) })
        }
    }

    private func percentColumn(_ title: String, _ metric: Metric) -> SweepColumn {
        column(title, "%") { row in
            guard let share = row.plainMean(of: metric) else { return "-" }
            return (share * 100).fixed(2)
        }
    }

    private func quantityColumn(_ quantity: Quantity) -> SweepColumn {
        let metric = quantity.metric
        let heading = Self.heading(for: quantity)
        return column(heading.upper, heading.lower, showing: metric) { row in
            let estimate = row.mean(of: quantity)
            // The estimate has only the finite values. If there are none, say so, as with `never`.
            if estimate.count == 0, row.hasInfiniteValue(of: quantity) {
                return metric.infinityText
            }
            if metric.unit == .bytes { return estimate.mean?.byteText ?? "-" }
            return text(of: estimate, in: row, format: metric.tableCellText)
        }
    }

    /// Returns a quantity's name above its unit, as `max,` above `ms`, or else only its name.
    private static func heading(for quantity: Quantity) -> (upper: String, lower: String) {
        if quantity.metric.isTime { return (quantity.text + ",", "ms") }
        if quantity.metric.unit == .share { return (quantity.text + ",", "%") }
        return heading(for: quantity.text)
    }

    /// Returns a name on the lower line or, if it is long, on both: `batch-` above `interval`.
    private static func heading(for name: String) -> (upper: String, lower: String) {
        guard name.count > maxUnbrokenHeadingLength, let hyphen = name.firstIndex(of: "-") else {
            return ("", name)
        }
        return (String(name[...hyphen]), String(name[name.index(after: hyphen)...]))
    }

    /// Returns a mean with its margin of error, `445 ± 32`. If only some runs have the metric,
    /// their number takes the place of the margin: `27.0 (1)`.
    private func text(
        of estimate: MeanEstimate, in row: Combination, format: (Double) -> String
    ) -> String {
        guard let mean = estimate.mean else { return "-" }
        guard estimate.count == row.outcomes.count else {
            return "\(format(mean)) (\(estimate.count))"
        }
        guard let marginOfError = estimate.marginOfError else { return format(mean) }
        return "\(format(mean)) \(plusMinus) \(format(marginOfError))"
    }
}

extension SweepReport.Combination {
    func hasInfiniteValue(of quantity: Quantity) -> Bool {
        outcomes.contains { $0.value(of: quantity) == .infinity }
    }

    fileprivate func plainMean(of metric: Metric) -> Double? { outcomes.mean(of: metric).mean }
}
