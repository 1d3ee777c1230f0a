import Charts
import Engine
import Formats
import Text

extension RaceReport {
    /// The report as text, 80 columns wide except for the commands: the options that differ, the
    /// metrics, the winner, and the commands that repeat each contender alone.
    var text: String {
        var lines = differenceLines + [""]
        lines += Fact("A", a.scenario.summaryWithoutSeed).lines()
        lines += Fact("B", b.scenario.summaryWithoutSeed).lines()
        lines += Fact("seeds", seedsText).lines()
        lines += Fact(downNodesOf: heats.flatMap { [$0.a, $0.b] })?.lines() ?? []
        lines += [""] + tableLines + [""]
        for side in Side.allCases {
            let name = "by kind \(side.rawValue.uppercased())"
            lines += Fact(name, kindsOf: heats.map { $0[side] })?.lines() ?? []
        }
        lines += Fact("verdict", verdictText).lines()
        lines += Self.challengeLines(ofPairs: [self])
        lines += Fact(endOfFaultsIn: series, isRace: true)?.lines() ?? []
        lines += Fact(limitOfModelIn: [a.scenario, b.scenario])?.lines() ?? []
        return (lines + lastLines(repeating: [a, b])).joined(separator: "\n")
    }

    /// Returns the text for more than two contenders: a column for each, and a verdict on each
    /// pair.
    static func text(ofPairs pairs: [RaceReport]) -> String {
        let first = pairs[0]
        let columns =
            [(first.a, first.heats.map(\.a))]
            + pairs.filter { $0.a == first.a }.map { ($0.b, $0.heats.map(\.b)) }
        let letters = ["A", "B", "C", "D"].prefix(columns.count)
        let names = columns.map(\.0.name)
        var lines = zip(letters, columns).flatMap {
            Fact($0, $1.0.scenario.summaryWithoutSeed).lines()
        }
        lines += Fact("seeds", first.seedsText.replacing("both", with: "all")).lines()
        lines += [
            "", SeriesReport.row("", names.allSatisfy { $0.count <= 11 } ? names : Array(letters)),
        ]
        for metric in pairs.flatMap(\.metrics).grouped(by: \.name).map(\.elements[0]) {
            lines.append(
                SeriesReport.row(
                    metric.shortHeading,
                    columns.map { $0.1.mean(of: metric).mean.map(metric.cell) ?? "-" }))
        }
        lines += [
            SeriesReport.row("valid runs", columns.map { "\($0.1.count(where: \.isValid))" }), "",
        ]
        for pair in pairs where first.a.scenario.hasClients {
            let sides = zip(letters, columns).filter { [pair.a, pair.b].contains($1.0) }.map(\.0)
            lines += Fact("verdict " + sides.joined(separator: ", "), pair.verdictText).lines()
        }
        lines += challengeLines(ofPairs: pairs)
        lines += Fact(endOfFaultsIn: pairs.flatMap(\.series), isRace: true)?.lines() ?? []
        lines += Fact(limitOfModelIn: columns.map(\.0.scenario))?.lines() ?? []
        return (lines + first.lastLines(repeating: columns.map(\.0))).joined(separator: "\n")
    }

    private var series: [(scenario: Scenario, outcomes: [RunOutcome])] {
        [(a.scenario, heats.map(\.a)), (b.scenario, heats.map(\.b))]
    }

    private func lastLines(repeating contenders: [Contender]) -> [String] {
        zip("ABCD", contenders).map { letter, contender in
            Fact(
                "repeat \(letter)",
                contender.scenario.command(beside: ["--runs", "\(requestedCount)"])
            ).line
        }
            + (isPartial
                ? Fact("PARTIAL", "ended after \(heats.count) of \(requestedCount) seeds").lines()
                : [])
    }

    private var seedsText: String {
        guard let first = heats.first?.seed, let last = heats.last?.seed else {
            return "none that both finished"
        }
        let range = heats.count == 1 ? "\(first)" : "\(heats.count), from \(first) to \(last)"
        return "\(range), the same for both"
    }

    private static func challengeLines(ofPairs pairs: [RaceReport]) -> [String] {
        let first = pairs[0]
        guard !first.heats.isEmpty else { return [] }
        let others = pairs.filter { $0.a == first.a }.map { ($0.b.name, $0.results(of: .b)) }
        return Fact.all(comparing: [(first.a.name, first.results(of: .a))] + others).flatMap {
            $0.lines()
        }
    }

    // MARK: Differences

