package import Engine

/// The result of shrinking: a minimal failing run of real or simulated nodes, described as text.
package struct MinimalRun: Hashable, Sendable {
    package let scenario: Scenario
    /// The time for which clients operate.
    package let operationTime: TimeSpan
    /// The abridged timeline.
    package let timelineEntries: [TimelineEntry]
    /// False if the conclusion explains more than the abridged timeline.
    package var isTimelineUseful = true
    /// The number of requests before the final reads.
    package var requestCount = 0
    /// The verdict in capitals, such as `INVALID`; nil for a simulated run.
    package var verdictWord: String?
    /// The reason for the verdict, as a sentence.
    package let verdictReason: String
    /// The steps that prove the result, unless the timeline already shows them.
    package var evidence: [String] = []
    /// The advice; nil if none is known.
    package var advice: String?
    /// The command that repeats the run.
    package var command: String

    // MARK: Real nodes

    /// The folder of the run; nil for a simulated run.
    package var path: String?
    /// The words after `test` that repeat the run.
    package var arguments: [String] = []
    /// The most important kind of failure.
    package var failureKind = ""
    /// The number of runs with the same options and seed. `failureCount` of them failed in the same
    /// way.
    package var runCount = 1
    package var failureCount = 1
    /// False if no smaller run failed.
    package var wasShrunk = true
    /// True if the search was stopped, or reached its time limit.
    package var wasCutShort = false
    /// True if the run is valid, and fails only because it has a defect.
    package var mustPass = false
    /// False if the run must be repeated in real time.
    package var usesVirtualTime = true
    /// The names of the hypotheses that the full run supports; nil for a simulated run.
    package var hypotheses: Set<String>?

    package init(
        scenario: Scenario, operationTime length: TimeSpan, timelineEntries: [TimelineEntry],
        verdictReason result: String,
        command: String
    ) {
        self.scenario = scenario
        self.operationTime = length
        self.timelineEntries = timelineEntries
        self.verdictReason = result
        self.command = command
    }

    /// True if there were several runs of real nodes, and all failed.
    package var isReproducible: Bool { runCount > 1 && failureCount == runCount }

    /// The share of runs that fail, in words.
    package var reproducibilityText: String {
        if path == nil { return "fails each time with this seed" }
        let share =
            runCount == 1 ? "has failed once" : "fails in \(failureCount) of \(runCount) runs"
        if wasShrunk { return share }
        return (wasCutShort ? "shrinking ran out of time" : "nothing shorter failed")
            + "; \(share)"
    }
}

extension MinimalRun {
    /// Describes a simulated run of `scenario` that loses a value.
    package init(_ scenario: Scenario, command: String) {
        let report = Experiment(scenario).run()
        let lost = report.workload.lost.first ?? report.propagation.incomplete.first
        let timeline = RunTimeline(of: scenario, about: lost)
        self.init(
            scenario: scenario, operationTime: scenario.workload.timeLimit ?? report.duration,
            timelineEntries: timeline.abridgedEntries,
            verdictReason: lost.map { "Value \($0) never reached every node." }
                ?? "Values were lost.",
            command: command)
        requestCount = timeline.requestCount
    }
}
