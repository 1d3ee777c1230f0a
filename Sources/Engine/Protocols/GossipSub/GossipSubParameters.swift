/// The parameters of a `GossipSubNode`, read once from the settings of its rule.
struct GossipSubParameters: Sendable {
    /// The desired number of peers in the mesh, called D.
    let degree: Int
    /// With fewer peers than this, a heartbeat adds peers up to `degree`.
    let lowDegree: Int
    /// With this many peers or more, a heartbeat removes peers down to `degree`.
    let highDegree: Int
    /// The number of mesh peers that should be outbound. The user's setting is lowered to at most
    /// D/2, and to below `lowDegree` unless that is 0.
    let outboundDegree: Int
    /// The least number of peers that get gossip at a heartbeat.
    let minGossipPeerCount: Int
    /// The share of the peers outside the mesh that get gossip, if that is more than the minimum.
    let gossipFactor: Double
    let heartbeatInterval: TimeSpan
    /// The number of heartbeats for which a node keeps a value, to answer requests for it.
    let heartbeatsInCache: Int
    /// The number of heartbeats at which a node gossips about a value.
    let heartbeatsToGossip: Int
    let pruneBackoff: TimeSpan
    /// The smallest value, in bytes, for which a node sends IDONTWANT; nil if it never does.
    let idontwantThreshold: Int?
    let validationTime: TimeSpan
    /// The budget for flood publishing, with which a node sends a client's value to neighbours
    /// outside its mesh too, as long as all copies fit into this many bytes. 0 turns that off.
    let floodPublishBytes: Int
    /// The share of the nodes that pass on only their own clients' values.
    let silentShare: Double

    init(_ rule: DisseminationRule) {
        degree = rule.value(GossipSubKeys.d)
        lowDegree = rule.value(GossipSubKeys.dLow)
        highDegree = rule.value(GossipSubKeys.dHigh)
        outboundDegree = min(rule.value(GossipSubKeys.dOut), degree / 2, max(0, lowDegree - 1))
        minGossipPeerCount = rule.value(GossipSubKeys.dLazy)
        gossipFactor = rule.value(GossipSubKeys.gossipFactor)
        heartbeatInterval = rule.value(GossipSubKeys.heartbeatInterval)
        heartbeatsInCache = rule.value(GossipSubKeys.mcacheLen)
        heartbeatsToGossip = rule.value(GossipSubKeys.mcacheGossip)
        pruneBackoff = rule.value(GossipSubKeys.pruneBackoff)
        idontwantThreshold =
            rule[GossipSubKeys.idontwant] == true ? rule[GossipSubKeys.idontwantThreshold] : nil
        validationTime = rule.value(GossipSubKeys.validation)
        silentShare = rule.value(GossipSubKeys.silentNodes)

        // In the user's setting, unlike in `floodPublishBytes`, 0 means that there is no limit.
        let limit = rule.value(GossipSubKeys.floodPublishLimit)
        if rule[GossipSubKeys.floodPublish] == true {
            floodPublishBytes = limit == 0 ? .max : limit
        } else {
            floodPublishBytes = 0
        }
    }

    /// True if heartbeats send IHAVE.
    var gossips: Bool { heartbeatsToGossip > 0 && (minGossipPeerCount > 0 || gossipFactor > 0) }

    /// Returns true if `node` passes on only its own clients' values. Silent nodes are evenly
    /// spaced by their numbers: with a share of 25 %, they are n3, n7, n11 and so on.
    func isSilent(_ node: NodeID) -> Bool {
        // The number of silent nodes among the first k is k × share, rounded down. A node is silent
        // if counting it raises that number. The share is in millionths, so that this is exact.
        let millionths = Int((silentShare * 1e6).rounded())
        let silentIncludingNode = (node.index + 1) * millionths / 1_000_000
        let silentBeforeNode = node.index * millionths / 1_000_000
        return silentIncludingNode > silentBeforeNode
    }
}
