/// The way in which nodes make up for missed values.
package struct Repair: Hashable, Sendable {
    /// The values that it recovers.
    package enum Scope: Hashable, Sendable {
        /// The values of the last few seconds. Such a repair is part of every run, and gives up on
        /// older values, so long faults still need anti-entropy.
        case recentValues
        /// The values of lost messages, but not the values that a node forgets in a crash.
        case lostMessages
        case allValues
    }

    /// The name of the exchange: `IHAVE and IWANT`.
    package let name: String
    package let scope: Scope

    /// Periodic gossip with other nodes.
    package static let antiEntropy = Repair(name: "anti-entropy", scope: .allValues)
}

extension BroadcastProtocol {
    /// The rule's own repair of some values; nil if it has none with these settings.
    package var partialRepair: Repair? { traits.recovery.partialRepair?(rule) }

    /// The repair with the widest scope; nil if there is none. If the protocol has a partial repair
    /// beside a full one, the name is just `repair`.
    package var repair: Repair? {
        guard repairsLosses else { return partialRepair }
        return partialRepair == nil ? .antiEntropy : Repair(name: "repair", scope: .allValues)
    }

    /// True if nodes detect and recover all missing values.
    package var repairsLosses: Bool { antiEntropy != nil || traits.recovery.isBuiltIn }

    /// True if values cross a partition of any length once it has healed; nil if that is not known.
    package var survivesPartitions: Bool? {
        if let scope = repair?.scope, scope != .recentValues { return true }

        // A protocol file may repair losses in its own code.
        return traits.file == nil ? false : nil
    }
}
