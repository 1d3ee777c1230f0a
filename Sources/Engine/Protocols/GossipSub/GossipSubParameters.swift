/// The parameters of GossipSub.
struct GossipSubParameters: Sendable {
    /// The desired number of peers in the mesh, D, and the bounds at which a heartbeat restores it.
    let degree: Int
    let lowDegree: Int
    let highDegree: Int
    /// The number of outbound peers that the mesh keeps.
    let outboundDegree: Int
    /// The least number of peers that get gossip at a heartbeat.
    let lazyDegree: Int
    /// The share of the peers outside the mesh that get gossip, if that is more.
    let gossipFactor: Double
    let heartbeatInterval: TimeSpan
    /// The heartbeats for which a value is cached, and for which it is gossiped.
    let cacheLength: Int
    let gossipLength: Int
    let pruneBackoff: TimeSpan
    /// The smallest value, in bytes, for which a node sends IDONTWANT; nil if it sends none.
    let idontwantThreshold: Int?
    let validationTime: TimeSpan
    /// The bytes that an origin sends to peers in and beyond its mesh; 0 without flood publishing.
    let floodPublishBytes: Int
    let silentShare: Double

    init(_ rule: DisseminationRule) {
        degree = rule.value(GossipSubKeys.d)
        lowDegree = rule.value(GossipSubKeys.dLow)
        highDegree = rule.value(GossipSubKeys.dHigh)
        outboundDegree = min(rule.value(GossipSubKeys.dOut), degree / 2, max(0, lowDegree - 1))
        lazyDegree = rule.value(GossipSubKeys.dLazy)
        gossipFactor = rule.value(GossipSubKeys.gossipFactor)
        heartbeatInterval = rule.value(GossipSubKeys.heartbeatInterval)
        cacheLength = rule.value(GossipSubKeys.mcacheLen)
        gossipLength = rule.value(GossipSubKeys.mcacheGossip)
        pruneBackoff = rule.value(GossipSubKeys.pruneBackoff)
        idontwantThreshold =
            rule[GossipSubKeys.idontwant] == true ? rule[GossipSubKeys.idontwantThreshold] : nil
        validationTime = rule.value(GossipSubKeys.validation)
        let limit = rule.value(GossipSubKeys.floodPublishLimit)
        floodPublishBytes = rule[GossipSubKeys.floodPublish] != true ? 0 : limit == 0 ? .max : limit
        silentShare = rule.value(GossipSubKeys.silentNodes)
    }

    /// True if heartbeats send IHAVE.
    var gossips: Bool { gossipLength > 0 && (lazyDegree > 0 || gossipFactor > 0) }

    /// Returns true if `node` passes no values on. Silent nodes are evenly spaced by their numbers.
    func isSilent(_ node: NodeID) -> Bool {
        let millionths = Int((silentShare * 1e6).rounded())
        return (node.index + 1) * millionths / 1_000_000 > node.index * millionths / 1_000_000
    }
}

extension DisseminationRule {
    /// Returns the rule of `GossipSubNode`, with the defaults of go-libp2p-pubsub 0.13.
    package static func gossipSub() -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "gossipsub", routing: .given, strategyType: { _ in GossipSubNode.self },
            sending: .init(
                hasMesh: true, decidesWhenToSend: true,
                validationTime: { $0.value(GossipSubKeys.validation) },
                silentNodes: { rule, nodeCount in
                    let nodes = (0..<nodeCount).map(NodeID.init)
                    return NodeSet(nodes.filter(GossipSubParameters(rule).isSilent))
                }),
            recovery: .init(partialRepair: {
                GossipSubParameters($0).gossips
                    ? Repair(name: "IHAVE and IWANT", scope: .recentValues) : nil
            }),
            messages: .init(verbs: GossipSubNode.Verb.all, announcement: GossipSubNode.Verb.ihave),
            tuning: .init(adoptDefaults: { $0.antiEntropy = nil }),
            reporting: .init(metrics: [GossipSubMonitor.meshDegree], monitor: GossipSubMonitor()),
            wording: .init(
                summary: "to a mesh of D neighbours, and announced to others",
                omission: "did not have it in its mesh, and sent it no IHAVE",
                settingsPhrase: { " with D = \($0.value(GossipSubKeys.d))" },
                contradiction: contradiction(in:), adjustment: adjustment(in:),
                limitOfModel: limitOfModel(valueSize:)))
        return DisseminationRule(settings: GossipSubKeys.defaults, traits: traits)
    }

    /// GossipSub's D. A new D also sets D_low and D_high, by a rule that gives both the library's
    /// bounds for 6 and Ethereum's for 8.
    package var meshDegree: Int? {
        get { self[GossipSubKeys.d] }
        set {
            guard let degree = newValue, degree != meshDegree else { return }
            self[GossipSubKeys.d] = degree
            self[GossipSubKeys.dLow] = (3 * degree + 3) / 4
            self[GossipSubKeys.dHigh] = degree == 0 ? 0 : max(12, (3 * degree + 1) / 2)
        }
    }

    @Sendable private static func adjustment(in rule: DisseminationRule) -> String? {
        let used = GossipSubParameters(rule).outboundDegree
        guard let given = rule[GossipSubKeys.dOut], given != used,
            given != GossipSubKeys.dOut.standard
        else { return nil }
        return "'--d-out \(given)' runs as \(used): it is at most D/2, and below '--d-low'"
    }

    @Sendable private static func limitOfModel(valueSize: Int) -> String? {
        guard valueSize >= 200_000 else { return nil }
        return "with values of 200 kB or more, our model of an uplink is too optimistic: in a "
            + "study of nim-libp2p over TCP, duplicates rose with the size, and the last node took "
            + "up to six times as long. See docs/reference/gossipsub.md"
    }

    @Sendable private static func contradiction(in rule: DisseminationRule) -> String? {
        typealias Keys = GossipSubKeys
        for (lower, upper) in [
            (Keys.dLow, Keys.d), (Keys.d, Keys.dHigh), (Keys.mcacheGossip, Keys.mcacheLen),
        ] {
            if let low = rule[lower], let high = rule[upper], low > high {
                return "'--\(lower.name) \(low)' must not be more than '--\(upper.name) \(high)'."
            }
        }
        return nil
    }
}
