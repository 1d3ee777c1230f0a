import Engine
import Formats

/// The first cluster has no anti-entropy until a fault gives it a reason. Random exchanges would
/// otherwise take short cuts, and blur the differences between topologies.
extension DashboardState {
    /// True if the next fault that loses values switches anti-entropy on.
    var awaitsAntiEntropy: Bool {
        run.experiment.defersAntiEntropy && refusal(of: .clusterSettings) == nil
            && !run.cluster.snapshot.scenario.broadcastProtocol.repairsLosses
            && run.cluster.snapshot.scenario.acceptsDeferredAntiEntropy
    }

    /// Returns the scenario to which a typed command applies. Setting the interval or the fan-out
    /// of deferred anti-entropy switches it on.
    func scenario(for words: [String]) -> Scenario {
        let tunes = !words.contains("gossip-mode") && Setting.chooseAntiEntropy(words)
        guard awaitsAntiEntropy, tunes, words.first != "race" else {
            return run.cluster.snapshot.scenario
        }
        return run.cluster.snapshot.scenario.withAntiEntropy
    }
}

extension Scenario {
    /// False if the protocol may repair losses in its own way, which anti-entropy would hide.
    var acceptsDeferredAntiEntropy: Bool {
        protocolFile == nil && broadcastProtocol.traits.recovery.partialRepair == nil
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
    var losesValues: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition), .strike(.loss), .strike(.kill): true
        default: false
        }
    }
}
