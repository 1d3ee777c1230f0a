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
        let when = cluster.snapshot.blockedLinks.isEmpty ? "" : " after the healing"
        return "Nothing repairs that, but \(command) would\(when)."
    }

    /// The text that the user types to switch anti-entropy on; nil if that is not possible now.
    var commandThatStartsGossip: String? { possibleSetting("gossip-mode", "push") }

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
    /// True if a split brain stops values: groups of nodes have declared each other dead, and make
    /// no contact.
    var needsRejoin: Bool { valueStates.incomplete.contains { $0.state == .splitBrain } }

    /// True if values have stopped, and switching on gossip may deliver them.
    var needsGossip: Bool {
        if needsRejoin || scenario.broadcastProtocol.hasFullLossRepair { return false }

        // A value that has stopped can be sent again only if some node still holds it.
        return valueStates.incomplete.contains { $0.state.hasStopped && !$0.holders.isEmpty }
    }
}
