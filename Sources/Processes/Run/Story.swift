package import Engine
package import Histories

/// The shortest story that proves a fault in a history, in words for people.
package struct Story: Hashable, Sendable {
    /// The cure for lost values, whose commonest reason is a message that is sent only once.
    package static let cureForLosses = "Repeat a message until its reply comes."

    /// The fault in a few words, such as `a message was lost: key 7, offset 12`.
    package let summary: String
    /// The steps, each with its time, its client and the node.
    package let lines: [String]
    /// The conclusion, and the cure.
    package let remedy: String
    /// The time of the last step.
    package let at: Instant
    /// The nodes that take part.
    package let nodes: NodeSet

    /// The whole story, and the cure.
    package var text: String { (["\(summary):"] + lines + [remedy, ""]).joined(separator: "\n") }
}

extension Story {
    /// Tells the story of a fault in a run of `plan`.
    init(_ anomaly: Anomaly, in plan: TestPlan) {
        summary = anomaly.summary
        lines = Evidence.lines(of: anomaly.evidence, naming: plan.name(ofProcess:))
        remedy = anomaly.remedy
        nodes = NodeSet(anomaly.evidence.map { plan.node(ofProcess: $0.process) })
        at = Instant(microseconds: (anomaly.evidence.map(\.moment.nanoseconds).max() ?? 0) / 1_000)
    }
}

extension Evidence {
    /// Returns a story in lines with the time, the name of each process and what it did.
    package static func lines(
        of story: [Evidence], naming name: (Int) -> String = { "process \($0)" }
    ) -> [String] {
        let timeWidth = story.map(\.moment.text.columns).max() ?? 0
        let nameWidth = story.map { name($0.process).columns }.max() ?? 0
        return story.map { line in
            let time = line.moment.text.rightAligned(to: timeWidth)
            return "  \(time)  \(name(line.process).padded(to: nameWidth))  \(line.text)"
        }
    }
}

/// The messages that the network lost and that their senders never sent again.
struct ForgottenMessages: Sendable {
    private struct Link: Hashable {
        let source: NodeID
        let destination: NodeID
    }

    /// Nodes that send more values at a time send all that they know, again and again.
    private static let mostValues = 100

    /// The lost values of each link that were not sent again.
    private var losses: [Link: [ValueID: (reason: DropReason, at: Instant)]] = [:]

    /// Adds an event to the record.
    mutating func record(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .dropped(let message, let reason) where message.content.valueCount <= Self.mostValues:
            let link = Link(source: message.source, destination: message.destination)
            for value in message.content.values {
                losses[link, default: [:]][value] = (reason, instant)
            }
        case .sent(let message):
            let link = Link(source: message.source, destination: message.destination)
            guard losses[link] != nil else { return }
            for value in message.content.values { losses[link]?[value] = nil }
            if losses[link]?.isEmpty ?? false { losses[link] = nil }
        default: break
        }
    }

    /// Tells of the first lost message because of which a node still lacks `value`; nil if there is
    /// none.
    func story(of value: Int, in ledger: SpreadLedger, names: [String]) -> Story? {
        let harmful = losses.flatMap { link, values in
            values.filter { !ledger.holders(of: $0.key).contains(link.destination) }
                .map { (link: link, value: $0.key, reason: $0.value.reason, at: $0.value.at) }
        }
        let own = harmful.filter { $0.value.index == value }
        guard let loss = own.min(by: { ($0.at, $0.link.source) < ($1.at, $1.link.source) }) else {
            return nil
        }
        let (source, destination) = (
            names[loss.link.source.index], names[loss.link.destination.index]
        )
        let reason = loss.reason.words(about: "it", to: destination)
        let others =
            harmful.count > 1 ? ", and there are \(harmful.count - 1) more such messages" : ""
        return Story(
            summary: "\(source) sent value \(loss.value) to \(destination) only once",
            lines: [
                "  \(loss.at.seconds)  \(source) sends value \(loss.value) to \(destination): \(reason)",
                "  \(source) never sends it again\(others)",
            ], remedy: Story.cureForLosses, at: loss.at, nodes: NodeSet([loss.link.source]))
    }
}
