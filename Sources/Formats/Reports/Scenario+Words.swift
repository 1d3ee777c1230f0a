package import Engine
import Text

/// Descriptions of a scenario, with a phrase for each of its parts.
extension Scenario {
    /// Returns the phrases for a running cluster, without its size: `grid`, `flood`, `links 100 ms`
    /// …. If `isBrief`, they have only the number of faults.
    package func phrases(isBrief: Bool) -> [ScenarioPhrase] {
        [ScenarioPhrase(hasOwnPeers ? .other : .topology, links)]
            + phrases(faults: isBrief ? faultCounts : faultPhrases)
    }

    /// Returns the phrases that do not depend on how nodes spread values.
    package func nonProtocolPhrases(isBrief: Bool) -> [String] {
        phrases(isBrief: isBrief).dropFirst(3).map(\.text)
    }

    /// The whole scenario in one line:
    /// `grid of 25, flood, no anti-entropy, 100 ms, 100 op/s for 20 s, seed 42`.
    package var summary: String { "\(summaryWithoutSeed), seed \(seed)" }

    /// The same line without the seed, for scenarios that differ only in their seeds.
    package var summaryWithoutSeed: String {
        let limit = workload.timeLimit.map { endsAtConvergence ? "" : " for \($0.spaced)" } ?? ""
        let phrases = phrases(faults: faultPhrases, beforeNetwork: false).dropLast().map(\.text)
        var cluster = "\(overlay.title) of \(nodeCount)"
        let isPhrase = overlay.title.contains(" ") || overlay.givenGraph != nil
        if links != overlay.title || isPhrase { cluster = "\(nodeCount) nodes, \(links)" }
        if case .fixedTopology = broadcastProtocol.routing, unusedTopologyRemark != nil {
            cluster = nodeCount.withNoun("node")
        }
        return ([cluster] + phrases).joined(separator: ", ") + limit
    }

    /// The protocol with its batches and its repair: `flood, batches every 50 ms, no anti-entropy`.
    package var protocolSummary: String {
        let name = broadcastProtocol.rule.name
        let isBatchedFlood = broadcastProtocol.rule.floods && broadcastProtocol.batching != .eager
        let isNamed = broadcastProtocol.rule.fanout == nil && !isBatchedFlood
        let phrases = [disseminationPhrase, repairPhrase(isForHeader: false).text]
        return ((isNamed ? [] : [name]) + phrases).joined(separator: ", ")
    }

    /// A remark that the topology has no effect, and on what would give it one; nil if values
    /// follow its links, or if it makes no difference that they do not.
    package var unusedTopologyRemark: String? {
        let spreading = broadcastProtocol
        guard spreading.routing != .scenarioTopology, spreading.routing != .fixedTopology(overlay),
            !spreading.usesTopology
        else { return nil }
        guard spreading.routing == .random, spreading.canGossipWithNeighbors else {
            return "the topology has no effect on '--protocol \(spreading.rule.name)'; a "
                + "flood follows its links, and so does random gossip with '--gossip-peers neighbors'"
        }
        return overlay == .total
            ? nil
            : "the topology has no effect, because random peers are drawn from all nodes: add "
                + "'--gossip-peers neighbors'"
    }

    /// The name of the topology, or of the protocol if it picks random peers regardless of the
    /// topology.
    private var links: String { hasOwnPeers ? broadcastProtocol.traits.name : overlay.title }

    private var hasOwnPeers: Bool {
        broadcastProtocol.traits.routing == .random
            && broadcastProtocol.traits.sending.knowsAllNodes
    }

    /// Returns the phrases after the topology. Faults come early in a header, because its end may
    /// be truncated.
    private func phrases(faults: [String], beforeNetwork isEarly: Bool = true) -> [ScenarioPhrase] {
        let distribution =
            network.latency.distribution == .constant ? "" : " \(network.latency.distribution)"
        let delivery = network.delivery == .ideal ? ", ideal" : ""
        var phrases = [
            ScenarioPhrase(.dissemination, disseminationPhrase), repairPhrase(isForHeader: isEarly),
        ]
        func add(_ topic: ScenarioPhrase.Topic, _ text: String?) {
            if let text { phrases.append(ScenarioPhrase(topic, text)) }
        }
        for fault in faults where isEarly { add(.other, fault) }
        add(
            .latency, "\(isEarly ? "links " : "")\(network.latencyPhrase)\(distribution)\(delivery)"
        )
        add(.bandwidth, isEarly ? bandwidthPhrase : longBandwidthPhrase)
        add(.other, network.loss > 0 ? "loss \(network.loss.compactText)" : nil)
        for fault in faults where !isEarly { add(.other, fault) }
        add(.load, requestPhrase(isBrief: !isEarly))
        add(.seed, "seed \(seed)")
        return phrases
    }

    /// The size of values with the bandwidth, `128 kB at 50 Mbit/s`; nil without a limit.
    package var bandwidthPhrase: String? {
        guard workload.valueSize > 0 else { return longBandwidthPhrase }
        return network.bandwidthPhrase.map {
            "\(workload.valueSize.withSIPrefix("B")) at \($0.replacing(" per node", with: ""))"
        }
    }

    private var longBandwidthPhrase: String? {
        let size =
            workload.valueSize > 0 ? "values of \(workload.valueSize.withSIPrefix("B")), " : ""
        return network.bandwidthPhrase.map { size + $0 }
    }