    /// The options in which the contenders differ, side by side.
    private var differenceLines: [String] {
        let options = zip(a.scenario.options, b.scenario.options).filter { $0.value != $1.value }
        var rows = options.map { a, b in
            [Setting.usualName(of: a.name), a.value.words, b.value.words]
        }
        // Latency maps with the same name may have different contents.
        if rows.isEmpty { rows = [["latency-map", "the file's contents differ", ""]] }
        let heads = Side.allCases.map { side in
            let letter = side.rawValue.uppercased()
            return self[side].name == letter ? letter : "\(letter): \(self[side].name)"
        }
        return ([[""] + heads] + rows).flatMap { row in
            let columns = row.dropFirst().map { $0.onOneLine.wrapped(to: 28) }
            return (0..<(columns.map(\.count).max() ?? 0)).map { line in
                let cells = columns.map { line < $0.count ? $0[line] : "" }
                return
                    ((line == 0 ? row[0] : "").padded(to: 22) + cells[0].padded(to: 29) + cells[1])
                    .trimmingTrailingBlanks
            }
        }
    }

    // MARK: Table

    /// The metrics of the table.
    private var metrics: [Metric] {
        let recorded = heats.flatMap { [$0.a, $0.b] }.protocolMetrics.filter { $0.unit == .real }
        guard a.scenario.hasClients else { return [.messages, .bytes] + recorded }
        var metrics = [Metric.messagesPerOperation, .messagesPerBroadcast, .bytesPerOperation]
        metrics += [0.5, 0.95, 0.99, 1].map { .latency($0) }
        metrics += [.deliveryMean, .delivery(0.95), .duplicatesPerNode]
        // The challenges set limits on Maelstrom's estimates, so show those as well.
        if Side.allCases.contains(where: { ChallengeLimits.areMeant(for: self[$0].scenario) }) {
            metrics += [0.5, 1].map { .stable($0) }
        }
        if [a, b].allSatisfy(\.scenario.endsAtConvergence), comparison(by: .rounds).a.mean != nil {
            metrics.append(.rounds)
        }
        if verdict.complete.count < 2 { metrics += [.reachedShare, .lost, .incomplete] }
        return metrics + recorded
    }

    /// The metrics of both contenders, one per line.
    private var tableLines: [String] {
        let names = Side.allCases.map { self[$0].name }
        let heads = names.allSatisfy { $0.count <= 9 } ? names : ["A", "B"]
        let name = { (side: Side?) in side.map { heads[$0 == .a ? 0 : 1] } ?? "-" }
        let complete = verdict.complete
        let rows = metrics.map { metric in
            let comparison = comparison(by: metric)
            guard metric.unit != .real else {
                // Only the user knows if more is better.
                let numbers = [
                    heats.map(\.a).mean(of: metric).mean, heats.map(\.b).mean(of: metric).mean,
                    comparison.difference.mean,
                    comparison.difference.marginOfError,
                ]
                return Self.row(
                    metric.name, numbers.map { $0.map(metric.cell) ?? "-" } + [""], better: "-")
            }
            let title = metric.shortHeading.replacing("delivery latency", with: "delivery")
            return Self.row(
                title, comparison.cells(scale: metric.scale), better: name(better(in: metric)))
        }
        let valid = Side.allCases.map { heats.count - invalidSeeds(of: $0).count }
        return [Self.row("", heads + ["A - B", "± 95 %", "A/B"], better: "better")] + rows + [
            Self.row(
                "valid runs", ["\(valid[0])", "\(valid[1])", "\(valid[0] - valid[1])", "", ""],
                better: name(complete.count == 1 ? complete[0] : nil))
        ]
    }

    private static func row(_ title: String, _ cells: [String], better: String) -> String {
        let columns = zip(cells, [9, 9, 9, 9, 6]).map { " " + $0.rightAligned(to: $1) }
        return title.padded(to: 22) + columns.joined() + "  " + better
    }

    // MARK: Verdict

