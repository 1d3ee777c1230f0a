import Drawing
import Engine

/// The commands that screens suggest for values that have stopped. A command is suggested only
/// while it would be accepted, and has time to take effect.
extension ActionContext {
    /// A sentence that says what would deliver the values that have stopped; nil if there are none,
    /// or if no command would.
    var repairAdvice: String? {
        if cluster.snapshot.needsRejoin {
            let command = possibleSetting("rejoin-interval", "30s")
            return "Only a rejoin repairs that" + (command.map { ": try \($0)" } ?? ".")
        }
        guard cluster.snapshot.needsGossip else { return nil }
        guard let command = commandThatStartsGossip else { return "Nothing repairs that." }
        let limit = cluster.snapshot.goneValueCount > 0 ? " help" : ""
        let when = cluster.snapshot.conditionOfGossip.map { " \($0)" } ?? ""
        return "Nothing repairs that, but \(command) would\(limit)\(when)."
    }

    /// The text that the user types to switch anti-entropy on; nil if that is not possible now, or
    /// if gossip would have to wait for a healing that never comes.
    var commandThatStartsGossip: String? {
        if cluster.snapshot.mayCutStopGossip, cluster.snapshot.isCutEndless { return nil }
        return possibleSetting("gossip-mode", "push")
    }

    private struct Attempt: Equatable {
        let words: [String]
        let scenario: Scenario
    }

    private static let acceptedAttempts = Cache<Attempt, Bool>()

    private func possibleSetting(_ words: String...) -> String? {
        // After the clients have stopped, the run may end before the first round of a repair.
        guard cluster.phase == .operating, !cluster.isOver, refusal(of: .clusterSettings) == nil
        else { return nil }

        let scenario = cluster.snapshot.scenario
        let isAccepted = Self.acceptedAttempts.value(for: Attempt(words: words, scenario: scenario))
        {
            (try? scenario.changed(by: words)) != nil
        }
        return isAccepted ? typedCommand(words.joined(separator: " ")) : nil
    }
}

extension ClusterSnapshot {
    /// True if a split brain stops values.
    var needsRejoin: Bool { valueStates.incomplete.contains { $0.state == .splitBrain } }

    /// True if values have stopped, and switching on gossip may deliver them.
    var needsGossip: Bool {
        if needsRejoin || scenario.broadcastProtocol.hasFullLossRepair { return false }

        // A value that has stopped can be sent again only if some node still holds it.
        return valueStates.incomplete.contains { $0.state.hasStopped && !$0.holders.isEmpty }
    }

    /// The number of values that no node has any more.
    var goneValueCount: Int {
        valueStates.incomplete.count { $0.holders.isEmpty && $0.state.hasStopped }
    }

    /// The words for the faults that have to end before gossip is sure to reach every node, such as
    /// `after healing`; nil if there are none.
    var conditionOfGossip: String? {
        var conditions: [String] = []
        if mayCutStopGossip { conditions.append("after healing") }
        if hasTotalLoss { conditions.append("after the loss") }
        if nodeStates.contains(.paused) { conditions.append("after the pause") }
        if scenario.broadcastProtocol.gossipsWithNeighbors, nodeStates.contains(.down) {
            conditions.append("after a restart")
        }
        return conditions.count > 1 ? "after the faults" : conditions.first
    }

    /// True if gossip may find no way around the blocked links. Among neighbours, one is enough.
    fileprivate var mayCutStopGossip: Bool {
        scenario.broadcastProtocol.gossipsWithNeighbors
            ? !blockedLinks.isEmpty : blockedLinks.separatesNodes
    }

    /// True if some links lose every message, and so may stop a repair as a cut does.
    var hasTotalLoss: Bool {
        scenario.network.loss >= 1
            || faults.contains { if case .loss(_, 1) = $0 { true } else { false } }
    }
}
