import Engine
import Formats
import Maelstrom

/// The report on one run, with the details that only a single run has: the results for each group
/// of nodes, such as a data centre, and those of the failure detector.
///
/// Failure detection is measured in a second run of the scenario, which may last longer.
struct RunResults {
    let report: RunReport
    /// The results of the groups of a latency map; nil if there are none.
    var groups: GroupReport?
    /// The results of failure detection; nil if there are none.
    var membership: MembershipReport?

    init(_ report: RunReport) { self.report = report }

    /// Runs `scenario` until its end, or until Ctrl-C. If `hasDetails` is false, `groups` and
    /// `membership` stay nil.
    init(running scenario: Scenario, hasDetails: Bool, showing progressLine: ProgressLine) {
        let experiment = Experiment(scenario)
        // `update` shows the text, and returns false after Ctrl-C.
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

    /// Returns the results as JSON, with the verdict in `challenge`, a predefined exercise. With a
    /// `session`, which has the commands of the run, the dashboard can open the JSON.
    func json(in challenge: BroadcastChallenge?, as session: Session? = nil) -> JSONValue {
        var json = report.json(with: groups, membership)
        if let session { json = session.json(extending: json) }
        return json.withVerdict(in: challenge, on: [ChallengeEvidence(report)])
    }
}

extension Scenario {
    /// Returns the scenario in which to follow failure detection, which may outlast the run.
    ///
    /// The end of the script (the run's timed commands) is therefore removed, unless it has cut
    /// the first run short (`endsEarly`).
    func forFailureDetection(endsEarly: Bool) -> Scenario {
        var scenario = self
        if !endsEarly { scenario.script?.end = nil }
        return scenario
    }
}
