/// The ways in which a protocol *repairs* losses, that is, recovers the values that nodes missed.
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

        // Two protocols have a repair of their own. Push-sum has a goal, an average to compute,
        // and the hub has none.
        if broadcastProtocol.traits.goal != nil {
            self = .pushSumRounds
        } else if broadcastProtocol.antiEntropy != nil {
            self = .antiEntropy
        } else {
            self = .hubLeader
        }
    }
}

/// The state of a value that no message or scheduled send will spread, so that it depends on the
/// repair. Its *holders* are the nodes that have it, and the *others* are those that lack it.
extension ValueSurvey {
    /// Returns the state of such a value: `.unknown` if the repair may or may not spread it, and
    /// nil if the repair plays no part.
    func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard let repair = RepairKind(of: protocolInUse), !holders.isEmpty else { return nil }

        // In a *split brain*, the holders and the others have declared each other dead. No repair
        // helps if they never reunite.
        let splitBrain = reach.splitBrain(confining: holders)
        if splitBrain?.reunion == .never, !evidence.hasUnforeseeableSends { return .splitBrain }

        switch reach.canRepair(from: holders, by: repair) {
        case .yes:
            if isUnpredictable(repair, holders: holders) { return .unknown }
            if let splitBrain { return stateAwaiting(splitBrain.reunion) }
            return stateAwaitingTimer(of: repair)

        case .no:
            if let obstacle = obstacle(before: others) { return .blocked(by: obstacle) }
            return isUnpredictable(repair, holders: holders) ? .unknown : nil

        case .unknown:
            return .unknown
        }
    }

    /// Returns the state of a value that can be repaired only after the `reunion` of a split brain.
    private func stateAwaiting(_ reunion: SplitBrain.Reunion) -> ValueState {
        switch reunion {
        case .byTimer: .waiting(for: .rejoin)
        case .byChance: .unknown
        case .never: .splitBrain
        }
    }

    /// Returns the state of a value that waits for the next turn of the `repair`. That turn is
    /// called a round if the protocol has no other way to spread values.
    private func stateAwaitingTimer(of repair: RepairKind) -> ValueState {
        let spreadsOnlyByRepair = protocolInUse.rule.sendsNothing || repair == .pushSumRounds
        return .waiting(for: spreadsOnlyByRepair ? .round : .antiEntropy)
    }

    /// Returns true if the survey cannot tell what the nodes will send, or whether the `repair`
    /// will ever send again.
    private func isUnpredictable(_ repair: RepairKind, holders: NodeSet) -> Bool {
        if evidence.hasUnforeseeableSends { return true }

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
