package import Engine
import Text

/// Describes a scenario in words, with a phrase for each of its parts. There are two forms: the
/// phrases of the dashboard's header, and the one-line summary of a report.
///
///     header    grid, flood, no anti-entropy, links 100 ms, 100 requests/s, seed 42
///     summary   grid of 25, flood, no anti-entropy, 100 ms, 100 op/s for 20 s, seed 42
///
/// A protocol's *routing* says which links its values take. That of its `traits` is the rule's own
/// choice. `BroadcastProtocol.routing` is the one in effect, which differs only under
/// `--gossip-peers neighbors`.
extension Scenario {
    // MARK: Header

    /// Returns the phrases for a running cluster, without its size: `grid`, `flood`, `links 100 ms`
    /// …. If `isBrief`, the faults are only counted, and not described.
    package func phrases(isBrief: Bool) -> [ScenarioPhrase] {
        // A protocol that picks its peers from all nodes, such as memberlist, has no use for the
        // topology. Its own name then takes the topology's place.
        let protocolPhrases = [
            ScenarioPhrase(picksPeersFromAllNodes ? .other : .topology, topologyPhrase),
            ScenarioPhrase(.dissemination, disseminationPhrase),
            repairPhrase(isForHeader: true),
        ]
        return protocolPhrases + environmentPhrases(isBrief: isBrief)
    }

    /// Returns the phrases that do not depend on how nodes spread values.
    package func nonProtocolPhrases(isBrief: Bool) -> [String] {
        environmentPhrases(isBrief: isBrief).map(\.text)
    }

    private func environmentPhrases(isBrief: Bool) -> [ScenarioPhrase] {
        // Faults come early in a header, because its end may be truncated.
        let faultTexts = isBrief ? briefFaultPhrases : faultPhrases
        var phrases = faultTexts.map { ScenarioPhrase(.other, $0) }

        phrases.append(ScenarioPhrase(.latency, "links \(delayPhrase)"))
        if let bandwidthPhrase { phrases.append(ScenarioPhrase(.bandwidth, bandwidthPhrase)) }
        if let lossPhrase { phrases.append(ScenarioPhrase(.other, lossPhrase)) }
        phrases.append(ScenarioPhrase(.load, loadPhrase(rateUnit: "requests/s")))
        phrases.append(ScenarioPhrase(.seed, "seed \(seed)"))
        return phrases
    }

    // MARK: Summary

    package var summary: String { "\(summaryWithoutSeed), seed \(seed)" }

    /// The same line without the seed, for scenarios that differ only in their seeds.
    package var summaryWithoutSeed: String {
        var phrases = [
            clusterPhrase, disseminationPhrase, repairPhrase(isForHeader: false).text, delayPhrase,
        ]
        if let longBandwidthPhrase { phrases.append(longBandwidthPhrase) }
        if let lossPhrase { phrases.append(lossPhrase) }
        phrases += faultPhrases

        var load = loadPhrase(rateUnit: "op/s")
        // A run "until converged" usually ends before its time limit.
        if let limit = workload.timeLimit, !endsAtConvergence { load += " for \(limit.spaced)" }
        phrases.append(load)

        return phrases.joined(separator: ", ")
    }

    /// The protocol with its batches and its repair: `flood, batches every 50 ms, no anti-entropy`.
    package var protocolSummary: String {
        let rule = broadcastProtocol.rule
        let text = "\(disseminationPhrase), \(repairPhrase(isForHeader: false).text)"

        // The phrases `fan-out 3` and `batches every 50 ms` do not say which rule they belong to.
        let isBatchedFlood = rule.floods && sendsBatches
        let lacksName = rule.fanout != nil || isBatchedFlood
        return lacksName ? "\(rule.name), \(text)" : text
    }

    private var sendsBatches: Bool { broadcastProtocol.batching != .eager }

    // MARK: Topology

    /// A remark that the topology has no effect, with the option that would give it one; nil if the
    /// protocol uses the topology, or behaves as if it did.
    package var unusedTopologyRemark: String? {
        // A topology may be fixed in the protocol, such as a star around a hub. The scenario may
        // have that same topology.
        let routing = broadcastProtocol.routing
        let followsLinks = routing == .scenarioTopology || routing == .fixedTopology(topology)
        if followsLinks { return nil }

        // The anti-entropy alone may use the topology, by drawing its peers from the neighbours.
        if broadcastProtocol.usesTopology { return nil }

        let couldDrawNeighbors = routing == .random && broadcastProtocol.canGossipWithNeighbors
        guard couldDrawNeighbors else {
            return "the topology has no effect on '--protocol \(broadcastProtocol.rule.name)'; a "
                + "flood follows its links, and so does random gossip with '--gossip-peers neighbors'"
        }

        // In the total topology, all other nodes are neighbours anyway.
        if topology == .total { return nil }
        return "the topology has no effect, because random peers are drawn from all nodes: add "
            + "'--gossip-peers neighbors'"
    }