    /// The verdict in a sentence or two: the winner, if there is one, and its advantages.
    var verdictText: String {
        guard !heats.isEmpty else { return "none: no seed was finished by both." }
        guard a.scenario.hasClients else {
            return "none: without clients, only the table compares them."
        }
        let verdict = verdict
        let areValid = verdict.complete.count == 2
        if !areValid, let side = lessReaching {
            let reach = comparison(by: .reachedShare)
            let shares = [side, side.other].map { (100 * (reach[$0].mean ?? 0)).fixed(1) }
            return "\(validityText) A value reaches \(shares[0]) % of the nodes with "
                + "\(self[side].name), and \(shares[1]) % with \(self[side.other].name), so their "
                + "costs and latencies are not comparable.\(repairText)"
        }
        let (cost, speed) = (comparison(by: criteria.cost), comparison(by: criteria.speed))
        let (costName, speedName) = (criteria.cost.name, criteria.speed.title)
        let metrics = verdict.text(
            names: [a.name, b.name], verb: areValid && verdict.areLatenciesKnown ? "wins" : nil,
            cost: (
                cost.advantage { "needs \((100 * (1 - $0 / $1)).brief) % fewer \(costName)" },
                "no significant difference in \(costName)"
            ),
            speed: (
                speed.advantage { "is faster, by \(($1 - $0).brief) ms in \(speedName)" },
                speed.difference.mean == nil
                    ? "no run of both has a latency to compare"
                    : "no significant difference in \(speedName)"
            ))
        let text = (metrics.map { "\($0)." } ?? sameText) + repairText
        return areValid ? text : "\(validityText) Otherwise, \(text)"
    }

    /// A sentence that notes that only one contender repairs losses; otherwise empty.
    private var repairText: String {
        let repairing = Side.allCases.filter {
            self[$0].scenario.broadcastProtocol.survivesPartitions == true
        }
        // A protocol with a goal is not judged by its values.
        guard repairing.count == 1, let side = repairing.first,
            self[side.other].scenario.broadcastProtocol.survivesPartitions == false,
            self[side].scenario.broadcastProtocol.traits.goal == nil
        else { return "" }
        if let limit = self[side.other].scenario.broadcastProtocol.repairLimit {
            return " In \(self[side.other].name), \(limit); \(self[side].name) recovers all."
        }
        return
            " Values dropped by a cut are never delivered by \(self[side.other].name), which "
            + "has no repair; "
            + "\(self[side].name) delivers them later."
    }

    /// A sentence about the invalid runs.
    private var validityText: String {
        let counts = Side.allCases.map { invalidSeeds(of: $0).count }
        let ofRuns = "of \(heats.count.of("run"))"
        let hasGoals = [a, b].contains { $0.scenario.broadcastProtocol.traits.goal != nil }
        guard let winner = verdict.winner else {
            return "both \(hasGoals ? "miss their goal" : "lose values"), \(a.name) in "
                + "\(counts[0]) \(ofRuns) and \(b.name) in \(counts[1])."
        }
        let loser = self[winner.other]
        let node = loser.scenario.judgesLiveNodes && loser.scenario.hasFaults ? "live " : ""
        let failure =
            loser.scenario.broadcastProtocol.traits.goal.map { "not \($0.condition)" }
            ?? "values are lost or missing at some \(node)node"
        return "\(self[winner].name) wins: in \(counts[0] + counts[1]) \(ofRuns) of "
            + "\(loser.name) \(failure) in the end."
    }

    private var sameText: String {
        if heats.allSatisfy({ $0.a.digest == $0.b.digest }) {
            return "all runs were identical: the difference has no effect here."
        }
        if heats.count == 1 {
            return isPartial
                ? "the one seed that both finished shows no difference."
                : "one seed shows no difference: take '--runs 2' or more."
        }
        return "no significant difference at 95 %, in \(criteria.cost.name) or in "
            + "\(criteria.speed.title): more '--runs' may show one."
    }
}

extension RaceReport.Comparison {
    /// Returns the cells of the table: both means, their difference with its margin of error, and
    /// their ratio.
    fileprivate func cells(scale: Double) -> [String] {
        let means: [Double?] = [a.mean, b.mean].map { $0.map { $0 * scale } }
        let largest = means.compactMap { $0?.magnitude }.max() ?? 0
        let digits = largest < 100 ? 2 : largest < 10_000 ? 1 : 0
        let ratio = a.mean.flatMap { a in b.mean.flatMap { b in b == 0 ? nil : a / b } }
        return (means + [difference.mean.map { $0 * scale }]).map { $0?.fixed(digits) ?? "-" }
            + [
                difference.marginOfError.map { "± " + ($0 * scale).fixed(digits) } ?? "-",
                ratio?.fixed(2) ?? "-",
            ]
    }

    /// Returns `text` for the lower and the higher mean; empty if the difference is not
    /// significant.
    fileprivate func advantage(_ text: (_ low: Double, _ high: Double) -> String) -> String {
        guard let lower, let low = self[lower].mean, let high = self[lower.other].mean else {
            return ""
        }
        return text(low, high)
    }
}

extension Double {
    /// The positive number with at least two significant digits, but at most four decimals.
    fileprivate var brief: String {
        fixed(self >= 10 ? 0 : self >= 1 ? 1 : self >= 0.1 ? 2 : 4)
    }
}
