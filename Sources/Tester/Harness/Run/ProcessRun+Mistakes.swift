import Checkers
import Engine
import Maelstrom

/// Turns the mistakes of the nodes, the programs under test, into notifications for the user, and
/// withdraws those that prove false.
///
/// A mistake has a *finding*, which follows the node's name, as in `n1 did not answer read`. The
/// *evidence* quotes the lines that show it, and the *advice* says how to fix it.
extension ProcessRun {
    /// Reports a mistake that the node at `nodeIndex` has just made.
    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ finding: String, evidence: [String] = [],
        advice: String
    ) {
        let node = plan.nodeNames[nodeIndex]
        report(
            Mistake(kind, of: node, at: timeOfRun, finding, evidence: evidence, advice: advice))
    }

    /// Reports a mistake whose finding and advice are in `remark`. The evidence is the `line` that
    /// the node printed.
    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ remark: ReplyMistake,
        _ line: ArraySlice<UInt8>? = nil
    ) {
        let evidence = line.map { [$0.excerpt()] } ?? []
        report(kind, nodeIndex, remark.finding, evidence: evidence, advice: remark.advice)
    }

    /// Queues a notification of a mistake, unless its kind was already reported for the node.
    func report(_ mistake: Mistake) {
        let isNew = monitor.reportedKinds[mistake.node, default: []].insert(mistake.kind).inserted
        guard isNew else { return }

        pendingNotifications.append(.mistake(mistake))
        if firstMistakes[mistake.kind] == nil { firstMistakes[mistake.kind] = mistake }

        // Only the kinds that a node can disprove later have a text for their withdrawal.
        let mayProveFalse = mistake.kind.withdrawalText != nil
        if mayProveFalse { monitor.provisionalMistakes.append(mistake) }
    }

    /// Withdraws a mistake that has proved false, such as an unfinished line that the node
    /// completes later. Does nothing if the node has no such mistake.
    func withdraw(_ kind: Mistake.Kind, of nodeIndex: Int) {
        let index = monitor.provisionalMistakes.firstIndex {
            $0.kind == kind && $0.node == plan.nodeNames[nodeIndex]
        }
        guard let index else { return }

        let mistake = monitor.provisionalMistakes.remove(at: index)
        pendingNotifications.append(.withdrawn(mistake))
    }
}

extension ProcessRun.Notification {
    /// True if the notification says that a node is at fault.
    var blamesNode: Bool {
        switch self {
        case .mistake, .counterexample: true
        case .event, .withdrawn, .forwarded, .clientMessage: false
        }
    }
}
