/// The parameters of GossipSub. The specification's name of each is that of its `OwnSetting`.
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
        degree = rule[count: "d"] ?? 0
        lowDegree = rule[count: "d-low"] ?? 0
        highDegree = rule[count: "d-high"] ?? 0
        outboundDegree = min(rule[count: "d-out"] ?? 0, degree / 2, max(0, lowDegree - 1))
        lazyDegree = rule[count: "d-lazy"] ?? 0
        gossipFactor = rule[share: "gossip-factor"] ?? 0
        heartbeatInterval = rule[span: "heartbeat-interval"] ?? .seconds(1)
        cacheLength = rule[count: "mcache-len"] ?? 0
        gossipLength = rule[count: "mcache-gossip"] ?? 0
        pruneBackoff = rule[span: "prune-backoff"] ?? .zero
        idontwantThreshold =
            rule[flag: "idontwant"] == true ? rule[count: "idontwant-threshold"] : nil
        validationTime = rule[span: "validation"] ?? .zero
        let limit = rule[count: "flood-publish-limit"] ?? 0
        floodPublishBytes = rule[flag: "flood-publish"] != true ? 0 : limit == 0 ? .max : limit
        silentShare = rule[share: "silent-nodes"] ?? 0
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
            name: "gossipsub", summary: "to a mesh of D neighbours, and announced to others",
            routing: .given, lazyRepair: "IHAVE and IWANT",
            omitsLazyRepair: { !GossipSubParameters($0).gossips }, hasMesh: true,
            decidesWhenToSend: true,
            metrics: [GossipSubMonitor.meshDegree], verbs: GossipSubNode.Verb.all,
            announcement: GossipSubNode.Verb.ihave,
            settingsPhrase: { " with D = \($0[count: "d"] ?? 0)" },
            validationTime: { $0[span: "validation"] ?? .zero },
            silentNodes: { rule, nodeCount in
                NodeSet((0..<nodeCount).map(NodeID.init).filter(GossipSubParameters(rule).isSilent))
            },
            contradiction: contradiction(in:), adjustment: adjustment(in:),
            limitOfModel: limitOfModel(valueSize:),
            adoptDefaults: { $0.antiEntropy = nil }, strategyType: { _ in GossipSubNode.self },
            monitor: GossipSubMonitor())
        let settings = [
            OwnSetting("d", count: 6), OwnSetting("d-low", count: 5),
            OwnSetting("d-high", count: 12), OwnSetting("d-out", count: 2),
            OwnSetting("d-lazy", count: 6), OwnSetting("gossip-factor", share: 0.25),
            OwnSetting("heartbeat-interval", span: .seconds(1)), OwnSetting("mcache-len", count: 5),
            OwnSetting("mcache-gossip", count: 3), OwnSetting("prune-backoff", span: .seconds(60)),
            OwnSetting("idontwant", flag: true), OwnSetting("idontwant-threshold", count: 1_024),
            OwnSetting("validation", span: .zero), OwnSetting("flood-publish", flag: false),
            OwnSetting("flood-publish-limit", count: 0), OwnSetting("silent-nodes", share: 0),
        ]
        return DisseminationRule(settings: settings, shared: [traits])
    }

    /// GossipSub's D. A new D also sets D_low and D_high, by a rule that gives both the library's
    /// bounds for 6 and Ethereum's for 8.
    package var meshDegree: Int? {
        get { self[count: "d"] }
        set {
            guard let degree = newValue, degree != meshDegree else { return }
            self[count: "d"] = degree
            self[count: "d-low"] = (3 * degree + 3) / 4
            self[count: "d-high"] = degree == 0 ? 0 : max(12, (3 * degree + 1) / 2)
        }
    }

    @Sendable private static func adjustment(in rule: DisseminationRule) -> String? {
        let used = GossipSubParameters(rule).outboundDegree
        guard let given = rule[count: "d-out"], given != used, given != gossipSub()[count: "d-out"]
        else { return nil }
        return "'--d-out \(given)' runs as \(used): it is at most D/2, and below '--d-low'"
    }

    @Sendable private static func limitOfModel(valueSize: Int) -> String? {
        guard valueSize >= 200_000 else { return nil }
        return "with values of 200 kB or more, our model of an uplink is too optimistic: in a "
            + "study of nim-libp2p over TCP, duplicates rose with the size, and the last node took "
            + "up to six times as long. See docs/guides/gossipsub.md"
    }

    @Sendable private static func contradiction(in rule: DisseminationRule) -> String? {
        for (lower, upper) in [("d-low", "d"), ("d", "d-high"), ("mcache-gossip", "mcache-len")] {
            if let low = rule[count: lower], let high = rule[count: upper], low > high {
                return "'--\(lower) \(low)' must not be more than '--\(upper) \(high)'."
            }
        }
        return nil
    }
}
