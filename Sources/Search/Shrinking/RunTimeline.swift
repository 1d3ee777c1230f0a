package import Engine
import Formats

/// The timeline of a short run, one event per line.
///
/// Given a value, it shows how that value spread. Otherwise it shows the requests and their
/// replies.
package struct RunTimeline: Sendable {
    /// An event of the run.
    package struct Step: Sendable {
        package let entry: TimedEvent
        /// The message of the client or the node; nil in simulated runs, and for most events.
        let body: Body?

        package init(entry: TimedEvent, body: Body? = nil) {
            (self.entry, self.body) = (entry, body)
        }
    }

    /// A message of a real node or of its client.
    package struct Body: Sendable {
        let type: String?
        /// The message's own number, and that of the request that it answers.
        let messageIDs: (own: Int?, request: Int?)
        /// The message in words, as a request and as a reply.
        let requestSummary: String
        let replySummary: String

        package init(
            type: String?, messageIDs numbers: (own: Int?, request: Int?),
            requestSummary words: String, replySummary: String
        ) {
            (self.type, self.messageIDs) = (type, numbers)
            (self.requestSummary, self.replySummary) = (words, replySummary)
        }
    }

    /// The maximum number of lines in an abridged timeline.
    private static let maxLines = 18
    private static let stop = "clients stop"

    private let steps: [Step]
    private let value: ValueID?
    private let names: [String]
    /// The number of nodes; the other names are those of services.
    private let nodeCount: Int
    /// The lines about exited programs and forwarded requests.
    private let ends: [TimelineEntry]
    /// The reasons for dropped messages, by message number.
    private var losses: [Int: DropReason] = [:]
    /// The replies between nodes, by the number of the request.
    private var answers: [Int: Body] = [:]
    /// The numbers of the messages that are replies.
    private var answering: Set<Int> = []
    /// The outcomes of requests by the numbers of their operations.
    private var outcomes: [Int: String] = [:]
    /// The interval from the request that led to the decisive mistake until that mistake; nil if
    /// unknown.
    private var focus: (start: Instant, end: Instant)?

    /// Creates the timeline of a run. `mistake` explains the result.
    package init(
        _ steps: [Step], about value: ValueID?, names: (nodes: [String], services: [String]),
        extraEntries ends: [TimelineEntry] = [], mistake: (node: String, at: Instant)? = nil
    ) {
        (self.steps, self.value, self.ends) = (steps, value, ends)
        (self.names, nodeCount) = (names.nodes + names.services, names.nodes.count)
        /// The numbers of requests between nodes, by sender and `msg_id`.
        var requests: [[Int]: Int] = [:]
        for step in steps {
            switch step.entry.event {
            case .dropped(let message, let reason): losses[message.number] = reason
            case .sent(let message):
                if let id = step.body?.messageIDs.own {
                    requests[[message.source.index, id]] = message.number
                }
                if let id = step.body?.messageIDs.request, let body = step.body,
                    let request = requests[[message.destination.index, id]]
                {
                    answers[request] = body
                    answering.insert(message.number)
                }
            case .completed(let operation), .failed(let operation, _):
                outcomes[operation.number] = step.body?.replySummary ?? "ok"
            case .timedOut(let operation): outcomes[operation.number] = "no answer"
            default: break
            }
        }
        if let mistake {
            let requests = steps.filter { step in
                guard case .invoked(let operation) = step.entry.event else { return false }
                return name(operation.node) == mistake.node && step.entry.instant <= mistake.at
            }
            focus = requests.last.map { ($0.entry.instant, mistake.at) }
        }
    }

    /// Creates the timeline of a simulated run of `scenario` that lost `value`.
    init(of scenario: Scenario, about value: ValueID?) {
        var (run, steps) = (TracedRun(scenario), [Step]())
        while let next = run.nextPiece() { steps += next.map { Step(entry: $0) } }
        self.init(steps, about: value, names: ((0..<scenario.nodeCount).map { "n\($0)" }, []))
    }

    /// The number of requests before the final reads.
    package var requestCount: Int {
        steps.prefix { $0.entry.event != .entered(.recovering) }.count {
            if case .invoked = $0.entry.event { true } else { false }
        }
    }

    /// The full timeline.
    package var lines: [TimelineEntry] { allLines + end }

    private var allLines: [TimelineEntry] {
        var lines: [TimelineEntry] = []
        for step in steps {
            guard let line = line(about: step) else { continue }
            if let last = lines.last, last.phrase == line.phrase, last.suffix == line.suffix {
                lines[lines.count - 1].count += 1
            } else if let last = lines.last, case .sent(let message) = step.entry.event,
                value != nil, last.phrase.hasPrefix("\(name(message.source)) sends"),
                last.suffix == line.suffix, let start = last.instant,
                step.entry.instant - start < .milliseconds(1)
            {
                // A message to several nodes takes one line.
                lines[lines.count - 1].phrase += " \(name(message.destination))"
            } else {
                lines.append(line)
            }
        }
        // The sort is stable.
        return (lines + ends).sorted { $0.instant ?? .zero < $1.instant ?? .zero }
    }

    /// The abridged timeline. It omits the final reads first, and then events far from the mistake
    /// or, if there is no known mistake, the middle.
    package var abridgedEntries: [TimelineEntry] {
        if fitsUnabridged { return lines }
        let all = allLines
        let stop = all.firstIndex { $0.phrase == Self.stop } ?? all.count - 1
        let shown = value == nil ? all[...stop] : all[...]
        guard shown.count > Self.maxLines else { return shown + end }
        let more = { (count: Int) in count > 0 ? [TimelineEntry("…", "\(count) more")] : [] }
        if let focus {
            let end = shown.lastIndex { $0.instant.map { $0 <= focus.end } ?? false } ?? 0
            let start = shown.firstIndex { $0.instant.map { $0 >= focus.start } ?? false } ?? 0
            let first = max(start + 1, end + 1 - Self.maxLines)
            return more(start) + [shown[start]] + more(first - start - 1) + shown[first...end]
                + more(shown.count - end - 1)
        }
        let half = Self.maxLines / 2
        let parts: [[TimelineEntry]] = [
            Array(shown.prefix(half)), more(shown.count - 2 * half), shown.suffix(half), Array(end),
        ]
        return Array(parts.joined())
    }

    /// True if `abridgedEntries` is the full timeline.
    package var fitsUnabridged: Bool { lines.count <= Self.maxLines }

    /// The nodes that lack the value at the end, in a line; empty if there is none.
    private var end: [TimelineEntry] {
        guard let value else { return [] }
        var holders = NodeSet()
        for step in steps {
            switch step.entry.event {
            case .learned(let node, value, _): holders.insert(node)
            case .nodes(let nodes, .killed): for node in nodes { holders.remove(node) }
            default: break
            }
        }
        let others = (0..<nodeCount).map(NodeID.init).filter { !holders.contains($0) }
        if others.isEmpty { return [] }
        let verb = others.count == 1 ? "lacks" : "lack"
        let list =
            others.count > 5 ? "\(others.count) nodes" : others.map(name).joined(separator: " ")
        return [TimelineEntry("at the end", "\(list) \(verb) \(value)")]
    }

    private func line(about step: Step) -> TimelineEntry? {
        let instant = step.entry.instant
        switch step.entry.event {
        case .invoked(let operation):
            let node = name(operation.node)
            if let value {
                guard case .broadcast(value) = operation.action else { return nil }
                return TimelineEntry(instant, "a client gives \(value) to \(node)")
            }
            // Kafka clients crash and restart from time to time.
            if step.body?.type == "crash" {
                return TimelineEntry(instant, "another client comes to \(node)")
            }
            let outcome = outcomes[operation.number].map { " → \($0)" } ?? ""
            // The reply to a transaction repeats the request.
            let isRepeated = step.body?.type == "txn" && outcome.contains(" ")
            let request = isRepeated ? "txn" : step.body?.requestSummary ?? "a request"
            return TimelineEntry(instant, "a client asks \(node): \(request)\(outcome)")
        case .sent(let message): return line(about: message, step.body, at: instant)
        case .cut(let links) where !links.isEmpty: return TimelineEntry(instant, text(of: links))
        case .cut, .impaired: return TimelineEntry(instant, step.entry.event.phrase())
        case .nodes(let nodes, _):
            return TimelineEntry(
                instant, (nodes.map(name) + [step.entry.event.phrase()]).joined(separator: " "))
        case .entered(.recovering): return TimelineEntry(instant, Self.stop)
        default: return nil
        }
    }

    private func line(about message: Message, _ body: Body?, at time: Instant)
        -> TimelineEntry?
    {
        let (source, destination) = (name(message.source), name(message.destination))
        let loss = losses[message.number].map { ": \($0.phrase)" } ?? ""
        if let value {
            guard message.content.carries(value) else { return nil }
            return TimelineEntry(time, "\(source) sends \(value) to \(destination)", suffix: loss)
        }
        guard !answering.contains(message.number) else { return nil }
        let request = body?.requestSummary ?? "a message"
        let answer = answers[message.number].map { " → \($0.replySummary)" } ?? ""
        return TimelineEntry(
            time, "\(source) asks \(destination): \(request)\(answer)", suffix: loss)
    }

    private func text(of links: BlockedLinks) -> String {
        let nodes = (0..<nodeCount).map(NodeID.init)
        let pairs = nodes.flatMap { one in
            nodes.filter { other in
                one < other
                    && (links.contains(from: one, to: other)
                        || links.contains(from: other, to: one))
            }.map { "\(name(one))-\(name($0))" }
        }
        if pairs.count == 1 { return "the link \(pairs[0]) is cut" }
        return pairs.count <= 4
            ? "the links \(pairs.joined(separator: " ")) are cut" : "\(pairs.count) links are cut"
    }

    private func name(_ node: NodeID) -> String {
        names.indices.contains(node.index) ? names[node.index] : "\(node)"
    }
}
