import Engine
import Text

/// The title in the pane's frame, which gives the size of the cluster and its faults.
///
/// ```
/// cluster ── 25 nodes, 40 links, 2 parts of 13 and 12, 1 down, loss 0.3 n0>n1
///            └───── size ─────┘  └─── partition ────┘  outage  impairment
/// ```
///
/// Most properties here hold the phrases on one of these subjects, as an array that is empty if
/// there is nothing to say.
extension ClusterPane {
    /// The largest number of parts of a partition whose sizes are listed.
    private static let maxListedParts = 4

    /// The full title.
    package var title: String { title(within: .max) }

    /// Returns the best title that fits into `columns`, or else the last and briefest form.
    package func title(within columns: Int) -> String {
        let fullImpairments = impairments.map(\.full)
        let briefImpairments = impairments.map(\.brief)
        // Links to nodes that are down are a fault, and so matter more than the number of nodes.
        let briefSize = deadLinkCount.map { $0.grouped("dead link") } ?? nodesPhrase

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
        let explainingTitles = isIntact ? unusedTopologyTitles + meshTitles : bypassTitles
        let titles = explainingTitles + plainTitles
        return titles.first { $0.columns <= columns } ?? titles[titles.count - 1]
    }

    /// Returns a title that lists the phrases of all `subjects`.
    private static func listing(_ subjects: [String]...) -> String {
        "cluster ── " + subjects.joined().joined(separator: ", ")
    }

    /// The cluster in one line, for screens without room for a picture.
    package var summary: String {
        let flight = snapshot.messages.count.grouped("message") + " in flight"
        return ([sizePhrase] + partition + outages + [flight]).joined(separator: ", ")
    }

    // MARK: Titles that explain the picture

    /// The titles, longest first, for a cut that does not stop values, because anti-entropy
    /// ("gossip") also connects nodes that have no link. Empty for any other cluster.
    private var bypassTitles: [String] {
        guard snapshot.gossipBypassesCut else { return [] }
        let faults = outages + impairments.map(\.brief)
        let choices: [[String]] = [[sizePhrase] + partition, partition, ["links cut"]]
        return choices.map { Self.listing($0, ["gossip goes around"], faults) }
    }

    /// The titles, longest first, for a user who has chosen a topology although the nodes gossip
    /// with random peers, and so ignore it. They name the command that makes the topology count.
    /// Empty for any other cluster.
    private var unusedTopologyTitles: [String] {
        let broadcast = snapshot.scenario.broadcastProtocol
        guard broadcast.routing == .random, broadcast.canGossipWithNeighbors else { return [] }

        // The grid is the default. In the complete graph, `total`, all peers are neighbours anyway.
        let needsHint = snapshot.overlay != .grid && snapshot.overlay != .total
        guard needsHint else { return [] }
        return [
            "cluster ── the topology has no effect without :gossip-peers neighbors",
            "cluster ── no links without :gossip-peers neighbors",
            "cluster ── no links: see :gossip-peers",
        ]
    }

    // MARK: Size

    /// The number of nodes and, if values follow links, of links: `25 nodes, 40 links`.
    package var sizePhrase: String {
        if snapshot.valuesIgnoreOverlayLinks { return nodesPhrase }

        // The nodes of a protocol that the user has written may choose their own links. Each
        // choice counts, so two nodes that choose each other have two "peer links".
        if snapshot.protocolFileReportsLinks {
            let dead = deadLinkCount.map { " (\($0.grouped) dead)" } ?? ""
            return
                "\(nodesPhrase), \(snapshot.neighbors.joined().count.grouped("peer link"))\(dead)"
        }

        // An arc is one direction of a link. A huge complete graph does not list its arcs.
        let count = snapshot.neighbors.count
        let arcs =
            snapshot.hasImplicitLinks
            ? count * (count - 1) : snapshot.neighbors.reduce(0) { $0 + $1.count }

        // In a workload that spreads no values, real nodes may talk only to services, or to nobody.
        // Name the services, not `0 links`.
        if arcs == 0 && !snapshot.hasSpreadingWorkload {
            let services = snapshot.services.map { snapshot.names[$0.service] }
            return ([nodesPhrase] + services).joined(separator: " and ")
        }

        let links: String
        if snapshot.overlay.isUndirected {
            links = (arcs / 2).grouped("link")
        } else {
            // As in the metric `links`, self-loops do not count.
            let selfLoopCount = TopologyGraph(neighbors: snapshot.neighbors).selfLoopCount
            links = (arcs - selfLoopCount).grouped("one-way link")
        }
        return "\(nodesPhrase), \(links)\(hasObservedLinks ? " in use" : "")"
    }

