import Engine
import Harness
import Maelstrom
import Text
import Workloads

/// The last read of each node in a test of real programs, and whether it contained a given value.
///
/// A node may drop a value that it was sent, so only reads show what it holds. `explain` uses them
/// for facts such as this:
///
///     not kept     n1 got value 0, but did not show it in the last read: the program
///                  did not store it, or removed it
struct LastReads {
    private struct Read {
        let askedAt: Instant
        let answeredAt: Instant
        let showsValue: Bool
        /// True if the node was read again, without success.
        var isFollowedByFailure = false
        /// True if one of those later reads got an error, and not just no reply.
        var isFollowedByError = false
    }

    /// The time after its reply to a read in which a node's message may still be prompted by it.
    private static let reactionTime = TimeSpan.milliseconds(20)

    private let value: ValueID
    /// The last successful read of each node; nil if there was none.
    private var reads: [Read?]
    /// The invocation times of the pending reads, by operation number.
    private var pendingReads: [Int: Instant] = [:]

    init(of value: ValueID, nodeCount: Int) {
        self.value = value
        reads = Array(repeating: nil, count: nodeCount)
    }

    // MARK: Recording

    /// If the event completes a read, `message` is the node's reply.
    mutating func record(_ entry: TimedEvent, _ message: ClientMessage?, in run: TestPlan) {
        switch entry.event {
        case .invoked(let operation) where operation.action == .read:
            pendingReads[operation.number] = entry.instant
        case .completed(let operation):
            guard let askedAt = pendingReads.removeValue(forKey: operation.number), let message
            else { return }
            reads[operation.node.index] = Read(
                askedAt: askedAt, answeredAt: entry.instant,
                showsValue: showsValue(message, in: run))
        case .timedOut(let operation), .failed(let operation, _):
            guard let askedAt = pendingReads.removeValue(forKey: operation.number),
                let read = reads[operation.node.index], askedAt >= read.askedAt
            else { return }
            reads[operation.node.index]?.isFollowedByFailure = true
            if case .failed = entry.event { reads[operation.node.index]?.isFollowedByError = true }
        default: break
        }
    }

    private func showsValue(_ message: ClientMessage, in run: TestPlan) -> Bool {
        // The reply's list may have been parsed into a set already.
        if case .values(let parsedValues, _, _) = message { return parsedValues.contains(value) }

        // Otherwise the list is still in the reply's JSON, where a value is its number.
        let listedValues = run.workload.values(shownBy: message.reply ?? JSONObject(), to: .read)
        return listedValues.contains(JSONValue(value.index))
    }

    // MARK: Facts

    /// A node without a read is in neither list.
    private func nodes(showingValue showsValue: Bool) -> [NodeID] {
        reads.indices.filter { reads[$0]?.showsValue == showsValue }.map(NodeID.init)
    }

    /// The nodes that showed the value, and those that did not: `n0 showed it, n1 did not`.
    var summary: Fact {
        let showing = nodes(showingValue: true)
        let lacking = nodes(showingValue: false)

        var clauses: [String] = []
        if !showing.isEmpty { clauses.append("\(showing.names()) showed it") }
        if !lacking.isEmpty { clauses.append("\(lacking.names()) did not") }
        let text = clauses.isEmpty ? "no read succeeded" : clauses.joined(separator: ", ")
        return Fact("last reads", text)
    }

    /// Returns the facts about nodes that were sent the value but did not show it. Either the node
    /// had stopped answering, or the value came too late for the read, or the node did not keep it.
    ///
    /// `journey` counts a node as holding the value once the value has reached the node, whatever
    /// the program did with it.
    func failureFacts(in journey: ValueJourney) -> [Fact] {
        let lacking = nodes(showingValue: false)
        let afterRead = lacking.filter { cameTooLate(to: $0, in: journey) }
        let forgetful = lacking.filter { journey.isHeld(by: $0) && !afterRead.contains($0) }
        // The value is not late for a node whose later reads would have shown it.
        let silent = afterRead.filter { reads[$0.index]?.isFollowedByFailure == true }
        let late = afterRead.filter { !silent.contains($0) }

        var facts = silenceFacts(about: silent)
        if !forgetful.isEmpty {
            let text =
                "\(forgetful.names()) got value \(value), but did not show it in the last "
                + "read: the program did not store it, or removed it"
            facts.append(Fact("not kept", text))
        }
        if !late.isEmpty {
            var text = "value \(value) came to \(late.names()) after the last read was asked"
            if let sender = senderPromptedByRead(toAllOf: late, in: journey) {
                text += ", because \(sender) sent it only when it was read itself"
            }
            facts.append(Fact("too late", text))
        }
        return facts
    }

    /// Returns up to two findings from the test's own report, if a last read lacks the value: the
    /// warning that the machine was busy, and the program's first mistake that can be the cause.
    func findings(of record: TestRecord) -> [Fact] {
        guard !nodes(showingValue: false).isEmpty else { return [] }

        var facts: [Fact] = []
        let judgement = record.judgement
        if let caution = judgement.busyMachineWarning { facts.append(Fact("caution", caution)) }
        if let cause = judgement.mistakes.first(where: \.kind.isDecisive) {
            let scope = "of the run's failure, perhaps not of this value"
            facts.append(Fact("cause", "\(scope): \(cause.sentence) \(cause.adviceLine)"))
        }
        return facts
    }

    /// Returns true if the value reached `node` after its last read was invoked, or was still in
    /// flight when the run ended. It is false for a run that did not finish.
    private func cameTooLate(to node: NodeID, in journey: ValueJourney) -> Bool {
        guard let read = reads[node.index], journey.phase == .finished else { return false }
        guard journey.isHeld(by: node) else {
            return journey.absences.contains { $0.node == node && $0.underWayCount > 0 }
        }

        // A node that crashes in between may have several learnings.
        guard let arrival = journey.learnings.last(where: { $0.node == node }) else { return false }
        return arrival.at >= read.askedAt
    }

    private func silenceFacts(about nodes: [NodeID]) -> [Fact] {
        guard let latest = nodes.compactMap({ reads[$0.index]?.answeredAt }).max() else {
            return []
        }

        // Round up, so that the sentence stays true.
        let seconds = (latest.sinceStart.inSeconds * 10).rounded(.up) / 10
        let hasErrors = nodes.contains { reads[$0.index]?.isFollowedByError == true }
        let manner = hasErrors ? "without an error " : ""
        let text =
            "\(nodes.names()) answered no read \(manner)after \(seconds.fixed(1)) s, and value "
            + "\(value) came later"
        return [Fact("not read", text)]
    }

    /// Returns the node whose own last read prompted the first copy of the value that reached each
    /// of `nodes`; nil if there is no such node.
    ///
    /// A message counts as prompted if its sender had the value before that read, and sent it while
    /// it handled the read.
    private func senderPromptedByRead(toAllOf nodes: [NodeID], in journey: ValueJourney) -> NodeID?
    {
        let senders = nodes.map { node -> NodeID? in
            guard let arrival = journey.learnings.last(where: { $0.node == node }),
                let carrier = arrival.carrier, let parent = arrival.parent,
                reads.indices.contains(carrier.source.index), let read = reads[carrier.source.index]
            else { return nil }

            let wasHeldBack = journey.learnings[parent].at < read.askedAt
            let handling = read.askedAt...(read.answeredAt + Self.reactionTime)
            return wasHeldBack && handling.contains(carrier.sentAt) ? carrier.source : nil
        }
        return Set(senders).count == 1 ? senders[0] : nil
    }
}
