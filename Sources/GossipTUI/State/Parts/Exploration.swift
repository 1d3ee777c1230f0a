import Engine
import Formats

/// The user's choices that last through variations of a cluster, such as a new seed or topology.
///
/// This is a part of `RunState`. The dashboard changes two settings by itself until the user makes
/// a choice about them: it switches on anti-entropy, the periodic exchange with random peers that
/// repairs losses, and it changes the *pace* at which clients send values. The `words` of a typed
/// command, such as `["gossip-mode", "push"]`, show whether the user has made such a choice.
struct Exploration: Hashable {
    /// The topologies that the user has tried.
    @Indirect var topologies = TopologyTable()
    /// True if the first fault that loses values switches anti-entropy on; false once the user has
    /// made a choice about it. Until then, its random short cuts would blur the topologies.
    var defersAntiEntropy = false
    /// True if empty batches were on when the user last switched batches off.
    var sendsEmptyBatches = false
    /// True if the user has chosen the clients' pace, which the `SteadyLoad` must then not replace
    /// even if it is the usual pace.
    var hasChosenPace = false

    /// Returns the exploration for a run of an unrelated cluster. That may still have the user's
    /// load and batches, so the choices about those stay.
    func next() -> Exploration {
        Exploration(sendsEmptyBatches: sendsEmptyBatches, hasChosenPace: hasChosenPace)
    }

    /// Returns true if the next fault that loses values switches anti-entropy on.
    func awaitsAntiEntropy(in context: ActionContext) -> Bool {
        let scenario = context.cluster.snapshot.scenario
        return defersAntiEntropy && context.refusal(of: .clusterSettings) == nil
            && !scenario.broadcastProtocol.repairsLosses && scenario.acceptsDeferredAntiEntropy
    }

    /// Returns the anti-entropy that the `words` of a command switch on by setting its interval or
    /// its fan-out; nil if they do not.
    func antiEntropy(tunedBy words: [String], in context: ActionContext) -> DeferredAntiEntropy? {
        let choosesMode = words.contains(where: ["gossip-mode", "preset", "race"].contains)
        let isTuning = Setting.isChoiceOfAntiEntropy(words) && !choosesMode
        guard isTuning, awaitsAntiEntropy(in: context) else { return nil }
        return DeferredAntiEntropy(for: context.cluster.snapshot.scenario, isNeeded: true)
    }

    /// Records the choices that the `words` of a command make about anti-entropy and the pace.
    mutating func noteCommand(_ words: [String]) {
        if Setting.isChoiceOfAntiEntropy(words) { defersAntiEntropy = false }
        if words.contains(where: Setting.paceNames.contains) { hasChosenPace = true }
    }
}

/// The anti-entropy that the dashboard switches on by itself, with the words that announce it.
struct DeferredAntiEntropy {
    /// The `clause` without its reason.
    static let fact = "anti-entropy is now on"

    /// The scenario with anti-entropy.
    @Indirect private(set) var scenario: Scenario

    /// Adds anti-entropy to `plain`; nil if that repairs losses already, or has no use for it.
    /// `isNeeded` is true if a command needs anti-entropy, whatever the settings.
    init?(for plain: Scenario, isNeeded: Bool = false) {
        guard isNeeded || plain.needsAntiEntropy, plain.acceptsDeferredAntiEntropy,
            !plain.broadcastProtocol.repairsLosses
        else { return nil }
        scenario = plain.withAntiEntropy
    }

    /// The clause for the notice.
    var clause: String {
        let reason =
            scenario.broadcastProtocol.rule.sendsNothing ? "spread values" : "repair losses"
        return "\(Self.fact), to \(reason)"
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
    static func isChoiceOfAntiEntropy(_ words: [String]) -> Bool {
        words.contains { antiEntropyNames.contains(String($0.trimmingPrefix("no-"))) }
    }
}