    /// The number of chosen links to nodes that are down; nil if the nodes do not choose their
    /// links, or if no node is down.
    private var deadLinkCount: Int? {
        guard snapshot.protocolFileReportsLinks, snapshot.nodeStates.contains(.down) else {
            return nil
        }
        return snapshot.neighbors.joined().count(where: snapshot.isCrashedPeer)
    }

    /// The number of nodes as a phrase: `25 nodes`.
    var nodesPhrase: String { snapshot.neighbors.count.grouped("node") }

    // MARK: Faults

    /// The phrase about cut links: `2 parts of 13 and 12`, or `cut n0|n3`.
    private var partition: [String] {
        // Cut links need not split the cluster.
        guard snapshot.hasSeveralSides else {
            if let onlyCutLink { return [onlyCutLink] }
            return briefPartition
        }

        let partOfEachNode = snapshot.sides
        let parts = Dictionary(grouping: partOfEachNode) { $0 }.values
        guard parts.count <= Self.maxListedParts else { return briefPartition }
        let sizes = parts.map(\.count).sorted(by: >).map(\.grouped)
        let allButLast = sizes.dropLast().joined(separator: ", ")
        return ["\(sizes.count) parts of \(allButLast) and \(sizes[sizes.count - 1])"]
    }

    /// The cut as users write it if it blocks a single link: `cut n0|n3`, or `cut n0>n3` for one
    /// direction. Otherwise nil.
    private var onlyCutLink: String? {
        let pairs = snapshot.blockedLinks.pairs
        let ends = Array(pairs.reduce(NodeSet()) { $0.union($1.sources).union($1.destinations) })
        guard ends.count == 2 else { return nil }

        let blockedArcs = [(ends[0], ends[1]), (ends[1], ends[0])].filter {
            snapshot.blockedLinks.contains(from: $0, to: $1)
        }
        guard let (source, destination) = blockedArcs.first else { return nil }
        let sign = blockedArcs.count == 2 ? "|" : ">"
        return "cut \(snapshot.names[source])\(sign)\(snapshot.names[destination])"
    }

    /// The number of parts, or a note that some links are cut; empty if the network is whole.
    private var briefPartition: [String] {
        // The parts are numbered from 0.
        let count = (snapshot.sides.max() ?? 0) + 1
        if count > 1 { return ["\(count) parts"] }
        return snapshot.blockedLinks.isEmpty ? [] : ["some links cut"]
    }

    /// The numbers of nodes that are down and paused; empty if all run.
    private var outages: [String] {
        [(NodeState.down, "down"), (.paused, "paused")].compactMap { state, word in
            let count = snapshot.nodeStates.count { $0 == state }
            return count > 0 ? "\(count) \(word)" : nil
        }
    }

    /// The faults that lose, duplicate or delay messages, described with and without their links.
    private var impairments: [(full: String, brief: String)] {
        snapshot.faults.compactMap { fault in
            let brief: String? =
                switch fault {
                case .loss(_, let share): "loss \(share)"
                case .duplication(_, let share): "duplicate \(share)"
                case .clog(_, let delay): "clog \(delay)"
                case .partition, .cut, .kill, .pause: nil
                }
            guard let brief else { return nil }
            // `naming` puts the nodes' names, if they have any, in place of `n0`, `n1` and so on.
            return (full: snapshot.names.naming("\(fault)"), brief: brief)
        }
    }
}
