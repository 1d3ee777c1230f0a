import Engine
import Formats
import Search
import Text

extension MinimalRun {
    /// The report on the run.
    var text: String {
        let faults = scenario.faults.count + scenario.nemesis.families.count
        let parts = [
            scenario.nodeCount.withNoun("node"), requestCount.withNoun("request"),
            faults == 0 ? "no fault" : faults.withNoun("fault"),
            scenario.workload.timeLimit?.spaced ?? "",
        ]
        let first = Fact("minimal", "\(parts.joined(separator: ", ")): \(reproducibilityText)").line
        let events = isTimelineUseful ? timelineEntries.map(\.lineWithTime) : []
        return ([first] + events + conclusion + [Fact("repeat", command).line]).joined(
            separator: "\n")
    }

    /// The lines below the events of real nodes: the result and the advice.
    var conclusion: [String] {
        guard path != nil else { return [] }
        var facts = [Fact("result", verdictReason)] + evidence.map { Fact("", $0) }
        if let advice { facts.append(Fact("advice", advice)) }
        return facts.flatMap { $0.lines() }
    }
}
