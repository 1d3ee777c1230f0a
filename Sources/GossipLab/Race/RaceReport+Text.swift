import Engine
import Formats
import Text

/// The report on a race as text:
///
///     verdict      heap wins: it needs 36 % fewer msgs/op and is faster, by …
///     seeds        3, from 42 to 44, the same for both
///     repeat B     gossip-lab run --runs 3 --topology heap --seed 42
///
/// A race of three or four has a report on each *pair*: A and B first, then A and C, and so on.
/// Functions for all races take a list of `pairs`, which has one element in a race of two.
extension RaceReport {
    struct Entrant {
        let contender: Contender
        let outcomes: [RunOutcome]
    }

    static let contenderLetters = ["A", "B", "C", "D"]

    /// Returns the runs of one side, by ascending seeds.
    func outcomes(of side: Side) -> [RunOutcome] { heats.map { $0[side] } }

    var series: [RunSeries] { Side.allCases.map { (self[$0].scenario, outcomes(of: $0)) } }

    /// Returns each contender once, with its runs.
    static func entrants(ofPairs pairs: [RaceReport]) -> [Entrant] {
        // The first contender meets each of the others in one pair.
        let first = pairs[0]
        var entrants = [Entrant(contender: first.a, outcomes: first.outcomes(of: .a))]
        for pair in pairs where pair.a == first.a {
            entrants.append(Entrant(contender: pair.b, outcomes: pair.outcomes(of: .b)))
        }
        return entrants
    }

    // MARK: Two contenders

    /// The report as text, 80 columns wide except for the commands.
    var text: String {
        var lines = Fact("verdict", verdictText).lines()
        lines += Self.remarkLines(onPairs: [self])
        lines.append("")

        lines += differenceLines
        lines.append("")

        lines += Fact("A", a.scenario.summaryWithoutSeed).lines()
        lines += Fact("B", b.scenario.summaryWithoutSeed).lines()
        lines += a.scenario.commandsFact?.lines() ?? []
        lines += Fact("seeds", seedsText(for: "both")).lines()
        lines += Fact(downNodesOf: heats.flatMap { [$0.a, $0.b] })?.lines() ?? []
        lines.append("")

        lines += tableLines
        lines.append("")

        lines += Self.latencyLines(ofPairs: [self])
        lines += messageLines
        lines += Self.commandLines(ofPairs: [self])
        return lines.joined(separator: "\n")
    }

    private var messageLines: [String] {
        var facts: [Fact?] = []
        for side in Side.allCases {
            let name = "\(Fact.outcomesName) \(side.letter)"
            facts.append(Fact(name, outcomesOf: outcomes(of: side), in: self[side].scenario))
        }
        for side in Side.allCases {
            let name = "by kind \(side.letter)"
            facts.append(Fact(name, kindsOf: outcomes(of: side), in: self[side].scenario))
        }
        return facts.flatMap { $0?.lines() ?? [] }
    }

    // MARK: More contenders

    static func text(ofPairs pairs: [RaceReport]) -> String {
        let first = pairs[0]
        let entrants = entrants(ofPairs: pairs)

        var lines = Fact("winner", winnerText(ofPairs: pairs)).lines()
        lines += remarkLines(onPairs: pairs)
        // Without clients, there is no verdict on any pair.
        if first.a.scenario.hasClients {
            lines += pairs.flatMap { $0.verdictLines(among: entrants) }
        }
        lines.append("")

        for (letter, entrant) in zip(contenderLetters, entrants) {
            lines += Fact(letter, entrant.contender.scenario.summaryWithoutSeed).lines()
        }
        lines += first.a.scenario.commandsFact?.lines() ?? []
        lines += Fact("seeds", first.seedsText(for: "all")).lines()
        lines.append("")

        lines += tableLines(ofPairs: pairs)
        lines.append("")

        lines += latencyLines(ofPairs: pairs)
        lines += commandLines(ofPairs: pairs)
        return lines.joined(separator: "\n")
    }

