import Engine
import Formats
import Search
import Text

extension MinimalRun {
    /// The report on the run.
    var text: String {
        let faults = scenario.faults.count + scenario.nemesis.families.count
        let parts = [
            scenario.nodeCount.of("node"), requestCount.of("request"),
            faults == 0 ? "no fault" : faults.of("fault"),
            scenario.workload.timeLimit?.spaced ?? "",
        ]
        let first = Fact("minimal", "\(parts.joined(separator: ", ")): \(reproducibilityText)").line
        let events = isTimelineUseful ? timelineEntries.map(\.whole) : []
        return ([first] + events + conclusion + [Fact("repeat", command).line]).joined(
            separator: "\n")
    }

    /// The lines below the events of real nodes: the result and the advice.
    var conclusion: [String] {
        guard path != nil else { return [] }
        var facts = [Fact("result", result)] + evidence.map { Fact("", $0) }
        if let advice { facts.append(Fact("advice", advice)) }
        return facts.flatMap { $0.lines() }
    }
}
