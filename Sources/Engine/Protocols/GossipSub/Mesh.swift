/// The peers to which a GossipSub node pushes values, and the rules by which they come and go.
///
/// To graft a peer is to add it, and to prune it is to remove it. A pruned peer gets a back-off: a
/// time for which it may not be grafted again. Both ends of a link should agree on whether it is in
/// the mesh, so a simulation sends the messages GRAFT and PRUNE on a reliable stream.
///
/// At each heartbeat, `updateConnections` follows any change of connections. Then `maintain`
/// restores the mesh to `degree` peers if it has fewer than `lowDegree`, or if it is *full*: it has
/// `highDegree` or more. At least `outboundDegree` peers should be *outbound*: this node, and not
/// the peer, has opened the connection.
struct Mesh: Sendable {
    private(set) var peers: [NodeID] = []
    /// True if the mesh is known to be within its bounds, so that `maintain` need not check its
    /// size. Adding or removing a peer resets this.
    private var isSettled = false
    /// The host's `connectionVersion` at the latest `updateConnections`; nil before the first.
    private var connectionVersion: Int?
    /// A time before which no back-off ends, so that `backoffs` need not be searched until then.
    private var nextExpiry = Instant.distantFuture
    /// The host's neighbours at the latest `updateConnections`.
    private var neighbors: ArraySlice<NodeID> = []
    private var backoffs: [(peer: NodeID, end: Instant)] = []
    /// The neighbours and previous mesh peers to which the node has no connection.
    private var disconnected: [NodeID] = []
    /// The previous peers whose connections have closed. Each is grafted again when it is back.
    private(set) var suspendedPeers: [NodeID] = []
    private let id: NodeID

    private typealias Verb = GossipSubNode.Verb

    init(of id: NodeID) { self.id = id }

    var estimatedBytes: Int {
        peers.bufferBytes + backoffs.bufferBytes + disconnected.bufferBytes
            + suspendedPeers.bufferBytes
    }

    /// The length of the lists in which a heartbeat looks up each neighbour, as a measure of work.
    var listedCount: Int { peers.count + backoffs.count + disconnected.count }

    var backedOffPeers: [NodeID] { backoffs.map(\.peer) }

    func connectedNonMeshNeighbors() -> [NodeID] {
        var found = Array(neighbors)
        found.removeAll { $0 == id || peers.contains($0) || disconnected.contains($0) }
        return found
    }

    /// Returns true if this node counts as having opened the connection to `peer`. The two IDs
    /// decide that, so that both ends agree.
    private func isOutbound(_ peer: NodeID) -> Bool {
        let lowerIDOpens = (id.index + peer.index).isMultiple(of: 2)
        return lowerIDOpens ? id < peer : id > peer
    }

    // MARK: Connections

    func needsConnectionUpdate(on host: inout some NodeHost) -> Bool {
        connectionVersion != host.connectionVersion
    }

    /// Suspends the peers whose connections have closed, and grafts them again once they are back.
    /// Returns the peers that are back.
    ///
    /// Here we differ from libp2p, which forgets a disconnected peer. With that rule, the two sides
    /// of a partition would keep their separate meshes after it has healed, as long as no node is
    /// short of peers.
    mutating func updateConnections(on host: inout some NodeHost) -> [NodeID] {
        let isFirstUpdate = connectionVersion == nil
        if isFirstUpdate { neighbors = host.neighbors }
        let previousVersion = connectionVersion ?? 0
        connectionVersion = host.connectionVersion

        followTopology(on: &host)

        // Suspend the peers that have crashed, or come back from a network cut, since the previous
        // update. They may have missed pushes or lost their own mesh, so they need a new GRAFT.
        for peer in peers where host.hasLostConnection(to: peer, since: previousVersion) {
            suspend(peer)
        }

        // Suspend the peers that have no connection now, as behind a cut that still lasts.
        disconnected = findDisconnectedNodes(on: &host)
        for peer in peers where disconnected.contains(peer) { suspend(peer) }

        // Graft the suspended peers that are connected, even if they were suspended just now.
        let returned = takeReconnectedPeers()
        for peer in returned where !peers.contains(peer) { graft(peer, on: &host) }
        return returned
    }

    /// Gives up the peers that are no longer neighbours, if the topology has changed.
    private mutating func followTopology(on host: inout some NodeHost) {
        let current = host.neighbors
        guard current != neighbors else { return }

        neighbors = current
        suspendedPeers.removeAll { !current.contains($0) }
        for peer in peers where !current.contains(peer) { prune(peer, for: .zero, on: &host) }
    }

    private mutating func suspend(_ peer: NodeID) {
        remove(peer)
        suspendedPeers.append(peer)
    }

    private func findDisconnectedNodes(on host: inout some NodeHost) -> [NodeID] {
        // A peer need not be a neighbour, because `handleGraft` also accepts other nodes.
        let known =
            Array(neighbors)
            + (peers + suspendedPeers).filter { !neighbors.contains($0) }
        return known.filter { !host.isConnected(to: $0) }
    }

    private mutating func takeReconnectedPeers() -> [NodeID] {
        let reconnected = suspendedPeers.filter { !disconnected.contains($0) }
        suspendedPeers.removeAll { !disconnected.contains($0) }
        return reconnected
    }

