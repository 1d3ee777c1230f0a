import Charts
import Engine
import Formats
import Text

extension RaceReport {
    /// The report as text, 80 columns wide except for the commands: the verdicts, the options that
    /// differ, the metrics, and the commands that repeat each contender alone.
    var text: String {
        var lines = Fact("verdict", verdictText).lines() + Self.remarkLines(onPairs: [self])
        lines += [""] + differenceLines + [""]
        lines += Fact("A", a.scenario.summaryWithoutSeed).lines()
        lines += Fact("B", b.scenario.summaryWithoutSeed).lines()
        lines += a.scenario.commandsFact?.lines() ?? []
        lines += Fact("seeds", seedsText).lines()
        lines += Fact(downNodesOf: heats.flatMap { [$0.a, $0.b] })?.lines() ?? []
        lines += [""] + tableLines + [""] + Self.latencyLines(ofPairs: [self])
        for side in Side.allCases {
            let name = "\(Fact.outcomesName) \(side.rawValue.uppercased())"
            let runs = heats.map { $0[side] }
            lines += Fact(name, outcomesOf: runs, in: self[side].scenario)?.lines() ?? []
        }
        for side in Side.allCases {
            let name = "by kind \(side.rawValue.uppercased())"
            let outcomes = heats.map { $0[side] }
            lines += Fact(name, kindsOf: outcomes, in: self[side].scenario)?.lines() ?? []
        }
        return (lines + Self.commandLines(ofPairs: [self])).joined(separator: "\n")
    }

    /// Returns the text for more than two contenders: the winner, a verdict on each pair, and a
    /// column for each contender.
    static func text(ofPairs pairs: [RaceReport]) -> String {
        let first = pairs[0]
        let columns = contenders(ofPairs: pairs)
        let letters = ["A", "B", "C", "D"].prefix(columns.count)
        let names = columns.map(\.0.name)

        var lines = Fact("winner", winnerText(ofPairs: pairs)).lines() + remarkLines(onPairs: pairs)
        for pair in pairs where first.a.scenario.hasClients {
            let sides = zip(letters, columns).filter { [pair.a, pair.b].contains($1.0) }.map(\.0)
            lines += Fact("verdict " + sides.joined(separator: ", "), pair.verdictText).lines()
        }

        lines.append("")
        lines += zip(letters, columns).flatMap {
            Fact($0, $1.0.scenario.summaryWithoutSeed).lines()
        }
        lines += first.a.scenario.commandsFact?.lines() ?? []
        lines += Fact("seeds", first.seedsText.replacing("both", with: "all")).lines()
        lines += [
            "",
            SeriesReport.row(
                first.meansText ?? "", names.allSatisfy { $0.count <= 11 } ? names : Array(letters)),
        ]
        for metric in pairs.flatMap(\.metrics).grouped(by: \.name).map(\.elements[0]) {
            lines.append(
                SeriesReport.row(
                    metric.shortHeading,
                    columns.map { $0.1.mean(of: metric).mean.map(metric.tableCellText) ?? "-" }))
        }
        lines += [SeriesReport.row("valid runs", columns.map { validCell(of: $0.1) }), ""]
        lines += latencyLines(ofPairs: pairs)
        return (lines + commandLines(ofPairs: pairs)).joined(separator: "\n")
    }

    /// Returns the lines that say which latencies the table has. Without them, its median would
    /// seem to contradict the lower median in the verdict on a challenge.
    private static func latencyLines(ofPairs pairs: [RaceReport]) -> [String] {
        let names = pairs.flatMap(\.metrics).map(\.name)
        let meanings: [(metric: Metric, fact: Fact)] = [
            (.latency(1), Fact("latency", "the true latency: until all nodes have a value")),
            (
                .stableLatency(1),
                Fact("stable", "until all reads show a value: the latency that challenges limit")
            ),
        ]
        return meanings.filter { names.contains($0.metric.name) }.flatMap { $0.fact.lines() }
    }

    /// Returns the number of valid runs; a dash if all `outcomes` ended early.
    private static func validCell(of outcomes: [RunOutcome]) -> String {
        let judged = outcomes.withVerdict
        return judged.isEmpty && !outcomes.isEmpty ? "-" : "\(judged.count(where: \.isValid))"
    }

    /// Returns each contender once, with its runs.
    private static func contenders(ofPairs pairs: [RaceReport]) -> [(Contender, [RunOutcome])] {
        let first = pairs[0]
        return [(first.a, first.heats.map(\.a))]
            + pairs.filter { $0.a == first.a }.map { ($0.b, $0.heats.map(\.b)) }
    }

