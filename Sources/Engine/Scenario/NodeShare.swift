import Text

/// A share of the nodes, such as `20%`, with the nodes that a seed has chosen.
///
/// A seed puts all nodes in one random order, and a share takes the first of them. The same share
/// therefore names the same nodes throughout a run, and a larger share includes them.
package struct NodeShare: Hashable, Sendable, CustomStringConvertible {
    /// The share in percent, 0...100.
    let percent: Double
    /// The nearest whole number of nodes, but at least one unless the share is 0.
    package let nodes: NodeGroup

    package init(percent: Double, of nodeCount: Int, seed: UInt64) {
        precondition((0...100).contains(percent), "a share must be in 0...100 %, not \(percent)")
        var order = (0..<nodeCount).map(NodeID.init)
        var random = RandomStream(seed: seed, purpose: .faults, index: 1)
        random.shuffle(&order)
        let count = Int((percent * Double(nodeCount) / 100).rounded())
        self.percent = percent
        nodes = .nodes(NodeSet(order.prefix(percent > 0 ? max(1, count) : 0)))
    }

    package var description: String { "\(percent.plain)%" }
}

/// A share as a part of a fault: its nodes, or one end of its links.
package struct FaultShare: Hashable, Sendable {
    private let share: NodeShare
    /// True if the share is the second group of the fault's links.
    let isDestination: Bool

    package init(_ share: NodeShare, isDestination: Bool) {
        (self.share, self.isDestination) = (share, isDestination)
    }

    /// The nodes that the seed has chosen.
    var nodes: NodeGroup { share.nodes }

    /// True if the share has no node.
    package var isEmpty: Bool { nodes.isEmpty }

    /// Returns the same share of another cluster, or with another seed.
    func drawn(of nodeCount: Int, seed: UInt64) -> FaultShare {
        FaultShare(
            NodeShare(percent: share.percent, of: nodeCount, seed: seed),
            isDestination: isDestination)
    }

    /// Returns `links` as text, with the share in place of its nodes; the share alone for nil.
    package func place(in links: LinkGroup?) -> String {
        guard let links else { return "\(share)" }
        let sign = links.isMutual ? "|" : ">"
        return isDestination
            ? "\(links.sources)\(sign)\(share)" : "\(share)\(sign)\(links.destinations)"
    }

    /// Returns `links` with the nodes of the share at one end.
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
        case .loss(let links, let share): .loss(applied(to: links), share: share)
        case .duplication(let links, let share): .duplication(applied(to: links), share: share)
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
        fault = drawn.applied(to: fault)
        share = drawn
    }
}
