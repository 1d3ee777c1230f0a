import Engine
import Formats
import Search
import Text

extension MinimalRun {
    var text: String {
        var lines = [headline]
        if showsTimeline { lines += timelineEntries.map(\.lineWithTime) }
        lines += conclusion
        lines.append(Fact("repeat", command).line)
        return lines.joined(separator: "\n")
    }

    /// For example, `minimal      2 nodes, 3 requests, no fault, 500 ms: fails in 10 of 10 runs`.
    private var headline: String {
        // Each scheduled fault counts, and each kind of random fault, such as partitions.
        let randomFaultKinds = scenario.nemesis.families
        let faultCount = scenario.faults.count + randomFaultKinds.count
        let sizes = [
            scenario.nodeCount.withNoun("node"),
            requestCount.withNoun("request"),
            faultCount == 0 ? "no fault" : faultCount.withNoun("fault"),
            scenario.workload.timeLimit?.spaced ?? "",
        ]
        return Fact("minimal", "\(sizes.joined(separator: ", ")): \(reproducibilityText)").line
    }

    /// The lines below the timeline: the result, its evidence and the advice. Empty for a simulated
    /// run.
    var conclusion: [String] {
        let isSimulated = path == nil  // Only a run of real programs is stored in a folder.
        if isSimulated { return [] }

        var facts = [Fact("result", verdictReason)] + evidence.map { Fact("", $0) }
        if let advice { facts.append(Fact("advice", advice)) }
        return facts.flatMap { $0.lines() }
    }
}
