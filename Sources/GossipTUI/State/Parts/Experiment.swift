import Engine
import Formats

/// The user's choices that last through variations of a cluster, such as a new seed or topology.
struct Experiment: Hashable {
    /// The topologies that the user has tried.
    @Indirect var topologies = TopologyTable()
    /// True if the first fault that loses values switches anti-entropy on; false once the user has
    /// made a choice about it. Until then, its random short cuts would blur the topologies.
    var defersAntiEntropy = false
    /// True if empty batches were on when the user last switched batches off.
    var sendsEmptyBatches = false

    /// Returns the part for a run of an unrelated cluster.
    func next() -> Experiment { Experiment(sendsEmptyBatches: sendsEmptyBatches) }

    /// Returns true if the next fault that loses values switches anti-entropy on.
    func awaitsAntiEntropy(in context: ActionContext) -> Bool {
        let scenario = context.cluster.snapshot.scenario
        return defersAntiEntropy && context.refusal(of: .clusterSettings) == nil
            && !scenario.broadcastProtocol.repairsLosses && scenario.acceptsDeferredAntiEntropy
    }

    /// Returns the scenario to which the `words` of a command apply. Setting the interval or the
    /// fan-out of deferred anti-entropy switches it on.
    func scenario(for words: [String], in context: ActionContext) -> Scenario {
        let scenario = context.cluster.snapshot.scenario
        let isTuning =
            !words.contains("gossip-mode") && Setting.chooseAntiEntropy(words)
            && words.first != "race"
        return isTuning && awaitsAntiEntropy(in: context) ? scenario.withAntiEntropy : scenario
    }

    /// Ends the deferral if the `words` of a command make a choice about anti-entropy.
    mutating func noteCommand(_ words: [String]) {
        if Setting.chooseAntiEntropy(words) { defersAntiEntropy = false }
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
