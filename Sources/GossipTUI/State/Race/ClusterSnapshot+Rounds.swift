import Drawing
import Engine

/// Some protocols spread values in *rounds* of gossip, and not by forwarding each value at once. A
/// race, which runs several clusters side by side, can then give its results in rounds.
extension [ClusterSnapshot] {
    /// The length of a round; nil unless all clusters spread values in the same rounds. The array
    /// must not be empty.
    var commonRoundLength: TimeSpan? {
        let length = self[0].scenario.synchronousRoundLength
        return allSatisfy { $0.scenario.synchronousRoundLength == length } ? length : nil
    }
}

extension ClusterSnapshot {
    /// Returns the number of rounds until the latest arrival of `path`; nil unless values spread in
    /// rounds that all nodes begin together.
    func roundCount(of path: ValueArrivals) -> Int? {
        guard let length = scenario.synchronousRoundLength, let last = path.arrivals.last else {
            return nil
        }
        return path.round(at: last.at, length: length)
    }
}

extension Scenario {
    /// The length of a round; nil unless values spread only in rounds that all nodes begin
    /// together. They do if the protocol's own rule has rounds, or if its anti-entropy runs on a
    /// common clock.
    fileprivate var synchronousRoundLength: TimeSpan? {
        let ruleHasRounds = broadcastProtocol.rule.roundInterval != nil
        let hasCommonClock = broadcastProtocol.antiEntropy?.clock == .synchronous
        return ruleHasRounds || hasCommonClock ? broadcastProtocol.intervalIfOnlyRounds : nil
    }

    /// The approximate time in which gossip alone reaches all n nodes, which is 2 log2 n rounds;
    /// zero unless values spread only in rounds.
    var estimatedGossipTime: TimeSpan {
        guard let roundLength = broadcastProtocol.intervalIfOnlyRounds else { return .zero }

        // The number of binary digits of n is about log2 n.
        let binaryDigitCount = Int.bitWidth - nodeCount.leadingZeroBitCount
        return roundLength * Int64(2 * binaryDigitCount)
    }
}
