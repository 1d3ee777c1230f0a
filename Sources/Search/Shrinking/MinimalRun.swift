package import Engine

/// A minimal failing run of simulated or real nodes, described as text.
///
/// It is the result of *shrinking*, which repeats a failing run with less and less in it, such as
/// fewer nodes and faults, for as long as it still fails. The description tells what happened (the
/// timeline), why that is wrong (the verdict), and how to repeat it.
package struct MinimalRun: Hashable, Sendable {
    package let scenario: Scenario
    /// The time for which clients operate.
    package let operationTime: TimeSpan
    /// The events of the run, abridged if there are many.
    package let timelineEntries: [TimelineEntry]
    /// True if the report prints the timeline. A timeline that had to be abridged may be left out,
    /// in favour of `verdictReason` and `evidence`.
    package var showsTimeline = true
    /// The number of clients' requests, without the final reads.
    package var requestCount = 0
    /// The verdict in capitals, such as `INVALID`; nil for a simulated run.
    package var verdictWord: String?
    /// The reason for the verdict, as a sentence.
    package let verdictReason: String
    /// The steps that prove the result, unless the timeline already shows them.
    package var evidence: [String] = []
    /// Advice on how to correct the program; nil if none is known.
    package var advice: String?
    /// The command that repeats the run.
    package var command: String

    // MARK: Real nodes

    /// The folder of the run; nil for a simulated run.
    package var path: String?
    /// The arguments of `gossip-tui test` that repeat the run.
    package var arguments: [String] = []
    /// The most important kind of failure, in a few words: `not passed (deadlock)`.
    package var failureKind = ""
    /// The number of runs with the same options and seed. Real programs are not deterministic.
    package var runCount = 1
    /// The number of those runs that failed in the same way.
    package var failureCount = 1
    /// False if no smaller run failed.
    package var wasShrunk = true
    /// True if the search was stopped, or reached its time limit.
    package var wasCutShort = false
    /// True if the run fails only under `--must-pass`: its verdict is valid, but the nodes have
    /// shown a defect, such as a deadlock.
    package var failsOnlyUnderMustPass = false
    /// True if the run can be repeated in virtual time; false if it needs real time.
    package var usesVirtualTime = true
    /// The mistakes that the diagnosis inferred from the full run, such as `no-retry`; nil for a
    /// simulated run. Shrinking removes counterexamples and could thus suggest false mistakes, so
    /// the shrunk run may report only these.
    package var hypotheses: Set<String>?

    package init(
        scenario: Scenario, operationTime: TimeSpan, timelineEntries: [TimelineEntry],
        verdictReason: String, command: String
    ) {
        self.scenario = scenario
        self.operationTime = operationTime
        self.timelineEntries = timelineEntries
        self.verdictReason = verdictReason
        self.command = command
    }

    /// True if there were several runs of real nodes, and all failed.
    package var isReproducible: Bool { runCount > 1 && failureCount == runCount }

    /// The share of runs that fail, in words: `fails in 3 of 5 runs`, or
    /// `nothing shorter failed; has failed once`.
    package var reproducibilityText: String {
        let isSimulated = path == nil
        if isSimulated { return "fails each time with this seed" }

        let share =
            runCount == 1 ? "has failed once" : "fails in \(failureCount) of \(runCount) runs"
        if wasShrunk { return share }

        let whyNotShrunk = wasCutShort ? "shrinking ran out of time" : "nothing shorter failed"
        return "\(whyNotShrunk); \(share)"
    }
}

extension MinimalRun {
    /// Simulates `scenario`, in which a broadcast value fails to reach all nodes, and describes it.
    package init(_ scenario: Scenario, command: String) {
        let report = Experiment(scenario).run()

        // Prefer a value that the clients' reads prove lost to one that some node merely lacks.
        let lostValue = report.workload.lost.first ?? report.propagation.incomplete.first
        let timeline = RunTimeline(of: scenario, about: lostValue)
        let reason =
            lostValue.map { "Value \($0) never reached every node." } ?? "Values were lost."

        self.init(
            scenario: scenario, operationTime: scenario.workload.timeLimit ?? report.duration,
            timelineEntries: timeline.abridgedEntries, verdictReason: reason, command: command)
        requestCount = timeline.requestCount
    }
}
