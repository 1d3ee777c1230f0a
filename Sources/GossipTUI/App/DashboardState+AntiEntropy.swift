import Engine
import Formats

/// The first cluster has no anti-entropy until a fault gives it a reason. Random exchanges would
/// otherwise take short cuts, and blur the differences between topologies.
extension DashboardState {
    /// True if the next fault that loses values switches anti-entropy on.
    var awaitsAntiEntropy: Bool {
        defersAntiEntropy && refusal(of: .clusterSettings) == nil
            && !snapshot.scenario.broadcastProtocol.repairsLosses
            && snapshot.scenario.acceptsDeferredAntiEntropy
    }

    /// Returns the scenario to which a typed command applies. Setting the interval or the fan-out
    /// of deferred anti-entropy switches it on.
    func scenario(for words: [String]) -> Scenario {
        let tunes = !words.contains("gossip-mode") && Setting.chooseAntiEntropy(words)
        guard awaitsAntiEntropy, tunes, words.first != "race" else { return snapshot.scenario }
        return snapshot.scenario.withAntiEntropy
    }

    /// Switches deferred anti-entropy on if `commands` need it, with a recorded command, and says
    /// so. Returns true if that command replaced the rest of the run.
    mutating func startAntiEntropy(for commands: inout [LiveCommand], in clusters: inout Clusters)
        -> Bool
    {
        guard awaitsAntiEntropy else { return false }
        var changed = clusters.first.scenario
        for case .change(let change) in commands { change.apply(to: &changed) }
        guard changed.withAntiEntropy != changed, changed.acceptsDeferredAntiEntropy,
            changed.needsAntiEntropy || commands.contains(where: \.losesValues)
        else { return false }
        let reason = changed.broadcastProtocol.rule.sendsNothing ? "spread values" : "repair losses"
        let start = notice?.split(separator: ", ").first.map { "\($0); " } ?? ""
        notice = "\(start)anti-entropy is now on, to \(reason)"
        let command = LiveCommand.change(
            .broadcastProtocol(changed.withAntiEntropy.broadcastProtocol))
        guard changed.broadcastProtocol != clusters.first.scenario.broadcastProtocol else {
            return clusters.apply(command)
        }
        commands = commands.map { if case .change(.broadcastProtocol) = $0 { command } else { $0 } }
        return false
    }
}

extension Scenario {
    /// False if the protocol may repair losses in its own way, which anti-entropy would hide.
    var acceptsDeferredAntiEntropy: Bool {
        protocolFile == nil && broadcastProtocol.traits.lazyRepair == nil
    }
}

extension Setting {
    /// The settings that make a choice about anti-entropy. A preset has its own.
    static let antiEntropyNames =
        ["preset"] + all.filter { $0.group == .repair && $0.name != "gossip-peers" }.map(\.name)

    /// Returns true if the `words` of a typed command make a choice about anti-entropy.
    static func chooseAntiEntropy(_ words: [String]) -> Bool {
        words.contains { antiEntropyNames.contains(String($0.trimmingPrefix("no-"))) }
    }
}

extension LiveCommand {
    /// True if the command makes nodes miss or forget values.
    fileprivate var losesValues: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition), .strike(.loss), .strike(.kill): true
        default: false
        }
    }
}
