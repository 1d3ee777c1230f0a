import Engine
import Maelstrom
import Workloads

/// Rules that explain why a client's request timed out, such as a wait for an unreachable node.
///
/// Each rule gets the first request that timed out at a node. The rules examine the whole run, so a
/// late reply may refute one.
extension Diagnosis {
    func causeOfTimeouts() -> Mistake? {
        let timeoutsByNode = Dictionary(
            grouping: trafficLog.messages.filter(\.hasTimedOut), by: \.destination)
        let firstTimeouts = nodeNames.compactMap { timeoutsByNode[$0]?.first }

        for rule in [findDeadlock, blockedByPartition, futileRequest] {
            for timedOut in firstTimeouts {
                if let mistake = rule(timedOut) { return mistake }
            }
        }
        return nil
    }

    // MARK: Unreachable nodes

    /// Finds a node that replies to its client only after hearing from another node, which is
    /// unreachable. The rule is not tried on workloads with keys: logs, registers and transactions.
    ///
    /// The evidence is a request to that peer which the network dropped just after the client had
    /// asked. A reply to a client that did not wait for the peer rules it out.
    ///
    ///     n0 waits for n1's copy_ok, which cannot come because the link was cut, and answers its
    ///     client only after that
    private func blockedByPartition(_ timedOut: Message) -> Mistake? {
        guard trafficLog.isComplete, !workload.hasKeys else { return nil }
        let node = timedOut.destination

        // The node may ask all its peers in turn, so take as many of its next requests as there are
        // nodes.
        let requests = peerMessages.filter { $0.sender == node && $0.inReplyTo == nil }
        let nextRequests = requests.between(timedOut.sendOrder, and: .max, by: \.sendOrder)
            .prefix(nodeNames.count)
        guard let dropped = nextRequests.first(where: { $0.dropReason != nil }),
            let dropReason = dropped.dropReason
        else { return nil }
        let expectsReply = dropped.id != nil
        let followsClientClosely = dropped.sentAt - timedOut.sentAt < .seconds(1)
        guard expectsReply, followsClientClosely else { return nil }

        let peer = dropped.destination
        guard alwaysWaits(node, for: peer, beforeAnswering: timedOut.type) else { return nil }

        let reason = dropReason.clause(about: "the message", to: peer)
        return Mistake(
            .blocked, of: node, at: dropped.sentAt,
            "waits for \(peer)'s \(dropped.type)_ok, which cannot come because "
                + "\(reason), and answers its client only after that",
            evidence: [timedOut.line, dropped.line],
            advice: "Answer the client first, and retry in the background.")
    }

    /// Returns true if a node has answered client requests of `type`, and a reply from `peer`
    /// arrived during each of them.
    private func alwaysWaits(_ node: String, for peer: String, beforeAnswering type: String) -> Bool
    {
        let peerReplies = trafficLog.arrivals(at: node).filter {
            $0.source == peer && $0.requestIndex != nil
        }
        let calls = completedCalls(type, by: node)
        guard !calls.isEmpty else { return false }

        return calls.allSatisfy { call in
            !peerReplies.between(call.start, and: call.end, by: { $0.arrivalOrder ?? 0 }).isEmpty
        }
    }

    // MARK: Futile requests

    private static let futileRetryThreshold = 20

    /// Finds a `write` or a `cas` that a key-value service refuses each time, to the end of the
    /// run.
    ///
    /// The evidence is that most of the node's refused changes are one request with one reply. Any
    /// change by the node that a service accepted since the first attempt rules it out.
    ///
    ///     n0 has asked lin-kv 250 times for the same, in vain
    private func futileRequest(_ timedOut: Message) -> Mistake? {
        let gotLateReply = timedOut.answerIndex != nil
        if gotLateReply { return nil }
        let accesses = storeAccesses.filter { $0.node == timedOut.destination }

        let refused = accesses.filter { !$0.isRead && !$0.isAcceptedChange }
        guard let last = refused.last else { return nil }

        let summary = last.summary
        let attempts = refused.filter { $0.summary == summary }
        let isMajority = 2 * attempts.count > refused.count
        guard let first = attempts.first, attempts.count >= Self.futileRetryThreshold, isMajority
        else { return nil }

        let later = accesses.filter { $0.request.sendOrder > first.request.sendOrder }
        if later.contains(where: \.isAcceptedChange) { return nil }

        return Mistake(
            .futileRequest, of: timedOut.destination, at: first.request.sentAt,
            "has asked \(last.store) \(attempts.count) times for the same, in vain",
            evidence: [summary],
            advice: Self.advice(onRefusalOf: last, readsAgain: later.contains(where: \.isRead)))
    }

    private static func advice(onRefusalOf access: StoreAccess, readsAgain: Bool) -> String {
        let keyDoesNotExist = 20
        let preconditionFailed = 22

        switch access.replyBody["code"]?.integer {
        case keyDoesNotExist:
            return "The key does not exist. Write it first, or send 'create_if_not_exists': true "
                + "with cas."
        case preconditionFailed where !readsAgain:
            return "Read the value again before each attempt."
        case preconditionFailed:
            return "'from' must be exactly the value that the service has now."
        default:
            return "The same request will get the same error."
        }
    }
}
