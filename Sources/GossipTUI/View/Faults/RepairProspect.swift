import Drawing
import Engine
import Text

/// The words for what will become of the values that are missing: what will bring them, or that
/// nothing will, with advice if the user can act on it.
struct RepairProspect {
    private let missing: [ValueStates.Entry]
    /// The words for those values, such as `them`.
    private let them: String
    private let faults: FaultProgress
    private let context: ActionContext

    init(
        of missing: [ValueStates.Entry], called them: String, after faults: FaultProgress,
        in context: ActionContext
    ) {
        self.missing = missing
        self.them = them
        self.faults = faults
        self.context = context
    }

    private var snapshot: ClusterSnapshot { context.cluster.snapshot }
    private var spreading: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    /// The number of values that no node has any more.
    private var goneCount: Int { missing.count { $0.holders.isEmpty && $0.state.hasStopped } }

    /// True if some of the values will never arrive, unless the user acts.
    var isHopeless: Bool {
        guard !missing.isEmpty else { return false }
        let losesForGood = faults.isActive(.partition) && spreading.repair == nil
        return context.cluster.isOver || missing.contains(where: \.state.hasStopped)
            || (losesForGood && !context.cluster.runsOwnCode)
    }

    /// The clause in several lengths, longest first; empty if the prospect is not known.
    var clauses: [String] {
        if faults.isProtocolToBlame, !faults.isActive(.partition) {
            return [
                "no fault is to blame: this protocol can leave nodes out",
                "no fault is to blame",
            ]
        }
        guard isHopeless else { return context.cluster.runsOwnCode ? [] : repairToCome }
        if goneCount > 0, !snapshot.needsGossip { return lossForGood }

        if context.cluster.isOver {
            guard snapshot.needsGossip else {
                return ["the run ended before anything brought \(them)", "the run ended too soon"]
            }
            return ["nothing repaired that, because \(lackOfRepair)", "nothing repaired that"]
        }
        return noRepair
    }

    private var lossForGood: [String] {
        let fact = "\(goneCount.groupedWithNoun("value is", plural: "values are")) lost for good"
        return ["\(fact): only crashed nodes had \(goneCount.valuePronoun)", fact]
    }

    private var lackOfRepair: String {
        if context.cluster.runsOwnCode { return "no node sends \(them) again" }
        if let partial = spreading.partialRepair, !spreading.hasFullLossRepair {
            return "\(partial.name) cannot"
        }
        if spreading.hasFullLossRepair { return "no node can reach the others" }
        return spreading.rule.floods ? "a flood never resends" : "gossip is off"
    }

    private var noRepair: [String] {
        // A value that a pause holds back still arrives. One behind a partition has yet to be lost.
        let stoppedCount = missing.count(where: \.state.hasStopped)
        let areAllLost = stoppedCount == missing.count || faults.isActive(.partition)
        let object = areAllLost ? "that" : "\(stoppedCount.grouped) of them"
        let fact = "nothing repairs \(object)"
        let explained = "\(fact): \(lackOfRepair)"
        guard !spreading.hasFullLossRepair, let command = context.commandThatStartsGossip?.unbroken
        else { return [explained, fact] }

        // The command never ends a sentence, or the full stop would seem to be a part of it.
        if faults.isActive(.partition) || hasTotalLoss {
            let when = faults.isActive(.partition) ? "after the healing" : "once the loss ends"
            let remedy = "with \(command), gossip brings \(them) \(when)"
            return ["\(explained); \(remedy)", remedy]
        }

        let remedy = "\(command) would"
        let limit = goneCount > 0 ? " bring those that a node still has" : ""
        let long = "with \(command), gossip would\(limit)"
        return ["\(explained); \(long)", "\(explained); \(remedy)", "\(fact), but \(remedy)"]
    }

    /// True if some links lose every message, and so may stop a repair as a cut does.
    private var hasTotalLoss: Bool {
        snapshot.scenario.network.loss >= 1
            || snapshot.faults.contains { if case .loss(_, 1) = $0 { true } else { false } }
    }

    private var repairToCome: [String] {
        func isBlocked(by obstacle: ValueState.Obstacle) -> Bool {
            missing.contains { $0.state == .blocked(by: obstacle) }
        }
        let hasSeveralFaults = Set(faults.activeSpans.map(\.kind)).count > 1
        if hasSeveralFaults, spreading.hasFullLossRepair {
            let name = spreading.repairName
            return [
                "\(name) will bring \(them), at the latest after the faults",
                "after the faults, \(name) helps",
            ]
        }
        if let repair = spreading.repair, faults.isActive(.partition) || isBlocked(by: .cut) {
            return afterHealing(by: repair)
        }

        if hasTotalLoss, spreading.repair != nil {
            return [
                "once the loss ends, \(spreading.repairName) will bring \(them)",
                "no repair gets through now",
            ]
        }

        let isPausedNodeMissing = faults.activeSpans.contains {
            $0.kind == .pause && !$0.nodes.intersection(snapshot.outdatedNodes).isEmpty
        }
        if isPausedNodeMissing || isBlocked(by: .pause) {
            // Another fault may have caused some of the losses.
            if faults.kinds.count > 1, spreading.repair != nil {
                let name = spreading.repairName
                return [
                    "the end of the pause and \(name) will bring \(them)",
                    "resuming and \(name) will help",
                ]
            }
            return ["the end of the pause will bring \(them)", "resuming will bring \(them)"]
        }
        if isBlocked(by: .crash) {
            return ["the crash holds \(them) back until a restart", "that needs a restart"]
        }

        let dependsOnRepair =
            missing.contains(where: \.state.isStranded) || faults.episode.late.repairShare > 0.5
        guard dependsOnRepair, spreading.repair != nil else {
            let isOrAre = missing.count == 1 ? "is" : "are"
            let subject = missing.count == 1 ? "the value" : "the values"
            return [
                "\(subject) \(isOrAre) under way, and will be late",
                "\(subject) \(isOrAre) under way",
            ]
        }

        let promise = "\(spreading.repairName) will bring \(them)"
        return spreading.hasGossip
            ? ["\(promise), once it picks the right peer", promise] : [promise]
    }

    private func afterHealing(by repair: Repair) -> [String] {
        guard repair.scope != .recentValues else {
            return [
                "after healing, \(repair.name) will bring only the recent values",
                "only recent values will come",
            ]
        }
        guard spreading.hasGossip else {
            return [
                "after healing, \(repair.name) will repair the loss", "a repair follows healing",
            ]
        }
        return [
            "after healing, gossip with random peers (anti-entropy) will repair the loss",
            "after healing, gossip will repair the loss", "after healing, gossip resends",
        ]
    }
}

extension ClusterState {
    /// True if the nodes run the user's own code, of which we cannot tell what it repairs.
    var runsOwnCode: Bool { realNodes != nil || snapshot.runsProtocolFile }

    /// True if a node is known to restart without any values.
    var forgetsValuesInCrash: Bool { !runsOwnCode && !snapshot.scenario.hasDurableNodes }
}

extension Int {
    /// The pronoun for this many values.
    var valuePronoun: String { self == 1 ? "it" : "them" }
}