    /// Returns the lines that qualify the verdict: an early end, the challenges and cautions.
    private static func remarkLines(onPairs pairs: [RaceReport]) -> [String] {
        let first = pairs[0]
        let end = Fact(
            "PARTIAL", "ended after \(first.heats.count) of \(first.requestedCount) seeds")
        var lines = first.isPartial ? end.lines() : []

        let series = contenders(ofPairs: pairs).map { (scenario: $0.scenario, outcomes: $1) }
        lines += Fact(earlyEndsIn: series)?.lines() ?? []
        return lines + challengeLines(ofPairs: pairs) + Fact.cautionLines(on: series)
    }

    /// The runs of both contenders.
    var series: [RunSeries] {
        [(a.scenario, heats.map(\.a)), (b.scenario, heats.map(\.b))]
    }

    /// Returns the commands that explain each contender's missing values, and repeat its runs.
    private static func commandLines(ofPairs pairs: [RaceReport]) -> [String] {
        var explanations: [Fact?] = []
        var repetitions: [Fact?] = []
        for (letter, (contender, outcomes)) in zip("ABCD", contenders(ofPairs: pairs)) {
            let scenario = contender.scenario
            let preset = NamedScenario.named(contender.name) == nil ? nil : contender.name
            if let failure = outcomes.first(where: \.hasFailed) {
                let run = scenario.seeded(failure.seed)
                explanations.append(Fact("explain \(letter)", explaining: run, preset: preset))
            }
            let options = ["--runs", "\(pairs[0].requestedCount)"]
            let command = scenario.command(
                extraOptions: options, preset: preset, challenge: pairs[0].chosenChallenge)
            repetitions.append(Fact("repeat \(letter)", command))
        }
        return (explanations + repetitions).compactMap { $0?.line }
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
        return Fact.challengeVerdicts(comparing: [(first.a.name, first.results(of: .a))] + others)
            .flatMap {
                $0.lines()
            }
    }

    // MARK: Differences

    /// The options in which the contenders differ, side by side.
    private var differenceLines: [String] {
        let options = zip(a.scenario.settingValues, b.scenario.settingValues).filter {
            $0.value != $1.value
        }
        var rows = options.map { a, b in
            [Setting.usualName(of: a.name), a.value.tableText, b.value.tableText]
        }
        let protocols = [a, b].map(\.scenario.protocolName)
        if protocols[0] != protocols[1] {
            let index = rows.firstIndex { $0[0] == "protocol" } ?? 0
            rows.removeAll { $0[0] == "protocol" }
            rows.insert(["protocol"] + protocols, at: index)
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

    /// The words that say that the numbers are means; nil for a single seed.
    var meansText: String? {
        heats.count > 1 ? "mean of \(heats.count.groupedWithNoun("run"))" : nil
    }

    /// The metrics of the table.
    private var metrics: [Metric] {
        let recorded = heats.flatMap { [$0.a, $0.b] }.protocolMetrics.filter { $0.unit == .real }
        guard a.scenario.hasClients else { return [.messages, .bytes] + recorded }
        var metrics = [Metric.messagesPerOperation, .messagesPerBroadcast, .bytesPerOperation]
        metrics += [0.5, 0.95, 0.99, 1].map { .latency($0) }
        metrics += [.meanDeliveryLatency, .deliveryLatency(0.95), .duplicatesPerNode]
        // The challenges set limits on Maelstrom's estimates, so show those as well.
        if Side.allCases.contains(where: { ChallengeLimits.areMeant(for: self[$0].scenario) }) {
            metrics += [0.5, 1].map { .stableLatency($0) }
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
                    metric.name, numbers.map { $0.map(metric.tableCellText) ?? "-" } + [""],
                    better: "-")
            }
            let title = metric.shortHeading.replacing("delivery latency", with: "delivery")
            return Self.row(
                title, comparison.cells(scale: metric.displayFactor),
                better: name(betterSide(in: metric)))
        }
        let valid = series.map { Self.validCell(of: $0.outcomes) }
        let counts = series.map { $0.outcomes.withVerdict.count(where: \.isValid) }
        let difference = endsEarly ? "-" : "\(counts[0] - counts[1])"
        return [Self.row(meansText ?? "", heads + ["A - B", "± 95 %", "A/B"], better: "better")]
            + rows
            + [
                Self.row(
                    "valid runs", valid + [difference, "", ""],
                    better: name(complete.count == 1 ? complete[0] : nil))
            ]
    }

    private static func row(_ title: String, _ cells: [String], better: String) -> String {
        let columns = zip(cells, [9, 9, 9, 9, 6]).map { " " + $0.rightAligned(to: $1) }
        return title.padded(to: 22) + columns.joined() + "  " + better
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
}