    /// Returns the verdict on this pair, under a name such as `verdict A, C`.
    private func verdictLines(among entrants: [Entrant]) -> [String] {
        var letters: [String] = []
        for (letter, entrant) in zip(Self.contenderLetters, entrants) {
            if entrant.contender == a || entrant.contender == b { letters.append(letter) }
        }
        return Fact("verdict " + letters.joined(separator: ", "), verdictText).lines()
    }

    // MARK: Shared parts

    private static func remarkLines(onPairs pairs: [RaceReport]) -> [String] {
        let first = pairs[0]
        let series: [RunSeries] = entrants(ofPairs: pairs).map {
            (scenario: $0.contender.scenario, outcomes: $0.outcomes)
        }

        var lines: [String] = []
        if first.isPartial {
            let progress = "ended after \(first.heats.count) of \(first.requestedCount) seeds"
            lines += Fact("PARTIAL", progress).lines()
        }
        lines += Fact(earlyEndsIn: series)?.lines() ?? []
        lines += challengeLines(ofPairs: pairs)
        lines += Fact.cautionLines(on: series)
        return lines
    }

    /// Returns each contender's result in each challenge that applies to it, such as `heap: in 3 of
    /// 3 runs, passed`.
    private static func challengeLines(ofPairs pairs: [RaceReport]) -> [String] {
        let first = pairs[0]
        guard !first.heats.isEmpty else { return [] }

        // Visit each contender once, as `entrants(ofPairs:)` does.
        var contenders = [(name: first.a.name, results: first.results(of: .a))]
        for pair in pairs where pair.a == first.a {
            contenders.append((name: pair.b.name, results: pair.results(of: .b)))
        }
        return Fact.challengeVerdicts(comparing: contenders).flatMap { $0.lines() }
    }

    /// Returns a text such as `3, from 42 to 44, the same for both`. `everyone` is `both` or `all`.
    private func seedsText(for everyone: String) -> String {
        guard let first = heats.first?.seed, let last = heats.last?.seed else {
            return "none that \(everyone) finished"
        }
        let range = heats.count == 1 ? "\(first)" : "\(heats.count), from \(first) to \(last)"
        return "\(range), the same for \(everyone)"
    }

    /// Returns the lines that define the two kinds of latency in the table. Without them, the
    /// table's median would seem to contradict the lower median in the verdict on a challenge.
    private static func latencyLines(ofPairs pairs: [RaceReport]) -> [String] {
        let namesInTable = pairs.flatMap(\.tableMetrics).map(\.name)

        // A table with either kind of latency has its maximum, the quantile 1.
        var lines: [String] = []
        if namesInTable.contains(Metric.latency(1).name) {
            lines += Fact("latency", "the true latency: until all nodes have a value").lines()
        }
        if namesInTable.contains(Metric.stableLatency(1).name) {
            let meaning = "until all reads show a value: the latency that challenges limit"
            lines += Fact("stable", meaning).lines()
        }
        return lines
    }

    private static func commandLines(ofPairs pairs: [RaceReport]) -> [String] {
        let first = pairs[0]
        var explanations: [Fact?] = []
        var repetitions: [Fact?] = []
        for (letter, entrant) in zip(contenderLetters, entrants(ofPairs: pairs)) {
            let scenario = entrant.contender.scenario
            let name = entrant.contender.name
            let isPreset = NamedScenario.named(name) != nil
            let preset = isPreset ? name : nil

            if let failure = entrant.outcomes.first(where: \.hasFailed) {
                let run = scenario.seeded(failure.seed)
                explanations.append(Fact("explain \(letter)", explaining: run, preset: preset))
            }

            let command = scenario.command(
                extraOptions: ["--runs", "\(first.requestedCount)"], preset: preset,
                challenge: first.chosenChallenge)
            repetitions.append(Fact("repeat \(letter)", command))
        }
        return (explanations + repetitions).compactMap { $0?.line }
    }
}

extension RaceReport.Side {
    var letter: String { rawValue.uppercased() }
}
