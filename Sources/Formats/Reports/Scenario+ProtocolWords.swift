import Engine
import Text

/// Describes a scenario's protocol in two phrases, such as `flood` and `push to 2 peers every 1 s`.
///
/// The first is about *dissemination*, the way in which nodes pass on a new value. The protocol's
/// `rule`, such as `flood`, decides that. The second is about *repair*, which brings nodes the
/// values that they have missed. The usual repair is *anti-entropy*, a regular exchange of values.
extension Scenario {
    /// The way in which new values spread: `flood`, `fan-out 3`, `batches every 50 ms`,
    /// `rumor with k = 2 among neighbours in rounds of 250 ms`.
    var disseminationPhrase: String {
        let rule = broadcastProtocol.rule
        if rule.sendsNothing {
            return broadcastProtocol.antiEntropy == nil ? "no dissemination" : "gossip only"
        }

        // The rule, and its own settings, such as ` with k = 2`.
        var rulePhrase = rule.fanout.map { "fan-out \($0)" } ?? rule.name
        rulePhrase += rule.traits.wording.settingsPhrase(rule)

        // Only `--gossip-peers neighbors` overrides the routing that the rule itself has.
        let drawsPeersFromNeighbors = broadcastProtocol.routing != rule.traits.routing
        if drawsPeersFromNeighbors { rulePhrase += " among neighbours" }

        // The timing. A flood with batches is called just `batches every 50 ms`, without `flood`.
        if let round = rule.roundInterval { return "\(rulePhrase) in rounds of \(round.spaced)" }
        guard let batchingPhrase else { return rulePhrase }
        return rule.floods ? batchingPhrase : "\(rulePhrase), \(batchingPhrase)"
    }

    /// The timing of batches, `batches every 50 ms, empty ones too`; nil without batches.
    private var batchingPhrase: String? {
        guard case .every(let interval, let sendsEmpty) = broadcastProtocol.batching else {
            return nil
        }

        // The clock (periodic, random or in rounds) is a setting of the node's batch timer. It does
        // not apply to a protocol that times its batches itself.
        let hasBatchTimer = broadcastProtocol.batchTimerInterval != nil
        let clock = hasBatchTimer ? broadcastProtocol.batchClock : .periodic

        let phrase = "batches \(clock.preposition) \(interval.spaced)"
        return sendsEmpty ? "\(phrase), empty ones too" : phrase
    }

    /// Returns the phrase for the repair, in the dashboard's header or else in a report. It is the
    /// first of these that applies:
    ///
    /// 1. The anti-entropy: `push to 2 peers every 1 s`.
    /// 2. The rule's own words in place of an anti-entropy: `compare vectors with the hub`.
    /// 3. The name of a repair that is built into the rule: `repair by retries`.
    /// 4. `no anti-entropy`.
    func repairPhrase(isForHeader: Bool) -> ScenarioPhrase {
        if let antiEntropy = broadcastProtocol.antiEntropy {
            // The header says "gossip" for "push", because the dashboard's statistics use "push"
            // for the messages with which the rule spreads a new value, if it sends any.
            let saysGossip = isForHeader && !broadcastProtocol.rule.sendsNothing
            return ScenarioPhrase(.antiEntropy, phrase(for: antiEntropy, saysGossip: saysGossip))
        }
        if let ownWords = broadcastProtocol.traits.wording.builtInRepairPhrase {
            return ScenarioPhrase(.antiEntropy, ownWords)
        }
        if let repair = broadcastProtocol.repair {
            return ScenarioPhrase(.ownRepair, "repair by \(repair.name)")
        }
        return .noRepair
    }

    /// Returns a phrase such as `push to 2 peers every 1 s`, or `gossip to …` if `saysGossip`.
    private func phrase(for antiEntropy: AntiEntropy, saysGossip: Bool) -> String {
        let peerNoun = broadcastProtocol.gossipsWithNeighbors ? "neighbour" : "peer"
        let peers = antiEntropy.fanout.withNoun(peerNoun)
        // Nodes compare version vectors, which sum up the values that they have.
        if antiEntropy.usesVectors {
            let verb = saysGossip ? "gossip" : "compare vectors"
            return "\(verb) with \(peers) every \(antiEntropy.interval.spaced)"
        }

        // Otherwise the mode says in which direction the values travel.
        let exchange =
            switch antiEntropy.mode {
            case .push: saysGossip ? "gossip to" : "push to"
            case .pull: "pull from"
            case .pushPull: "push-pull with"
            case .pushPullDigest: "digests with"
            }

        // The protocol `memberlist` scales its interval with the cluster size. Others use it as is.
        let interval =
            broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? antiEntropy.interval
        // In strict rounds, a value travels only one hop per round.
        let isStrict = antiEntropy.clock == .synchronous && antiEntropy.hasStrictRounds
        let preposition = isStrict ? "in strict rounds of" : antiEntropy.clock.preposition

        // A node that relays disseminates the values that it learns in an exchange.
        let phrase = "\(exchange) \(peers) \(preposition) \(interval.spaced)"
        return antiEntropy.relays ? phrase : "\(phrase), not relayed"
    }
}

extension AntiEntropy.Clock {
    /// The words before the interval.
    fileprivate var preposition: String {
        switch self {
        case .periodic: "every"
        case .poisson: "about every"
        case .synchronous: "in rounds of"
        }
    }
}
