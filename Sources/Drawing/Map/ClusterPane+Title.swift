import Engine
import Text

/// The title in the pane's frame, which gives the size of the cluster and its faults.
///
/// A title is a list of phrases. Most properties here hold the phrases on one subject, as an array
/// that is empty if there is nothing to say.
extension ClusterPane {
    /// The full title: `cluster ── 25 nodes, 40 links, 2 parts of 13 and 12, 1 down, loss 0.3
    /// n0>n1`.
    package var title: String { title(within: .max) }

    /// Returns the title in at most `columns`. Faults matter more than the size of the cluster.
    package func title(within columns: Int) -> String {
        let fullFaults = impairments.map(\.full)
        let briefFaults = impairments.map(\.brief)
        let briefSize = deadLinkCount.map { $0.grouped("dead link") } ?? nodes

        // Each form shortens one more subject than the form above it.
        var forms: [[[String]]] = [
            [[size], partition, outages, fullFaults],
            [[size], partition, outages, briefFaults],
            [[size], briefPartition, outages, briefFaults],
            [[briefSize], briefPartition, outages, briefFaults],
        ]
        if !briefFaults.isEmpty {
            forms.append([[briefSize], briefPartition, outages, ["\(briefFaults.count) more"]])
        }
        let plainTitles = forms.map { "cluster ── " + $0.joined().joined(separator: ", ") }

        // A title that explains an unusual picture is preferred, if it fits.
        let isIntact = partition.isEmpty && outages.isEmpty && briefFaults.isEmpty
        let explainingTitles = isIntact ? unusedTopologyTitles + meshTitles : bypassTitles
        let titles = explainingTitles + plainTitles
        return titles.first { $0.columns <= columns } ?? titles[titles.count - 1]
    }

    /// The cluster in one line, for screens without room for a picture.
    package var summary: String {
        let flight = snapshot.messages.count.grouped("message") + " in flight"
        return ([size] + partition + outages + [flight]).joined(separator: ", ")
    }

    /// The titles, longest first, for cut links that gossip goes around; otherwise empty.
    private var bypassTitles: [String] {
        guard snapshot.gossipBypassesCut else { return [] }
        let faults = outages + impairments.map(\.brief)
        let choices: [[String]] = [[size] + partition, partition, ["links cut"]]
        return choices.map {
            "cluster ── " + [$0, ["gossip goes around"], faults].joined().joined(separator: ", ")
        }
    }

    /// The titles, longest first, for a cluster whose chosen topology has no effect on its random
    /// gossip; empty for any other cluster.
    private var unusedTopologyTitles: [String] {
        let spreading = snapshot.scenario.broadcastProtocol
        guard spreading.routing == .random, spreading.canGossipWithNeighbors,
            snapshot.overlay != .grid, snapshot.overlay != .total
        else { return [] }
        return [
            "cluster ── the topology has no effect without :gossip-peers neighbors",
            "cluster ── no links without :gossip-peers neighbors",
            "cluster ── no links: see :gossip-peers",
        ]
    }

    /// The number of nodes and, if values follow links, of links: `25 nodes, 40 links`.
    package var size: String {
        if snapshot.ignoresLinks { return nodes }
        if snapshot.hasChosenLinks {
            let dead = deadLinkCount.map { " (\($0.grouped) dead)" } ?? ""
            return "\(nodes), \(snapshot.neighbors.joined().count.grouped("peer link"))\(dead)"
        }

        let count = snapshot.neighbors.count
        let arcs =
            snapshot.hasImplicitLinks
            ? count * (count - 1) : snapshot.neighbors.reduce(0) { $0 + $1.count }

        // In some workloads, nodes need not communicate.
        if arcs == 0 && snapshot.answers != nil {
            let services = snapshot.services.map { snapshot.names[$0.service] }
            return ([nodes] + services).joined(separator: " and ")
        }

        let links: String
        if snapshot.overlay.isUndirected {
            links = (arcs / 2).grouped("link")
        } else {
            // As in the metric `links`, self-loops do not count.
            let selfLoopCount = TopologyGraph(neighbors: snapshot.neighbors).selfLoopCount
            links = (arcs - selfLoopCount).grouped("one-way link")
        }
        return "\(nodes), \(links)\(hasObservedLinks ? " in use" : "")"
    }

    /// The number of chosen links to nodes that are down; nil unless there could be any.
    private var deadLinkCount: Int? {
        guard snapshot.hasChosenLinks, snapshot.nodeStates.contains(.down) else { return nil }
        return snapshot.neighbors.joined().count(where: snapshot.isStalePeer)
    }

    /// The number of nodes as a phrase: `25 nodes`.
    var nodes: String { snapshot.neighbors.count.grouped("node") }

    /// The phrase about cut links: `2 parts of 13 and 12`, or `cut n0|n3`. More than four parts are
    /// only counted.
    private var partition: [String] {
        let hasSeveralParts = snapshot.sides.contains(1)
        guard hasSeveralParts else { return onlyCutLink.map { [$0] } ?? briefPartition }

        let sizes = Dictionary(grouping: snapshot.sides) { $0 }.values.map(\.count).sorted(by: >)
            .map(\.grouped)
        guard sizes.count <= 4 else { return briefPartition }
        let allButLast = sizes.dropLast().joined(separator: ", ")
        return ["\(sizes.count) parts of \(allButLast) and \(sizes[sizes.count - 1])"]
    }

    /// The cut as users write it if it blocks a single link: `cut n0|n3`. Otherwise nil.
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
            return brief.map { (snapshot.names.naming("\(fault)"), $0) }
        }
    }
}