    // MARK: Maintenance

    /// Makes the next `maintain` check the size of the mesh, after a change of the parameters.
    mutating func boundsHaveChanged() { isSettled = false }

    /// Grafts and prunes peers until the mesh is within its bounds.
    mutating func maintain(
        _ parameters: GossipSubParameters, _ random: inout RandomStream,
        on host: inout some NodeHost
    ) {
        if nextExpiry <= host.now { expireBackoffs(at: host.now) }
        if isSettled { return }

        if peers.count < parameters.lowDegree {
            graftRandomPeers(
                parameters.degree - peers.count, outboundOnly: false, &random, on: &host)
        }

        // `highDegree` may equal `degree`. A mesh of that size is full, but has nothing to prune.
        if peers.count >= parameters.highDegree, peers.count > parameters.degree {
            pruneSurplus(parameters, &random, on: &host)
        }

        // A mesh that is large enough may still have too few outbound peers.
        let outboundShortage = parameters.outboundDegree - peers.count(where: isOutbound)
        let wasShortOfOutboundPeers = outboundShortage > 0
        if wasShortOfOutboundPeers, peers.count >= parameters.lowDegree {
            graftRandomPeers(outboundShortage, outboundOnly: true, &random, on: &host)
        }

        // Grafting may not have ended a shortage of outbound peers, so the next call counts again.
        let isWithinBounds =
            peers.count >= parameters.lowDegree && peers.count < parameters.highDegree
        isSettled = isWithinBounds && !wasShortOfOutboundPeers
    }

    /// Prunes random peers down to `degree`, but spares up to `outboundDegree` outbound peers.
    private mutating func pruneSurplus(
        _ parameters: GossipSubParameters, _ random: inout RandomStream,
        on host: inout some NodeHost
    ) {
        var shuffled = peers
        random.shuffle(&shuffled)

        let spared = Array(shuffled.filter(isOutbound).prefix(parameters.outboundDegree))
        let others = shuffled.filter { !spared.contains($0) }
        for peer in others.dropFirst(parameters.degree - spared.count) {
            prune(peer, for: parameters.pruneBackoff, on: &host)
        }
    }

    private mutating func graftRandomPeers(
        _ count: Int, outboundOnly: Bool, _ random: inout RandomStream, on host: inout some NodeHost
    ) {
        var candidates = connectedNonMeshNeighbors()
        candidates.removeAll { isBackedOff($0) || (outboundOnly && !isOutbound($0)) }
        for peer in random.peers(count: count, of: id, among: candidates[...]) {
            graft(peer, on: &host)
        }
    }

    private mutating func graft(_ peer: NodeID, on host: inout some NodeHost) {
        add(peer)
        host.stream(Message.Content(Verb.graft), to: peer)
    }

    private mutating func prune(
        _ peer: NodeID, for backoff: TimeSpan, on host: inout some NodeHost
    ) {
        remove(peer)
        backOff(from: peer, until: host.now + backoff)
        let milliseconds = Int(backoff.microseconds / 1_000)
        host.stream(Message.Content(Verb.prune, numbers: [milliseconds]), to: peer)
    }

    private mutating func add(_ peer: NodeID) {
        peers.append(peer)
        isSettled = false
    }

    private mutating func remove(_ peer: NodeID) {
        peers.removeAll { $0 == peer }
        isSettled = false
    }

    // MARK: Requests of peers

    /// Accepts or ignores a GRAFT, or refuses it with a PRUNE: during the peer's back-off, or if
    /// the mesh is full. A full mesh still takes an outbound peer, so that peers which connect to
    /// this node cannot crowd out those to which it has connected.
    mutating func handleGraft(
        from peer: NodeID, _ parameters: GossipSubParameters, on host: inout some NodeHost
    ) {
        guard peer != id, !peers.contains(peer) else { return }
        // A suspended peer returns through `updateConnections`, and any peer needs a connection.
        guard !suspendedPeers.contains(peer), host.isConnected(to: peer) else { return }

        if nextExpiry <= host.now { expireBackoffs(at: host.now) }
        let isFull = peers.count >= parameters.highDegree
        if isBackedOff(peer) || (isFull && !isOutbound(peer)) {
            prune(peer, for: parameters.pruneBackoff, on: &host)
        } else {
            add(peer)
        }
    }

    mutating func handlePrune(from peer: NodeID, backoffEnd: Instant) {
        remove(peer)
        backOff(from: peer, until: backoffEnd)
    }

    // MARK: Back-off

    private func isBackedOff(_ peer: NodeID) -> Bool { backoffs.contains { $0.peer == peer } }

    /// Bars `peer` from the mesh until `end`, unless it is already barred for longer.
    private mutating func backOff(from peer: NodeID, until end: Instant) {
        nextExpiry = min(nextExpiry, end)
        if let index = backoffs.firstIndex(where: { $0.peer == peer }) {
            backoffs[index].end = max(end, backoffs[index].end)
        } else {
            backoffs.append((peer, end))
        }
    }

    private mutating func expireBackoffs(at now: Instant) {
        backoffs.removeAll { $0.end <= now }
        nextExpiry = backoffs.map(\.end).min() ?? .distantFuture
    }
}
