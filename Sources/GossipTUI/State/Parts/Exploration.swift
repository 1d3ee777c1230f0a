import Engine
import Formats

/// The user's choices that last through one *experiment*: a run and its variations, such as a new
/// seed or a race.
///
/// The dashboard changes two settings by itself, until the user makes a choice about them:
///
/// - Anti-entropy may be *deferred*: it is off at first, and the first fault that loses values
///   switches it on. If it were on from the start, its short cuts between random nodes would hide
///   how the topologies differ.
/// - A new batch interval may switch the clients' pace to a `SteadyLoad`.
struct Exploration: Hashable {
    @Indirect var topologies = TopologyTable()
    /// True if anti-entropy is deferred; false once the user has made a choice about it.
    var enablesAntiEntropyAtFault = false
    /// True if nodes should send a batch even when it is empty. The scenario has no such option
    /// while batches are off, so it is kept here for when they are switched on again.
    var sendsEmptyBatches = false
    /// True if the user has chosen the clients' pace. The dashboard then leaves the pace alone,
    /// even if the user has chosen the default.
    var hasChosenPace = false

    /// Returns the exploration with which the next experiment begins. The tried topologies are
    /// forgotten, and anti-entropy is not deferred. The choices about the pace and about empty
    /// batches stay, because the new run may inherit those settings.
    func forNewExperiment() -> Exploration {
        Exploration(sendsEmptyBatches: sendsEmptyBatches, hasChosenPace: hasChosenPace)
    }

    /// Returns true if the next fault that loses values switches anti-entropy on.
    func awaitsAntiEntropy(in context: ActionContext) -> Bool {
        guard enablesAntiEntropyAtFault else { return false }

        let scenario = context.cluster.snapshot.scenario
        let canChangeProtocol = context.refusal(of: .clusterSettings) == nil
        return canChangeProtocol && !scenario.broadcastProtocol.hasFullLossRepair
            && scenario.acceptsDeferredAntiEntropy
    }

    /// Returns the activation of deferred anti-entropy if the `words` of a command tune it, as
    /// `gossip-interval 200ms` does; nil otherwise. Tuning has no effect while anti-entropy is off.
    ///
    /// Call this before `noteCommand`, which ends the deferral.
    func antiEntropyActivation(neededBy words: [String], in context: ActionContext)
        -> AntiEntropyActivation?
    {
        guard Setting.onlyTunesAntiEntropy(words), awaitsAntiEntropy(in: context) else {
            return nil
        }
        return AntiEntropyActivation(
            for: context.cluster.snapshot.scenario, isRequiredByCommand: true)
    }

    /// Records the choices that the `words` of an accepted command make about anti-entropy and the
    /// pace. From then on, the dashboard leaves that setting alone.
    ///
    /// The choices belong to the whole experiment, so a setting counts even if `words` name it for
    /// just one of the clusters in a race.
    mutating func noteCommand(_ words: [String]) {
        if Setting.isChoiceOfAntiEntropy(words) { enablesAntiEntropyAtFault = false }
        if words.contains(where: Setting.paceNames.contains) { hasChosenPace = true }
    }
}

/// The switching on of deferred anti-entropy: the new scenario, and the words that announce it.
struct AntiEntropyActivation {
    /// The announcement without its reason.
    static let shortClause = "anti-entropy is now on"

    @Indirect private(set) var scenario: Scenario

    /// Adds anti-entropy to `base` if a command requires it, as a cut does, or if the settings need
    /// it, as a loss of messages does. Returns nil otherwise, and also if `base` repairs losses
    /// already, or does not accept anti-entropy.
    init?(for base: Scenario, isRequiredByCommand: Bool = false) {
        guard isRequiredByCommand || base.needsAntiEntropy else { return nil }
        guard base.acceptsDeferredAntiEntropy, !base.broadcastProtocol.hasFullLossRepair else {
            return nil
        }
        scenario = base.withAntiEntropy
    }

    /// The announcement with its reason: "anti-entropy is now on, to repair losses".
    var clause: String {
        let isOnlyWayToSpread = scenario.broadcastProtocol.rule.sendsNothing
        let reason = isOnlyWayToSpread ? "spread values" : "repair losses"
        return "\(Self.shortClause), to \(reason)"
    }
}

extension Scenario {
    /// True if the dashboard may switch anti-entropy on by itself. A user's protocol file and some
    /// built-in protocols may repair losses in their own way, which anti-entropy would hide.
    fileprivate var acceptsDeferredAntiEntropy: Bool {
        let usesProtocolFile = protocolFile != nil
        let mayHaveOwnRepair = broadcastProtocol.traits.recovery.partialRepair != nil
        return !usesProtocolFile && !mayHaveOwnRepair
    }
}

extension Setting {
    /// The settings that make a choice about anti-entropy: `preset`, because a preset includes its
    /// own choice, and the group `repair`. Of that group, `gossip-peers` does not count: it only
    /// says from which nodes random peers are drawn.
    static let antiEntropyNames =
        ["preset"] + all.filter { $0.group == .repair && $0.name != "gossip-peers" }.map(\.name)

    fileprivate static func isChoiceOfAntiEntropy(_ words: [String]) -> Bool {
        // A flag is switched off by its name with the prefix `no-`.
        words.contains { antiEntropyNames.contains(String($0.trimmingPrefix("no-"))) }
    }

    /// Returns true if the `words` of a typed command adjust the anti-entropy of the present
    /// cluster, without saying whether it is on.
    fileprivate static func onlyTunesAntiEntropy(_ words: [String]) -> Bool {
        let switchesItOnOrOff = words.contains("gossip-mode") || words.contains("preset")
        let startsRace = words.contains("race")
        return isChoiceOfAntiEntropy(words) && !switchesItOnOrOff && !startsRace
    }
}
