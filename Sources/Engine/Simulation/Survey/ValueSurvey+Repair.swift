/// Deciding the state of a value that some nodes lack, and that no message or planned send will
/// spread. It then depends on the protocol's *repair*, which recovers the values that nodes missed.
///
/// The *holders* of the value are the nodes that have it, and the *others* are those that lack it.
/// `reach` tells whether the holders can get through to the others under the present faults.
extension ValueSurvey {
    /// Returns the state of such a value: `.unknown` if it may or may not spread, and nil if the
    /// repair plays no part, so that the survey's remaining rules decide.
    func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard let repair = RepairKind(of: protocolInUse), !holders.isEmpty else { return nil }

        // Some nodes may send values without any sign beforehand, such as those of a protocol
        // written in Python. The survey can then tell only whether a fault is in the way.
        if evidence.hasUnforeseeableSends {
            let isOutOfReach = reach.canRepair(from: holders, by: repair) == .no
            if isOutOfReach, let fault = obstacle(before: others) { return .blocked(by: fault) }
            return .unknown
        }
        return foreseenState(under: repair, holders: holders, others: others)
    }

    /// Returns the result of `stateUnderRepair` when there are no unforeseeable sends.
    private func foreseenState(under repair: RepairKind, holders: NodeSet, others: NodeSet)
        -> ValueState?
    {
        // In a *split brain*, the holders and the others have declared each other dead, and the
        // repair needs their reunion first. Without a split brain, `reunion` is nil.
        let reunion = reach.splitBrain(confining: holders)?.reunion
        if reunion == .never { return .splitBrain }

        switch reach.canRepair(from: holders, by: repair) {
        case .yes:
            if isUnpredictable(repair, holders: holders) || reunion == .byChance { return .unknown }
            return .waiting(for: reunion == .byTimer ? .rejoin : nextTurn(of: repair))

        case .no:
            if let fault = obstacle(before: others) { return .blocked(by: fault) }

            // No fault is active. The remaining rules may declare the value stopped, a verdict that
            // is withheld if the repair is unpredictable.
            return isUnpredictable(repair, holders: holders) ? .unknown : nil

        case .unknown:
            return .unknown
        }
    }

    /// Returns the event by which reports name the next turn of the `repair`.
    private func nextTurn(of repair: RepairKind) -> AwaitedEvent {
        // A repair that is the only way to spread values has "rounds". Any other repair, even the
        // hub's, is shown to the user as "anti-entropy".
        let spreadsOnlyByRepair = protocolInUse.rule.sendsNothing || repair == .pushSumRounds
        return spreadsOnlyByRepair ? .round : .antiEntropy
    }

    /// Returns true if the survey cannot tell whether the `repair` will ever send the value.
    private func isUnpredictable(_ repair: RepairKind, holders: NodeSet) -> Bool {
        switch repair {
        case .antiEntropy:
            // Its timer never stops.
            return false

        case .pushSumRounds:
            // A node stops sending when lost messages have drained its weight, the share of the
            // total that it passes on in its messages.
            return !holders.contains { nodes[$0.index].maySendLater }

        case .hubLeader:
            // Any fault may keep the leader out of reach.
            if activeObstacle != nil { return true }

            // The others may never send to a restarted node unless it announces itself. Old runs
            // are replayed with *legacy restarts*, which omit that announcement.
            let needsAnnouncements = protocolInUse.announcesRestarts
            let omitsAnnouncements = simulation.initialScenario.hasLegacyRestarts
            return needsAnnouncements && omitsAnnouncements && simulation.workCounts.crashCount > 0
        }
    }
}

/// The ways in which a protocol recovers the values that nodes missed.
enum RepairKind {
    /// Periodic exchanges with random peers. This is the usual repair.
    case antiEntropy
    /// The protocol push-sum sends again in each of its rounds.
    case pushSumRounds
    /// The hub protocol repairs through the node that is its leader.
    case hubLeader

    /// Creates the kind of repair that `broadcastProtocol` uses; nil unless it repairs all losses.
    init?(of broadcastProtocol: BroadcastProtocol) {
        guard broadcastProtocol.hasFullLossRepair else { return nil }

        // A full repair is either anti-entropy or built into the protocol. Two protocols have one
        // built in: push-sum, whose `goal` is to compute an average, and the hub.
        let isPushSum = broadcastProtocol.traits.goal != nil
        if isPushSum {
            self = .pushSumRounds
        } else if broadcastProtocol.antiEntropy != nil {
            self = .antiEntropy
        } else {
            self = .hubLeader
        }
    }
}