    private func requestPhrase(isBrief: Bool) -> String {
        if endsAtConvergence { return "until converged" }
        if let interval = workload.valueInterval, workload.rate > 0 {
            return "a value every \(interval.spaced)"
        }
        if workload.pauseAfterSpread != nil, workload.rate > 0 {
            return broadcastProtocol.batching == .eager
                ? "one value at a time"
                : "\(Workload.burstSize) values at a time"
        }
        return "\(workload.rate.compactText) \(isBrief ? "op" : "requests")/s"
    }

    private var disseminationPhrase: String {
        let rule = broadcastProtocol.rule
        var way = broadcastProtocol.rule.fanout.map { "fan-out \($0)" } ?? rule.name
        way += rule.traits.wording.settingsPhrase(rule)
        if rule.sendsNothing {
            return broadcastProtocol.antiEntropy == nil ? "no dissemination" : "gossip only"
        }
        if broadcastProtocol.routing != rule.traits.routing { way += " among neighbours" }
        if let round = rule.roundInterval { return "\(way) in rounds of \(round.spaced)" }
        guard case .every(let interval, let sendsEmpty) = broadcastProtocol.batching else {
            return way
        }
        let clock =
            broadcastProtocol.batchTimerInterval == nil ? .periodic : broadcastProtocol.batchClock
        let batches =
            "batches \(clock.preposition) \(interval.spaced)"
            + (sendsEmpty ? ", empty ones too" : "")
        return rule.floods ? batches : "\(way), \(batches)"
    }

    private func repairPhrase(isForHeader: Bool) -> ScenarioPhrase {
        // In the dashboard's statistics, "push" is the message that spreads a new value.
        let saysGossip = isForHeader && !broadcastProtocol.rule.sendsNothing
        if let text = broadcastProtocol.antiEntropy.map({ phrase(for: $0, saysGossip: saysGossip) })
            ?? broadcastProtocol.traits.wording.ownRepair
        {
            return ScenarioPhrase(.antiEntropy, text)
        }
        return broadcastProtocol.repair.map { ScenarioPhrase(.ownRepair, "repair by \($0.name)") }
            ?? .noRepair
    }

    private func phrase(for antiEntropy: AntiEntropy, saysGossip: Bool) -> String {
        let peers = antiEntropy.fanout.withNoun(
            broadcastProtocol.gossipsWithNeighbors ? "neighbour" : "peer")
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
        // memberlist scales the push-pull interval with the cluster size.
        let interval =
            broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? antiEntropy.interval
        let isStrict = antiEntropy.clock == .synchronous && antiEntropy.hasStrictRounds
        let clock = isStrict ? "in strict rounds of" : antiEntropy.clock.preposition
        return
            "\(exchange) \(peers) \(clock) \(interval.spaced)"
            + (antiEntropy.relays ? "" : ", not relayed")
    }

    private var faultCounts: [String] {
        let count = faults.count
        return (nemesis.families.isEmpty ? [] : ["nemesis"])
            + (count == 0 ? [] : [count.withNoun("fault")])
    }

    private var faultPhrases: [String] {
        var words: [String] = []
        if !nemesis.families.isEmpty {
            let families = nemesis.families.map(\.rawValue).joined(separator: ",")
            words.append("\(families) about every \(nemesis.interval.spaced)")
        }
        if let fault = faults.first {
            words.append(
                faults.count == 1 ? substitutingNames("\(fault)") : "\(faults.count) faults")
        }
        return words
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

extension NetworkModel {
    /// Returns `text` with the names of groups in the latency map, such as `pause asia` for
    /// `pause n17-n24`.
    package func substitutingGroupNames(_ text: String) -> String {
        var names = NodeNames()
        names.groups = latencyMap?.namedGroups
        return names.naming(text)
    }

    /// The bandwidth limits, `50 Mbit/s per node, 10 Mbit/s per link`; nil if there is none.
    package var bandwidthPhrase: String? {
        let limits = [(nodeBandwidth, "node"), (linkBandwidth, "link")].compactMap { limit, scope in
            limit.map { "\($0.withSIPrefix("bit/s")) per \(scope)" }
        }
        return limits.isEmpty ? nil : limits.joined(separator: ", ")
    }

    /// The mean latency with its source: `100 ms`, or `1 to 160 ms one way by clouds.map`.
    package var latencyPhrase: String {
        if let linkLatencies {
            let (range, name) = (linkLatencies.range, linkLatencies.name.terminalEscaped)
            let ends = [range.lowerBound, range.upperBound].map(\.inMilliseconds).map {
                ($0 < 10 ? ($0 * 100).rounded() / 100 : $0.rounded()).compactText
            }
            return (ends[0] == ends[1] ? ends[0] : "\(ends[0]) to \(ends[1])")
                + " ms by \(linkLatencies.isRoundTrip ? "half of " : "")\(name)"
        }
        guard let latencyMap else { return "\(latency.meanMilliseconds) ms" }
        let name = latencyMap.name
        let source = latencyMap.isRoundTrip ? "(half of a round trip in \(name))" : "by \(name)"
        return "\(latencyMap.meansText) ms one way \(source)"
    }
}

extension Int {
    /// Returns the quantity in at most three digits, with a prefix before `unit`: `1.5 kB`.
    package func withSIPrefix(_ unit: String) -> String {
        var (number, prefixes) = (Double(self), ["", "k", "M", "G", "T"][...])
        while number >= 999.5, prefixes.count > 1 {
            (number, prefixes) = (number / 1_000, prefixes.dropFirst())
        }
        let scale: Double = number < 10 ? 100 : number < 100 ? 10 : 1
        return "\(((number * scale).rounded() / scale).compactText) \(prefixes.first ?? "")\(unit)"
    }
}
