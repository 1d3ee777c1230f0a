import Engine
import Formats

/// Puts the events of a `RunTimeline` into words, one at a time.
///
/// A line also tells what became of its event, such as the reply to a request or the loss of a
/// message: `n0 asks seq-kv: read "n" → 4`. That happens later in the run, so the narrator first
/// goes through all steps and notes it.
struct TimelineNarrator: Sendable {
    /// A message as a reply refers to it: by its sender, and the `msg_id` that the sender gave it.
    private struct MessageReference: Hashable {
        let sender: NodeID
        let messageID: Int
    }

    /// The phrase for the start of the recovery period.
    static let clientsStopPhrase = "clients stop"

    /// The value whose spread is told; nil to tell all requests and their replies.
    let value: ValueID?
    /// The nodes of the cluster, without the services.
    let nodes: [NodeID]
    /// The names of the nodes, and then those of the services, by the index of their `NodeID`.
    private let names: [String]

    /// The reasons for dropped messages, by message number. That number is unique in the run,
    /// unlike a `msg_id`.
    private var dropReasons: [Int: DropReason] = [:]
    /// The replies between nodes, by the message number of the request.
    private var replies: [Int: RunTimeline.Body] = [:]
    private var replyNumbers: Set<Int> = []
    /// The outcomes of clients' requests, such as `ok`, by the numbers of their operations.
    private var outcomes: [Int: String] = [:]
    private var successfulOperations: Set<Int> = []

    init(
        of steps: [RunTimeline.Step], about value: ValueID?, nodeNames: [String],
        serviceNames: [String]
    ) {
        self.value = value
        nodes = nodeNames.indices.map(NodeID.init)
        names = nodeNames + serviceNames

        // The number of each message so far that a reply could refer to.
        var messageNumbers: [MessageReference: Int] = [:]
        for step in steps {
            switch step.entry.event {
            case .dropped(let message, let reason): dropReasons[message.number] = reason
            case .sent(let message):
                guard let body = step.body else { continue }
                matchReply(message, body: body, messageNumbers: &messageNumbers)
            case .completed(let operation):
                successfulOperations.insert(operation.number)
                outcomes[operation.number] = step.body?.replySummary ?? "ok"
            case .failed(let operation, _):
                // The summary is the error, such as `error 20`. A step without a body, as in a
                // simulated run, gets `ok` even though its operation failed.
                outcomes[operation.number] = step.body?.replySummary ?? "ok"
            case .timedOut(let operation): outcomes[operation.number] = "no answer"
            default: break
            }
        }
    }

    /// Enters `message` in `messageNumbers` if it has a `msg_id`. If it answers an earlier message,
    /// notes it as that message's reply.
    private mutating func matchReply(
        _ message: Message, body: RunTimeline.Body, messageNumbers: inout [MessageReference: Int]
    ) {
        if let ownID = body.messageIDs.own {
            let reference = MessageReference(sender: message.source, messageID: ownID)
            messageNumbers[reference] = message.number
        }

        guard let requestID = body.messageIDs.request else { return }
        let request = MessageReference(sender: message.destination, messageID: requestID)
        guard let requestNumber = messageNumbers[request] else { return }
        replies[requestNumber] = body
        replyNumbers.insert(message.number)
    }

    func name(of node: NodeID) -> String {
        names.indices.contains(node.index) ? names[node.index] : "\(node)"
    }

    /// Returns the line for a step; nil if the timeline leaves it out.
    func line(about step: RunTimeline.Step) -> TimelineEntry? {
        let instant = step.entry.instant
        let event = step.entry.event

        switch event {
        case .invoked(let operation):
            guard let phrase = phrase(for: operation, body: step.body) else { return nil }
            return TimelineEntry(instant, phrase)
        case .sent(let message):
            guard let phrase = phrase(for: message, body: step.body) else { return nil }
            let loss = dropReasons[message.number].map { ": \($0.phrase)" } ?? ""
            return TimelineEntry(instant, phrase, suffix: loss)
        case .cut(let links) where !links.isEmpty:
            return TimelineEntry(instant, phrase(forCut: links))
        // A cut of no links means that the network has healed. That event and `.impaired` have
        // their own words.
        case .cut, .impaired: return TimelineEntry(instant, event.phrase())
        case .nodes(let affectedNodes, _):
            let words = affectedNodes.map(name(of:)) + [event.phrase()]
            return TimelineEntry(instant, words.joined(separator: " "))
        case .entered(.recovering): return TimelineEntry(instant, Self.clientsStopPhrase)
        default: return nil
        }
    }

    /// Returns `a client gives 3 to n0` or `a client asks n0: add 4 → ok`; nil if the timeline is
    /// about a value that this request does not broadcast.
    private func phrase(for operation: ClientOperation, body: RunTimeline.Body?) -> String? {
        let node = name(of: operation.node)
        if let value {
            guard operation.action == .broadcast(value) else { return nil }
            return "a client gives \(value) to \(node)"
        }

        // In the Kafka workload, a client sometimes crashes, and a new client takes its place.
        if body?.type == "crash" { return "another client comes to \(node)" }

        let request = body?.requestSummary ?? "a request"
        guard let outcome = outcomes[operation.number] else {
            return "a client asks \(node): \(request)"
        }

        // The reply to a successful transaction (`txn`) repeats the request, so show it only once.
        let isRepeated = body?.type == "txn" && successfulOperations.contains(operation.number)
        let shownRequest = isRepeated ? "txn" : request
        return "a client asks \(node): \(shownRequest) → \(outcome)"
    }

    /// Returns `n0 sends 3 to n1` or `n0 asks seq-kv: read "n" → 4`; nil for a message that lacks
    /// the timeline's value, or for a reply that is in the line of its request.
    private func phrase(for message: Message, body: RunTimeline.Body?) -> String? {
        let source = name(of: message.source)
        let destination = name(of: message.destination)
        if let value {
            guard message.content.carries(value) else { return nil }
            return "\(source) sends \(value) to \(destination)"
        }

        guard !replyNumbers.contains(message.number) else { return nil }
        let request = body?.requestSummary ?? "a message"
        let reply = replies[message.number].map { " → \($0.replySummary)" } ?? ""
        return "\(source) asks \(destination): \(request)\(reply)"
    }

    /// Returns `the links n0-n1 n0-n2 are cut`, or only their number if there are many. A link
    /// counts if it is cut in either direction.
    private func phrase(forCut links: BlockedLinks) -> String {
        let maxListedCount = 4

        var pairs: [String] = []
        for one in nodes {
            for other in nodes where one < other {
                let isCut =
                    links.contains(from: one, to: other) || links.contains(from: other, to: one)
                if isCut { pairs.append("\(name(of: one))-\(name(of: other))") }
            }
        }

        if pairs.count == 1 { return "the link \(pairs[0]) is cut" }
        if pairs.count > maxListedCount { return "\(pairs.count) links are cut" }
        return "the links \(pairs.joined(separator: " ")) are cut"
    }
}
