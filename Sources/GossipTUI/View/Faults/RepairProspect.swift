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

    private var goneCount: Int { snapshot.goneValueCount }

    /// Returns true if some of the `missing` values will never arrive, unless the user acts.
    static func isHopeless(
        for missing: [ValueStates.Entry], after faults: FaultProgress, in cluster: ClusterState
    ) -> Bool {
        guard !missing.isEmpty else { return false }
        let hasRepair = cluster.snapshot.scenario.broadcastProtocol.repair != nil
        let losesForGood = faults.isActive(.partition) && !hasRepair && !cluster.runsOwnCode
        return cluster.isOver || missing.contains(where: \.state.hasStopped) || losesForGood
            || waitsForEndlessCut(missing, after: faults, in: cluster.snapshot)
    }

    private static func waitsForEndlessCut(
        _ missing: [ValueStates.Entry], after faults: FaultProgress, in snapshot: ClusterSnapshot
    ) -> Bool {
        guard snapshot.isCutEndless else { return false }
        return faults.isActive(.partition) || missing.contains { $0.state == .blocked(by: .cut) }
    }

    /// The wordings of the clause; empty if the prospect is not known.
    var clauses: [String] {
        if faults.isProtocolToBlame, !faults.isActive(.partition) {
            let isAll = faults.missingCountWithoutFault == faults.missingCount
            let fact = isAll ? "no fault is to blame" : "most of them met no fault"
            let hasStopped = missing.contains(where: \.state.hasStopped)
            let habit = hasStopped ? "can leave nodes out" : "takes longer for some values"
            return ["\(fact): this protocol \(habit)", fact]
        }
        if Self.waitsForEndlessCut(missing, after: faults, in: snapshot) {
            return [
                "the scenario never heals its cut, so no repair gets across it",
                "the scheduled cut never heals",
            ]
        }
        guard Self.isHopeless(for: missing, after: faults, in: context.cluster) else {
            return context.cluster.runsOwnCode ? [] : repairToCome
        }
        if goneCount > 0, !snapshot.needsGossip { return lossForGood }

        if context.cluster.isOver {
            guard snapshot.needsGossip else {
                return ["the run ended before anything brought \(them)", "the run ended too soon"]
            }
            return ["nothing repaired that, because \(lackOfRepair)", "nothing repaired that"]
        }
        return noRepair
    }

    // MARK: Values that will not come

    private var lossForGood: [String] {
        let fact = "\(goneCount.groupedWithNoun("value is", plural: "values are")) lost for good"
        return ["\(fact): only crashed nodes had \(goneCount.valuePronoun)", fact]
    }

    private var lackOfRepair: String {
        if context.cluster.runsOwnCode { return "no node sends \(them) again" }
        if let partial = spreading.partialRepair, !spreading.hasFullLossRepair {
            return "\(partial.name) are not enough"
        }
        if spreading.hasFullLossRepair { return "no node can reach the others" }
        return spreading.rule.floods ? "a flood never resends" : "gossip is off"
    }

    private var noRepair: [String] {
        // A value that a pause holds back still arrives. One behind a partition has yet to be lost.
        let stoppedCount = missing.count(where: \.state.hasStopped)
        let areAllLost = stoppedCount == missing.count || faults.isActive(.partition)
        let object = areAllLost ? "that" : "\(stoppedCount.grouped) of the \(missing.count.grouped)"
        let fact = "nothing repairs \(object)"
        let explained = "\(fact): \(lackOfRepair)"
        guard !spreading.hasFullLossRepair, let command = context.commandThatStartsGossip?.unbroken
        else { return [explained, fact] }

        // The command never ends a sentence, or the full stop would seem to be a part of it.
        if let when = snapshot.conditionOfGossip {
            let remedy = "\(when), \(command) would"
            let promise = "\(remedy) bring \(goneCount > 0 ? "some" : them)"
            return [
                "\(explained); \(promise)", "gossip is off; \(promise)",
                "gossip is off; \(remedy) help", "\(remedy) help",
            ]
        }

        let remedy = "\(command) would\(goneCount > 0 ? " help" : "")"
        let limit = goneCount > 0 ? " bring those that a node still has" : ""
        let long = "with \(command), gossip would\(limit)"
        let short = "\(fact), but \(remedy)"

        // Which of the losses are the fault's cannot be told if chance leaves nodes out too.
        let missesByChance = spreading.traits.routing == .random && !spreading.rule.sendsNothing
        guard !missesByChance else {
            let habit = "this protocol can miss nodes even without faults"
            return ["\(habit); \(short)", "\(habit); \(command) would help", short]
        }
        return ["\(explained); \(long)", "\(explained); \(remedy)", short]
    }

    // MARK: Values that will come

    /// Names the fault that has to end first; if there is none, the means that brings the values.
    private var repairToCome: [String] {
        let hasSeveralFaults = Set(faults.activeSpans.map(\.kind).filter(\.stopsValues)).count > 1
        if hasSeveralFaults, spreading.hasFullLossRepair { return afterAllFaults }
        if let repair = spreading.repair, faults.isActive(.partition) || isBlocked(by: .cut) {
            return afterHealing(by: repair)
        }
        if snapshot.hasTotalLoss, spreading.repair != nil { return afterTotalLoss }
        if isPausedNodeMissingValues || isBlocked(by: .pause) { return afterPause }
        if isBlocked(by: .crash) {
            return ["the crash holds \(them) back until a restart", "that needs a restart"]
        }
        return dependsOnRepair ? byRepair : byForwarding
    }

    private func isBlocked(by obstacle: ValueState.Obstacle) -> Bool {
        missing.contains { $0.state == .blocked(by: obstacle) }
    }

    private var isPausedNodeMissingValues: Bool {
        faults.activeSpans.contains {
            $0.kind == .pause && !$0.nodes.intersection(snapshot.outdatedNodes).isEmpty
        }
    }

    /// True if a value has stopped spreading, or if repairs have brought most late values so far.
    private var dependsOnRepair: Bool {
        guard spreading.repair != nil else { return false }
        return missing.contains(where: \.state.isStranded) || faults.episode.late.repairShare > 0.5
    }

    private var byRepair: [String] {
        let promise = "\(spreading.repairName) will bring \(them)"
        return spreading.hasGossip
            ? ["\(promise), once it picks the right peer", promise] : [promise]
    }

    private var byForwarding: [String] {
        let fact = missing.count == 1 ? "the value is under way" : "the values are under way"
        return ["\(fact), and will be late", fact]
    }

    private var afterAllFaults: [String] {
        let name = spreading.repairName
        return [
            "the end of the faults and \(name) will bring \(them)",
            "after the faults, \(name) helps",
        ]
    }

    private var afterTotalLoss: [String] {
        [
            "once the loss ends, \(spreading.repairName) will bring \(them)",
            "no repair gets through now",
        ]
    }

    private var afterPause: [String] {
        // Another fault may have caused some of the losses.
        guard faults.kinds.count(where: \.stopsValues) > 1, spreading.repair != nil else {
            return ["the end of the pause will bring \(them)", "resuming will bring \(them)"]
        }
        let name = spreading.repairName
        return [
            "the end of the pause and \(name) will bring \(them)", "resuming and \(name) will help",
        ]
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
        let peers = spreading.gossipsWithNeighbors ? "neighbours" : "random peers"
        return [
            "after healing, gossip with \(peers) (anti-entropy) will repair the loss",
            "after healing, gossip will repair the loss", "after healing, gossip resends",
        ]
    }
}

extension FaultSpan.Kind {
    /// True if values may have to wait for the end of such a fault, or for a repair.
    fileprivate var stopsValues: Bool { self != .delay && self != .duplication }
}

extension ClusterState {
    /// True if the nodes run the user's own code, of which we cannot tell what it repairs.
    var runsOwnCode: Bool { realNodes != nil || snapshot.runsProtocolFile }

    /// True if a node is known to restart without any values.
    var forgetsValuesInCrash: Bool { !runsOwnCode && !snapshot.scenario.hasDurableNodes }
}

extension Int {
    var valuePronoun: String { self == 1 ? "it" : "them" }
}
