import Engine
import Formats
import Search
import Text

/// The report on a *minimal run*: the smallest run that shrinking has found to fail in the same way
/// as a larger one.
extension MinimalRun {
    /// The report: a headline, the timeline, the conclusion, and the command that repeats the run.
    var text: String {
        var lines = [headline]
        if showsTimeline { lines += timelineEntries.map(\.lineWithTime) }
        lines += conclusion
        lines.append(Fact("repeat", command).line)
        return lines.joined(separator: "\n")
    }

    /// For example, `minimal      2 nodes, 3 requests, no fault, 500 ms: fails in 10 of 10 runs`.
    private var headline: String {
        let faultCount = scenario.faults.count + scenario.nemesis.families.count
        let sizes = [
            scenario.nodeCount.withNoun("node"),
            requestCount.withNoun("request"),
            faultCount == 0 ? "no fault" : faultCount.withNoun("fault"),
            scenario.workload.timeLimit?.spaced ?? "",
        ]
        return Fact("minimal", "\(sizes.joined(separator: ", ")): \(reproducibilityText)").line
    }

    /// The lines below the events of real nodes: the result and the advice.
    var conclusion: [String] {
        let isSimulated = path == nil
        if isSimulated { return [] }

        var facts = [Fact("result", verdictReason)] + evidence.map { Fact("", $0) }
        if let advice { facts.append(Fact("advice", advice)) }
        return facts.flatMap { $0.lines() }
    }
}
