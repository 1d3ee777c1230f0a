import Engine
import Processes
import Settings

/// The report on a shortest run.
struct ShortestRunText {
    let scenario: Scenario
    let story: RunStory
    /// The share of runs that fail, in words.
    let share: String
    /// The command that repeats the run.
    let command: String
    /// False if the conclusion tells more than a part of the events would.
    var showsEvents = true
    /// The facts below the story: the result, and the cure.
    var conclusion: [Fact] = []

    var text: String {
        let faults = scenario.faults.count + scenario.nemesis.families.count
        let requests = story.requestCount
        let parts = [
            scenario.nodeCount.of("node"),
            requests.of("request"),
            faults == 0 ? "no fault" : faults.of("fault"),
            scenario.workload.timeLimit.map(\.spaced) ?? "",
        ]
        let first = Fact("shortest", "\(parts.joined(separator: ", ")): \(share)").line
        let events = showsEvents ? story.briefLines.map(\.whole) : []
        let lines = [first] + events + conclusion.flatMap { $0.lines() }
        return (lines + [Fact("repeat", command).line]).joined(separator: "\n")
    }
}

extension ShortestRunText {
    /// Creates the report on a run of real nodes.
    init(_ shortest: RealShrinking.Shortest) {
        let (record, result) = (shortest.record, ShortestRunResult(shortest))
        scenario = record.plan.scenario
        story = shortest.story
        let (count, all) = (shortest.failureCount, shortest.runCount)
        share = shortest.share
        // A run that fails only now and then is repeated until it does.
        let times = count < all ? ["--test-count", "20"] : []
        command = (["gossip-lab", "test"] + times + shortest.command).map(\.shellWord)
            .joined(separator: " ")
        conclusion = [Fact("result", result.result)] + result.evidence.map { Fact("", $0) }
        if let advice = result.advice {
            conclusion.append(Fact("cure", advice))
        }
        showsEvents = story.isBrief || record.plan.workload.hasRepeatableReads
    }

    /// Creates the report on a simulated run of `scenario`, which fails.
    init(_ scenario: Scenario) {
        self.scenario = scenario
        let report = Experiment(scenario).run()
        story = RunStory(
            of: scenario,
            about: report.workload.lost.first ?? report.propagation.incomplete.first)
        share = "fails each time with this seed"
        command = scenario.command
    }
}
