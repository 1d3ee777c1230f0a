/// The way in which nodes recover values that they have missed.
package struct Repair: Hashable, Sendable {
    /// The missed values that a repair recovers.
    package enum Scope: Hashable, Sendable {
        /// The values of the last few seconds. Such a repair runs all the time, even without
        /// faults, but gives up on older values. After a long fault, only anti-entropy can recover
        /// those.
        case recentValues
        /// The values of lost messages, but not the values that a node forgets in a crash.
        case lostMessages
        /// Any value that another node still holds, however it was missed.
        case allValues
    }

    /// The name for reports, such as `retries` or `IHAVE and IWANT`.
    package let name: String
    package let scope: Scope

    package static let antiEntropy = Repair(name: "anti-entropy", scope: .allValues)
}

extension BroadcastProtocol {
    /// The repair that is part of the dissemination rule and covers only some losses, such as
    /// retries; nil if the rule has none with these settings.
    package var partialRepair: Repair? { traits.recovery.partialRepair?(rule) }

    /// The protocol's repair as a whole; nil if there is none.
    package var repair: Repair? {
        guard hasFullLossRepair else { return partialRepair }

        // A full repair is called anti-entropy, even if it is built into the rule. If it works
        // together with a partial repair, neither name would be right, so the name is general.
        let hasTwoRepairs = partialRepair != nil
        return hasTwoRepairs ? Repair(name: "repair", scope: .allValues) : .antiEntropy
    }

    /// True if the protocol has anti-entropy, or its rule declares that it needs none.
    package var hasFullLossRepair: Bool {
        antiEntropy != nil || traits.recovery.hasBuiltInFullRepair
    }

    /// True if values cross a partition of any length once it has healed; nil if that is not known.
    package var survivesPartitions: Bool? {
        if let scope = repair?.scope, scope != .recentValues { return true }

        // A user's protocol file may repair losses in its own code, without declaring it.
        let isProtocolFile = traits.file != nil
        return isProtocolFile ? nil : false
    }
}
