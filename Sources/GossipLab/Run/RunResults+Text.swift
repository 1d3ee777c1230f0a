import Engine
import Formats
import Text

/// Puts together the text that `gossip-lab run` prints for one run. Each line is a `Fact`, a name
/// with its text:
///
///     valid        every value is at every node in the end
///     messages     5.88 msgs/op, 11.29 per broadcast, 379.6 per second in 30 s
///     …
///     digest       bbc3f19cfe9eca01
///     repeat       gossip-lab run --topology tree4 …
///
/// The *digest* is a hash of the run's events. A *challenge* is a predefined exercise.
extension RunResults {
    /// Returns the report on the run that `request` asks for: one fact per line, the verdict first.
    func text(for request: RunRequest) -> String {
        // The verdict, and the reasons for it.
        var lines = ([report.verdictFact] + report.challengeFacts(request.challenge)).wrappedLines
        lines += cautionLines(for: request)
        lines += (report.missingFacts + report.adviceFacts).wrappedLines
        // This caution says that values reached all nodes only after the run had ended its faults.
        lines += Fact(forcedHealingIn: report)?.lines() ?? []

        // A command stays in one line, so that it can be copied.
        lines += followUpCommands(for: request).map(\.line)

        // The measurements.
        lines += detectionFacts.wrappedLines
        lines += (report.epidemicFacts + report.statisticsFacts).wrappedLines
        if let latencyMapGroups = groups { lines += latencyMapGroups.lines }

        // The facts that identify the run.
        lines += scenarioFacts(for: request).wrappedLines
        lines.append(Fact("repeat", request.repeatCommand).line)
        return lines.joined(separator: "\n")
    }

    /// Returns the warnings that the results may mislead, for example because the run imitates a
    /// flaw of an earlier release. They are made for series of runs, so this is a series of one.
    private func cautionLines(for request: RunRequest) -> [String] {
        let outcomes = report.isInterrupted ? [] : [RunOutcome(report)]
        let series: RunSeries = (scenario: report.scenario, outcomes: outcomes)
        return Fact.cautionLines(on: [series]) { request.command(for: $0) }
    }

    /// Returns the commands to try next, where they apply: one that explains a missing value, and a
    /// test that runs the challenge both with and without partitions.
    private func followUpCommands(for request: RunRequest) -> [Fact] {
        var facts: [Fact] = []
        if let value = report.valueToExplain, let command = request.command(explaining: value) {
            facts.append(Fact("explain", command))
        }

        let result = request.challenge?.result(of: [ChallengeEvidence(report)])
        if let test = Fact(
            testCommandCompleting: result, of: report.scenario, preset: request.preset)
        {
            facts.append(test)
        }
        return facts
    }

    /// The results of failure detection, with the nodes' names; empty if there are none.
    private var detectionFacts: [Fact] {
        guard let membership else { return [] }

        var facts = membership.facts
        // A run *ends early* if its command `end` stops it before it is over.
        if report.endsEarly, !facts.isEmpty {
            facts.append(Fact("", "failure detection was followed only until the early end"))
        }
        facts.append(Experiment(report.scenario).probeTraffic.fact)
        return facts.map { $0.withNodeNames(report.scenario.overlay.nodeNames) }
    }

    private func scenarioFacts(for request: RunRequest) -> [Fact] {
        let facts: [Fact?] = [
            Fact("scenario", report.scenario.summary.brokenAtCommas),
            report.scenario.commandsFact,
            request.defaultsFact,
            Fact("digest", report.digest.digestText),
        ]
        return facts.compactMap(\.self)
    }
}

extension RunReport {
    /// The report as text, without the results of groups and of failure detection.
    var text: String { RunResults(self).text(for: RunRequest(scenario)) }
}

extension [Fact] {
    /// The lines of all facts, wrapped to the width of a report.
    var wrappedLines: [String] { flatMap { $0.lines() } }
}
