import Text

/// A percentage of the nodes, as in the fault `kill 20%`, with the nodes that a seed has chosen.
///
/// A seed puts all nodes in one random order, and a share takes the first of them. The same share
/// therefore names the same nodes throughout a run, and a larger share includes them.
package struct NodeShare: Hashable, Sendable, CustomStringConvertible {
    /// The share in percent, 0...100.
    let percent: Double
    /// The chosen nodes. Their number is rounded, but is at least one unless the share is 0.
    package let nodes: NodeGroup

    package init(percent: Double, of nodeCount: Int, seed: UInt64) {
        precondition((0...100).contains(percent), "a share must be in 0...100 %, not \(percent)")

        // The running simulation draws its faults from the stream with index 0. A separate stream
        // keeps the two sets of draws independent.
        var random = RandomStream(seed: seed, purpose: .faults, index: 1)
        var order = (0..<nodeCount).map(NodeID.init)
        random.shuffle(&order)

        let roundedCount = Int((percent * Double(nodeCount) / 100).rounded())
        let count = percent > 0 ? max(1, roundedCount) : 0
        self.percent = percent
        nodes = .nodes(NodeSet(order.prefix(count)))
    }

    package var description: String { "\(percent.compactText)%" }
}

/// A `NodeShare` with its position in a fault.
///
/// A `Fault` cannot hold a percentage, only the nodes that one seed has chosen for it. So this
/// value is kept beside the fault, to choose the nodes again for another seed, and to print the
/// fault as it was typed:
///
///     kill 20%      the share is the fault's nodes
///     cut 20%>n3    the share is the sources of the links
///     cut n3>20%    the share is their destinations: `isDestination`
package struct FaultShare: Hashable, Sendable {
    private let share: NodeShare
    let isDestination: Bool

    package init(_ share: NodeShare, isDestination: Bool) {
        self.share = share
        self.isDestination = isDestination
    }

    var nodes: NodeGroup { share.nodes }

    package var isEmpty: Bool { nodes.isEmpty }

    /// Returns the same percentage, with its nodes chosen again for this cluster size and seed.
    func drawn(of nodeCount: Int, seed: UInt64) -> FaultShare {
        FaultShare(
            NodeShare(percent: share.percent, of: nodeCount, seed: seed),
            isDestination: isDestination)
    }

    /// Returns `links` as text with the percentage in place of its nodes, such as `n3>20%`. For a
    /// fault of nodes, `links` is nil, and the text is the percentage alone.
    package func targetText(in links: LinkGroup?) -> String {
        guard let links else { return "\(share)" }

        let separator = links.isMutual ? "|" : ">"
        if isDestination { return "\(links.sources)\(separator)\(share)" }
        return "\(share)\(separator)\(links.destinations)"
    }

    /// Returns `links` with the nodes of the share as its sources or, if `isDestination`, as its
    /// destinations.
    func applied(to links: LinkGroup) -> LinkGroup {
        LinkGroup(
            from: isDestination ? links.sources : nodes,
            to: isDestination ? nodes : links.destinations, isMutual: links.isMutual)
    }

    /// Returns `fault` with the nodes of the share.
    func applied(to fault: Fault) -> Fault {
        switch fault {
        case .partition: fault
        case .cut(let links): .cut(applied(to: links))
        case .loss(let links, let lostShare): .loss(applied(to: links), share: lostShare)
        case .duplication(let links, let copiedShare):
            .duplication(applied(to: links), share: copiedShare)
        case .clog(let links, let delay): .clog(applied(to: links), by: delay)
        case .kill: .kill(.nodes(nodes))
        case .pause: .pause(.nodes(nodes))
        }
    }
}

extension ScheduledFault {
    /// Chooses the nodes of the fault's share, if it has one, for another cluster or seed.
    mutating func drawShare(of nodeCount: Int, seed: UInt64) {
        guard let drawn = share?.drawn(of: nodeCount, seed: seed) else { return }

        // Assigning `fault` clears `share`, so `share` must be set last.
        fault = drawn.applied(to: fault)
        share = drawn
    }
}
