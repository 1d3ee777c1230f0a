import Engine
import Processes
import Settings

extension ShortestRun {
    /// Puts a run of real nodes into words.
    init(_ shortest: RealShrinking.Shortest) {
        let (record, result) = (shortest.record, ShortestRunResult(shortest))
        self.init(
            lines: shortest.story.briefLines.map(Line.init),
            share: shortest.share,
            result: "\(result.word): \(result.result)",
            reasons: result.evidence + [result.advice].compactMap(\.self),
            command: ClusterRun.command(["test"] + shortest.command),
            length: record.plan.scenario.workload.timeLimit ?? record.end.sinceStart)
    }

    /// Puts a simulated run of `scenario`, which loses a value, into words.
    init(_ scenario: Scenario) {
        let report = Experiment(scenario).run()
        let lost = report.workload.lost.first ?? report.propagation.incomplete.first
        let story = RunStory(of: scenario, about: lost)
        let hasRepair = scenario.broadcastProtocol.antiEntropy != nil
        self.init(
            lines: story.briefLines.map(Line.init), share: "fails each time with this seed",
            result: lost.map { "Value \($0) never reached every node." } ?? "Values were lost.",
            reasons: hasRepair
                ? [] : ["Repair brings such values later: turn it on in the menu."],
            command: ClusterRun.command(Self.arguments(for: scenario)),
            length: scenario.workload.timeLimit ?? report.duration)
    }

    /// Returns the options with which the dashboard runs `scenario`, which has an end.
    private static func arguments(for scenario: Scenario) -> [String] {
        // Without a preset, options change the dashboard's usual scenario.
        Session(scenario: scenario, entries: []).arguments
            ?? ["--preset", "maelstrom-grid"] + scenario.arguments
    }
}

extension ShortestRun.Line {
    fileprivate init(_ line: StoryLine) {
        self.init(time: line.time, instant: line.instant, text: line.text)
    }
}
