import Drawing
import Engine

/// Some protocols spread values in rounds of gossip, and not by forwarding each value at once. A
/// race can then give its results in rounds.
extension [ClusterSnapshot] {
    /// The length of a round; nil unless all clusters spread values in the same rounds. The array
    /// must not be empty.
    var commonRoundLength: TimeSpan? {
        let length = self[0].scenario.synchronousRoundLength
        return allSatisfy { $0.scenario.synchronousRoundLength == length } ? length : nil
    }
}

extension ClusterSnapshot {
    /// Returns the number of rounds until the latest arrival of a value; nil unless values spread
    /// in rounds that all nodes begin together.
    func roundCount(of spread: ValueArrivals) -> Int? {
        guard let length = scenario.synchronousRoundLength, let last = spread.arrivals.last else {
            return nil
        }
        return spread.round(at: last.at, length: length)
    }
}

extension Scenario {
    /// The length of a round; nil unless values spread only in rounds, and all nodes begin each
    /// round together.
    fileprivate var synchronousRoundLength: TimeSpan? {
        guard let length = broadcastProtocol.intervalIfOnlyRounds else { return nil }

        // The rounds are either those of the protocol's rule for forwarding values, which all nodes
        // begin together, or those of anti-entropy, whose clock is a setting.
        let forwardsInRounds = broadcastProtocol.rule.roundInterval != nil
        let isAntiEntropySynchronous = broadcastProtocol.antiEntropy?.clock == .synchronous
        return forwardsInRounds || isAntiEntropySynchronous ? length : nil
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
