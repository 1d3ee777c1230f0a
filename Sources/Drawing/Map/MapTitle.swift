import Engine
import Text

/// The title in the frame of a `ClusterPane`, which gives the size of the cluster and its faults.
///
/// ```
/// cluster ── 25 nodes, 40 links, 2 parts of 13 and 12, 1 down, loss 0.3 n0>n1
///            └───── size ─────┘  └─── partition ────┘  outage  impairment
/// ```
///
/// Most properties hold the phrases on one of these subjects, as an array that is empty if there is
/// nothing to say. On screen, the sides of a partition are called `parts`.
struct MapTitle {
    let pane: ClusterPane

    private static let maxListedSides = 4

    /// Returns the best title that fits into `columns`, or else the last and briefest form.
    func text(within columns: Int) -> String {
        let fullImpairments = impairments.map(\.full)
        let briefImpairments = impairments.map(\.brief)
        let briefSize = briefSizePhrase

        // Each form shortens one more subject than the form above it.
        var plainTitles = [
            Self.listing([sizePhrase], partition, outages, fullImpairments),
            Self.listing([sizePhrase], partition, outages, briefImpairments),
            Self.listing([sizePhrase], briefPartition, outages, briefImpairments),
            Self.listing([briefSize], briefPartition, outages, briefImpairments),
        ]
        // The briefest form only counts the impairments: `25 nodes, 1 down, 2 more`.
        if !briefImpairments.isEmpty {
            let count = ["\(briefImpairments.count) more"]
            plainTitles.append(Self.listing([briefSize], briefPartition, outages, count))
        }

        // A title that explains an unusual picture is preferred, if it fits.
        let isIntact = partition.isEmpty && outages.isEmpty && briefImpairments.isEmpty
        let selfLoopTitles = isIntact ? sizePhrasesWithSelfLoops.map { Self.listing([$0]) } : []
        let explainingTitles = isIntact ? unusedTopologyTitles + meshTitles : bypassTitles
        let titles = explainingTitles + selfLoopTitles + plainTitles
        return titles.first { $0.displayWidth <= columns } ?? titles[titles.count - 1]
    }

    private static func listing(_ subjects: [String]...) -> String {
        "cluster ── " + subjects.joined().joined(separator: ", ")
    }

    var summary: String {
        let flight = pane.snapshot.messages.count.groupedWithNoun("message") + " in flight"
        return ([sizePhrase] + partition + outages + [flight]).joined(separator: ", ")
    }

    // MARK: Titles that explain the picture

    /// The wordings for a cut that does not stop values, because anti-entropy also connects nodes
    /// that have no link. Empty for any other cluster.
    private var bypassTitles: [String] {
        guard pane.snapshot.gossipBypassesCut else { return [] }
        let faults = outages + impairments.map(\.brief)
        let choices: [[String]] = [[sizePhrase] + partition, partition, ["links cut"]]
        return choices.map { Self.listing($0, ["gossip goes around"], faults) }
    }

    /// The wordings for a user who has chosen a topology although the nodes gossip with random
    /// peers, and so ignore it. They name the command that makes the topology count. Empty if there
    /// is no such command for the protocol, or if no hint is needed.
    private var unusedTopologyTitles: [String] {
        let broadcast = pane.snapshot.scenario.broadcastProtocol
        guard broadcast.routing == .random, broadcast.canGossipWithNeighbors else { return [] }

        // The grid is the default. In the complete graph, `total`, all peers are neighbours anyway.
        let needsHint = pane.snapshot.topology != .grid && pane.snapshot.topology != .total
        guard needsHint else { return [] }
        return [
            "cluster ── the topology has no effect without :gossip-peers neighbors",
            "cluster ── no links without :gossip-peers neighbors",
            "cluster ── no links: see :gossip-peers",
        ]
    }

    /// The wordings for a cluster with so many links that only those of the selected node are
    /// drawn. Empty for any other cluster.
    private var meshTitles: [String] {
        guard pane.snapshot.showsLinksOfOneNodeOnly, let mesh = pane.mesh else { return [] }
        let name = pane.snapshot.names[mesh.node]

        let isGossipSub = pane.snapshot.hasMesh
        guard isGossipSub else {
            return [
                "cluster ── \(sizePhrase); those of \(name) are drawn",
                "cluster ── \(nodesPhrase); the links of \(name)",
            ]
        }
        let count = mesh.meshPeers.count
        let total = count + mesh.otherPeers.count
        let ofTotal = mesh.otherPeers.isEmpty ? "" : " of its \(total.grouped)"
        return [
            "cluster ── \(sizePhrase); the mesh of \(name) has \(count)\(ofTotal) peers",
            "cluster ── \(nodesPhrase); the mesh of \(name) has \(count)\(ofTotal) peers",
            "cluster ── \(nodesPhrase); mesh of \(name)",
        ]
    }

    // MARK: The size

    /// The number of nodes and, if values follow links, of links: `25 nodes, 40 links`.
    var sizePhrase: String {
        if pane.snapshot.valuesIgnoreTopology { return nodesPhrase }

        // Each choice of a link counts, so two nodes that choose each other have two "peer links".
        if pane.snapshot.protocolFileReportsLinks {
            let dead = deadLinkCount.map { " (\($0.grouped) dead)" } ?? ""
            let peerLinks = pane.snapshot.neighbors.joined().count.groupedWithNoun("peer link")
            return "\(nodesPhrase), \(peerLinks)\(dead)"
        }

        // A huge complete graph does not list its arcs.
        let count = pane.snapshot.neighbors.count
        let arcs = pane.snapshot.hasImplicitLinks ? count * (count - 1) : listedArcCount

        // In a workload that spreads no values, real nodes may talk only to services such as
        // `lin-kv`, or to nobody. Name the services, not `0 links`.
        if arcs == 0 && !pane.snapshot.hasSpreadingWorkload {
            let services = pane.snapshot.services.map { pane.snapshot.names[$0.service] }
            return ([nodesPhrase] + services).joined(separator: " and ")
        }

        let links: String
        if pane.snapshot.topology.isUndirected {
            links = (arcs / 2).groupedWithNoun("link")
        } else {
            // As in the metric `links`, self-loops do not count.
            links = (arcs - selfLoopCount).groupedWithNoun("one-way link")
        }
        return "\(nodesPhrase), \(links)\(pane.hasObservedLinks ? " in use" : "")"
    }