    /// The size and the topology, in one of three forms:
    ///
    ///     25 nodes                   the protocol replaces the topology with its own
    ///     grid of 25                 a built-in topology with a one-word name
    ///     25 nodes, grid + 2 links   anything else
    private var clusterPhrase: String {
        // A protocol that has a topology of its own replaces the scenario's. If the two are the
        // same, there is no remark, and the topology is named as usual.
        if case .fixedTopology = broadcastProtocol.routing, unusedTopologyRemark != nil {
            return nodeCount.withNoun("node")
        }

        let title = topology.title
        let isUsersGraph = topology.givenGraph != nil
        let isSimpleName = !title.contains(" ") && !isUsersGraph
        let namesTopology = topologyPhrase == title
        if isSimpleName && namesTopology { return "\(title) of \(nodeCount)" }
        return "\(nodeCount) nodes, \(topologyPhrase)"
    }

    private var topologyPhrase: String {
        picksPeersFromAllNodes ? broadcastProtocol.traits.name : topology.title
    }

    private var picksPeersFromAllNodes: Bool {
        broadcastProtocol.traits.routing == .random
            && broadcastProtocol.traits.sending.knowsAllNodes
    }

    // MARK: Network

    /// The latency, with its distribution and the delivery model unless they are the defaults: `100
    /// ms`, `100 ms exponential, ideal`.
    private var delayPhrase: String {
        var phrase = network.latencyPhrase
        let distribution = network.latency.distribution
        if distribution != .constant { phrase += " \(distribution)" }
        if network.delivery == .ideal { phrase += ", ideal" }
        return phrase
    }

    /// The size of values with the bandwidth, `128 kB at 50 Mbit/s`; nil without a limit.
    package var bandwidthPhrase: String? {
        guard let limits = network.bandwidthPhrase else { return nil }
        guard workload.valueSize > 0 else { return limits }

        let shortLimits = limits.replacing(" per node", with: "")
        return "\(workload.valueSize.withSIPrefix("B")) at \(shortLimits)"
    }

    /// The `bandwidthPhrase` for the summary: `values of 128 kB, 50 Mbit/s per node`.
    private var longBandwidthPhrase: String? {
        guard let limits = network.bandwidthPhrase else { return nil }
        guard workload.valueSize > 0 else { return limits }
        return "values of \(workload.valueSize.withSIPrefix("B")), \(limits)"
    }

    private var lossPhrase: String? { network.loss > 0 ? "loss \(network.loss.compactText)" : nil }

    // MARK: Load and faults

    /// Returns the pace of the clients: `100 op/s`, `a value every 2 s`, `one value at a time`.
    private func loadPhrase(rateUnit: String) -> String {
        if endsAtConvergence { return "until converged" }

        // Clients may follow a schedule in place of a rate, but the rate 0 still silences them.
        let areClientsSending = workload.rate > 0
        if areClientsSending, let interval = workload.valueInterval {
            return "a value every \(interval.spaced)"
        }

        // Clients that wait for the spread send several values at once if nodes can batch them.
        let waitsUntilValuesHaveSpread = workload.pauseAfterSpread != nil
        if areClientsSending && waitsUntilValuesHaveSpread {
            return sendsBatches ? "\(Workload.burstSize) values at a time" : "one value at a time"
        }
        return "\(workload.rate.compactText) \(rateUnit)"
    }

    /// The random faults of the nemesis, and then the scheduled faults: a single one in full, or
    /// else their number.
    private var faultPhrases: [String] {
        var phrases: [String] = []
        if !nemesis.families.isEmpty {
            let families = nemesis.families.map(\.rawValue).joined(separator: ",")
            phrases.append("\(families) about every \(nemesis.interval.spaced)")
        }

        if faults.count == 1 {
            phrases.append(substitutingNames("\(faults[0])"))
        } else if faults.count > 1 {
            phrases.append("\(faults.count) faults")
        }
        return phrases
    }

    /// The `faultPhrases` without details: `nemesis`, `1 fault`.
    private var briefFaultPhrases: [String] {
        var phrases: [String] = []
        if !nemesis.families.isEmpty { phrases.append("nemesis") }
        if !faults.isEmpty { phrases.append(faults.count.withNoun("fault")) }
        return phrases
    }

    // MARK: Protocol

    /// The way in which new values spread: `flood`, `fan-out 3`, `batches every 50 ms`, `rumor with
    /// k = 2 among neighbours in rounds of 250 ms`.
    private var disseminationPhrase: String {
        let rule = broadcastProtocol.rule
        if rule.sendsNothing {
            return broadcastProtocol.antiEntropy == nil ? "no dissemination" : "gossip only"
        }

        // The rule, and its own settings, such as ` with k = 2`.
        var rulePhrase = rule.fanout.map { "fan-out \($0)" } ?? rule.name
        rulePhrase += rule.traits.wording.settingsPhrase(rule)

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
    private func repairPhrase(isForHeader: Bool) -> ScenarioPhrase {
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
        if antiEntropy.usesVectors {
            let verb = saysGossip ? "gossip" : "compare vectors"
            return "\(verb) with \(peers) every \(antiEntropy.interval.spaced)"
        }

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
        let isStrict = antiEntropy.clock == .synchronous && antiEntropy.hasStrictRounds
        let preposition = isStrict ? "in strict rounds of" : antiEntropy.clock.preposition

        let phrase = "\(exchange) \(peers) \(preposition) \(interval.spaced)"
        return antiEntropy.relays ? phrase : "\(phrase), not relayed"
    }
}

extension AntiEntropy.Clock {
    fileprivate var preposition: String {
        switch self {
        case .periodic: "every"
        case .poisson: "about every"
        case .synchronous: "in rounds of"
        }
    }
}
