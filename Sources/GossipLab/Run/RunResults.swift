import Engine
import Formats
import Maelstrom
import Text

/// The report on one run, with the details that only a single run has: the results for each group
/// of nodes, such as a data centre, and those of the failure detector.
///
/// Failure detection is measured in a second run of the scenario, which may last longer.
struct RunResults {
    let report: RunReport
    /// The results of the groups of a latency map; nil if there are none.
    var groups: GroupReport?
    private(set) var membership: MembershipReport?
    /// The verdict in a challenge, with the runs that it requires; nil if none is wanted.
    private(set) var answer: ChallengeAnswer?

    init(_ report: RunReport) { self.report = report }

    /// Runs `scenario` until its end, or until Ctrl-C. If `hasDetails` is false, `groups` and
    /// `membership` stay nil.
    init(running scenario: Scenario, hasDetails: Bool, showing progressLine: ProgressLine) {
        let experiment = Experiment(scenario)
        let shouldContinue = { (progress: RunProgress) in progressLine.update { progress.text } }
        guard hasDetails else {
            report = experiment.run(while: shouldContinue)
            return
        }

        (report, groups) = experiment.runByGroups(while: shouldContinue)

        if scenario.detectsFailures, !report.isInterrupted {
            let detection = Experiment(scenario.forFailureDetection(endsEarly: report.isPartial))
            membership = detection.runFailureDetector { progress in
                progressLine.update { "failure detection: \(progress.text)" }
            }
        }
    }

    /// Adds details by running `scenario`, which must be that of the report, again.
    mutating func addDetails(of scenario: Scenario, includesGroups: Bool, includesMembership: Bool)
    {
        if includesGroups { groups = Experiment(scenario).runByGroups().groups }
        if includesMembership {
            let detection = Experiment(scenario.forFailureDetection(endsEarly: report.isPartial))
            membership = detection.runFailureDetector()
        }
    }

    /// Adds the `answer` to `challenge`, if there is one. `scenario` must be that of the report.
    mutating func addAnswer(
        to challenge: BroadcastChallenge?, in scenario: Scenario,
        while shouldContinue: (String) -> Bool = { _ in true }
    ) {
        guard let challenge else { return }
        answer = ChallengeAnswer(
            to: challenge, after: [ChallengeEvidence(report)], of: scenario, while: shouldContinue)
    }

    /// With a `session`, the dashboard can open the JSON.
    func json(in challenge: BroadcastChallenge?, as session: Session? = nil) -> JSONValue {
        var json = report.json(with: groups, membership)
        if let session { json = session.json(extending: json) }
        if let answer { return answer.added(to: json) }
        return json.withVerdict(in: challenge, on: [ChallengeEvidence(report)])
    }

    // MARK: Text

    /// Returns the report on the run that `request` asks for: one fact per line, the verdict first.
    ///
    ///     valid        every value is at every node in the end
    ///     messages     5.88 msgs/op, 11.29 per broadcast, 379.6 per second in 30 s
    ///     …
    ///     digest       bbc3f19cfe9eca01
    ///     repeat       gossip-lab run --topology tree4 …
    func text(for request: RunRequest) -> String {
        // The verdict, and the reasons for it.
        var lines =
            answer?.openingLines(with: [report.verdictFact], for: request)
            ?? ([report.verdictFact] + report.challengeFacts(request.challenge)).wrappedLines
        lines += cautionLines
        lines += (report.missingFacts + report.adviceFacts).wrappedLines
        lines += Fact(forcedHealingIn: report)?.lines() ?? []

        // A command stays in one line, so that it can be copied.
        if let value = report.valueToExplain, let command = request.command(explaining: value) {
            lines.append(Fact("explain", command).line)
        }

        // The measurements.
        lines += detectionFacts.wrappedLines
        lines += (report.epidemicFacts + report.statisticsFacts).wrappedLines
        if let latencyMapGroups = groups { lines += latencyMapGroups.lines }

        // The facts that identify the run.
        lines += scenarioFacts(for: request).wrappedLines
        lines.append(Fact("repeat", request.repeatCommand).line)
        return lines.joined(separator: "\n")
    }

    /// The warnings that the results may mislead. They are made for series of runs, so this
    /// is a series of one.
    private var cautionLines: [String] {
        let outcomes = report.isInterrupted ? [] : [RunOutcome(report)]
        let series: RunSeries = (scenario: report.scenario, outcomes: outcomes)
        return Fact.cautionLines(on: [series])
    }

    private var detectionFacts: [Fact] {
        guard let membership else { return [] }

        var facts = membership.facts
        if report.endsEarly, !facts.isEmpty {
            facts.append(Fact("", "failure detection was followed only until the early end"))
        }
        facts.append(Experiment(report.scenario).probeTraffic.fact)
        return facts.map { $0.withNodeNames(report.scenario.topology.nodeNames) }
    }

    private func scenarioFacts(for request: RunRequest) -> [Fact] {
        let facts: [Fact?] = [
            Fact("scenario", report.scenario.summary.brokenAtCommas),
            report.scenario.commandsFact,
            Fact("digest", report.digest.digestText),
        ]
        return facts.compactMap(\.self)
    }
}

extension Scenario {
    /// Returns the scenario in which to follow failure detection, which may outlast the run.
    ///
    /// The end of the script is therefore removed, unless it has cut the first run short
    /// (`endsEarly`).
    func forFailureDetection(endsEarly: Bool) -> Scenario {
        var scenario = self
        if !endsEarly { scenario.script?.end = nil }
        return scenario
    }
}

extension RunReport {
    /// The report as text, without the results of groups and of failure detection.
    var text: String { RunResults(self).text(for: RunRequest(scenario)) }
}