    /// The size with the self-loops, longest first; empty if there are none. They carry messages,
    /// which would otherwise seem to outnumber the links.
    private var sizePhrasesWithSelfLoops: [String] {
        guard !pane.snapshot.topology.isUndirected, !pane.snapshot.valuesIgnoreTopology,
            !pane.snapshot.protocolFileReportsLinks, !pane.hasObservedLinks
        else { return [] }
        let count = selfLoopCount
        guard count > 0 else { return [] }

        let links = (listedArcCount - count).groupedWithNoun("link")
        return [
            "\(sizePhrase) + \(count.groupedWithNoun("self-loop"))",
            "\(nodesPhrase), \(links) + \(count.groupedWithNoun("loop"))",
        ]
    }

    private var listedArcCount: Int { arcCounts.all }
    private var selfLoopCount: Int { arcCounts.selfLoops }

    /// The numbers of arcs, which are cached, because a huge cluster takes long to count.
    private var arcCounts: (all: Int, selfLoops: Int) {
        let neighbors = pane.snapshot.neighbors
        return Self.arcCountsByGraph.value(for: neighbors) {
            (
                neighbors.reduce(0) { $0 + $1.count },
                TopologyGraph(neighbors: neighbors).selfLoopCount
            )
        }
    }

    private static let arcCountsByGraph = Cache<[[NodeID]], (all: Int, selfLoops: Int)>()

    /// The size for a narrow title: `25 nodes`. If there is a `deadLinkCount`, that fault matters
    /// more, and takes its place: `3 dead links`.
    private var briefSizePhrase: String {
        guard let deadLinkCount else { return nodesPhrase }
        return deadLinkCount.groupedWithNoun("dead link")
    }

    /// The number of chosen links to nodes that are down; nil if the nodes do not choose their
    /// links, or if no node is down.
    private var deadLinkCount: Int? {
        guard pane.snapshot.protocolFileReportsLinks, pane.snapshot.nodeStates.contains(.down)
        else {
            return nil
        }
        return pane.snapshot.neighbors.joined().count(where: pane.snapshot.isCrashedPeer)
    }

    private var nodesPhrase: String { pane.snapshot.neighbors.count.groupedWithNoun("node") }

    // MARK: Faults

    /// The phrase about cut links: `2 parts of 13 and 12`, or `cut n0|n3`.
    private var partition: [String] {
        // Cut links need not split the cluster.
        guard pane.snapshot.hasSeveralSides else {
            if let onlyCutLink { return [onlyCutLink] }
            return briefPartition
        }

        let sideOfEachNode = pane.snapshot.sides
        let sides = Dictionary(grouping: sideOfEachNode) { $0 }.values
        guard sides.count <= Self.maxListedSides else { return briefPartition }
        let sizes = sides.map(\.count).sorted(by: >).map(\.grouped)
        let allButLast = sizes.dropLast().joined(separator: ", ")
        return ["\(sizes.count) parts of \(allButLast) and \(sizes[sizes.count - 1])"]
    }

    /// The cut as users write it if it blocks a single link: `cut n0|n3`, or `cut n0>n3` for one
    /// direction. Otherwise nil.
    private var onlyCutLink: String? {
        let pairs = pane.snapshot.blockedLinks.pairs
        let ends = Array(pairs.reduce(NodeSet()) { $0.union($1.sources).union($1.destinations) })
        guard ends.count == 2 else { return nil }

        let blockedArcs = [(ends[0], ends[1]), (ends[1], ends[0])].filter {
            pane.snapshot.blockedLinks.contains(from: $0, to: $1)
        }
        guard let (source, destination) = blockedArcs.first else { return nil }
        let sign = blockedArcs.count == 2 ? "|" : ">"
        return "cut \(pane.snapshot.names[source])\(sign)\(pane.snapshot.names[destination])"
    }

    /// The number of sides, or a note that some links are cut; empty if the network is whole.
    private var briefPartition: [String] {
        let count = (pane.snapshot.sides.max() ?? 0) + 1
        if count > 1 { return ["\(count) parts"] }
        return pane.snapshot.blockedLinks.isEmpty ? [] : ["some links cut"]
    }

    /// The numbers of nodes that are down and paused; empty if all run.
    private var outages: [String] {
        [(NodeState.down, "down"), (.paused, "paused")].compactMap { state, word in
            let count = pane.snapshot.nodeStates.count { $0 == state }
            return count > 0 ? "\(count) \(word)" : nil
        }
    }

    /// The faults that lose, duplicate or delay messages, described with and without their links.
    private var impairments: [(full: String, brief: String)] {
        pane.snapshot.faults.compactMap { fault in
            let brief: String? =
                switch fault {
                case .loss(_, let share): "loss \(share)"
                case .duplication(_, let share): "duplicate \(share)"
                case .clog(_, let delay): "clog \(delay)"
                case .partition, .cut, .kill, .pause: nil
                }
            guard let brief else { return nil }
            return (full: pane.snapshot.names.naming("\(fault)"), brief: brief)
        }
    }
}
