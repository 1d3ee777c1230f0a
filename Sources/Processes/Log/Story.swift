public import Engine
public import Histories

/// The shortest story that proves a fault in a history, in words for people.
public struct Story: Hashable, Sendable {
    /// The fault in a few words, such as `a message was lost: key 7, offset 12`.
    public let summary: String
    /// The steps, each with its time, its client and the node.
    public let lines: [String]
    /// The conclusion, and the cure.
    public let remedy: String
    /// The time of the last step.
    public let at: Instant
    /// The names of the nodes that take part.
    public let nodes: [String]

    /// Tells the story of a fault in a run that began with `plan`.
    public init(_ anomaly: Anomaly, in plan: TestPlan) {
        summary = anomaly.summary
        lines = Evidence.lines(of: anomaly.evidence, naming: plan.name(ofProcess:))
        remedy = anomaly.remedy
        nodes = anomaly.evidence.map { plan.node(ofProcess: $0.process) }
        let last = anomaly.evidence.map(\.moment.nanoseconds).max() ?? 0
        at = Instant(microseconds: last / 1_000)
    }
}

extension Story {
    /// The whole story, and the cure.
    public var text: String {
        (["\(summary):"] + lines + [remedy, ""]).joined(separator: "\n")
    }
}

extension Evidence {
    /// Returns a story in lines with the time, the name of each process and what it did.
    public static func lines(
        of story: [Evidence], naming name: (Int) -> String = { "process \($0)" }
    ) -> [String] {
        let times = story.map(\.moment.text)
        let timeWidth = times.map(\.count).max() ?? 0
        let names = story.map { name($0.process) }
        let nameWidth = names.map(\.count).max() ?? 0
        return story.indices.map { index in
            let gap = String(repeating: " ", count: timeWidth - times[index].count)
            let space = String(repeating: " ", count: nameWidth - names[index].count)
            return "  \(gap)\(times[index])  \(names[index])\(space)  \(story[index].text)"
        }
    }
}
