package import Engine
import Formats

/// The timeline of a short run, one event per line.
///
/// Given a value that a client has broadcast, the timeline shows how that value spread. Otherwise
/// it shows the requests and their replies. This timeline is about the value 3:
///
///        0.000 s  the links n0-n1 n0-n2 are cut
///        0.125 s  a client gives 3 to n0
///        0.125 s  n0 sends 3 to n1 n2: lost, the link is cut
///        1.000 s  clients stop
///     at the end  n1 n2 lack 3
///
/// `TimelineNarrator` words each `Step` as a *line*, a `TimelineEntry`. This type merges similar
/// lines, and abridges the result.
package struct RunTimeline: Sendable {
    package struct Step: Sendable {
        package let entry: TimedEvent
        /// The message of the client or the node; nil in simulated runs, and for most events.
        let body: Body?

        package init(entry: TimedEvent, body: Body? = nil) {
            self.entry = entry
            self.body = body
        }
    }

    /// A message of a real node or of its client.
    package struct Body: Sendable {
        let type: String?
        /// The message's own `msg_id`, and that of the request that it answers.
        let messageIDs: (own: Int?, request: Int?)
        /// The message in words if it is a request, such as `add 4`.
        let requestSummary: String
        /// The message in words if it is a reply, such as `ok`.
        let replySummary: String

        package init(
            type: String?, messageIDs: (own: Int?, request: Int?), requestSummary: String,
            replySummary: String
        ) {
            self.type = type
            self.messageIDs = messageIDs
            self.requestSummary = requestSummary
            self.replySummary = replySummary
        }
    }

    /// The number of lines above which a timeline is abridged.
    private static let maxLines = 18

    private let steps: [Step]
    private let narrator: TimelineNarrator
    /// Further lines from the caller, about programs that exited and requests that were forwarded.
    private let extraEntries: [TimelineEntry]
    /// The time that an abridged timeline concentrates on. It ends with a node's mistake, and
    /// begins with the last request to that node before it. Nil if either is unknown.
    private let focus: ClosedRange<Instant>?

    /// Creates the timeline of a run. `mistake` is the error of a node that explains the result.
    package init(
        _ steps: [Step], about value: ValueID?, names: (nodes: [String], services: [String]),
        extraEntries: [TimelineEntry] = [], mistake: (node: String, at: Instant)? = nil
    ) {
        let narrator = TimelineNarrator(
            of: steps, about: value, nodeNames: names.nodes, serviceNames: names.services)
        self.steps = steps
        self.narrator = narrator
        self.extraEntries = extraEntries

        guard let mistake else {
            focus = nil
            return
        }

        let lastRequestBeforeMistake = steps.last { step in
            guard case .invoked(let operation) = step.entry.event else { return false }
            let isAtSameNode = narrator.name(of: operation.node) == mistake.node
            return isAtSameNode && step.entry.instant <= mistake.at
        }
        focus = lastRequestBeforeMistake.map { $0.entry.instant...mistake.at }
    }

    /// Creates the timeline of a simulated run of `scenario` that lost `value`.
    init(of scenario: Scenario, about value: ValueID?) {
        var run = TracedRun(scenario)
        var steps: [Step] = []
        while let events = run.nextPiece() { steps += events.map { Step(entry: $0) } }

        let nodeNames = (0..<scenario.nodeCount).map { "n\($0)" }
        self.init(steps, about: value, names: (nodes: nodeNames, services: []))
    }

    /// The number of requests before the final reads.
    package var requestCount: Int {
        let stepsBeforeRecovery = steps.prefix { $0.entry.event != .entered(.recovering) }
        return stepsBeforeRecovery.count { step in
            if case .invoked = step.entry.event { true } else { false }
        }
    }

    // MARK: The full timeline

    /// The full timeline.
    package var lines: [TimelineEntry] { eventLines + closingLines }

    /// The lines of all events by their time. Repeated lines are merged, and a message to several
    /// nodes takes one line.
    private var eventLines: [TimelineEntry] {
        var lines: [TimelineEntry] = []
        for step in steps {
            guard let line = narrator.line(about: step) else { continue }

            // Only lines with equal suffixes merge, so a lost message never joins a delivered one.
            guard let previous = lines.last, previous.suffix == line.suffix else {
                lines.append(line)
                continue
            }
            if previous.phrase == line.phrase {
                lines[lines.count - 1].count += 1
            } else if let receiver = furtherReceiver(in: step, after: previous) {
                lines[lines.count - 1].phrase += " \(narrator.name(of: receiver))"
            } else {
                lines.append(line)
            }
        }

        // The sort is stable, so lines with the same time keep their order.
        return (lines + extraEntries).sorted { ($0.instant ?? .zero) < ($1.instant ?? .zero) }
    }

    /// Returns the receiver if `step` sends the value from the same node as the `previous` line,
    /// and less than a millisecond later; otherwise nil.
    private func furtherReceiver(in step: Step, after previous: TimelineEntry) -> NodeID? {
        guard narrator.value != nil, case .sent(let message) = step.entry.event else { return nil }

        let isSameSender = previous.phrase.hasPrefix("\(narrator.name(of: message.source)) sends")
        guard isSameSender, let start = previous.instant else { return nil }

        let isSameMoment = step.entry.instant - start < .milliseconds(1)
        return isSameMoment ? message.destination : nil
    }

    /// The line `at the end  n1 n2 lack 3`; empty if there is no value, or no node lacks it.
    private var closingLines: [TimelineEntry] {
        let maxListedCount = 5

        guard let value = narrator.value else { return [] }
        let holders = finalHolders(of: value)
        let lacking = narrator.nodes.filter { !holders.contains($0) }
        if lacking.isEmpty { return [] }

        let subject =
            lacking.count > maxListedCount
            ? "\(lacking.count) nodes" : lacking.map(narrator.name(of:)).joined(separator: " ")
        let verb = lacking.count == 1 ? "lacks" : "lack"
        return [TimelineEntry(placeholder: "at the end", "\(subject) \(verb) \(value)")]
    }

    /// Returns the nodes that have learned `value`, and have not been killed since.
    private func finalHolders(of value: ValueID) -> NodeSet {
        var holders = NodeSet()
        for step in steps {
            switch step.entry.event {
            case .learned(let node, let learned, _) where learned == value: holders.insert(node)
            case .nodes(let nodes, .killed): for node in nodes { holders.remove(node) }
            default: break
            }
        }
        return holders
    }

    // MARK: The abridged timeline

    /// True if `abridgedEntries` is the full timeline.
    package var fitsUnabridged: Bool { lines.count <= Self.maxLines }

    /// The abridged timeline. While it is too long, it omits:
    ///
    /// 1. The final reads, unless it is about a value.
    /// 2. The events far from the mistake or, if there is no known mistake, the middle.
    package var abridgedEntries: [TimelineEntry] {
        if fitsUnabridged { return lines }

        var shown = eventLines
        let indexOfClientsStop = shown.firstIndex {
            $0.phrase == TimelineNarrator.clientsStopPhrase
        }
        let isAboutRequests = narrator.value == nil
        if isAboutRequests, let indexOfClientsStop { shown = Array(shown[...indexOfClientsStop]) }
        if shown.count <= Self.maxLines { return shown + closingLines }

        if let focus { return Self.excerpt(of: shown, during: focus) }
        return Self.omittingMiddle(of: shown) + closingLines
    }

    /// Returns the line of the request with which `focus` begins, and the *tail*: up to `maxLines`
    /// later lines, which end at the mistake. One line counts each stretch that is omitted:
    ///
    ///     …  4 more      before the request
    ///     the request
    ///     …  30 more     between the request and the tail
    ///     the tail
    ///     …  12 more     after the mistake
    private static func excerpt(of lines: [TimelineEntry], during focus: ClosedRange<Instant>)
        -> [TimelineEntry]
    {
        let firstInFocus = lines.firstIndex { line in
            guard let instant = line.instant else { return false }
            return instant >= focus.lowerBound
        }
        let lastInFocus = lines.lastIndex { line in
            guard let instant = line.instant else { return false }
            return instant <= focus.upperBound
        }
        let lastIndex = lastInFocus ?? 0
        // The focus may have no line of its own, as when its request is merged into an earlier one.
        let requestIndex = min(firstInFocus ?? 0, lastIndex)

        let afterRequest = lines[(requestIndex + 1)..<(lastIndex + 1)]
        let tail = afterRequest.suffix(maxLines)

        var excerpt = omission(ofLineCount: requestIndex)
        excerpt.append(lines[requestIndex])
        excerpt += omission(ofLineCount: afterRequest.count - tail.count)
        excerpt += tail
        excerpt += omission(ofLineCount: lines.count - (lastIndex + 1))
        return excerpt
    }

    private static func omittingMiddle(of lines: [TimelineEntry]) -> [TimelineEntry] {
        let half = maxLines / 2
        var kept = Array(lines.prefix(half))
        kept += omission(ofLineCount: lines.count - 2 * half)
        kept += lines.suffix(half)
        return kept
    }

    /// Returns a line such as `…  12 more`; empty if nothing is omitted.
    private static func omission(ofLineCount count: Int) -> [TimelineEntry] {
        count > 0 ? [TimelineEntry(placeholder: "…", "\(count) more")] : []
    }
}
