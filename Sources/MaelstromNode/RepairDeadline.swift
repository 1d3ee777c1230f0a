import Engine

/// Decides whether a protocol repairs a partition before Maelstrom's final reads, which count any
/// value that is still missing as lost.
///
/// A node reads its options before it knows its cluster, so this assumes the challenges' largest.
enum RepairDeadline {
    /// The time from the end of the faults to the final reads.
    static let quietPeriod = Scenario().recovery

    /// The longest batch interval with which a hub's own repair is known to be in time.
    private static let longestBatchInterval = TimeSpan.seconds(1)
    private static let nodeCount = 25

    static func isMet(by broadcastProtocol: BroadcastProtocol) -> Bool {
        let repairsItself = broadcastProtocol.traits.recovery.hasBuiltInFullRepair
        let batchInterval = broadcastProtocol.batching.interval ?? .zero
        if repairsItself && batchInterval <= longestBatchInterval { return true }

        // Otherwise the anti-entropy must be enough by itself. A flood helps little, because it
        // stops at the nodes that have a value. Among neighbours, a round may gain only one hop.
        guard let antiEntropy = broadcastProtocol.antiEntropy,
            !broadcastProtocol.gossipsWithNeighbors
        else { return false }
        return roundCount(of: antiEntropy) * antiEntropy.interval.inSeconds <= quietPeriod.inSeconds
    }

    /// Returns the rounds in which `antiEntropy` takes a value from one node to all others, in all
    /// but about one case in a thousand.
    private static func roundCount(of antiEntropy: AntiEntropy) -> Double {
        let isOneWay = [.push, .pull].contains(antiEntropy.mode)
        let contactCount = isOneWay ? antiEntropy.fanout : 2 * antiEntropy.fanout

        // At first, each round multiplies the number of nodes that have the value.
        let holderCounts = sequence(first: 1) { $0 * (1 + contactCount) }
        let growth = Double(Array(holderCounts.prefix { $0 < nodeCount }).count)

        // Then each round misses a node with a probability of e^(-contactCount), and 25 nodes times
        // e^(-10) is about a thousandth.
        let tail = 10 / Double(contactCount)

        // With exponential gaps, the only node that has the value may be silent for many rounds.
        let silence: Double = antiEntropy.clock == .poisson ? 5 : 0
        return growth + tail + silence
    }
}
